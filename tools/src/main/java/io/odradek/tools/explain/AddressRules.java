package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.ClusterFacts;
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
 * Which addresses clients are told, and whether they can work. Pure.
 *
 * @param probed what came of trying the addresses of all listeners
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
                    others.add(" On listener %s it advertises %s, which %s.".formatted(name, address, reach.description()));
                }
            });
            findings.add(Finding.ok(
                    "address",
                    "Clients of this listener are told %s for broker %d, and it answers there.%s%s"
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

    /** A listener may be meant for another network; it is suspect where brokers differ or collide. */
    private Optional<Finding> inconsistency(String listener, Map<Integer, NodeAddress> addresses) {
        boolean someWork = addresses.values().stream().anyMatch(address -> probed.get(address) == Reachability.CONNECTS);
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

    /** Why no bootstrap address gave an answer. */
    static Finding unreachable(BootstrapProbe bootstrap, String protocol) {
        String refusal = bootstrap.authenticationError();
        if (refusal != null) {
            return Finding.problem(
                    "login-failed",
                    "A broker answers, but authentication by %s failed: %s".formatted(protocol, FindingFormat.withFullStop(refusal)),
                    "Correct the credentials, sasl.mechanism or the trust store in the file of --command-config.");
        }
        String tried = bootstrap.failed().entrySet().stream()
                .map(one -> one.getKey() + " " + one.getValue().description())
                .sorted()
                .collect(Collectors.joining("; "));
        return bootstrap.failed().containsValue(Reachability.CONNECTS)
                ? Finding.problem(
                        "no-kafka-answer",
                        "%s, but no broker answers by %s. Probably the listener has another security protocol, the port is a controller's or another program's, or the broker is frozen or still starting."
                                .formatted(tried, protocol),
                        "Compare the port with listeners in server.properties, and give its security.protocol in a file after --command-config.")
                : Finding.problem(
                        "cluster-unreachable",
                        "No broker could be asked: " + tried + ".",
                        "Check the address after --bootstrap-server, and start the brokers if they are down.");
    }
}
