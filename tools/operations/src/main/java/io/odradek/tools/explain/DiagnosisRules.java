package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.ProposedConfigChange;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.explain.facts.TableFacts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the rules that apply to each question of {@code kafka-explain.sh}, and orders them so that causes come before
 * their effects. Pure.
 */
record DiagnosisRules(ClusterFacts facts, TableFacts tables, SuggestedCommands commands) {
    /** A question about one topic or group reports open transactions sooner than the cluster-wide check does. */
    private static final long MIN_TRANSACTION_AGE_MS = 5_000;

    DiagnosisRules(ClusterFacts facts, SuggestedCommands commands) {
        this(facts, TableFacts.NONE, commands);
    }

    List<Finding> cluster() {
        TrafficRules traffic = new TrafficRules(facts, commands);
        return withGaps(List.of(
                replication(true),
                new CoordinatorRules(facts, commands).unreplicatedTopics(),
                new OpenTransactionRules(facts, commands).findings(LogFacts.OVERDUE_MS),
                traffic.writes(),
                traffic.quotas(_ -> true),
                new RackRules(facts, commands).traffic(),
                ShareGroupRules.blockedByDeadLetters(facts, commands, _ -> true),
                GroupRules.ofAll(facts, commands, tables.groups(), false),
                new TableRules(facts, tables, commands).findings(false),
                new SecurityRules(facts.brokers()).findings(),
                traffic.unmeasured(true)));
    }

    /**
     * @param subject "topic orders" or "partition orders-3"
     */
    List<Finding> topic(String subject) {
        if (facts.partitions().isEmpty()) {
            return withGaps(List.of(new MissingFactRules(facts, commands)
                    .absent(
                            "unknown-topic",
                            "There is no " + subject
                                    + ". Names are case-sensitive, and partitions are numbered from 0.",
                            "topics",
                            "--list")));
        }
        TrafficRules traffic = new TrafficRules(facts, commands);
        return withGaps(List.of(
                replication(false),
                new OpenTransactionRules(facts, commands).findings(MIN_TRANSACTION_AGE_MS),
                traffic.writes(),
                traffic.quotas(_ -> true),
                new CoordinatorRules(facts, commands).unreplicatedTopics(),
                new TopicRules(facts).findings(),
                new TableRules(facts, tables, commands).findings(true),
                traffic.unmeasured(false)));
    }

    List<Finding> group(String name) {
        TrafficRules traffic = new TrafficRules(facts, commands);
        Set<String> clients = facts.after().groups().values().stream()
                .flatMap(group -> group.members().stream())
                .map(GroupFacts.Member::client)
                .collect(Collectors.toSet());
        return withGaps(List.of(
                new CoordinatorRules(facts, commands).findings(name),
                replication(false),
                new OpenTransactionRules(facts, commands).findings(MIN_TRANSACTION_AGE_MS),
                traffic.quotas(series -> !series.label("quota").equals("producer_byte_rate")
                        && (series.label("client_id").isEmpty() || clients.contains(series.label("client_id")))),
                ShareGroupRules.blockedByDeadLetters(facts, commands, name::equals),
                GroupRules.ofAll(facts, commands, tables.groups(), true),
                new TableRules(facts, tables, commands).findings(true),
                traffic.unmeasured(false)));
    }

    List<Finding> stop(Set<Integer> nodes) {
        return withGaps(List.of(new StopRules(facts, commands, nodes).findings()));
    }

    List<Finding> addresses(Map<NodeAddress, Reachability> probed) {
        return withGaps(List.of(
                new BrokerRules(facts, commands).findings(), new AddressRules(facts, commands, probed).findings()));
    }

    List<Finding> config(ProposedConfigChange change) {
        return withGaps(List.of(new ConfigChangeRules(facts, commands, change).findings()));
    }

    /** The findings for any question when no broker responds. */
    List<Finding> unreachable() {
        return withGaps(List.of(
                new BrokerRules(facts, commands).findings(),
                List.of(Finding.problem(
                        "cluster-unreachable",
                        "No broker responds at an advertised address, so nothing else could be checked.",
                        "Check that the brokers and controllers are running, and check the brokers'"
                                + " advertised.listeners."))));
    }

    private List<Finding> replication(boolean clusterWide) {
        BrokerRules brokers = new BrokerRules(facts, commands);
        return Stream.of(
                        clusterWide || facts.quorum() instanceof QuorumFacts.Unresponsive
                                ? new QuorumRules(facts, commands).findings()
                                : List.<Finding>of(),
                        clusterWide ? brokers.findings() : brokers.ofReplicas(),
                        new TieringRules(facts, commands).findings(clusterWide),
                        new DiskRules(facts, commands).findings(clusterWide),
                        new BrokerStatusRules(facts, commands).findings(clusterWide),
                        new DataRules(facts, commands).findings(clusterWide),
                        new PartitionLeaderRules(facts, commands).findings(),
                        new FollowerRules(facts, commands).findings(),
                        new RackRules(facts, commands).findings())
                .flatMap(List::stream)
                .toList();
    }

    private List<Finding> withGaps(List<List<Finding>> parts) {
        return Stream.concat(
                        parts.stream().flatMap(List::stream), new MissingFactRules(facts, commands).findings().stream())
                .toList();
    }
}
