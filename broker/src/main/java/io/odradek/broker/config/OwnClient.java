package io.odradek.broker.config;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.HostPort;
import io.odradek.controller.image.config.TlsKeys;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How a tool inside a broker reaches the cluster: as a client, at one of the broker's listeners. It trusts whom the broker trusts,
 * and never has the broker's key or password.
 *
 * @param settings of Apache's client
 * @param mechanisms of that listener which take a password
 */
public record OwnClient(Map<String, String> settings, List<String> mechanisms) {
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
        settings.put("bootstrap.servers", new HostPort(door.endpoint.host(), door.endpoint.port()).toString());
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

    /** Whether it gets in only with a password that it does not have. */
    public boolean needsPassword() {
        return !mechanisms.isEmpty() && !settings.containsKey(LOGIN);
    }

    /** Nothing of it is for logs. */
    @Override
    public String toString() {
        return "OwnClient[" + settings.get("bootstrap.servers") + "]";
    }
}
