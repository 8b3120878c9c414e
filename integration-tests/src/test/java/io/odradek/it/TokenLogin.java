package io.odradek.it;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/**
 * A login callback handler that supplies OAuth tokens to Apache Kafka's client, which instantiates it by class name.
 */
public final class TokenLogin implements AuthenticateCallbackHandler {
    /** The client setting that holds the {@link JwtIssuer}. */
    static final String ISSUER = "issuer";

    /** Short, so that a client must refresh its token several times. */
    private static final Duration TOKEN_LIFETIME = Duration.ofSeconds(5);

    private Map<String, ?> settings = Map.of();

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        settings = configs;
    }

    @Override
    public void handle(Callback[] callbacks) {
        JwtIssuer issuer = (JwtIssuer) settings.get(ISSUER);
        for (Callback callback : callbacks) {
            if (callback instanceof OAuthBearerTokenCallback tokenCallback && issuer != null) {
                long now = System.currentTimeMillis();
                tokenCallback.token(new Token(
                        issuer.token("anna", "odradek", TOKEN_LIFETIME), now, now + TOKEN_LIFETIME.toMillis()));
            }
        }
    }

    private record Token(String value, Long startTimeMs, long lifetimeMs) implements OAuthBearerToken {
        @Override
        public Set<String> scope() {
            return Set.of();
        }

        @Override
        public String principalName() {
            return "anna";
        }
    }

    @Override
    public void close() {}
}
