package io.odradek.client;

import io.odradek.common.http.ClientIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/** Gives a Kafka client, which instantiates this class, an HTTP caller's newest token at every authentication. */
public final class BearerTokenLogin implements AuthenticateCallbackHandler {
    /** The client property whose value supplies a token that changes. */
    private static final String SUPPLIER = "odradek.client.token";

    private static final String JAAS_OPTION = "token";

    /** Keeps the client's refresh thread idle. The brokers enforce the real expiry. */
    private static final long REPORTED_LIFETIME_MS = TimeUnit.DAYS.toMillis(1);

    private Supplier<?> token = () -> "";

    /** The properties with which a client acts under an identity: a mutable map, for the settings of its kind of client. */
    public static Map<String, Object> settings(ClientIdentity identity) {
        Map<String, Object> settings = new HashMap<>(identity.settings());
        if (identity.bearerToken().isPresent()) {
            settings.put(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, BearerTokenLogin.class);
            settings.put(
                    SUPPLIER, (Supplier<String>) () -> identity.bearerToken().orElseThrow());
        }
        return settings;
    }

    /** Returns a configuration that authenticates with this token, replacing all SASL settings of {@code client}. */
    public static Map<String, String> settings(Map<String, String> client, String token) {
        Map<String, String> settings = new HashMap<>(client);
        settings.keySet().removeIf(key -> key.startsWith("sasl."));
        settings.put(SaslConfigs.SASL_MECHANISM, OAuthBearerLoginModule.OAUTHBEARER_MECHANISM);
        settings.put(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, BearerTokenLogin.class.getName());
        settings.put(
                SaslConfigs.SASL_JAAS_CONFIG,
                "%s required %s=\"%s\";".formatted(OAuthBearerLoginModule.class.getName(), JAAS_OPTION, token));
        return settings;
    }

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        token = configs.get(SUPPLIER) instanceof Supplier<?> newest
                ? newest
                : () -> entries.getFirst().getOptions().get(JAAS_OPTION);
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (!(callback instanceof OAuthBearerTokenCallback request)) {
                throw new UnsupportedCallbackException(callback);
            }
            request.token(new NewestToken(token, System.currentTimeMillis()));
        }
    }

    @Override
    public void close() {}

    private record NewestToken(Supplier<?> source, Long startTimeMs) implements OAuthBearerToken {
        @Override
        public String value() {
            return String.valueOf(source.get());
        }

        @Override
        public Set<String> scope() {
            return Set.of();
        }

        @Override
        public long lifetimeMs() {
            return startTimeMs + REPORTED_LIFETIME_MS;
        }

        /** Only the client's log lines use it. */
        @Override
        public String principalName() {
            return "HTTP caller";
        }

        @Override
        public String toString() {
            return principalName();
        }
    }
}
