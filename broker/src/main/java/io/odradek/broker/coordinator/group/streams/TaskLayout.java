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
 * What a topology comes to on the topics that the cluster has. There are no tasks while there is an
 * obstacle.
 *
 * @param counts null while sources are missing
 * @param missing internal topics, as they are to be created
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
     * @param existing how many partitions a topic has; 0 if it is not there
     */
    static TaskLayout of(Topology topology, ToIntFunction<String> existing) {
        List<String> absent = topology.sources().stream()
                .filter(topic -> existing.applyAsInt(topic) == 0)
                .toList();
        if (!absent.isEmpty()) {
            String detail = "Source topics are missing: " + StreamsGroupStatus.abbreviate(absent) + ". Create them.";
            return new TaskLayout(null, List.of(), List.of(), StreamsGroupStatus.MISSING_SOURCE_TOPICS.withDetail(detail), List.of());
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
            String names =
                    StreamsGroupStatus.abbreviate(missing.stream().map(CreatableTopic::name).toList());
            var status = StreamsGroupStatus.MISSING_INTERNAL_TOPICS.withDetail("Internal topics are not there yet: " + names + ".");
            return new TaskLayout(counts, List.of(), List.of(), status, missing);
        }
        return new TaskLayout(counts, tasks(topology, counts, true), tasks(topology, counts, false), null, List.of());
    }

    private static Optional<String> partitioningError(Topology topology, TopologyPartitionCounts counts, ToIntFunction<String> existing) {
        if (!counts.conflicts().isEmpty()) {
            return Optional.of("Topics that are joined need the same number of partitions, but "
                    + StreamsGroupStatus.abbreviate(counts.conflicts()) + ". Repartition one of them.");
        }
        long tasks = topology.subtopologies().stream().mapToLong(counts::tasksOf).sum();
        if (tasks > TASKS_MAX) {
            return Optional.of("The topics' partitions make %d tasks, and a group may have %d. Split the application."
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
                .replicationFactor(topic.replicationFactor() > 0 ? topic.replicationFactor() : DEFAULT_REPLICATION_FACTOR)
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

    /** 0 if that cannot be told yet. */
    int partitionsOf(String topic) {
        return counts == null ? 0 : counts.of(topic);
    }
}
