package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.explain.gather.BootstrapProbe;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Diagnoses advertised listeners: which addresses clients receive, and whether they are reachable. Pure.
 *
 * @param probed the result of probing the addresses of all listeners
 */
record AddressRules(ClusterFacts facts, SuggestedCommands commands, Map<NodeAddress, Reachability> probed) {

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        Map<String, Map<Integer, NodeAddress>> listeners = new TreeMap<>();
        List<BrokerFacts> responsive =
                facts.brokers().stream().filter(BrokerFacts::responds).toList();
        for (BrokerFacts broker : responsive) {
            List<String> others = new ArrayList<>();
            broker.advertised().forEach((name, address) -> {
                listeners.computeIfAbsent(name, _ -> new TreeMap<>()).put(broker.id(), address);
                Reachability reach = probed.get(address);
                if (reach != null && !address.equals(broker.address())) {
                    others.add(" On listener %s it advertises %s, which %s."
                            .formatted(name, address, reach.description()));
                }
            });
            findings.add(Finding.ok(
                    "address",
                    "On this listener clients receive the address %s for broker %d, and it responds there.%s%s"
                            .formatted(
                                    broker.address(),
                                    broker.id(),
                                    broker.address().isLoopback()
                                            ? " That is a loopback address: it cannot work from another machine or container."
                                            : "",
                                    String.join("", others))));
        }
        listeners.forEach((name, addresses) -> inconsistency(name, addresses).ifPresent(findings::add));
        return findings;
    }

    /**
     * A listener may be meant for another network, so it is suspect only if brokers differ in reachability or share an
     * address.
     */
    private Optional<Finding> inconsistency(String listener, Map<Integer, NodeAddress> addresses) {
        boolean someWork =
                addresses.values().stream().anyMatch(address -> probed.get(address) == Reachability.CONNECTS);
        boolean someRemote = addresses.values().stream().anyMatch(address -> !address.isLoopback());
        List<String> faults = new ArrayList<>();
        addresses.forEach((broker, address) -> {
            Reachability reach = probed.get(address);
            String prefix = "broker %d advertises %s, ".formatted(broker, address);
            if (reach != null && Collections.frequency(addresses.values(), address) > 1) {
                faults.add(prefix + "as another broker does");
            } else if (address.isLoopback() && someRemote) {
                faults.add(prefix + "a loopback address, unlike the others");
            } else if (reach != null && reach != Reachability.CONNECTS && someWork) {
                faults.add(prefix + "which " + reach.description() + ", unlike the others");
            }
        });
        return faults.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        "listener-wrong",
                        "On listener %s, %s. Clients or followers that use this listener probably fail there."
                                .formatted(listener, String.join("; ", faults)),
                        "Correct %s in advertised.listeners of that broker, and restart it. Then:".formatted(listener),
                        commands.explain("--addresses")));
    }

    /** Explains why no bootstrap address responded. */
    static Finding unreachable(BootstrapProbe bootstrap, String protocol) {
        String refusal = bootstrap.authenticationError();
        if (refusal != null) {
            return Finding.problem(
                    "login-failed",
                    "A broker responds, but authentication over %s failed: %s"
                            .formatted(protocol, FindingFormat.withFullStop(refusal)),
                    "Correct the credentials, sasl.mechanism or the truststore in the --command-config file.");
        }
        String tried = bootstrap.failed().entrySet().stream()
                .map(one -> one.getKey() + " " + one.getValue().description())
                .sorted()
                .collect(Collectors.joining("; "));
        return bootstrap.failed().containsValue(Reachability.CONNECTS)
                ? Finding.problem(
                        "no-kafka-answer",
                        ("%s, but no broker responds over %s. Probably the listener uses another security"
                                        + " protocol, the port belongs to a controller or another program, or the broker is"
                                        + " frozen, still starting, or waiting for a majority of the controllers.")
                                .formatted(tried, protocol),
                        "Compare the port with listeners in server.properties, and set the matching"
                                + " security.protocol in the --command-config file.")
                : Finding.problem(
                        "cluster-unreachable",
                        "No broker could be reached: " + tried + ".",
                        "Check the address after --bootstrap-server, and start the brokers if they are down.");
    }
}
