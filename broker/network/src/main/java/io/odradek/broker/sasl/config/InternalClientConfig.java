package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.OAuthBearerMechanism;
import io.odradek.config.HostPort;
import io.odradek.config.NetKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.security.OAuthBearerKeys;
import io.odradek.config.security.TlsKeys;
import io.odradek.controller.image.BrokerImage;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The client configuration with which a tool inside a node (the web console or the balancer) connects to a broker
 * listener. It uses the node's truststore, but never the node's private key or password.
 *
 * @param settings properties for Apache's client
 * @param mechanisms the SASL mechanisms of that listener with which users can sign in: those with passwords, or
 *     OAUTHBEARER if the console uses OIDC
 */
public record InternalClientConfig(Map<String, String> settings, List<String> mechanisms) {
    static final String SERVERS = "bootstrap.servers";

    private static final String PROTOCOL = "security.protocol";
    private static final String JAAS_CONFIG = "sasl.jaas.config";
    private static final List<String> PASSWORD_MECHANISMS = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN");
    private static final List<String> TOKEN_MECHANISMS = List.of(OAuthBearerMechanism.NAME);

    /** An advertised listener, and the SASL mechanisms that it offers. */
    public record ListenerInfo(BrokerImage.Endpoint endpoint, List<String> mechanisms) {
        private List<String> offered(List<String> wanted) {
            return wanted.stream().filter(mechanisms::contains).toList();
        }
    }

    /**
     * Chooses a listener and builds its configuration. Among the listeners with the protocol that {@code overrides}
     * requests, the inter-broker listener is preferred, because the others' addresses may be reachable only from
     * outside.
     *
     * @param overrides the operator's settings, which take precedence
     * @param requiresSignIn whether to prefer a listener on which users can sign in
     */
    public static InternalClientConfig of(
            BrokerConfig config,
            String interBrokerListener,
            List<ListenerInfo> listeners,
            Map<String, String> overrides,
            boolean requiresSignIn) {
        List<String> wanted = requiresSignIn ? signInMechanisms(config) : PASSWORD_MECHANISMS;
        ListenerInfo chosen = Collections.max(
                listeners,
                Comparator.comparing((ListenerInfo each) ->
                                each.endpoint.securityProtocol().equalsIgnoreCase(overrides.get(PROTOCOL)))
                        .thenComparing(
                                each -> requiresSignIn ? !each.offered(wanted).isEmpty() : each.mechanisms.isEmpty())
                        .thenComparing(each -> each.endpoint.listener().equals(interBrokerListener)));
        Map<String, String> settings = new HashMap<>();
        settings.put(
                SERVERS,
                listeners.stream()
                        .map(ListenerInfo::endpoint)
                        .filter(candidate -> candidate.listener().equals(chosen.endpoint.listener())
                                && candidate.securityProtocol().equals(chosen.endpoint.securityProtocol()))
                        .map(candidate -> new HostPort(candidate.host(), candidate.port()).toString())
                        .collect(Collectors.joining(",")));
        settings.put(PROTOCOL, chosen.endpoint.securityProtocol());
        if (chosen.endpoint.securityProtocol().endsWith("SSL")
                && overrides.keySet().stream().noneMatch(key -> key.startsWith("ssl.truststore."))) {
            for (ConfigKey<String> key : List.of(
                    TlsKeys.TRUSTSTORE,
                    TlsKeys.TRUSTSTORE_TYPE,
                    TlsKeys.TRUSTSTORE_PASSWORD,
                    TlsKeys.TRUSTSTORE_CERTIFICATES)) {
                settings.put(key.name(), config.ofListener(chosen.endpoint.listener(), key));
            }
            settings.values().removeIf(String::isEmpty);
            settings.put(
                    TlsKeys.ENDPOINT_CHECK.name(),
                    config.ofListener(chosen.endpoint.listener(), TlsKeys.ENDPOINT_CHECK));
        }
        if (wanted.equals(TOKEN_MECHANISMS)) {
            settings.put(
                    OAuthBearerKeys.USER_CLAIM.name(),
                    new SaslSettings(config, chosen.endpoint.listener(), "oauthbearer")
                            .get(OAuthBearerKeys.USER_CLAIM));
        }
        settings.putAll(overrides);
        // If the operator names a protocol that no listener has, no password would be checked.
        boolean checked = chosen.endpoint.securityProtocol().equalsIgnoreCase(settings.get(PROTOCOL));
        return new InternalClientConfig(Map.copyOf(settings), checked ? chosen.offered(wanted) : List.of());
    }

    /**
     * For the console of a controller-only node; empty while no broker is registered. Fenced brokers are tried last,
     * but still count in the choice of the listener: an outage must not turn off sign-in.
     */
    public static Optional<InternalClientConfig> ofController(
            BrokerConfig config, Collection<BrokerImage> brokers, Map<String, String> overrides) {
        List<ListenerInfo> listeners = brokers.stream()
                .sorted(Comparator.comparing(BrokerImage::fenced).thenComparingInt(BrokerImage::id))
                .flatMap(broker -> broker.endpoints().stream())
                // The metadata does not list SASL mechanisms. A sign-in tries each; those that the listener lacks fail.
                .map(candidate -> new ListenerInfo(
                        candidate,
                        candidate.securityProtocol().startsWith("SASL") ? signInMechanisms(config) : List.of()))
                .toList();
        String preferred = config.find(NetKeys.INTER_BROKER_LISTENER).orElse("").toUpperCase(Locale.ROOT);
        return listeners.isEmpty() ? Optional.empty() : Optional.of(of(config, preferred, listeners, overrides, true));
    }

    private static List<String> signInMechanisms(BrokerConfig config) {
        return ConsoleOidcConfigurer.isEnabled(config) ? TOKEN_MECHANISMS : PASSWORD_MECHANISMS;
    }

    public String servers() {
        return settings.getOrDefault(SERVERS, "");
    }

    /** Whether the listener requires credentials and the settings contain none. */
    public boolean requiresSignIn() {
        return !mechanisms.isEmpty() && !settings.containsKey(JAAS_CONFIG);
    }

    /** Omits the settings, which may contain secrets. */
    @Override
    public String toString() {
        return "InternalClientConfig[" + servers() + "]";
    }
}
