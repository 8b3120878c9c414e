package io.odradek.broker.plugin;

import io.odradek.wire.plugin.PluginException;
import io.odradek.wire.plugin.SaslClientPlugin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.AbstractLogin;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler;
import org.jspecify.annotations.Nullable;

/**
 * Runs a login module and its callback handlers as Apache's client does. The module's class registers the provider of its
 * mechanism with the JDK. Thread-safe.
 */
final class SaslClientAdapter implements SaslClientPlugin {
    private static final String SERVICE = "kafka";

    private final String mechanism;
    private final AppConfigurationEntry jaas;
    private final Map<String, Object> configs;
    private final AuthenticateCallbackHandler loginHandler;
    private final AuthenticateCallbackHandler clientHandler;
    private final PluginExecutor executor;
    private final Runnable onClose;

    /** Runs the plug-in's code, so call it on {@code executor}. */
    SaslClientAdapter(
            String mechanism,
            AppConfigurationEntry jaas,
            Map<String, String> properties,
            PluginExecutor executor,
            Runnable onClose)
            throws Exception {
        this.mechanism = mechanism;
        this.jaas = jaas;
        this.executor = executor;
        this.onClose = onClose;
        var _ = PluginClasses.constructor(jaas.getLoginModuleName(), LoginModule.class);
        boolean oauth = mechanism.equals("OAUTHBEARER");
        loginHandler = handler(
                properties.getOrDefault(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, ""),
                oauth ? OAuthBearerUnsecuredLoginCallbackHandler::new : AbstractLogin.DefaultLoginCallbackHandler::new);
        clientHandler = handler(
                properties.getOrDefault(SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS, ""),
                oauth ? OAuthBearerSaslClientCallbackHandler::new : SaslClientCallbackHandler::new);
        configs = parse(properties);
        try {
            loginHandler.configure(new HashMap<>(configs), mechanism, List.of(jaas));
            clientHandler.configure(new HashMap<>(configs), mechanism, List.of(jaas));
        } catch (RuntimeException | Error e) {
            closeHandlers();
            throw e;
        }
    }

    private static AuthenticateCallbackHandler handler(
            String className, Supplier<AuthenticateCallbackHandler> byDefault) throws Exception {
        return className.isEmpty()
                ? byDefault.get()
                : PluginClasses.create(className, AuthenticateCallbackHandler.class);
    }

    /** With the types and defaults that a handler finds in a client. */
    private static Map<String, Object> parse(Map<String, String> properties) {
        ConfigDef definition = new ConfigDef()
                .define("bootstrap.servers", ConfigDef.Type.LIST, "", ConfigDef.Importance.HIGH, "")
                .withClientSaslSupport();
        Map<String, String> set = new HashMap<>(properties);
        set.values().removeIf(String::isEmpty);
        return new HashMap<>(new AbstractConfig(definition, set, false).values());
    }

    private <T> CompletableFuture<T> call(Callable<T> call) {
        return executor.call(call, reason -> {
            throw new PluginException(reason);
        });
    }

    @Override
    public CompletableFuture<Credentials> logIn() {
        return call(this::newSubject).thenApply(LoggedIn::new);
    }

    /** A new one each time, so that handshakes in flight keep their credentials. */
    private Subject newSubject() throws LoginException {
        Configuration configuration = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {jaas};
            }
        };
        var subject = new Subject();
        new LoginContext("KafkaClient", subject, loginHandler, configuration).login();
        return subject;
    }

    @Override
    public void close() {
        onClose.run();
    }

    void closeHandlers() {
        try {
            loginHandler.close();
        } finally {
            clientHandler.close();
        }
    }

    private final class LoggedIn implements Credentials {
        private final Subject subject;

        LoggedIn(Subject subject) {
            this.subject = subject;
        }

        @Override
        public long expiresAtMs() {
            return subject.getPrivateCredentials(OAuthBearerToken.class).stream()
                    .mapToLong(OAuthBearerToken::lifetimeMs)
                    .min()
                    .orElse(Long.MAX_VALUE);
        }

        @Override
        public Exchange begin(String host) {
            return new Authentication(subject, host);
        }
    }

    /** One SASL exchange. Its steps run sequentially, on any thread of the executor. */
    private final class Authentication implements Exchange {
        private final Subject subject;
        private final String host;
        private volatile @Nullable SaslClient client;

        Authentication(Subject subject, String host) {
            this.subject = subject;
            this.host = host;
        }

        @Override
        public CompletableFuture<byte[]> first() {
            return call(() -> Subject.callAs(subject, this::start));
        }

        private byte[] start() throws SaslException {
            @Nullable
            SaslClient created = Sasl.createSaslClient(
                    new String[] {mechanism}, null, SERVICE, host, new HashMap<>(configs), clientHandler);
            if (created == null) {
                throw new PluginException("it does not provide sasl.mechanism=" + mechanism);
            }
            client = created;
            byte[] nothing = new byte[0];
            return created.hasInitialResponse()
                    ? Objects.requireNonNullElse(created.evaluateChallenge(nothing), nothing)
                    : nothing;
        }

        @Override
        public CompletableFuture<Optional<byte[]>> next(byte[] challenge) {
            return call(() -> Subject.callAs(subject, () -> respond(Objects.requireNonNull(client), challenge)));
        }

        private static Optional<byte[]> respond(SaslClient started, byte[] challenge) throws SaslException {
            byte @Nullable [] response = started.isComplete() ? null : started.evaluateChallenge(challenge);
            if (response != null || !started.isComplete()) {
                return Optional.of(Objects.requireNonNullElse(response, new byte[0]));
            }
            started.dispose();
            return Optional.empty();
        }
    }
}
