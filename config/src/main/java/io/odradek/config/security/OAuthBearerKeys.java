package io.odradek.config.security;

import static io.odradek.config.key.ConfigKey.key;
import static io.odradek.config.key.ConfigKey.ofBoolean;
import static io.odradek.config.key.ConfigKey.ofInt;
import static io.odradek.config.key.ConfigKey.ofLong;
import static io.odradek.config.key.ConfigKey.ofString;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;
import java.util.stream.Stream;

/** The config keys for validating OAUTHBEARER tokens. Each can also be set as {@code listener.name.NAME.KEY}. */
public final class OAuthBearerKeys {
    private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.";

    private OAuthBearerKeys() {}

    public static final ConfigKey<String> JWKS_URL = ofString(
            "sasl.oauthbearer.jwks.endpoint.url",
            "",
            "The URL of the token issuer's public keys (JWKS): https://..., http://... or file:/...");
    public static final ConfigKey<Long> REFRESH_MS = ofLong(
            "sasl.oauthbearer.jwks.endpoint.refresh.ms",
            3_600_000,
            1_000,
            "How often the JWKS is reloaded. An unknown key id triggers a reload at once.");
    public static final ConfigKey<Long> BACKOFF_MS = ofLong(
            "sasl.oauthbearer.jwks.endpoint.retry.backoff.ms",
            100,
            1,
            "The initial backoff after a failed JWKS request; it doubles with each failure.");
    public static final ConfigKey<Long> BACKOFF_MAX_MS = ofLong(
            "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms",
            10_000,
            1,
            "The maximum backoff between JWKS requests.");
    public static final ConfigKey<List<String>> AUDIENCE = key(
            "sasl.oauthbearer.expected.audience",
            ConfigType.LIST,
            "",
            ValueRule.list(),
            "A token's aud claim must contain one of these values.");
    public static final ConfigKey<Boolean> ANY_AUDIENCE = ofBoolean(
            "sasl.oauthbearer.allow.unverified.audience",
            false,
            "Lets a node start without an expected audience, and then accept tokens issued for other services. An expected audience is always checked.");
    public static final ConfigKey<String> ISSUER =
            ofString("sasl.oauthbearer.expected.issuer", "", "The required value of a token's iss claim.");
    public static final ConfigKey<Boolean> ANY_ISSUER = ofBoolean(
            "sasl.oauthbearer.allow.unverified.issuer",
            false,
            "Lets a node start without an expected issuer. An expected issuer is always checked.");
    public static final ConfigKey<String> USER_CLAIM =
            ofString("sasl.oauthbearer.sub.claim.name", "sub", "The claim that holds the user name.");
    public static final ConfigKey<Integer> SKEW_SECONDS = ofInt(
            "sasl.oauthbearer.clock.skew.seconds",
            30,
            0,
            "How long a token is still accepted after its expiry, to allow for clock skew.");
    public static final ConfigKey<String> SCOPE_CLAIM = ofString(
            "sasl.oauthbearer.scope.claim.name",
            "scope",
            "The claim with a token's scope, which is validated and passed to a principal builder.");
    public static final ConfigKey<String> VALIDATOR = LoginKeys.builtInClass(
            "sasl.oauthbearer.jwt.validator.class",
            OAUTH + "DefaultJwtValidator",
            OAUTH + "DefaultJwtValidator",
            OAUTH + "BrokerJwtValidator");
    public static final ConfigKey<String> CALLBACK_HANDLER = PluginKeys.ofClass(
            PluginKeys.CALLBACK_HANDLER,
            ConfigType.CLASS,
            null,
            "An AuthenticateCallbackHandler that checks credentials. It needs the prefix listener.name.NAME.MECHANISM.");

    public static final List<ConfigKey<?>> ALL = Stream.concat(
                    Stream.<ConfigKey<?>>of(
                            JWKS_URL,
                            REFRESH_MS,
                            BACKOFF_MS,
                            BACKOFF_MAX_MS,
                            AUDIENCE,
                            ANY_AUDIENCE,
                            ISSUER,
                            ANY_ISSUER,
                            USER_CLAIM,
                            SKEW_SECONDS,
                            SCOPE_CLAIM,
                            VALIDATOR,
                            CALLBACK_HANDLER),
                    LoginKeys.ALL.stream())
            .toList();
}
