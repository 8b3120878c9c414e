package io.odradek.broker.config;

import io.odradek.broker.security.BearerLogin;
import io.odradek.broker.security.BearerMechanism;
import io.odradek.broker.security.BearerRules;
import io.odradek.broker.security.Failures;
import io.odradek.broker.security.IssuerKeys;
import io.odradek.broker.security.JaasLine;
import io.odradek.broker.security.OAuthEndpoint;
import io.odradek.broker.security.PublishedKeys;
import io.odradek.broker.security.RefreshSchedule;
import io.odradek.broker.security.RefreshingCredential;
import io.odradek.broker.security.SaslLogin;
import io.odradek.broker.security.SaslMechanism;
import io.odradek.broker.security.TokenRetriever;
import io.odradek.broker.tls.HttpsClientTls;
import io.odradek.controller.image.config.BearerKeys;
import io.odradek.controller.image.config.ConfigException;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.LoginKeys;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Builds both sides of OAUTHBEARER for one listener. Its methods throw {@link ConfigException}. */
record BearerPlan(SaslSettings settings, JaasContext jaas, SaslRuntime runtime) {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String EXTENSION = "extension_";

    /** Files are cheap to read, and other processes rotate them. */
    private static final long FILE_REFRESH_MS = 10_000;

    private static final int JWKS_TIMEOUT_MS = 5_000;
    private static final int TOKEN_TIMEOUT_MS = 10_000;

    SaslMechanism mechanism() {
        if (settings.find(BearerKeys.CALLBACK_HANDLER).orElse("").contains(".unsecured.")) {
            throw new ConfigException(
                    "%s names the handler for unsigned tokens, which are never accepted: remove it, and set %s."
                            .formatted(settings.name(BearerKeys.CALLBACK_HANDLER.name()), BearerKeys.JWKS_URL.name()));
        }
        OAuthEndpoint endpoint = endpoint(
                BearerKeys.JWKS_URL,
                "The listener %s takes OAUTHBEARER, but nobody's tokens: set %s to where the keys are that sign them.",
                JWKS_TIMEOUT_MS,
                JWKS_TIMEOUT_MS);
        List<String> audience = settings.get(BearerKeys.AUDIENCE);
        require(BearerKeys.AUDIENCE, !audience.isEmpty(), BearerKeys.ANY_AUDIENCE);
        String issuer = settings.get(BearerKeys.ISSUER);
        require(BearerKeys.ISSUER, !issuer.isEmpty(), BearerKeys.ANY_ISSUER);
        BearerRules rules = new BearerRules(
                Set.copyOf(audience),
                issuer,
                settings.get(BearerKeys.USER_CLAIM),
                settings.get(BearerKeys.SCOPE_CLAIM),
                settings.get(BearerKeys.SKEW_SECONDS));
        long refreshMs = settings.get(BearerKeys.REFRESH_MS);
        IssuerKeys keys = new IssuerKeys(
                new PublishedKeys(endpoint),
                new IssuerKeys.Pace(
                        endpoint.isFile() ? Math.min(refreshMs, FILE_REFRESH_MS) : refreshMs,
                        settings.get(BearerKeys.BACKOFF_MS),
                        settings.get(BearerKeys.BACKOFF_MAX_MS)));
        runtime.background().accept("odradek-issuer-keys", keys::keepUp);
        return new BearerMechanism(rules, keys, InstantSource.system());
    }

    private void require(ConfigKey<?> key, boolean isSet, ConfigKey<Boolean> waiver) {
        if (!isSet && !settings.get(waiver)) {
            throw new ConfigException(
                    "The listener %s takes OAUTHBEARER, but %s is not set: set it, or %s=true if any will do."
                            .formatted(settings.listener(), key.name(), waiver.name()));
        }
    }

