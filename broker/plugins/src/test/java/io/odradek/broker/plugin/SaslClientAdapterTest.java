package io.odradek.broker.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.plugin.PluginException;
import io.odradek.wire.plugin.SaslClientPlugin;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SaslClientAdapterTest {
    private static final String MECHANISM = "SIGNED_HOST";

    private final PluginHost host = new PluginHost(Map.of(), Map.of());

    @AfterEach
    void close() {
        host.close();
        Security.removeProvider(MECHANISM);
    }

    private static AppConfigurationEntry jaas(Class<?> module) {
        return new AppConfigurationEntry(module.getName(), LoginModuleControlFlag.REQUIRED, Map.of());
    }

    @Test
    void eachLoginGetsANewTokenFromTheHandlerWhichIsClosedWithTheHost() {
        int closedBefore = Tokens.CLOSED.get();
        SaslClientPlugin plugin = host.saslClient(
                "OAUTHBEARER",
                jaas(OAuthBearerLoginModule.class),
                Map.of("sasl.login.callback.handler.class", Tokens.class.getName(), "bootstrap.servers", "a:1,b:2"));
        var first = plugin.logIn().join();
        var second = plugin.logIn().join();
        assertEquals(List.of(1L, 2L), List.of(first.expiresAtMs(), second.expiresAtMs()));

        var exchange = first.begin("a");
        assertEquals(
                "n,,\u0001auth=Bearer a.1\u0001\u0001",
                new String(exchange.first().join(), UTF_8));
        assertEquals(Optional.empty(), exchange.next(new byte[0]).join());
        host.close();
        assertEquals(closedBefore + 1, Tokens.CLOSED.get());
    }

    /** As with MSK's IAM: the client signs the host name, and is complete after the server's response. */
    @Test
    void aMechanismComesFromItsProvider() {
        var credentials = host.saslClient(MECHANISM, jaas(SigningModule.class), Map.of())
                .logIn()
                .join();
        var exchange = credentials.begin("b-1.example");
        assertEquals("signed b-1.example", new String(exchange.first().join(), UTF_8));
        assertEquals(Optional.empty(), exchange.next("accepted".getBytes(UTF_8)).join());

        var rejected = credentials.begin("b-1.example");
        var _ = rejected.first().join();
        var failure = assertThrows(CompletionException.class, rejected.next(new byte[0])::join);
        assertTrue(String.valueOf(failure.getMessage()).contains("not accepted"), failure::toString);
    }

    @Test
    void aClassOfAnotherKindIsNotInstantiated() {
        var failure = assertThrows(PluginException.class, () -> host.saslClient("PLAIN", jaas(Tokens.class), Map.of()));
        assertTrue(String.valueOf(failure.getMessage()).contains("does not implement"), failure::toString);
    }

    /** Numbers its tokens, and names them after the first broker. */
    public static final class Tokens implements AuthenticateCallbackHandler {
        static final AtomicInteger CLOSED = new AtomicInteger();

        private String broker = "";
        private int issued;

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {
            if (configs.get("bootstrap.servers") instanceof List<?> servers) {
                broker = String.valueOf(servers.getFirst()).replaceFirst(":.*", "");
            }
        }

        @Override
        public void handle(Callback[] callbacks) {
            if (callbacks[0] instanceof OAuthBearerTokenCallback wanted) {
                issued++;
                wanted.token(new Token(broker + "." + issued, Set.of(), issued, "user", 0L));
            }
        }

        @Override
        public void close() {
            CLOSED.incrementAndGet();
        }
    }

    private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
            implements OAuthBearerToken {}

    public static final class SigningModule extends PlainLoginModule {
        @Override
        public boolean login() {
            Security.addProvider(new SigningProvider());
            return true;
        }
    }

    private static final class SigningProvider extends Provider {
        private static final long serialVersionUID = 1;

        SigningProvider() {
            super(MECHANISM, "1", "");
            put("SaslClientFactory." + MECHANISM, SigningClient.class.getName());
        }
    }

    /** Its own factory. */
    public static final class SigningClient implements SaslClientFactory, SaslClient {
        private String host = "";
        private int steps;

        @Override
        public SaslClient createSaslClient(
                String[] mechanisms,
                String user,
                String service,
                String server,
                Map<String, ?> configs,
                CallbackHandler handler) {
            host = server;
            return this;
        }

        @Override
        public String[] getMechanismNames(Map<String, ?> configs) {
            return new String[] {MECHANISM};
        }

        @Override
        public String getMechanismName() {
            return MECHANISM;
        }

        @Override
        public boolean hasInitialResponse() {
            return true;
        }

        @Override
        public byte @Nullable [] evaluateChallenge(byte[] challenge) throws SaslException {
            if (steps++ == 0) {
                return ("signed " + host).getBytes(UTF_8);
            }
            if (challenge.length == 0) {
                throw new SaslException("not accepted");
            }
            return null;
        }

        @Override
        public boolean isComplete() {
            return steps == 2;
        }

        @Override
        public byte[] unwrap(byte[] bytes, int offset, int length) {
            throw new IllegalStateException("no security layer");
        }

        @Override
        public byte[] wrap(byte[] bytes, int offset, int length) {
            throw new IllegalStateException("no security layer");
        }

        @Override
        public @Nullable Object getNegotiatedProperty(String name) {
            return null;
        }

        @Override
        public void dispose() {}
    }
}
