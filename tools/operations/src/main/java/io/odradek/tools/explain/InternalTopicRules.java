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

/** Finds the topics with the cluster's own state that have one replica, as is usual after a cluster has grown from one broker. Pure. */
record InternalTopicRules(ClusterFacts facts, SuggestedCommands commands) {
    private static final int REPLICAS = 3;

    /** @param users what stops while the only replica is down */
    private record InternalTopic(String name, String users, String contents) {}

    private static final List<InternalTopic> TOPICS = List.of(
            new InternalTopic(ReservedTopics.GROUPS, "consumer groups", "their committed offsets"),
            new InternalTopic(ReservedTopics.TRANSACTIONS, "transactions", "their outcomes"),
            new InternalTopic(ReservedTopics.SHARES, "share groups", "their progress"),
            new InternalTopic(ReservedTopics.SCHEMAS, "schema registrations", "all schemas"));

    List<Finding> findings() {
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
                commands.of("reassign-partitions", "--execute --reassignment-json-file /dev/stdin") + " <<< "
                        + SuggestedCommands.quote(json));
    }
}
