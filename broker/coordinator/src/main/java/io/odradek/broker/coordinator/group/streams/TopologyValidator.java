package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.metadata.TopicNames;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.CopartitionGroup;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.Subtopology;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.TopicInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validates the topology with which a member joins a streams group. */
final class TopologyValidator {
    /** With {@link #TOPICS_MAX} it bounds the work of {@link TopologyPartitionCounts}. */
    static final int SUBTOPOLOGIES_MAX = 1_000;

    private static final int TOPICS_MAX = 10_000;

    /** The topology is one record, in the same batch as the member's records. */
    private static final int BYTES_MAX = 768 * 1024;

    private TopologyValidator() {}

    /**
     * @throws GroupException if the topology is invalid regardless of the cluster's topics
     */
    static void check(Topology topology) {
        require(!topology.subtopologies().isEmpty(), "it has no subtopology");
        require(
                topology.subtopologies().size() <= SUBTOPOLOGIES_MAX,
                "it has more than %s subtopologies",
                SUBTOPOLOGIES_MAX);
        require(topology.value().size((short) 0) <= BYTES_MAX, "it is larger than %s bytes", BYTES_MAX);
        int named = topology.subtopologies().stream()
                .mapToInt(part -> topology.inputsOf(part.subtopologyId()).size()
                        + part.repartitionSinkTopics().size()
                        + part.stateChangelogTopics().size())
                .sum();
        require(named <= TOPICS_MAX, "it names more than %s topics", TOPICS_MAX);
        for (String topic : topology.topics()) {
            require(TopicNames.isLegal(topic), "'%.249s' cannot be the name of a topic", topic);
        }
        Set<String> ids = new HashSet<>();
        for (Subtopology part : topology.subtopologies()) {
            require(ids.add(part.subtopologyId()), "two subtopologies are called %.249s", part.subtopologyId());
            check(topology, part);
        }
        topology.internal().forEach(topic -> checkInternal(topology, topic));
        Map<String, Integer> counts = TopologyPartitionCounts.inherited(topology, _ -> 1);
        for (TopicInfo topic : topology.repartitions()) {
            require(counts.containsKey(topic.name()), "no source leads to repartition topic %s", topic.name());
        }
    }

    private static void check(Topology topology, Subtopology part) {
        String id = part.subtopologyId();
        if (!part.sourceTopicRegex().isEmpty()) {
            throw new GroupException(
                    ErrorCode.INVALID_REQUEST,
                    "A streams group cannot read topics by a pattern: name them, or use group.protocol=classic.");
        }
        require(!topology.inputsOf(id).isEmpty(), "subtopology %.249s reads no topic", id);
        for (TopicInfo changelog : part.stateChangelogTopics()) {
            require(changelog.partitions() == 0, "changelog %s must not specify a partition count", changelog.name());
        }
        for (CopartitionGroup group : part.copartitionGroups()) {
            require(
                    group.sourceTopicRegex().isEmpty()
                            && within(group.sourceTopics(), part.sourceTopics())
                            && within(group.repartitionSourceTopics(), part.repartitionSourceTopics()),
                    "subtopology %.249s joins topics that it does not read",
                    id);
        }
    }

    private static boolean within(List<Short> indexes, List<?> list) {
        return indexes.stream().allMatch(index -> index >= 0 && index < list.size());
    }

    private static void checkInternal(Topology topology, TopicInfo topic) {
        String name = topic.name();
        require(!CoordinatorTopics.contains(name), "%s is an internal topic of the brokers", name);
        require(!topology.sources().contains(name), "%s is both a source and a repartition topic", name);
        require(
                topic.partitions() >= 0 && topic.partitions() <= TaskLayout.TASKS_MAX,
                "%s cannot have that many partitions",
                name);
    }

    /**
     * @throws GroupException unless the joining member has the topology that the group runs
     */
    static void checkSame(String groupId, Topology running, Topology sent) {
        if (!running.value().equals(sent.value())) {
            check(sent);
            throw new GroupException(
                    sent.epoch() < running.epoch() ? ErrorCode.STREAMS_TOPOLOGY_FENCED : ErrorCode.INVALID_REQUEST,
                    "The members of group " + groupId + " run another topology. Stop them all before this one"
                            + " starts, or give it another application.id.");
        }
    }

    private static void require(boolean condition, String reason) {
        if (!condition) {
            throw new GroupException(ErrorCode.STREAMS_INVALID_TOPOLOGY, "Invalid topology: " + reason + ".");
        }
    }

    private static void require(boolean condition, String reason, Object what) {
        if (!condition) {
            require(false, reason.formatted(what));
        }
    }
}
