package io.odradek.controller.state;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.Principal;
import io.odradek.controller.image.TokenRecords;
import io.odradek.controller.image.TokenSecret;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Says anew until when a delegation token is valid (KIP-48).
 *
 * @param hmac what its holder shows
 * @param requester who asks
 * @param periodMs from now on
 * @param wallMs since 1970
 */
public record ChangeToken(Kind kind, ByteString hmac, Principal requester, long periodMs, long wallMs) {

    public enum Kind {
        /** For as long as the operator lets tokens be valid, or less where {@code periodMs} is positive. */
        RENEW,
        /** At the end of {@code periodMs}; a negative one removes the token. */
        EXPIRE
    }

    /**
     * @param expiryMs since 1970; 0 where nothing was changed
     */
    public record Reply(ErrorCode error, long expiryMs) {}

    Decision<Reply> decide(CommandContext context) {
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

    /** The order of refusals is Apache's, here and in the other. */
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
        return token.isExpired(wallMs) ? rejected(ErrorCode.DELEGATION_TOKEN_EXPIRED) : expireAfter(id, token, periodMs);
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

    /** {@code ms} after {@code wallMs}, or at the end of time. */
    static long saturatedAdd(long wallMs, long ms) {
        return ms > Long.MAX_VALUE - wallMs ? Long.MAX_VALUE : wallMs + ms;
    }
}
