package io.odradek.testkit.node.security;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.ScramHash;
import io.odradek.log.dir.InitialUsers;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The users of a cluster, who can all authenticate with PLAIN and with both SCRAM mechanisms. Immutable. */
public final class SaslSetup {
    public static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    private static final String PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final String SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";

    /** The minimum that Kafka's clients accept. */
    private static final int ITERATIONS = 4096;

    private static final int SALT_BYTES = 16;

    private final String mechanism;
    private final SequencedMap<String, String> passwords = new LinkedHashMap<>();

    /**
     * @param mechanism the one in the client settings
     * @param users passwords by name; if there are none, {@code admin} gets a random password
     * @throws IllegalArgumentException for an unknown mechanism, or a name or password that no client could send
     */
    public SaslSetup(String mechanism, SequencedMap<String, String> users) {
        this.mechanism =
                mechanism.strip().toUpperCase(Locale.ROOT).replace('_', '-').replace(' ', '-');
        if (!MECHANISMS.contains(this.mechanism)) {
            throw new IllegalArgumentException(
                    "The SASL mechanism must be one of " + MECHANISMS + ", but is '" + mechanism + "'.");
        }
        users.forEach(SaslSetup::validate);
        passwords.putAll(users.isEmpty() ? Map.of("admin", UUID.randomUUID().toString()) : users);
    }

    private static void validate(String name, String password) {
        if (name.isEmpty() || !name.equals(name.strip()) || name.contains(";") || hasControls(name)) {
            throw new IllegalArgumentException("The user name '" + name + "' is invalid: it must not be empty, begin"
                    + " or end with a space, or contain a semicolon or a control character.");
        }
        if (password.isEmpty() || hasControls(password)) {
            throw new IllegalArgumentException(
                    "The password of the user '" + name + "' must not be empty or contain a control character.");
        }
    }

    private static boolean hasControls(String text) {
        return text.chars().anyMatch(Character::isISOControl);
    }

    /** The user of the default client settings. */
    public String firstUser() {
        return passwords.firstEntry().getKey();
    }

    /** The keys have no listener prefix. */
    public Map<String, String> listenerSettings() {
        StringBuilder jaas = new StringBuilder(PLAIN_MODULE + " required");
        passwords.forEach((name, password) ->
                jaas.append(' ').append(quote("user_" + name)).append('=').append(quote(password)));
        return Map.of("plain.sasl.jaas.config", jaas.append(';').toString());
    }

    /** @throws IllegalArgumentException if there is no such user */
    String password(String user) {
        @Nullable String password = passwords.get(user);
        if (password == null) {
            throw new IllegalArgumentException(
                    "The cluster has no user '" + user + "'; its users are " + passwords.keySet() + ".");
        }
        return password;
    }

    /** @throws IllegalArgumentException if there is no such user */
    public Map<String, String> clientSettings(String user) {
        String password = password(user);
        String module = mechanism.equals("PLAIN") ? PLAIN_MODULE : SCRAM_MODULE;
        return Map.of(
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                module + " required username=" + quote(user) + " password=" + quote(password) + ";");
    }

    private static String quote(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** The SCRAM credentials that the controller is formatted with. */
    public InitialUsers scramCredentials() {
        SecureRandom random = new SecureRandom();
        List<InitialUsers.User> users = new ArrayList<>();
        for (ScramHash hash : ScramHash.values()) {
            passwords.forEach((name, password) -> {
                byte[] bytes = new byte[SALT_BYTES];
                random.nextBytes(bytes);
                ByteString salt = ByteString.copyFrom(bytes);
                ScramCredential credential =
                        hash.credential(salt, hash.saltedPassword(password, salt, ITERATIONS), ITERATIONS);
                users.add(new InitialUsers.User(
                        hash.mechanism(),
                        ITERATIONS,
                        base64(salt),
                        base64(credential.storedKey()),
                        base64(credential.serverKey()),
                        name));
            });
        }
        return new InitialUsers(users);
    }

    private static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
