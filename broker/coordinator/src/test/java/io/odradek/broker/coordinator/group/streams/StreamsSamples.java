package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescription;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionNode;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionSubtopology;
import java.util.List;
import java.util.stream.Stream;

/** Requests of a word count: subtopology 0 reads "t" and writes "words", which 1 counts into "counts". */
public final class StreamsSamples {
    public static final int REBALANCE_TIMEOUT_MS = 20_000;

    private StreamsSamples() {}

    public static StreamsGroupHeartbeatRequest join(String groupId, String memberId, String process) {
        return StreamsGroupHeartbeatRequest.builder()
                .groupId(groupId)
                .memberId(memberId)
                .processId(process)
                .rebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .topology(topology(splitter("t"), counter()))
                .activeTasks(List.of())
                .standbyTasks(List.of())
                .warmupTasks(List.of())
                .build();
    }

    public static StreamsGroupHeartbeatRequest.Topology topology(Subtopology... parts) {
        return new StreamsGroupHeartbeatRequest.Topology(0, List.of(parts));
    }

    public static Subtopology splitter(String... sources) {
        return Subtopology.builder()
                .subtopologyId("0")
                .sourceTopics(List.of(sources))
                .repartitionSinkTopics(List.of("words"))
                .build();
    }

    public static Subtopology counter() {
        return Subtopology.builder()
                .subtopologyId("1")
                .repartitionSourceTopics(List.of(internal("words", 0)))
                .stateChangelogTopics(List.of(internal("counts", 0)))
                .build();
    }

    static TopicInfo internal(String name, int partitions) {
        return new TopicInfo(name, partitions, (short) 0, List.of());
    }

    public static StreamsGroupTopologyDescriptionUpdateRequest description(
            String groupId, String memberId, String... nodes) {
        var part = new TopologyDescriptionSubtopology(
                "0",
                Stream.of(nodes)
                        .map(name ->
                                TopologyDescriptionNode.builder().name(name).build())
                        .toList());
        return new StreamsGroupTopologyDescriptionUpdateRequest(
                groupId, memberId, 0, new TopologyDescription(List.of(part), List.of()));
    }
}
