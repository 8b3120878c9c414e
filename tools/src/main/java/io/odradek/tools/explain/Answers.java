package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Change;
import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Group;
import io.odradek.tools.explain.facts.Logs;
import io.odradek.tools.explain.facts.Quorum;
import io.odradek.tools.explain.facts.Reach;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which rules answer which question, causes before their effects. Pure. */
record Answers(Facts facts, Commands commands) {
    /** Who asks about one topic or group wants to hear of a transaction sooner. */
    private static final long OPEN_MS_MIN = 5_000;

    List<Finding> cluster() {
        return cluster(false);
    }

    /** @param securityLegacy whether the cluster is known to be at {@code security.version} 0 */
    List<Finding> cluster(boolean securityLegacy) {
        TrafficRules traffic = new TrafficRules(facts, commands);
        return withGaps(List.of(
                replication(true),
                new TransactionRules(facts, commands).findings(Logs.OVERDUE_MS),
                traffic.writes(),
                traffic.quotas(_ -> true),
                GroupRules.ofAll(facts, commands, false),
                new SecurityRules(facts.brokers(), securityLegacy, commands).findings(),
                traffic.unmeasured(true)));
    }

    /**
     * @param subject "topic orders" or "partition orders-3"
     */
    List<Finding> topic(String subject) {
        if (facts.partitions().isEmpty()) {
            return withGaps(List.of(new GapRules(facts, commands)
                    .absent(
                            "unknown-topic",
                            "There is no " + subject + ". Letter case matters, and partitions count from 0.",
                            "topics",
                            "--list")));
        }
        TrafficRules traffic = new TrafficRules(facts, commands);
        return withGaps(List.of(
                replication(false),
                new TransactionRules(facts, commands).findings(OPEN_MS_MIN),
                traffic.writes(),
                traffic.quotas(_ -> true),
                new TopicRules(facts).findings(),
                traffic.unmeasured(false)));
    }

    List<Finding> group(String name) {
        TrafficRules traffic = new TrafficRules(facts, commands);
        Set<String> clients = facts.after().groups().values().stream()
                .flatMap(group -> group.members().stream())
                .map(Group.Member::client)
                .collect(Collectors.toSet());
        return withGaps(List.of(
                new CoordinatorRules(facts, commands).findings(name),
                replication(false),
                new TransactionRules(facts, commands).findings(OPEN_MS_MIN),
                traffic.quotas(series -> !series.label("quota").equals("producer_byte_rate")
                        && (series.label("client_id").isEmpty() || clients.contains(series.label("client_id")))),
                GroupRules.ofAll(facts, commands, true),
                traffic.unmeasured(false)));
    }

    List<Finding> stop(Set<Integer> nodes) {
        return withGaps(List.of(new StopRules(facts, commands, nodes).findings()));
    }

    List<Finding> addresses(Map<Address, Reach> probed) {
        return withGaps(List.of(
                new BrokerRules(facts, commands).findings(), new AddressRules(facts, commands, probed).findings()));
    }

    List<Finding> config(Change change) {
        return withGaps(List.of(new ChangeRules(facts, commands, change).findings()));
    }

    /** The answer to every question where no broker answers. */
    List<Finding> unreachable() {
        return withGaps(List.of(
                new BrokerRules(facts, commands).findings(),
                List.of(Finding.problem(
                        "cluster-unreachable",
                        "No broker answers at an advertised address, so nothing else could be checked.",
                        "Check that brokers and controllers run, and the brokers' advertised.listeners."))));
    }

    private List<Finding> replication(boolean everywhere) {
        BrokerRules brokers = new BrokerRules(facts, commands);
        return Stream.of(
                        everywhere || facts.quorum() instanceof Quorum.Silent
                                ? new QuorumRules(facts, commands).findings()
                                : List.<Finding>of(),
                        everywhere ? brokers.findings() : brokers.ofReplicas(),
                        new DiskRules(facts, commands).findings(everywhere),
                        new LeaderRules(facts, commands).findings(),
                        new FollowerRules(facts, commands).findings())
                .flatMap(List::stream)
                .toList();
    }

    private List<Finding> withGaps(List<List<Finding>> parts) {
        return Stream.concat(parts.stream().flatMap(List::stream), new GapRules(facts, commands).findings().stream())
                .toList();
    }
}
