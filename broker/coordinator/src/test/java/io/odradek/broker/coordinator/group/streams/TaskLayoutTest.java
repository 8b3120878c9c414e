package io.odradek.broker.coordinator.group.streams;

import static io.odradek.broker.coordinator.group.streams.StreamsSamples.counter;
import static io.odradek.broker.coordinator.group.streams.StreamsSamples.internal;
import static io.odradek.broker.coordinator.group.streams.StreamsSamples.splitter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest.CopartitionGroup;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class TaskLayoutTest {
    private static final List<Short> FIRST = List.of((short) 0);

    @Test
    void internalTopicsGetTheLargestPartitionCountOfTheirSources() {
        TaskLayout layout = layout(Map.of("a", 2, "b", 5), splitter("a", "b"), counter());
        assertNotReady(StreamsGroupStatus.MISSING_INTERNAL_TOPICS, "words, counts", layout);
        assertEquals(Map.of("words", 5, "counts", 5), missing(layout));
        assertEquals(List.of(), layout.stateless());
    }

    @Test
    void aRepartitionTopicKeepsACountOfItsOwn() {
        Subtopology narrow = counter().toBuilder()
                .repartitionSourceTopics(List.of(internal("words", 3)))
                .build();
        assertEquals(Map.of("words", 3, "counts", 3), missing(layout(Map.of("a", 8), splitter("a"), narrow)));
        TaskLayout ready = layout(Map.of("a", 8, "words", 3, "counts", 3), splitter("a"), narrow);
        assertEquals(8, ready.stateless().size());
        assertEquals(List.of(new Task("1", 0), new Task("1", 1), new Task("1", 2)), ready.stateful());
    }

    @Test
    void aRepartitionTopicFollowsTheSourceThatItIsJoinedWith() {
        Subtopology joiner = counter().toBuilder()
                .sourceTopics(List.of("b"))
                .copartitionGroups(List.of(new CopartitionGroup(FIRST, List.of(), FIRST)))
                .build();
        assertEquals(Map.of("words", 2, "counts", 2), missing(layout(Map.of("a", 8, "b", 2), splitter("a"), joiner)));
    }

    @Test
    void statusNamesTheMissingOrMispartitionedTopics() {
        Subtopology joiner = splitter("a", "b").toBuilder()
                .copartitionGroups(List.of(new CopartitionGroup(List.of((short) 0, (short) 1), List.of(), List.of())))
                .build();
        StreamsGroupStatus incorrect = StreamsGroupStatus.INCORRECTLY_PARTITIONED_TOPICS;
        assertNotReady(StreamsGroupStatus.MISSING_SOURCE_TOPICS, ": b.", layout(Map.of("a", 2), joiner));
        assertNotReady(incorrect, "a has 2, b has 3", layout(Map.of("a", 2, "b", 3), joiner));
        assertNotReady(
                incorrect,
                "counts has 1 partitions and needs 2",
                layout(Map.of("a", 2, "counts", 1), splitter("a"), counter()));
        assertNotReady(incorrect, "30000 tasks", layout(Map.of("a", 15_000), splitter("a"), counter()));
    }

    @Test
    void aSourceThatServesAsChangelogIsLeftAsItIs() {
        Subtopology table = splitter("a", "b").toBuilder()
                .stateChangelogTopics(List.of(internal("a", 0)))
                .build();
        assertEquals(3, layout(Map.of("a", 2, "b", 3), table).stateful().size());
    }

    @Test
    void aTopologyThatCannotRunIsRefused() {
        Subtopology loop =
                counter().toBuilder().repartitionSinkTopics(List.of("words")).build();
        Subtopology stray = splitter("a").toBuilder()
                .copartitionGroups(List.of(new CopartitionGroup(List.of(), List.of(), FIRST)))
                .build();
        assertRefused("no source leads to", loop);
        assertRefused("does not read", stray);
        assertRefused("two subtopologies", splitter("a"), splitter("b"));
        assertRefused("reads no topic", splitter());
        assertRefused("cannot be the name", splitter("a b"));
        assertRefused("both a source and", splitter("words"), counter());
        assertRefused(
                "by a pattern",
                splitter("a").toBuilder().sourceTopicRegex(List.of(".*")).build());
        assertRefused(
                "internal topic of the brokers",
                splitter("a").toBuilder()
                        .stateChangelogTopics(List.of(internal("__consumer_offsets", 0)))
                        .build());
        assertRefused(
                "more than 1000",
                Collections.nCopies(TopologyValidator.SUBTOPOLOGIES_MAX + 1, counter())
                        .toArray(Subtopology[]::new));
    }

    private static void assertRefused(String why, Subtopology... parts) {
        GroupException refused = assertThrows(GroupException.class, () -> layout(Map.of(), parts));
        assertTrue(String.valueOf(refused.getMessage()).contains(why), refused::toString);
    }

    private static void assertNotReady(StreamsGroupStatus status, String detail, TaskLayout layout) {
        var obstacle = Objects.requireNonNull(layout.notReadyStatus());
        assertTrue(status.is(obstacle) && obstacle.statusDetail().contains(detail), obstacle::toString);
    }

    private static TaskLayout layout(Map<String, Integer> topics, Subtopology... parts) {
        Topology topology = Topology.of(StreamsSamples.topology(parts));
        TopologyValidator.check(topology);
        return TaskLayout.of(topology, name -> topics.getOrDefault(name, 0));
    }

    private static Map<String, Integer> missing(TaskLayout layout) {
        return layout.missing().stream().collect(Collectors.toMap(CreatableTopic::name, CreatableTopic::numPartitions));
    }
}
