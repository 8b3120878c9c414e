package io.odradek.broker.sasl.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.sasl.AuthFailureMessages;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.log.io.NioDisk;
import io.odradek.testing.Eventually;
import io.odradek.wire.plugin.PluginException;
import io.odradek.wire.plugin.Plugins;
import io.odradek.wire.plugin.SaslClientPlugin;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.security.auth.login.AppConfigurationEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a mirror's login may use, and how logins are shared, renewed and closed. */
final class ClientLoginsTest {
    private static final String JNDI = "com.sun.security.auth.module.JndiLoginModule";

    private final Queue<Runnable> blocking = new ArrayDeque<>();
    private int loaded;
    private int closed;
    private int loggedIn;
    private long lifetimeMs = 3_600_000;
    private boolean failing;
    private long nowNanos;

    private final ClientLogins logins = new ClientLogins(
            BrokerConfig.of(Map.of(
                            "mirror.login.allowed.classes",
                            "a.Module, a.Handler, " + JNDI,
                            "mirror.login.allowed.files",
                            "/missing/mirror.keytab"))
                    .withPlugins(new Plugins() {
                        @Override
                        public SaslClientPlugin saslClient(
                                String mechanism, AppConfigurationEntry jaas, Map<String, String> configs) {
                            loaded++;
                            return new CountingPlugin();
                        }
                    }),
            new SplittableRandom(1),
            new NioDisk(),
            blocking::add,
            () -> nowNanos);

    private final class CountingPlugin implements SaslClientPlugin {
        @Override
        public CompletableFuture<Credentials> logIn() {
            loggedIn++;
            return failing
                    ? CompletableFuture.failedFuture(new PluginException("the provider is down"))
                    : CompletableFuture.completedFuture(new Expiring(System.currentTimeMillis() + lifetimeMs));
        }

        @Override
        public void close() {
            closed++;
        }
    }

    private record Expiring(long expiresAtMs) implements SaslClientPlugin.Credentials {
        @Override
        public SaslClientPlugin.Exchange begin(String host) {
            throw new AssertionError("no test connects");
        }
    }

    private <T> T await(CompletableFuture<T> future) {
        while (!blocking.isEmpty()) {
            blocking.remove().run();
        }
        return future.join();
    }

    private static Map<String, String> plugin(int user) {
        return Map.of("sasl.mechanism", "CUSTOM", "sasl.jaas.config", "a.Module required user=\"%d\";".formatted(user));
    }

