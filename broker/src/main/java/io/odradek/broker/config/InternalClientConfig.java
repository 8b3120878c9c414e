package io.odradek.broker.config;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.HostPort;
import io.odradek.controller.image.config.NetKeys;
import io.odradek.controller.image.config.TlsKeys;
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
 * How a tool inside a node reaches the cluster: as a client, at a listener of brokers. It trusts whom the node trusts,
 * and never has the node's key or password.
 *
 * @param settings of Apache's client
 * @param mechanisms of that listener which take a password
 */
public record InternalClientConfig(Map<String, String> settings, List<String> mechanisms) {
    public static final String SERVERS = "bootstrap.servers";

    private static final String PROTOCOL = "security.protocol";
    private static final String JAAS_CONFIG = "sasl.jaas.config";
    private static final List<String> PASSWORD_MECHANISMS = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN");

    /** An advertised listener, and the SASL mechanisms that it offers. */
    public record ListenerInfo(BrokerImage.Endpoint endpoint, List<String> mechanisms) {
        private List<String> passwordMechanisms() {
            return PASSWORD_MECHANISMS.stream().filter(mechanisms::contains).toList();
        }
    }

    /**
     * Of the listeners that speak what {@code overrides} asks for, the brokers' own comes first: the addresses of others may work only
     * from outside.
     *
     * @param overrides the operator's settings, which win
     * @param requiresSignIn whether a listener that asks for one is better than one that does not
     */
    public static InternalClientConfig of(
            BrokerConfig config,
            String interBrokerListener,
            List<ListenerInfo> listeners,
            Map<String, String> overrides,
            boolean requiresSignIn) {
        ListenerInfo chosen = Collections.max(
                listeners,
                Comparator.comparing(
                                (ListenerInfo each) -> each.endpoint.securityProtocol().equalsIgnoreCase(overrides.get(PROTOCOL)))
                        .thenComparing(
                                each -> requiresSignIn ? !each.passwordMechanisms().isEmpty() : each.mechanisms.isEmpty())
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
                    TlsKeys.ENDPOINT_CHECK.name(), config.ofListener(chosen.endpoint.listener(), TlsKeys.ENDPOINT_CHECK));
        }
        settings.putAll(overrides);
        // Where the operator names a protocol that no listener has, no password would be checked.
        boolean checked = chosen.endpoint.securityProtocol().equalsIgnoreCase(settings.get(PROTOCOL));
        return new InternalClientConfig(Map.copyOf(settings), checked ? chosen.passwordMechanisms() : List.of());
    }

    /**
     * For the console of a node that is no broker; empty while none is registered. Fenced brokers are tried last, but have a say in
     * the choice of the listener: an outage must not turn the sign-in off.
     */
    public static Optional<InternalClientConfig> ofController(
            BrokerConfig config, Collection<BrokerImage> brokers, Map<String, String> overrides) {
        List<ListenerInfo> listeners = brokers.stream()
                .sorted(Comparator.comparing(BrokerImage::fenced).thenComparingInt(BrokerImage::id))
                .flatMap(broker -> broker.endpoints().stream())
                // The metadata name no mechanisms. A sign-in tries each, and fails by those that the listener lacks.
                .map(candidate -> new ListenerInfo(candidate, candidate.securityProtocol().startsWith("SASL") ? PASSWORD_MECHANISMS : List.of()))
                .toList();
        String preferred = config.find(NetKeys.INTER_BROKER_LISTENER).orElse("").toUpperCase(Locale.ROOT);
        return listeners.isEmpty() ? Optional.empty() : Optional.of(of(config, preferred, listeners, overrides, true));
    }

    public String servers() {
        return settings.getOrDefault(SERVERS, "");
    }

    /** Whether the two differ at most in the brokers that they ask first. */
    public boolean equalsIgnoringServers(InternalClientConfig other) {
        Map<String, String> moved = new HashMap<>(settings);
        moved.put(SERVERS, other.servers());
        return other.equals(new InternalClientConfig(moved, mechanisms));
    }

    /** Whether it gets in only with a password that it does not have. */
    public boolean needsPassword() {
        return !mechanisms.isEmpty() && !settings.containsKey(JAAS_CONFIG);
    }

    /** Nothing of it is for logs. */
    @Override
    public String toString() {
        return "OwnClient[" + servers() + "]";
    }
}