    /** Blocks until it has the first token. */
    SaslLogin login() {
        OAuthEndpoint endpoint = endpoint(
                LoginKeys.TOKEN_URL,
                "Nodes log in by OAUTHBEARER at the listener %s, but have no token: set %s to a token endpoint or a file.",
                settings.find(LoginKeys.CONNECT_TIMEOUT_MS).filter(ms -> ms > 0).orElse(TOKEN_TIMEOUT_MS),
                settings.find(LoginKeys.READ_TIMEOUT_MS).filter(ms -> ms > 0).orElse(TOKEN_TIMEOUT_MS));
        Map<String, String> extensions = extensions();
        var retriever = new TokenRetriever(endpoint, client(endpoint), settings.get(BearerKeys.USER_CLAIM));
        var schedule = new RefreshSchedule(
                settings.get(LoginKeys.REFRESH_FACTOR),
                settings.get(LoginKeys.REFRESH_JITTER),
                TimeUnit.SECONDS.toMillis(settings.get(LoginKeys.REFRESH_MIN_SECONDS)),
                TimeUnit.SECONDS.toMillis(settings.get(LoginKeys.REFRESH_BUFFER_SECONDS)),
                endpoint.isFile() ? FILE_REFRESH_MS : Long.MAX_VALUE);
        var backoff = new RefreshingCredential.Backoff(
                settings.get(LoginKeys.BACKOFF_MS), settings.get(LoginKeys.BACKOFF_MAX_MS));
        try {
            var token = new RefreshingCredential<>(retriever, schedule, backoff, runtime.random());
            runtime.background().accept("odradek-token-refresh", token::refreshForever);
            return new BearerLogin(token, extensions);
        } catch (IOException e) {
            throw new ConfigException("Failed to get %s: %s. Check %s and the client credentials."
                    .formatted(retriever.name(), Failures.describe(e), LoginKeys.TOKEN_URL.name()));
        }
    }

    private TokenRetriever.@Nullable Client client(OAuthEndpoint endpoint) {
        String retriever = settings.get(LoginKeys.RETRIEVER);
        if (retriever.endsWith(endpoint.isFile() ? ".ClientCredentialsJwtRetriever" : ".FileJwtRetriever")) {
            throw new ConfigException("%s does not fit the scheme of %s: remove it."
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
        boolean urlEncoded = settings.find(LoginKeys.URL_ENCODE)
                .orElseGet(() -> LoginKeys.URL_ENCODE.in(settings.config().originals()));
        return new TokenRetriever.Client(id, secret, keyOrOption(LoginKeys.SCOPE, "scope"), urlEncoded);
    }

    private String keyOrOption(ConfigKey<String> key, String option) {
        return settings.find(key)
                .filter(value -> !value.isEmpty())
                .orElseGet(() -> options().getOrDefault(option, "").strip());
    }

    private Map<String, String> extensions() {
        Map<String, String> extensions = new TreeMap<>();
        options().forEach((option, value) -> {
            if (option.startsWith(EXTENSION)) {
                String name = option.substring(EXTENSION.length());
                if (!name.matches("[A-Za-z]+") || name.equals("auth") || !value.matches("[ -~]+")) {
                    throw new ConfigException(
                            "%s in %s is not a SASL extension: use a name of letters other than auth, and an ASCII value."
                                    .formatted(ConfigKey.shown(option), jaas.source()));
                }
                extensions.put(name, value);
            }
        });
        return extensions;
    }

    private Map<String, String> options() {
        return jaas.named(JaasContext.OAUTH).stream()
                .map(JaasLine::options)
                .findFirst()
                .orElse(Map.of());
    }

    /** @param missing the message for an unset key, with places for the listener and the key */
    private OAuthEndpoint endpoint(ConfigKey<String> key, String missing, int connectTimeoutMs, int readTimeoutMs) {
        String text = settings.find(key)
                .filter(url -> !url.isEmpty())
                .orElseThrow(() -> new ConfigException(missing.formatted(settings.listener(), key.name())));
        URI where = address(text)
                .orElseThrow(() ->
                        new ConfigException("%s is '%s': it must be an address as https://host/path or file:/path."
                                .formatted(key.name(), ConfigKey.shown(text))));
        if (JaasContext.systemList(ALLOWED_URLS)
                .filter(urls -> !urls.contains(text))
                .isPresent()) {
            throw new ConfigException("%s is '%s', which is not allowed: add it to the system property %s."
                    .formatted(key.name(), ConfigKey.shown(text), ALLOWED_URLS));
        }
        try {
            boolean https = where.getScheme().equalsIgnoreCase("https");
            return new OAuthEndpoint(
                    where,
                    runtime.disk(),
                    https ? HttpsClientTls.of(options(), runtime.disk()) : null,
                    connectTimeoutMs,
                    readTimeoutMs);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new ConfigException(
                    "The ssl.* options in %s cannot be used: %s.".formatted(jaas.source(), Failures.describe(e)));
        }
    }

    private static Optional<URI> address(String text) {
        try {
            URI where = new URI(text);
            boolean usable = switch (String.valueOf(where.getScheme()).toLowerCase(Locale.ROOT)) {
                case "http", "https" -> where.getHost() != null;
                case "file" ->
                    where.getPath() != null
                            && where.getAuthority() == null
                            && where.getQuery() == null
                            && where.getFragment() == null;
                default -> false;
            };
            return usable ? Optional.of(where) : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
