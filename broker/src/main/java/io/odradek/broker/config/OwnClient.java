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
public record OwnClient(Map<String, String> settings, List<String> mechanisms) {
    public static final String SERVERS = "bootstrap.servers";

    private static final String PROTOCOL = "security.protocol";
    private static final String LOGIN = "sasl.jaas.config";
    private static final List<String> BY_PASSWORD = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN");

    /** An advertised listener, and the SASL mechanisms that it offers. */
    public record Door(BrokerImage.Endpoint endpoint, List<String> mechanisms) {
        private List<String> byPassword() {
            return BY_PASSWORD.stream().filter(mechanisms::contains).toList();
        }
    }

    /**
     * Of the listeners that speak what {@code given} asks for, the brokers' own comes first: the addresses of others may work only
     * from outside.
     *
     * @param given the operator's settings, which win
     * @param wantsPassword whether a listener that asks for one is better than one that does not
     */
    public static OwnClient of(
            BrokerConfig config,
            String brokersListener,
            List<Door> doors,
            Map<String, String> given,
            boolean wantsPassword) {
        Door door = Collections.max(
                doors,
                Comparator.comparing(
                                (Door each) -> each.endpoint.securityProtocol().equalsIgnoreCase(given.get(PROTOCOL)))
                        .thenComparing(
                                each -> wantsPassword ? !each.byPassword().isEmpty() : each.mechanisms.isEmpty())
                        .thenComparing(each -> each.endpoint.listener().equals(brokersListener)));
        Map<String, String> settings = new HashMap<>();
        settings.put(
                SERVERS,
                doors.stream()
                        .map(Door::endpoint)
                        .filter(at -> at.listener().equals(door.endpoint.listener())
                                && at.securityProtocol().equals(door.endpoint.securityProtocol()))
                        .map(at -> new HostPort(at.host(), at.port()).toString())
                        .collect(Collectors.joining(",")));
        settings.put(PROTOCOL, door.endpoint.securityProtocol());
        if (door.endpoint.securityProtocol().endsWith("SSL")
                && given.keySet().stream().noneMatch(key -> key.startsWith("ssl.truststore."))) {
            for (ConfigKey<String> key : List.of(
                    TlsKeys.TRUSTSTORE,
                    TlsKeys.TRUSTSTORE_TYPE,
                    TlsKeys.TRUSTSTORE_PASSWORD,
                    TlsKeys.TRUSTSTORE_CERTIFICATES)) {
                settings.put(key.name(), config.ofListener(door.endpoint.listener(), key));
            }
            settings.values().removeIf(String::isEmpty);
            settings.put(
                    TlsKeys.ENDPOINT_CHECK.name(), config.ofListener(door.endpoint.listener(), TlsKeys.ENDPOINT_CHECK));
        }
        settings.putAll(given);
        // Where the operator names a protocol that no listener has, no password would be checked.
        boolean checked = door.endpoint.securityProtocol().equalsIgnoreCase(settings.get(PROTOCOL));
        return new OwnClient(Map.copyOf(settings), checked ? door.byPassword() : List.of());
    }

    /**
     * For the console of a node that is no broker; empty while none is registered. Fenced brokers are tried last, but have a say in
     * the choice of the listener: an outage must not turn the sign-in off.
     */
    public static Optional<OwnClient> ofController(
            BrokerConfig config, Collection<BrokerImage> brokers, Map<String, String> given) {
        List<Door> doors = brokers.stream()
                .sorted(Comparator.comparing(BrokerImage::fenced).thenComparingInt(BrokerImage::id))
                .flatMap(broker -> broker.endpoints().stream())
                // The metadata name no mechanisms. A sign-in tries each, and fails by those that the listener lacks.
                .map(at -> new Door(at, at.securityProtocol().startsWith("SASL") ? BY_PASSWORD : List.of()))
                .toList();
        String preferred = config.find(NetKeys.INTER_BROKER_LISTENER).orElse("").toUpperCase(Locale.ROOT);
        return doors.isEmpty() ? Optional.empty() : Optional.of(of(config, preferred, doors, given, true));
    }

    public String servers() {
        return settings.getOrDefault(SERVERS, "");
    }

    /** Whether the two differ at most in the brokers that they ask first. */
    public boolean isLike(OwnClient other) {
        Map<String, String> moved = new HashMap<>(settings);
        moved.put(SERVERS, other.servers());
        return other.equals(new OwnClient(moved, mechanisms));
    }

    /** Whether it gets in only with a password that it does not have. */
    public boolean needsPassword() {
        return !mechanisms.isEmpty() && !settings.containsKey(LOGIN);
    }

    /** Nothing of it is for logs. */
    @Override
    public String toString() {
        return "OwnClient[" + servers() + "]";
    }
}
