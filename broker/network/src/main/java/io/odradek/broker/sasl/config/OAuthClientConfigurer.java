package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.AuthFailureMessages;
import io.odradek.broker.sasl.JaasEntry;
import io.odradek.broker.sasl.OAuthEndpoint;
import io.odradek.broker.sasl.RefreshSchedule;
import io.odradek.broker.sasl.TokenRetriever;
import io.odradek.broker.tls.HttpsClientTls;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.LoginKeys;
import io.odradek.config.security.OAuthBearerKeys;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Builds the parts that call an OAuth identity provider, for a listener or a mirror. Its methods throw {@link ConfigException}. */
record OAuthClientConfigurer(SaslConfigs settings, JaasContext jaas, Disk disk) {
    static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    /** Files are cheap to read, and other processes rotate them. */
    static final long FILE_REFRESH_MS = 10_000;

    private static final String EXTENSION = "extension_";
    private static final int TOKEN_TIMEOUT_MS = 10_000;

    /** @param url a token endpoint or a file */
    TokenRetriever retriever(String url) {
        OAuthEndpoint endpoint = endpoint(
                LoginKeys.TOKEN_URL,
                url,
                settings.find(LoginKeys.CONNECT_TIMEOUT_MS).filter(ms -> ms > 0).orElse(TOKEN_TIMEOUT_MS),
                settings.find(LoginKeys.READ_TIMEOUT_MS).filter(ms -> ms > 0).orElse(TOKEN_TIMEOUT_MS));
        return new TokenRetriever(endpoint, client(endpoint), settings.get(OAuthBearerKeys.USER_CLAIM));
    }

    RefreshSchedule schedule(boolean fromFile) {
        return new RefreshSchedule(
                settings.get(LoginKeys.REFRESH_FACTOR),
                settings.get(LoginKeys.REFRESH_JITTER),
                TimeUnit.SECONDS.toMillis(settings.get(LoginKeys.REFRESH_MIN_SECONDS)),
                TimeUnit.SECONDS.toMillis(settings.get(LoginKeys.REFRESH_BUFFER_SECONDS)),
                fromFile ? FILE_REFRESH_MS : Long.MAX_VALUE);
    }

    private TokenRetriever.@Nullable Client client(OAuthEndpoint endpoint) {
        String retriever = settings.get(LoginKeys.RETRIEVER);
        if (retriever.endsWith(endpoint.isFile() ? ".ClientCredentialsJwtRetriever" : ".FileJwtRetriever")) {
            throw new ConfigException("%s does not match the scheme of %s: remove it."
                    .formatted(LoginKeys.RETRIEVER.name(), LoginKeys.TOKEN_URL.name()));
        }
        if (endpoint.isFile()) {
            return null;
        }
        String id = keyOrOption(LoginKeys.CLIENT_ID, "clientId");
        String secret = keyOrOption(LoginKeys.CLIENT_SECRET, "clientSecret");
        if (id.isEmpty() || secret.isEmpty()) {
            throw new ConfigException(
                    "The token endpoint needs client credentials: set %s and %s, or add clientId and clientSecret to %s."
                            .formatted(LoginKeys.CLIENT_ID.name(), LoginKeys.CLIENT_SECRET.name(), jaas.source()));
        }
        return new TokenRetriever.Client(id, secret, keyOrOption(LoginKeys.SCOPE, "scope"), settings.urlEncodes());
    }

    private String keyOrOption(ConfigKey<String> key, String option) {
        return settings.find(key)
                .filter(value -> !value.isEmpty())
                .orElseGet(() -> options().getOrDefault(option, "").strip());
    }

    Map<String, String> extensions() {
        Map<String, String> extensions = new TreeMap<>();
        options().forEach((option, value) -> {
            if (option.startsWith(EXTENSION)) {
                String name = option.substring(EXTENSION.length());
                if (!name.matches("[A-Za-z]+") || name.equals("auth") || !value.matches("[ -~]+")) {
                    throw new ConfigException(
                            "%s in %s is not a SASL extension: use a name of letters other than auth, and an ASCII value."
                                    .formatted(ConfigKey.displayValue(option), jaas.source()));
                }
                extensions.put(name, value);
            }
        });
        return extensions;
    }

    private Map<String, String> options() {
        return jaas.named(JaasContext.OAUTH).stream()
                .map(JaasEntry::options)
                .findFirst()
                .orElse(Map.of());
    }

    /** @param text the value of {@code key} */
    OAuthEndpoint endpoint(ConfigKey<String> key, String text, int connectTimeoutMs, int readTimeoutMs) {
        URI uri = address(text)
                .orElseThrow(() ->
                        new ConfigException("%s is '%s': it must be a URL such as https://host/path or file:/path."
                                .formatted(key.name(), ConfigKey.displayValue(text))));
        if (JaasContext.systemList(ALLOWED_URLS)
                .filter(urls -> !urls.contains(text))
                .isPresent()) {
            throw new ConfigException("%s is '%s', which is not allowed: add it to the system property %s."
                    .formatted(key.name(), ConfigKey.displayValue(text), ALLOWED_URLS));
        }
        try {
            boolean https = uri.getScheme().equalsIgnoreCase("https");
            return new OAuthEndpoint(
                    uri, disk, https ? HttpsClientTls.of(options(), disk) : null, connectTimeoutMs, readTimeoutMs);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new ConfigException("The ssl.* options in %s cannot be used: %s."
                    .formatted(jaas.source(), AuthFailureMessages.describe(e)));
        }
    }

    private static Optional<URI> address(String text) {
        try {
            URI uri = new URI(text);
            boolean usable = switch (String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT)) {
                case "http", "https" -> uri.getHost() != null;
                case "file" ->
                    uri.getPath() != null
                            && uri.getAuthority() == null
                            && uri.getQuery() == null
                            && uri.getFragment() == null;
                default -> false;
            };
            return usable ? Optional.of(uri) : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
