package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Broker;
import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Reach;
import io.odradek.tools.explain.gather.Bootstrap;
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
record AddressRules(Facts facts, Commands commands, Map<Address, Reach> probed) {

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        Map<String, Map<Integer, Address>> listeners = new TreeMap<>();
        List<Broker> answering =
                facts.brokers().stream().filter(Broker::answers).toList();
        for (Broker broker : answering) {
            List<String> others = new ArrayList<>();
            broker.advertised().forEach((name, address) -> {
                listeners.computeIfAbsent(name, _ -> new TreeMap<>()).put(broker.id(), address);
                Reach reach = probed.get(address);
                if (reach != null && !address.equals(broker.address())) {
                    others.add(" On listener %s it advertises %s, which %s.".formatted(name, address, reach.words()));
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
        listeners.forEach((name, addresses) -> odd(name, addresses).ifPresent(findings::add));
        return findings;
    }

    /** A listener may be meant for another network; it is suspect where brokers differ or collide. */
    private Optional<Finding> odd(String listener, Map<Integer, Address> addresses) {
        boolean someWork = addresses.values().stream().anyMatch(address -> probed.get(address) == Reach.CONNECTS);
        boolean someRemote = addresses.values().stream().anyMatch(address -> !address.isLoopback());
        List<String> faults = new ArrayList<>();
        addresses.forEach((broker, address) -> {
            Reach reach = probed.get(address);
            String told = "broker %d advertises %s, ".formatted(broker, address);
            if (reach != null && Collections.frequency(addresses.values(), address) > 1) {
                faults.add(told + "as another broker does");
            } else if (address.isLoopback() && someRemote) {
                faults.add(told + "a loopback address, unlike the others");
            } else if (reach != null && reach != Reach.CONNECTS && someWork) {
                faults.add(told + "which " + reach.words() + ", unlike the others");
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
    static Finding unreachable(Bootstrap bootstrap, String protocol) {
        String refusal = bootstrap.refusal();
        if (refusal != null) {
            return Finding.problem(
                    "login-failed",
                    "A broker answers, but authentication by %s failed: %s".formatted(protocol, Words.closed(refusal)),
                    "Correct the credentials, sasl.mechanism or the trust store in the file of --command-config.");
        }
        String tried = bootstrap.failed().entrySet().stream()
                .map(one -> one.getKey() + " " + one.getValue().words())
                .sorted()
                .collect(Collectors.joining("; "));
        return bootstrap.failed().containsValue(Reach.CONNECTS)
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
