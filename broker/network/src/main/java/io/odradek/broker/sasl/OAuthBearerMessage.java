package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The client's first message in OAUTHBEARER (RFC 7628, section 3.1).
 *
 * @param authorizationId empty to use the token's user
 */
record OAuthBearerMessage(String authorizationId, String token, Map<String, String> extensions) {
    static final String SEPARATOR = "\u0001";

    private static final Pattern HEADER = Pattern.compile("n,(?:a=([^,]*))?,");
    private static final Pattern PAIR = Pattern.compile("([A-Za-z]++)=([\\x21-\\x7E \t\r\n]++)");
    private static final Pattern AUTH = Pattern.compile("(?i:bearer) ++([\\w.~+/-]++=*+)");

    /** Empty if the message is malformed. Parts are matched one by one: a single pattern would take a stack frame for each. */
    static Optional<OAuthBearerMessage> parse(ByteString bytes) {
        String text = bytes.toStringUtf8();
        String[] parts = text.split(SEPARATOR);
        Matcher header = HEADER.matcher(parts.length == 0 ? "" : parts[0]);
        if (!header.matches() || !text.endsWith(SEPARATOR + SEPARATOR)) {
            return Optional.empty();
        }
        Map<String, String> pairs = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            Matcher pair = PAIR.matcher(parts[i]);
            if (!pair.matches()) {
                return Optional.empty();
            }
            pairs.put(pair.group(1), pair.group(2));
        }
        Matcher auth = AUTH.matcher(pairs.getOrDefault("auth", "").strip());
        pairs.remove("auth");
        String requested = header.group(1) == null ? "" : header.group(1);
        return auth.matches() ? Optional.of(new OAuthBearerMessage(requested, auth.group(1), pairs)) : Optional.empty();
    }

    ByteString toBytes() {
        StringBuilder text = new StringBuilder(authorizationId.isEmpty() ? "n,," : "n,a=" + authorizationId + ",");
        text.append(SEPARATOR).append("auth=Bearer ").append(token).append(SEPARATOR);
        extensions.forEach((name, value) -> text.append(name + "=" + value + SEPARATOR));
        return ByteString.copyFromUtf8(text + SEPARATOR);
    }

    @Override
    public String toString() {
        return "OAuthBearerMessage[" + authorizationId + "]";
    }
}
