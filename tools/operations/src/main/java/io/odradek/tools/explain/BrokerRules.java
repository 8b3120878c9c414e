package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.state.PartitionView;
import java.util.ArrayList;
import java.util.List;

/** Diagnoses brokers that are down, frozen, or unreachable at their advertised address. Pure. */
record BrokerRules(ClusterFacts facts, SuggestedCommands commands) {

    /** Checks every broker. */
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        facts.brokers().stream()
                .filter(broker -> !broker.responds())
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

    /** Checks only the brokers that host the partitions in question. */
    List<Finding> ofReplicas() {
        return facts.partitions().stream()
                .flatMap(one -> one.replicas().stream())
                .distinct()
                .sorted()
                .filter(id -> !facts.responds(id))
                .map(id -> facts.broker(id).map(this::finding).orElseGet(() -> unlisted(id)))
                .toList();
    }

    private Finding finding(BrokerFacts broker) {
        if (!facts.isUnavailable(broker.id())) {
            return broker.reach() == Reachability.CONNECTS && hasFallenBehind(broker.id())
                    ? stuck(broker)
                    : wrongAddress(broker);
        }
        String state = broker.fenced() ? "is fenced" : "does not respond";
        if (broker.reach() == Reachability.CONNECTS) {
            return Finding.problem(
                    "broker-unresponsive",
                    "Broker %d %s, although %s accepts connections. Probably its process is frozen, is starting or stopping, or cannot reach the controllers.%s"
                            .formatted(broker.id(), state, broker.address(), impact(broker.id())),
                    ("Read the end of server.log of broker %d on %s, and restart the broker if it has"
                                    + " stopped logging. Then:")
                            .formatted(broker.id(), broker.address().host()),
                    commands.explain(""));
        }
        return Finding.problem(
                "broker-down",
                "Broker %d is %s: it %s, and %s %s.%s"
                        .formatted(
                                broker.id(),
                                broker.reach() == Reachability.REFUSED ? "down" : "down or unreachable",
                                state,
                                broker.address(),
                                broker.reach().description(),
                                impact(broker.id())),
                "Start broker %d on %s; the end of its server.log shows why it exited. Then:"
                        .formatted(broker.id(), broker.address().host()),
                commands.explain(""));
    }

    /** Whether it is out of sync for most of its replicated partitions, which a wrong address for clients does not cause. */
    private boolean hasFallenBehind(int id) {
        List<PartitionView> hosted = facts.where(one ->
                one.hasLeader() && one.replicas().size() > 1 && one.replicas().contains(id));
        return hosted.stream().filter(one -> !one.isr().contains(id)).count() * 2 > hosted.size();
    }

    private Finding stuck(BrokerFacts broker) {
        return Finding.problem(
                "broker-unresponsive",
                ("Broker %d is not fenced, and %s accepts connections, but it sends no response and has left most of its ISRs."
                                + " Probably its disk hangs and blocks it.%s")
                        .formatted(broker.id(), broker.address(), impact(broker.id())),
                "Check the disks of log.dirs on %s (iostat -x 1, dmesg), and read the end of the broker's server.log. Then:"
                        .formatted(broker.address().host()),
                commands.explain(""));
    }

    private Finding wrongAddress(BrokerFacts broker) {
        List<PartitionView> led = facts.where(one -> one.leader() == broker.id());
        boolean connectsOnly = broker.reach() == Reachability.CONNECTS;
        return Finding.problem(
                connectsOnly ? "address-silent" : "address-wrong",
                ("Broker %d is registered and unfenced, and advertises %s, which %s. %s Clients on this"
                                + " machine time out on %s.")
                        .formatted(
                                broker.id(),
                                broker.address(),
                                connectsOnly
                                        ? "accepts connections but sends no Kafka response"
                                        : broker.reach().description(),
                                connectsOnly
                                        ? "Probably another program or security protocol is behind that address, or the broker is overloaded."
                                        : "Probably its advertised.listeners is wrong for this network, or a firewall or port mapping is.",
                                led.isEmpty()
                                        ? "any partition that it leads"
                                        : FindingFormat.partitions(led) + ", which it leads"),
                "Set advertised.listeners of broker %d to an address at which clients reach it, and restart it. Then:"
                        .formatted(broker.id()),
                commands.explain("--addresses"));
    }

    private Finding unlisted(int id) {
        return Finding.problem(
                "broker-unlisted",
                ("Broker %d is missing from the metadata of this listener: it was unregistered, or has no"
                                + " listener of this name.%s")
                        .formatted(id, impact(id)),
                "Start broker %d with the same listener names as the others, or move its replicas with kafka-reassign-partitions.sh."
                        .formatted(id),
                commands.of("topics", "--describe --under-replicated-partitions"));
    }

    private String impact(int broker) {
        List<PartitionView> hosted = facts.where(one -> one.replicas().contains(broker));
        List<PartitionView> led = facts.where(one -> one.leader() == broker);
        return (hosted.isEmpty() ? "" : " Its replica is missing from " + FindingFormat.partitions(hosted) + ".")
                + (led.isEmpty()
                        ? ""
                        : " It is still listed as the leader of " + FindingFormat.partitions(led)
                                + ", which clients cannot use.");
    }
}
