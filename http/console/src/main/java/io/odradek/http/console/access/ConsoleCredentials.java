package io.odradek.http.console.access;

import io.odradek.http.console.http.ConsoleErrors;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The SASL mechanism, user name and password of a console user. Pure. */
record ConsoleCredentials(String mechanism, String user, String password) implements ConsoleSessions.User {
    ConsoleCredentials {
        // PLAIN separates its fields with NUL.
        if (user.length() > 256 || (user + password).indexOf(0) >= 0) {
            throw ConsoleErrors.invalid(
                    "A user name may have at most 256 characters, and neither it nor the password may"
                            + " contain NUL.");
        }
    }

    /**
     * Returns a client configuration that authenticates as this user, replacing all SASL settings of {@code client}.
     */
    Map<String, String> applyTo(Map<String, String> client) {
        Map<String, String> settings = new HashMap<>(client);
        settings.keySet().removeIf(key -> key.startsWith("sasl."));
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";"
                        .formatted(module, escaped(user), escaped(password)));
        return settings;
    }

    /**
     * Escapes all ASCII punctuation in octal: a quote would end the value, and config providers would expand a dollar
     * sign.
     */
    private static String escaped(String text) {
        return text.codePoints()
                .mapToObj(c -> c > 127 || Character.isLetterOrDigit(c) ? Character.toString(c) : "\\%03o".formatted(c))
                .collect(Collectors.joining());
    }

    @Override
    public String toString() {
        return user + " by " + mechanism;
    }
}
