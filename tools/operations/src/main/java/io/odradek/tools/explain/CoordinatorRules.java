package io.odradek.tools.explain;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.partitions.PartitionJson;
import io.odradek.tools.partitions.ReassignmentPlan;
import io.odradek.tools.state.PartitionView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Diagnoses the topics with the cluster's own state: why a consumer group could not be described, and which have one replica. Pure. */
record CoordinatorRules(ClusterFacts facts, SuggestedCommands commands) {

    private static final int REPLICAS = 3;

    /** @param users what stops while the only replica is down */
    private record InternalTopic(String name, String users, String contents) {}

    private static final List<InternalTopic> TOPICS = List.of(
            new InternalTopic(ReservedTopics.GROUPS, "consumer groups", "their committed offsets"),
            new InternalTopic(ReservedTopics.TRANSACTIONS, "transactions", "their outcomes"),
            new InternalTopic(ReservedTopics.SHARES, "share groups", "their progress"),
            new InternalTopic(ReservedTopics.SCHEMAS, "schema registrations", "all schemas"));

    List<Finding> findings(String group) {
        if (facts.after().groups().containsKey(group)) {
            return List.of();
        }
        List<PartitionView> offsetsPartition = facts.where(one -> one.topic().equals(ReservedTopics.GROUPS));
        if (!offsetsPartition.isEmpty()
                && !facts.responds(offsetsPartition.getFirst().leader())) {
            return List.of(Finding.problem(
                    "no-coordinator",
                    ("Group %s can neither rebalance nor commit: its coordinator is the leader of %s, and"
                                    + " no such leader responds.")
                            .formatted(group, offsetsPartition.getFirst()),
                    "Bring back %s. Then:"
                            .formatted(FindingFormat.ids(
                                    "broker",
                                    offsetsPartition.getFirst().replicas().stream()
                                            .filter(id -> !facts.responds(id)
                                                    || !offsetsPartition
                                                            .getFirst()
                                                            .isr()
                                                            .contains(id))
                                            .toList())),
                    commands.explain("--group ?", group)));
        }
        long needed = facts.brokerSettings().number("offsets.topic.replication.factor", 0);
        int registered = facts.brokers().size();
        // A single-node cluster needs only one replica, unless the key is set explicitly.
        boolean applies =
                registered > 1 || facts.brokerSettings().overrides().contains("offsets.topic.replication.factor");
        if (offsetsPartition.isEmpty() && facts.gaps().isEmpty() && applies && registered < needed) {
            return List.of(
                    Finding.problem(
                            "no-offsets-topic",
                            ("There is no group %s, because %s does not exist. If consumers are trying to join, it"
                                            + " probably cannot be created: offsets.topic.replication.factor is %d, with %s"
                                            + " registered.")
                                    .formatted(
                                            group,
                                            ReservedTopics.GROUPS,
                                            needed,
                                            FindingFormat.count(registered, "broker")),
                            "Start more brokers. If the cluster is meant to be this small, set offsets.topic.replication.factor accordingly and restart."));
        }
        return new MissingFactRules(facts, commands)
                .absent(
                        "unknown-group",
                        "There is no consumer, share or streams group %s: no consumer has joined it, or its offsets have expired."
                                .formatted(group),
                        "groups",
                        "--list");
    }

    /** A single replica is usual after a cluster has grown from one broker. */
    List<Finding> unreplicatedTopics() {
        return facts.brokers().size() < 2
                ? List.of()
                : TOPICS.stream().flatMap(topic -> finding(topic).stream()).toList();
    }

    private Optional<Finding> finding(InternalTopic topic) {
        List<PartitionView> single = facts.where(
                one -> one.topic().equals(topic.name()) && one.replicas().size() == 1);
        if (single.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Severity.WARNING,
                "internal-topic-unreplicated",
                "There is only one replica of %s, although the cluster has %d brokers. While its broker is down, %s fail, and the loss of its disk loses %s."
                        .formatted(
                                FindingFormat.partitions(single),
                                facts.brokers().size(),
                                topic.users(),
                                topic.contents()),
                steps(single)));
    }

    /** A setting such as {@code offsets.topic.replication.factor} applies only when the topic is created, so it takes a reassignment. */
    private List<String> steps(List<PartitionView> single) {
        if (!facts.brokers().stream().allMatch(BrokerFacts::responds)) {
            return List.of(
                    "Once every broker responds, this prints the command that adds replicas:", commands.explain(""));
        }
        Map<Integer, String> racks = new TreeMap<>();
        facts.brokers().forEach(broker -> racks.put(broker.id(), broker.rack()));
        int factor = Math.min(REPLICAS, racks.size());
        SortedMap<TopicPartition, List<Integer>> current = new TreeMap<>(PartitionJson.ORDER);
        single.forEach(one -> current.put(one.id(), one.replicas()));
        String json = PartitionJson.write(ReassignmentPlan.propose(current, racks, _ -> factor));
        return List.of(
                "Give it %d replicas. Clients keep working meanwhile:".formatted(factor),
                "plan=$(mktemp) && echo %s > \"$plan\" && %s \"$plan\""
                        .formatted(
                                SuggestedCommands.quote(json),
                                commands.of("reassign-partitions", "--execute --reassignment-json-file")));
    }
}
