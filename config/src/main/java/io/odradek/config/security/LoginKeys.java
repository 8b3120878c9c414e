package io.odradek.config.security;

import static io.odradek.config.key.ConfigKey.key;
import static io.odradek.config.key.ConfigKey.ofDouble;
import static io.odradek.config.key.ConfigKey.ofLong;
import static io.odradek.config.key.ConfigKey.ofString;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a node gets the credentials with which it logs in to other nodes. Each key also takes a listener and mechanism prefix. */
public final class LoginKeys {
    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final String OAUTH = SECURITY + "oauthbearer.";

    private LoginKeys() {}

    public static final ConfigKey<String> LOGIN_CLASS = builtInClass(
            "sasl.login.class",
            null,
            SECURITY + "authenticator.DefaultLogin",
            SECURITY + "kerberos.KerberosLogin",
            OAUTH + "internals.OAuthBearerRefreshingLogin");
    public static final ConfigKey<String> LOGIN_HANDLER = builtInClass(
            "sasl.login.callback.handler.class",
            null,
            OAUTH + "OAuthBearerLoginCallbackHandler",
            OAUTH + "secured.OAuthBearerLoginCallbackHandler");
    public static final ConfigKey<String> CLIENT_HANDLER = builtInClass(
            "sasl.client.callback.handler.class",
            null,
            SECURITY + "authenticator.SaslClientCallbackHandler",
            SECURITY + "kerberos.KerberosClientCallbackHandler",
            OAUTH + "internals.OAuthBearerSaslClientCallbackHandler");
    public static final ConfigKey<String> RETRIEVER = builtInClass(
            "sasl.oauthbearer.jwt.retriever.class",
            OAUTH + "DefaultJwtRetriever",
            OAUTH + "DefaultJwtRetriever",
            OAUTH + "ClientCredentialsJwtRetriever",
            OAUTH + "FileJwtRetriever");

    public static final ConfigKey<String> TOKEN_URL = ofString(
            "sasl.oauthbearer.token.endpoint.url",
            null,
            "Where a node gets its own token: a token endpoint for the client credentials grant, or file:/path.");
    public static final ConfigKey<String> CLIENT_ID = ofString(
            "sasl.oauthbearer.client.credentials.client.id",
            null,
            "The node's client id at the token endpoint. Overrides the JAAS option clientId.");
    public static final ConfigKey<String> CLIENT_SECRET = key(
            "sasl.oauthbearer.client.credentials.client.secret",
            ConfigType.PASSWORD,
            null,
            ValueRule.text(),
            "The node's client secret at the token endpoint. Overrides the JAAS option clientSecret.");
    public static final ConfigKey<String> SCOPE = ofString(
            "sasl.oauthbearer.scope", null, "The scope that the node requests. Overrides the JAAS option scope.");

    /** Not declared: Apache Kafka reads it from the file, but defines it for clients only. */
    public static final ConfigKey<Boolean> URL_ENCODE = ConfigKey.ofBoolean(
            "sasl.oauthbearer.header.urlencode", false, "Whether the client id and secret are URL-encoded.");

    public static final ConfigKey<Integer> CONNECT_TIMEOUT_MS =
            timeout("sasl.login.connect.timeout.ms", "connecting to");
    public static final ConfigKey<Integer> READ_TIMEOUT_MS = timeout("sasl.login.read.timeout.ms", "reading from");
    public static final ConfigKey<Long> BACKOFF_MS = ofLong(
                    "sasl.login.retry.backoff.ms",
                    100,
                    1,
                    "The first backoff after a failed token request; it doubles.")
            .roundedUpTo(1);
    public static final ConfigKey<Long> BACKOFF_MAX_MS = ofLong(
                    "sasl.login.retry.backoff.max.ms",
                    10_000,
                    1,
                    "The longest backoff, and how long a starting node retries before it exits.")
            .roundedUpTo(1);
    public static final ConfigKey<Double> REFRESH_FACTOR = ofDouble(
            "sasl.login.refresh.window.factor",
            0.8,
            0,
            1,
            "The fraction of its token's lifetime after which a node requests the next one.");
    public static final ConfigKey<Double> REFRESH_JITTER = ofDouble(
            "sasl.login.refresh.window.jitter",
            0.05,
            0,
            1,
            "The maximum random jitter added to sasl.login.refresh.window.factor.");
    public static final ConfigKey<Integer> REFRESH_MIN_SECONDS = seconds(
            "sasl.login.refresh.min.period.seconds",
            60,
            "The minimum time between two token refreshes. Ignored if the token expires sooner than this"
                    + " plus sasl.login.refresh.buffer.seconds.");
    public static final ConfigKey<Integer> REFRESH_BUFFER_SECONDS = seconds(
            "sasl.login.refresh.buffer.seconds", 300, "A refresh happens at least this long before the token expires.");

    static final List<ConfigKey<?>> ALL = List.of(
            LOGIN_CLASS,
            LOGIN_HANDLER,
            CLIENT_HANDLER,
            RETRIEVER,
            TOKEN_URL,
            CLIENT_ID,
            CLIENT_SECRET,
            SCOPE,
            CONNECT_TIMEOUT_MS,
            READ_TIMEOUT_MS,
            BACKOFF_MS,
            BACKOFF_MAX_MS,
            REFRESH_FACTOR,
            REFRESH_JITTER,
            REFRESH_MIN_SECONDS,
            REFRESH_BUFFER_SECONDS);

    private static ConfigKey<Integer> timeout(String name, String activity) {
        return key(
                        name,
                        ConfigType.INT,
                        null,
                        ValueRule.integer(0, Integer.MAX_VALUE),
                        "The timeout for %s the token endpoint; 10 s if unset.".formatted(activity))
                .roundedUpTo(0);
    }

    private static ConfigKey<Integer> seconds(String name, int byDefault, String doc) {
        return key(name, ConfigType.SHORT, Integer.toString(byDefault), ValueRule.integer(0, Short.MAX_VALUE), doc);
    }

    /** A key that may name only classes of Apache Kafka whose behaviour is built in. */
    static ConfigKey<String> builtInClass(String name, @Nullable String byDefault, String... classes) {
        List<String> builtIn = List.of(classes);
        String range = String.join(", ", builtIn) + ", or nothing";
        ValueRule<String> rule = new ValueRule<>(
                range,
                text -> {
                    if (!text.isEmpty() && !builtIn.contains(text)) {
                        throw new IllegalArgumentException(
                                ("custom classes are not supported for this key. Remove it, or use one"
                                                + " that is built in: %s.")
                                        .formatted(String.join(", ", builtIn)));
                    }
                    return text;
                },
                text -> text);
        return key(name, ConfigType.CLASS, byDefault, rule, "The listed classes are built in; any other is refused.");
    }
}
