package io.odradek.tools.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.tools.cli.CommandException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.jspecify.annotations.Nullable;

/** Builds the {@code Authorization} header of registry requests. No message quotes a secret. Pure. */
public final class RegistryCredentials {
    private static final String PREFIX = "schema.registry.";
    private static final String BASIC_SOURCE = "basic.auth.credentials.source";
    private static final String USER_INFO = "basic.auth.user.info";
    private static final String BEARER_SOURCE = "bearer.auth.credentials.source";
    private static final String TOKEN = "bearer.auth.token";

    private RegistryCredentials() {}

    /**
     * Reads Confluent's client properties, with or without the prefix {@code schema.registry.}. Without a source, it uses
     * the credentials that are given.
     *
     * @return null if there are none
     */
    public static @Nullable String of(Map<String, String> properties, RegistryUrls urls) {
        String bearerSource = get(properties, BEARER_SOURCE);
        if (!bearerSource.isEmpty() && !bearerSource.equalsIgnoreCase("STATIC_TOKEN")) {
            throw new CommandException("%s supports only STATIC_TOKEN, with %s".formatted(BEARER_SOURCE, TOKEN));
        }
        String userInfo = get(properties, USER_INFO);
        if (!bearerSource.isEmpty() || !get(properties, TOKEN).isEmpty()) {
            if (!userInfo.isEmpty()) {
                throw new CommandException("Set either %s or %s, not both".formatted(USER_INFO, TOKEN));
            }
            return bearer(get(properties, TOKEN));
        }
        return switch (get(properties, BASIC_SOURCE).toUpperCase(Locale.ROOT)) {
            case "USER_INFO" -> basic(userInfo, USER_INFO);
            case "" -> userInfo.isEmpty() ? ofUrl(urls) : basic(userInfo, USER_INFO);
            case "URL" -> ofUrl(urls);
            case "SASL_INHERIT" -> {
                String inherited = ofSasl(properties);
                if (inherited == null) {
                    throw new CommandException(
                            BASIC_SOURCE
                                    + "=SASL_INHERIT needs sasl.jaas.config with a username and a password among the same properties");
                }
                yield inherited;
            }
            default -> throw new CommandException(BASIC_SOURCE + " must be USER_INFO, URL or SASL_INHERIT");
        };
    }

    /** The user name and password, or the {@code token}, in a Kafka client's {@code sasl.jaas.config}; null if it has neither. */
    public static @Nullable String ofSasl(Map<String, String> client) {
        String jaas = client.getOrDefault(SaslConfigs.SASL_JAAS_CONFIG, "");
        if (jaas.isBlank()) {
            return null;
        }
        Map<String, ?> options;
        try {
            options = JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(jaas)))
                    .configurationEntries()
                    .getFirst()
                    .getOptions();
        } catch (IllegalArgumentException | KafkaException _) {
            throw new CommandException("sasl.jaas.config is not a valid JAAS configuration");
        }
        if (options.get("username") instanceof String user && options.get("password") instanceof String password) {
            if (user.contains(":")) {
                throw new CommandException("A user whose name has a colon cannot authenticate to the schema registry");
            }
            return basic(user + ":" + password, SaslConfigs.SASL_JAAS_CONFIG);
        }
        return options.get("token") instanceof String token ? bearer(token) : null;
    }

    private static @Nullable String ofUrl(RegistryUrls urls) {
        return urls.userInfo() == null ? null : basic(urls.userInfo(), "The user info in the registry's URL");
    }

    private static String basic(String userInfo, String origin) {
        if (!userInfo.contains(":")) {
            throw new CommandException(origin + " must be USER:PASSWORD");
        }
        return "Basic " + Base64.getEncoder().encodeToString(userInfo.getBytes(UTF_8));
    }

    private static String bearer(String token) {
        if (!token.matches("[!-~]+")) {
            throw new CommandException(TOKEN + " must be a token of ASCII characters without spaces");
        }
        return "Bearer " + token;
    }

    private static String get(Map<String, String> properties, String key) {
        return properties
                .getOrDefault(PREFIX + key, properties.getOrDefault(key, ""))
                .strip();
    }
}
