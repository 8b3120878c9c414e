package io.odradek.controller.state.access;

import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.Principal;
import io.odradek.controller.image.TokenRecords;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The controller command that issues a delegation token (KIP-48).
 *
 * @param lifetimeMs how long it can be renewed; {@code delegation.token.max.lifetime.ms} if not positive
 * @param wallMs the current time, in ms since the epoch
 */
public record CreateToken(
        Principal owner, Principal requester, List<Principal> renewers, long lifetimeMs, long wallMs) {
    /** Limited because every node stores each token and any user may create one; enough for hundreds of renewers. */
    private static final int BYTES_MAX = 16 << 10;

    /**
     * The outcome of the request.
     *
     * @param id empty on error
     */
    public record Reply(ErrorCode error, String id, DelegationToken token) {}

    public Decision<Reply> decide(CommandContext context) {
        if (context.settings().tokenSecret().isEmpty()) {
            return rejected(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED);
        }
        long maxLifetimeMs = context.settings().tokenLifetimeMs();
        long maxMs =
                ChangeToken.saturatedAdd(wallMs, lifetimeMs > 0 ? Math.min(lifetimeMs, maxLifetimeMs) : maxLifetimeMs);
        long expiryMs = ChangeToken.saturatedAdd(wallMs, context.settings().tokenExpiryMs());
        DelegationToken token = token(wallMs, maxMs, Math.min(maxMs, expiryMs));
        String id = id(context.random());
        MetadataRecord record = TokenRecords.token(id, token);
        return record.getSerializedSize() > BYTES_MAX
                ? rejected(ErrorCode.INVALID_REQUEST)
                : Decision.of(List.of(record), new Reply(ErrorCode.NONE, id, token));
    }

    private Decision<Reply> rejected(ErrorCode error) {
        return Decision.reply(new Reply(error, "", token(0, 0, 0)));
    }

    private DelegationToken token(long issuedMs, long maxMs, long expiryMs) {
        return new DelegationToken(owner, requester, renewers, issuedMs, maxMs, expiryMs);
    }

    /** The id is not secret. It must not start with a dash, which command-line tools would parse as an option. */
    private static String id(RandomGenerator random) {
        String id;
        do {
            id = KafkaUuid.print(new UUID(random.nextLong(), random.nextLong()));
        } while (id.startsWith("-"));
        return id;
    }
}
