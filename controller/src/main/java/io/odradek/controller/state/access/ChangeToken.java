package io.odradek.controller.state.access;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.Principal;
import io.odradek.controller.image.TokenRecords;
import io.odradek.controller.image.secret.TokenSecret;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The controller command that renews or expires a delegation token (KIP-48).
 *
 * @param hmac identifies the token
 * @param requester the requesting principal
 * @param periodMs the new validity, from now
 * @param wallMs the current time, in ms since the epoch
 */
public record ChangeToken(Kind kind, ByteString hmac, Principal requester, long periodMs, long wallMs) {

    public enum Kind {
        /** Renews for {@code delegation.token.expiry.time.ms}, or for a shorter positive {@code periodMs}. */
        RENEW,
        /** Expires after {@code periodMs}; a negative period removes the token. */
        EXPIRE
    }

    /**
     * The outcome of the change.
     *
     * @param expiryMs in ms since the epoch; 0 on error
     */
    public record Reply(ErrorCode error, long expiryMs) {}

    public Decision<Reply> decide(CommandContext context) {
        Optional<TokenSecret> secret = context.settings().tokenSecret();
        if (secret.isEmpty()) {
            return rejected(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED);
        }
        Map<String, DelegationToken> tokens = context.image().access().tokens();
        Optional<String> id = secret.get().find(hmac, tokens.keySet());
        if (id.isEmpty()) {
            return rejected(ErrorCode.DELEGATION_TOKEN_NOT_FOUND);
        }
        DelegationToken token = Objects.requireNonNull(tokens.get(id.get()));
        return switch (kind) {
            case RENEW -> renew(id.get(), token, context.settings().tokenExpiryMs());
            case EXPIRE -> expire(id.get(), token);
        };
    }

    /** Checks errors in Apache Kafka's order, as does {@code expire}. */
    private Decision<Reply> renew(String id, DelegationToken token, long maxPeriodMs) {
        if (token.isExpired(wallMs)) {
            return rejected(ErrorCode.DELEGATION_TOKEN_EXPIRED);
        }
        if (!token.isRenewableBy(requester)) {
            return rejected(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
        }
        return expireAfter(id, token, periodMs > 0 ? Math.min(periodMs, maxPeriodMs) : maxPeriodMs);
    }

    private Decision<Reply> expire(String id, DelegationToken token) {
        if (!token.isRenewableBy(requester)) {
            return rejected(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
        }
        if (periodMs < 0) {
            return changed(TokenRecords.remove(id), wallMs);
        }
        return token.isExpired(wallMs)
                ? rejected(ErrorCode.DELEGATION_TOKEN_EXPIRED)
                : expireAfter(id, token, periodMs);
    }

    private Decision<Reply> expireAfter(String id, DelegationToken token, long ms) {
        long expiryMs = Math.min(token.maxMs(), saturatedAdd(wallMs, ms));
        return changed(TokenRecords.token(id, token.withExpiry(expiryMs)), expiryMs);
    }

    private static Decision<Reply> changed(MetadataRecord record, long expiryMs) {
        return Decision.of(List.of(record), new Reply(ErrorCode.NONE, expiryMs));
    }

    private static Decision<Reply> rejected(ErrorCode error) {
        return Decision.reply(new Reply(error, 0));
    }

    /** {@code wallMs + ms}, capped at {@code Long.MAX_VALUE}. */
    static long saturatedAdd(long wallMs, long ms) {
        return ms > Long.MAX_VALUE - wallMs ? Long.MAX_VALUE : wallMs + ms;
    }
}
