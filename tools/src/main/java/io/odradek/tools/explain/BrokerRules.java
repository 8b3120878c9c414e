package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Broker;
import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Partition;
import io.odradek.tools.explain.facts.Reach;
import java.util.ArrayList;
import java.util.List;

/** Brokers that are down, frozen, or not where they say. Pure. */
record BrokerRules(Facts facts, Commands commands) {

    /** About every broker. */
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        facts.brokers().stream()
                .filter(broker -> !broker.answers())
                .map(this::finding)
                .forEach(findings::add);
        facts.partitions().stream()
                .flatMap(one -> one.replicas().stream())
                .distinct()
                .filter(id -> facts.broker(id).isEmpty())
                .map(this::unlisted)
                .forEach(findings::add);
        return findings;
    }

    /** About those that hold the partitions in question. */
    List<Finding> ofReplicas() {
        return facts.partitions().stream()
                .flatMap(one -> one.replicas().stream())
                .distinct()
                .sorted()
                .filter(id -> !facts.answers(id))
                .map(id -> facts.broker(id).map(this::finding).orElseGet(() -> unlisted(id)))
                .toList();
    }

    private Finding finding(Broker broker) {
        if (!facts.isAway(broker.id())) {
            return misplaced(broker);
        }
        String state = broker.fenced() ? "is fenced" : "does not answer";
        if (broker.reach() == Reach.CONNECTS) {
            return Finding.problem(
                    "broker-unresponsive",
                    "Broker %d %s, although %s accepts connections. Probably its process is frozen, is starting or stopping, or cannot reach the controllers.%s"
                            .formatted(broker.id(), state, broker.address(), holdings(broker.id())),
                    "Read the end of server.log of broker %d on %s, and restart it if the log stands still. Then:"
                            .formatted(broker.id(), broker.address().host()),
                    commands.explain(""));
        }
        return Finding.problem(
                "broker-down",
                "Broker %d is %s: it %s, and %s %s.%s"
                        .formatted(
                                broker.id(),
                                broker.reach() == Reach.REFUSED ? "down" : "down or cut off",
                                state,
                                broker.address(),
                                broker.reach().words(),
                                holdings(broker.id())),
                "Start broker %d on %s; the end of its server.log tells why it ended. Then:"
                        .formatted(broker.id(), broker.address().host()),
                commands.explain(""));
    }

    private Finding misplaced(Broker broker) {
        List<Partition> led = facts.where(one -> one.leader() == broker.id());
        boolean isMute = broker.reach() == Reach.CONNECTS;
        return Finding.problem(
                isMute ? "address-silent" : "address-wrong",
                "Broker %d counts as running, and clients are told to reach it at %s, which %s. %s Clients on this machine time out on %s."
                        .formatted(
                                broker.id(),
                                broker.address(),
                                isMute
                                        ? "accepts connections but gives no Kafka answer"
                                        : broker.reach().words(),
                                isMute
                                        ? "Probably another program or security protocol is behind that address, or the broker is overloaded."
                                        : "Probably its advertised.listeners is wrong for this network, or a firewall or port mapping is.",
                                led.isEmpty() ? "whatever it leads" : Words.partitions(led) + ", which it leads"),
                "Set advertised.listeners of broker %d to an address at which clients reach it, and restart it. Then:"
                        .formatted(broker.id()),
                commands.explain("--addresses"));
    }

    private Finding unlisted(int id) {
        return Finding.problem(
                "broker-unlisted",
                "Clients of this listener are not told of broker %d: it was unregistered, or has no listener of this name.%s"
                        .formatted(id, holdings(id)),
                "Start broker %d with the same listener names as the others, or move its replicas with kafka-reassign-partitions.sh."
                        .formatted(id),
                commands.of("topics", "--describe --under-replicated-partitions"));
    }

    private String holdings(int broker) {
        List<Partition> held = facts.where(one -> one.replicas().contains(broker));
        List<Partition> led = facts.where(one -> one.leader() == broker);
        return (held.isEmpty() ? "" : " Its replica is missing from " + Words.partitions(held) + ".")
                + (led.isEmpty()
                        ? ""
                        : " It is still named as the leader of " + Words.partitions(led)
                                + ", which clients cannot use.");
    }
}
