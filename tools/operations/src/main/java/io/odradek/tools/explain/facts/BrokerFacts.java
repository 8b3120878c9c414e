package io.odradek.tools.explain.facts;

import io.odradek.tools.state.ConfigView;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a diagnosis knows about one registered broker.
 *
 * @param address the address that it advertises on the listener that the tool connected to
 * @param rack empty if it has none
 */
public record BrokerFacts(
        int id, NodeAddress address, boolean fenced, Reachability reach, ConfigView settings, String rack) {

    public boolean responds() {
        return !fenced && reach == Reachability.ANSWERS;
    }

    /** The addresses that it advertises to clients and brokers, by listener name. */
    public Map<String, NodeAddress> advertised() {
        String given = settings.text("advertised.listeners");
        Map<String, NodeAddress> advertised = new TreeMap<>();
        for (String listener : (given.isEmpty() ? settings.text("listeners") : given).split(",")) {
            String name = listener.replaceFirst("://.*", "").strip();
            if (!settings.list("controller.listener.names").contains(name.toLowerCase(Locale.ROOT))) {
                NodeAddress.parse(listener).ifPresent(at -> advertised.put(name.toUpperCase(Locale.ROOT), at));
            }
        }
        return advertised;
    }

    /**
     * The address of its metrics endpoint from this machine; empty if that is the loopback interface of another
     * machine.
     */
    public Optional<NodeAddress> metrics() {
        return NodeAddress.parse(settings.text("metrics.listener"))
                .filter(at -> !at.isLoopback() || address.isLoopback())
                .map(at -> at.isWildcard() ? new NodeAddress(address.host(), at.port()) : at);
    }
}
