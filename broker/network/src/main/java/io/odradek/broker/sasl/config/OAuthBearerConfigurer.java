package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.AuthFailureMessages;
import io.odradek.broker.sasl.JwksCache;
import io.odradek.broker.sasl.JwksSource;
import io.odradek.broker.sasl.JwtValidationRules;
import io.odradek.broker.sasl.OAuthBearerLogin;
import io.odradek.broker.sasl.OAuthBearerMechanism;
import io.odradek.broker.sasl.OAuthEndpoint;
import io.odradek.broker.sasl.RefreshSchedule;
import io.odradek.broker.sasl.RefreshingCredential;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.broker.sasl.TokenRetriever;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.LoginKeys;
import io.odradek.config.security.OAuthBearerKeys;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds the server mechanism and the client login of SASL/OAUTHBEARER for one listener. Its methods throw
 * {@link ConfigException}.
 */
record OAuthBearerConfigurer(SaslSettings settings, JaasContext jaas, SaslRuntime runtime) {
    private static final int JWKS_TIMEOUT_MS = 5_000;

    SaslMechanism mechanism() {
        if (settings.find(OAuthBearerKeys.CALLBACK_HANDLER).orElse("").contains(".unsecured.")) {
            throw new ConfigException(
                    "%s names the handler for unsigned tokens, which are never accepted: remove it, and set %s."
                            .formatted(
                                    settings.name(OAuthBearerKeys.CALLBACK_HANDLER.name()),
                                    OAuthBearerKeys.JWKS_URL.name()));
        }
        String url = url(
                OAuthBearerKeys.JWKS_URL,
                "The listener %s enables OAUTHBEARER, but has no keys to verify tokens with: set %s to"
                        + " the identity provider's JWKS.");
        OAuthEndpoint endpoint = client().endpoint(OAuthBearerKeys.JWKS_URL, url, JWKS_TIMEOUT_MS, JWKS_TIMEOUT_MS);
        List<String> audience = settings.get(OAuthBearerKeys.AUDIENCE);
        require(OAuthBearerKeys.AUDIENCE, !audience.isEmpty(), OAuthBearerKeys.ANY_AUDIENCE);
        String issuer = settings.get(OAuthBearerKeys.ISSUER);
        require(OAuthBearerKeys.ISSUER, !issuer.isEmpty(), OAuthBearerKeys.ANY_ISSUER);
        JwtValidationRules rules = new JwtValidationRules(
                Set.copyOf(audience),
                issuer,
                settings.get(OAuthBearerKeys.USER_CLAIM),
                settings.get(OAuthBearerKeys.SCOPE_CLAIM),
                settings.get(OAuthBearerKeys.SKEW_SECONDS));
        long refreshMs = settings.get(OAuthBearerKeys.REFRESH_MS);
        JwksCache keys = new JwksCache(
                new JwksSource(endpoint),
                new JwksCache.RefreshPolicy(
                        endpoint.isFile() ? Math.min(refreshMs, OAuthClientConfigurer.FILE_REFRESH_MS) : refreshMs,
                        settings.get(OAuthBearerKeys.BACKOFF_MS),
                        settings.get(OAuthBearerKeys.BACKOFF_MAX_MS)));
        runtime.background().accept("odradek-issuer-keys", keys::refreshForever);
        return new OAuthBearerMechanism(rules, keys, InstantSource.system());
    }

    private void require(ConfigKey<?> key, boolean isSet, ConfigKey<Boolean> optOut) {
        if (!isSet && !settings.get(optOut)) {
            throw new ConfigException(
                    ("The listener %s enables OAUTHBEARER, but %s is not set: set it, or set %s=true to"
                                    + " accept any value.")
                            .formatted(settings.listener(), key.name(), optOut.name()));
        }
    }

    /** Blocks until it has the first token. */
    SaslLogin login() {
        String url = url(
                LoginKeys.TOKEN_URL,
                "Nodes authenticate with OAUTHBEARER on the listener %s, but have no token: set %s to a"
                        + " token endpoint or a file.");
        Map<String, String> extensions = client().extensions();
        TokenRetriever retriever = client().retriever(url);
        RefreshSchedule schedule = client().schedule(retriever.endpoint().isFile());
        var backoff = new RefreshingCredential.RetryPolicy(
                settings.get(LoginKeys.BACKOFF_MS), settings.get(LoginKeys.BACKOFF_MAX_MS));
        try {
            var token = new RefreshingCredential<>(retriever, schedule, backoff, runtime.random());
            runtime.background().accept("odradek-token-refresh", token::refreshForever);
            return new OAuthBearerLogin(token, extensions);
        } catch (IOException e) {
            throw new ConfigException("Failed to get %s: %s. Check %s and the client credentials."
                    .formatted(retriever.name(), AuthFailureMessages.describe(e), LoginKeys.TOKEN_URL.name()));
        }
    }

    private OAuthClientConfigurer client() {
        return new OAuthClientConfigurer(settings, jaas, runtime.disk());
    }

    /** @param missing the message for an unset key, with placeholders for the listener and the key */
    private String url(ConfigKey<String> key, String missing) {
        return settings.find(key)
                .filter(url -> !url.isEmpty())
                .orElseThrow(() -> new ConfigException(missing.formatted(settings.listener(), key.name())));
    }
}
