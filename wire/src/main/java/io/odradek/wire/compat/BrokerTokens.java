package io.odradek.wire.compat;

import io.odradek.wire.message.RequestHeader;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Earlier releases have no {@code BrokerToken} in the request header. Release 3 puts the token into the client id and looks nowhere
 * else, so later brokers keep that id too. Releases 1 and 2 have a guessable id, which counts only while such a broker is registered.
 */
public final class BrokerTokens {
    private static final UUID NONE = new UUID(0, 0);
    private static final Pattern CLIENT_ID = Pattern.compile(
            "broker-(?:(\\d{1,10})-fetcher|incarnation-\\d+-(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}))");

    private BrokerTokens() {}

    /** The token of a broker of any release. */
    public static UUID of(int brokerId, UUID incarnation) {
        return IncarnationIds.hasPlainClientId(incarnation)
                ? new UUID(0, brokerId + 1L)
                : UUID.nameUUIDFromBytes(incarnation.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Null for a request that does not claim to be a broker's. */
    public static @Nullable UUID of(RequestHeader header) {
        if (!header.brokerToken().equals(NONE)) {
            return header.brokerToken();
        }
        String clientId = header.clientId();
        Matcher earlier = clientId != null && clientId.startsWith("broker-") ? CLIENT_ID.matcher(clientId) : null;
        if (earlier == null || !earlier.matches()) {
            return null;
        }
        return earlier.group(1) != null
                ? new UUID(0, Long.parseLong(earlier.group(1)) + 1)
                : UUID.fromString(earlier.group(2));
    }

    /** Whether only a broker would send it. */
    public static boolean isSecret(@Nullable UUID token) {
        return token != null && token.getMostSignificantBits() != 0;
    }

    public static String clientId(int brokerId, UUID token) {
        return isSecret(token) ? "broker-incarnation-" + brokerId + "-" + token : "broker-" + brokerId + "-fetcher";
    }
}