    private String failure(CompletableFuture<?> future) {
        return AuthFailureMessages.describe(assertThrows(CompletionException.class, () -> await(future)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CUSTOM      | b.Module required                                    |                                                 | class b.Module is not allowed
            PLAIN       | JNDI required                                        |                                                 | org.apache.kafka.disallowed.login.modules
            CUSTOM      | a.Module required                                    | sasl.client.callback.handler.class=b.Handler    | class b.Handler is not allowed
            OAUTHBEARER | OAUTH required                                       | sasl.login.callback.handler.class=b.Handler     | class b.Handler is not allowed
            OAUTHBEARER | OAUTH required                                       | sasl.oauthbearer.token.endpoint.url=file:/token | is not an allowed URL
            CUSTOM      | a.Module required                                    | sasl.oauthbearer.token.endpoint.url=file:/token | is not an allowed URL
            OAUTHBEARER | OAUTH required oauth.token.endpoint.uri="file:/x"    | sasl.login.callback.handler.class=a.Handler     | is not an allowed URL
            OAUTHBEARER | OAUTH required oauth.access.token.location="/x"      | sasl.login.callback.handler.class=a.Handler     | file /x is not allowed
            OAUTHBEARER | OAUTH required ssl.keystore.location="/x"            |                                                 | file /x is not allowed
            OAUTHBEARER | OAUTH required unsecuredLoginStringClaim_sub=hunter2 |                                                 | Other options need a plug-in
            OAUTHBEARER | OAUTH required                                       |                                                 | OAUTHBEARER needs sasl.oauthbearer.token.endpoint.url
            GSSAPI      | KRB5 required useKeyTab=true keyTab="/x"             | sasl.kerberos.service.name=kafka                | file /x is not allowed
            GSSAPI      | KRB5 required useTicketCache=true ticketCache="/x"   | sasl.kerberos.service.name=kafka                | file /x is not allowed
            GSSAPI      | KRB5 required useTicketCache=true useKeyTab=true     | sasl.kerberos.service.name=kafka                | must name a file
            GSSAPI      | KRB5 required                                        |                                                 | GSSAPI needs sasl.kerberos.service.name
            CUSTOM      | KRB5 required useTicketCache=true                    | sasl.client.callback.handler.class=a.Handler    | without a plug-in
            GSSAPI      | a.Module required                                    |                                                 | without a plug-in
            CRAM-MD5    | PLAIN required username=u password=hunter2           |                                                 | is not built in
            PLAIN       | PLAIN required username=u password=hunter2 tokenauth=true |                                            | only the options username and password
            """)
    void aLoginIsRefusedBeforeAnythingIsLoadedOrRead(
            String mechanism, String jaas, @Nullable String more, String reason) {
        Map<String, String> configs = new HashMap<>();
        configs.put("sasl.mechanism", mechanism);
        configs.put(
                "sasl.jaas.config",
                jaas.replace("JNDI", JNDI)
                                .replace("OAUTH", JaasContext.OAUTH)
                                .replace("KRB5", JaasContext.KERBEROS)
                                .replace("PLAIN", JaasContext.PLAIN)
                        + ";");
        if (more != null) {
            configs.put(more.substring(0, more.indexOf('=')), more.substring(more.indexOf('=') + 1));
        }
        var failure = assertThrows(CompletionException.class, () -> await(logins.of(configs)));
        String message = String.valueOf(
                assertInstanceOf(ConfigException.class, failure.getCause()).getMessage());
        assertTrue(message.contains(reason) && !message.contains("hunter2"), message);
        assertEquals(0, loaded);
    }

    @Test
    void connectionsShareOneLoginWhichIsNotBuiltOnTheirThread() {
        var first = logins.of(plugin(1));
        Map<String, String> throttled = new HashMap<>(plugin(1));
        throttled.put("throttle.bytes.per.second", "1");
        var second = logins.of(throttled);
        assertEquals(0, loaded);
        assertSame(await(first), await(second));
        var _ = await(await(first).current());
        assertEquals(1, loggedIn);
    }

    @Test
    void aFailedLoginIsClosedAndBuiltAgain() {
        failing = true;
        assertTrue(failure(logins.of(plugin(1))).contains("the provider is down"));
        assertEquals(1, closed);
        failing = false;
        assertEquals("CUSTOM", await(await(logins.of(plugin(1))).current()).mechanism());
    }

    @Test
    void aFailedRenewalMattersOnlyOnceTheCredentialsHaveExpired() throws Exception {
        Map<String, String> early = new HashMap<>(plugin(1));
        early.putAll(Map.of(
                "sasl.login.refresh.window.factor", "0",
                "sasl.login.refresh.window.jitter", "0",
                "sasl.login.refresh.min.period.seconds", "0"));
        ClientLogin valid = await(logins.of(early));
        lifetimeMs = 0;
        ClientLogin expired = await(logins.of(plugin(2)));
        failing = true;
        Eventually.await("the renewal is due", () -> !expired.current().isDone());

        CompletableFuture<?> usable = valid.current();
        CompletableFuture<?> unusable = expired.current();
        assertFalse(unusable.isDone());
        assertEquals(2, blocking.size(), "one renewal for each login");
        assertTrue(failure(unusable).contains("the provider is down"));
        var _ = await(usable);
    }

    @Test
    void loginsAreClosedWhenThereAreTooManyOrTheyAreIdle() {
        for (int user = 0; user < 10 * ClientLogins.LOGINS_MAX; user++) {
            var _ = await(logins.of(plugin(user)));
        }
        assertEquals(ClientLogins.LOGINS_MAX, loaded - closed);
        nowNanos += TimeUnit.HOURS.toNanos(2);
        var _ = await(logins.of(plugin(0)));
        assertEquals(1, loaded - closed);
    }
}
