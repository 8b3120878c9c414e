package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.coordinator.StreamsGroupTopologyValue.Subtopology;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.TopicInfo;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that a topology has on the cluster's current topics. There are none while the topics are missing or
 * incorrectly partitioned.
 *
 * @param counts null while source topics are missing
 * @param missing the internal topics to create
 */
record TaskLayout(
        @Nullable TopologyPartitionCounts counts,
        List<Task> stateful,
        List<Task> stateless,
        StreamsGroupHeartbeatResponse.@Nullable Status notReadyStatus,
        List<CreatableTopic> missing) {
    static final int TASKS_MAX = 20_000;

    private static final short DEFAULT_REPLICATION_FACTOR = -1;

    /**
     * @param existing a topic's partition count; 0 if it does not exist
     */
    static TaskLayout of(Topology topology, ToIntFunction<String> existing) {
        List<String> absent = topology.sources().stream()
                .filter(topic -> existing.applyAsInt(topic) == 0)
                .toList();
        if (!absent.isEmpty()) {
            String detail = "Source topics are missing: " + StreamsGroupStatus.abbreviate(absent) + ". Create them.";
            return new TaskLayout(
                    null, List.of(), List.of(), StreamsGroupStatus.MISSING_SOURCE_TOPICS.withDetail(detail), List.of());
        }
        TopologyPartitionCounts counts = new TopologyPartitionCounts(topology, existing);
        Optional<String> partitioningError = partitioningError(topology, counts, existing);
        if (partitioningError.isPresent()) {
            var status = StreamsGroupStatus.INCORRECTLY_PARTITIONED_TOPICS.withDetail(partitioningError.get());
            return new TaskLayout(counts, List.of(), List.of(), status, List.of());
        }
        List<CreatableTopic> missing = topology.internal().stream()
                .filter(topic -> existing.applyAsInt(topic.name()) == 0)
                .map(topic -> creatable(topic, counts.of(topic.name())))
                .toList();
        if (!missing.isEmpty()) {
            String names = StreamsGroupStatus.abbreviate(
                    missing.stream().map(CreatableTopic::name).toList());
            var status = StreamsGroupStatus.MISSING_INTERNAL_TOPICS.withDetail(
                    "Internal topics do not exist yet: " + names + ".");
            return new TaskLayout(counts, List.of(), List.of(), status, missing);
        }
        return new TaskLayout(counts, tasks(topology, counts, true), tasks(topology, counts, false), null, List.of());
    }

    private static Optional<String> partitioningError(
            Topology topology, TopologyPartitionCounts counts, ToIntFunction<String> existing) {
        if (!counts.conflicts().isEmpty()) {
            return Optional.of("Topics that are joined need the same number of partitions, but "
                    + StreamsGroupStatus.abbreviate(counts.conflicts()) + ". Repartition one of them.");
        }
        long tasks =
                topology.subtopologies().stream().mapToLong(counts::tasksOf).sum();
        if (tasks > TASKS_MAX) {
            return Optional.of("The topology would have %d tasks, but the limit per group is %d. Split the application."
                    .formatted(tasks, TASKS_MAX));
        }
        for (TopicInfo topic : topology.internal()) {
            int has = existing.applyAsInt(topic.name());
            if (has != 0 && has != counts.of(topic.name())) {
                return Optional.of("Internal topic %s has %d partitions and needs %d. Reset the application."
                        .formatted(topic.name(), has, counts.of(topic.name())));
            }
        }
        return Optional.empty();
    }

    private static CreatableTopic creatable(TopicInfo topic, int partitions) {
        return CreatableTopic.builder()
                .name(topic.name())
                .numPartitions(partitions)
                .replicationFactor(
                        topic.replicationFactor() > 0 ? topic.replicationFactor() : DEFAULT_REPLICATION_FACTOR)
                .configs(topic.topicConfigs().stream()
                        .map(config -> new CreatableTopicConfig(config.key(), config.value()))
                        .toList())
                .build();
    }

    private static List<Task> tasks(Topology topology, TopologyPartitionCounts counts, boolean stateful) {
        List<Task> tasks = new ArrayList<>();
        for (Subtopology part : topology.subtopologies()) {
            if (stateful != part.stateChangelogTopics().isEmpty()) {
                IntStream.range(0, counts.tasksOf(part)).forEach(p -> tasks.add(new Task(part.subtopologyId(), p)));
            }
        }
        return List.copyOf(tasks);
    }

    boolean isReady() {
        return notReadyStatus == null;
    }

    /** 0 if the count is not known yet. */
    int partitionsOf(String topic) {
        return counts == null ? 0 : counts.of(topic);
    }
}
