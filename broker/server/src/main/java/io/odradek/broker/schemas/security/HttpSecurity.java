package io.odradek.broker.schemas.security;

import io.odradek.broker.authorizer.http.HttpRequester;
import io.odradek.broker.quota.HttpQuotas;
import io.odradek.broker.tls.HttpsContext;
import io.odradek.broker.tls.KeyStoreReloader;
import io.odradek.broker.tls.ListenerTls;
import io.odradek.broker.tls.TlsConfigurer;
import io.odradek.broker.tls.TlsException;
import io.odradek.broker.tls.TlsSettings;
import io.odradek.common.http.AccessControl;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.Caller;
import io.odradek.common.http.ClientIdentities;
import io.odradek.common.http.Credentials;
import io.odradek.common.http.Peer;
import io.odradek.config.QuotaKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.security.PluginKeys;
import io.odradek.controller.image.quota.QuotaTrackers;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Everything that secures one HTTP listener.
 *
 * @param tls null for plain HTTP
 * @param keyStores those that no Kafka listener reloads, so that the caller must
 */
public record HttpSecurity(
        Authenticator authenticator,
        AccessControl accessControl,
        ClientIdentities clientIdentities,
        @Nullable HttpsContext tls,
        List<KeyStoreReloader<?>> keyStores) {
    private static final Logger LOG = LoggerFactory.getLogger(HttpSecurity.class);

    private static final long LOGIN_CACHE_MS = 60_000;

    /** The node cannot see when a plug-in revokes a credential. */
    private static final long PLUGIN_LOGIN_CACHE_MS = 5_000;

    /**
     * May read a keystore.
     *
     * @param host the address that the listener binds
     * @param clientOverrides the operator's settings for the REST proxy's clients
     * @throws ConfigException if the listener cannot be secured as the node is
     */
    public static HttpSecurity open(
            BrokerSecurity broker,
            HttpService service,
            boolean https,
            InetAddress host,
            Map<String, String> clientOverrides) {
        BrokerConfig config = broker.config();
        Optional<KafkaListener> users =
                new UserListenerChoice(config, broker.plan(), broker.listeners(), service, https).choose();
        if (users.isPresent() && !https) {
            checkPlaintext(config, service, users.get(), host);
        }
        List<KeyStoreReloader<?>> keyStores = new ArrayList<>();
        @Nullable HttpsContext tls = https ? tls(broker, service, users, keyStores) : null;

        SecureRandom random = new SecureRandom();
        boolean plugins = hasLoginPlugins(config);
        KafkaListener interBroker = broker.interBrokerListener();
        var targets = new ProxyIdentities.Targets(users.orElse(interBroker), interBroker, !plugins);
        if (service == HttpService.PROXY) {
            requireAddress(targets.users(), clientOverrides);
        }
        var identities =
                new ProxyIdentities(targets, new ProxyClientSettings(clientOverrides), InstantSource.system(), random);
        if (service == HttpService.PROXY && !identities.actsAsCaller() && broker.authorizer() != null) {
            LOG.info("The REST proxy connects to the brokers with the node's certificate or rest.proxy.client.config."
                    + " That principal must be a super user, or have ACLs for everything that the callers may do.");
        }
        Authenticator authenticator = new AnonymousAuthenticator(service);
        if (users.isPresent()) {
            LOG.info(
                    "{} authenticates the users of the listener {}.",
                    service.listenerKey(),
                    users.get().name());
            authenticator = new ListenerAuthenticator(
                    service,
                    new CredentialVerifier(users.get(), broker.access(), InstantSource.system(), random),
                    plugins ? PLUGIN_LOGIN_CACHE_MS : LOGIN_CACHE_MS,
                    broker.throttle(),
                    broker.caughtUp());
        }
        @Nullable
        HttpQuotas quotas = service == HttpService.PROXY && identities.actsAsCaller() ? null : quotas(broker, service);
        return new HttpSecurity(
                authenticator,
                new NodeAccessControl(service, broker.authorizer(), quotas, broker.sockets(), users.isPresent()),
                identities,
                tls,
                List.copyOf(keyStores));
    }

    static void checkPlaintext(BrokerConfig config, HttpService service, KafkaListener users, InetAddress host) {
        if (host.isLoopbackAddress() || config.get(service.plaintextKey())) {
            return;
        }
        String problem = ("%s receives passwords and tokens unencrypted. Start its value with https://, or set %s=true"
                        + " if a proxy in front of it terminates TLS.")
                .formatted(service.listenerKey(), service.plaintextKey().name());
        if (users.protocol().endsWith("SSL")) {
            throw new ConfigException("The listener %s uses TLS, but %s".formatted(users.name(), problem));
        }
        LOG.warn("{}", problem);
    }

    private static void requireAddress(KafkaListener listener, Map<String, String> clientOverrides) {
        if (listener.address().isEmpty() && !clientOverrides.containsKey("bootstrap.servers")) {
            throw new ConfigException("The REST proxy connects to the listener %s: add it to advertised.listeners."
                    .formatted(listener.name()));
        }
    }

    private static boolean hasLoginPlugins(BrokerConfig config) {
        return PluginKeys.named(config.originals()).keySet().stream()
                .anyMatch(key ->
                        key.endsWith(PluginKeys.CALLBACK_HANDLER) || key.endsWith(PluginKeys.PRINCIPAL_BUILDER.name()));
    }

    private static HttpQuotas quotas(BrokerSecurity broker, HttpService service) {
        BrokerConfig config = broker.config();
        var usage = new QuotaTrackers(
                config.get(QuotaKeys.WINDOWS), TimeUnit.SECONDS.toNanos(config.get(QuotaKeys.WINDOW_SECONDS)));
        return new HttpQuotas(broker.quotas(), usage, service.clientId());
    }

    /** The keystore is the first of: the service's own, that of the users' listener, the node's, any listener's. */
    private static HttpsContext tls(
            BrokerSecurity broker,
            HttpService service,
            Optional<KafkaListener> users,
            List<KeyStoreReloader<?>> loaded) {
        TlsConfigurer configurer = new TlsConfigurer(broker.config(), broker.plan());
        TlsSettings own = configurer.https(service.tlsName());
        Optional<ListenerTls> shared = configurer.hasOwnKeystore(service.tlsName())
                ? Optional.empty()
                : Stream.concat(
                                users.stream(),
                                own.keys().isConfigured() ? Stream.empty() : broker.listeners().stream())
                        .map(KafkaListener::tls)
                        .filter(Objects::nonNull)
                        .findFirst();
        try {
            KeyStoreReloader<?> keys = shared.isPresent() ? shared.get().keys() : HttpsContext.load(own, broker.disk());
            if (shared.isEmpty()) {
                loaded.add(keys);
            }
            Optional<ListenerTls> clientTrust =
                    users.filter(KafkaListener::requestsCertificates).map(KafkaListener::tls);
            return new HttpsContext(keys, clientTrust.map(ListenerTls::keys).orElse(null));
        } catch (TlsException e) {
            throw new ConfigException(
                    "Failed to set up TLS for %s: %s.".formatted(service.listenerKey(), e.getMessage()));
        }
    }

    /** For a node that is not secured: every caller is {@code User:ANONYMOUS}, and credentials are ignored. */
    record AnonymousAuthenticator(HttpService service) implements Authenticator {
        private static final LoginResult.Accepted LOGIN =
                new LoginResult.Accepted(CredentialVerifier.ANONYMOUS, "PLAINTEXT", false, Long.MAX_VALUE);

        @Override
        public Caller authenticate(Credentials credentials, Peer peer) {
            String host = peer.address().getAddress().getHostAddress();
            return new HttpCaller(
                    new HttpRequester(LOGIN.principal(), host, "", LOGIN.mechanism(), service.clientId()),
                    new Credentials.None(),
                    LOGIN,
                    () -> true);
        }

        @Override
        public List<String> challenges() {
            return List.of();
        }

        @Override
        public boolean acceptsAnonymous() {
            return true;
        }
    }
}
