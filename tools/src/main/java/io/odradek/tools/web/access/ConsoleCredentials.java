package io.odradek.tools.web.access;

import io.odradek.tools.web.http.ConsoleException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** What somebody signed in with. Pure. */
record ConsoleCredentials(String mechanism, String user, String password) {
    ConsoleCredentials {
        // PLAIN separates its fields by NUL.
        if (user.length() > 256 || (user + password).indexOf(0) >= 0) {
            throw ConsoleException.invalid("A user's name has 256 characters at most, and neither it nor a password has NUL.");
        }
    }

    /** Settings of a client that is this user and nobody else, whatever {@code client} says of SASL. */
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

    /** All ASCII punctuation in octal: quotes would end the value, and config providers would expand a dollar sign. */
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
