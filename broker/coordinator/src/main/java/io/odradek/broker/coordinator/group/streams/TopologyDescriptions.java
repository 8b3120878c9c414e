package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.StreamsGroupDescribeResponse.TopologyDescription;
import io.odradek.wire.message.StreamsGroupDescribeResponse.TopologyDescriptionGlobalStore;
import io.odradek.wire.message.StreamsGroupDescribeResponse.TopologyDescriptionNode;
import io.odradek.wire.message.StreamsGroupDescribeResponse.TopologyDescriptionSubtopology;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import java.util.stream.Stream;

/**
 * Stores the descriptions of the topologies' processors, for display by admin tools (KIP-1331). They are held in memory
 * only; a coordinator that lacks one requests it from a member.
 */
record TopologyDescriptions(GroupTable groups, CoordinatorTimers timers) {
    private record DescriptionRequested(String groupId) {}

    /** The limit on the serialized descriptions of all groups of one coordinator. */
    static final int BYTES_MAX = 1 << 20;

    private static final int REQUEST_RETRY_MS = 30_000;

    /** Whether this response should request the description; only one member is asked at a time. */
    boolean shouldRequest(StreamsGroup group, StepContext context) {
        DescriptionRequested requested = new DescriptionRequested(group.groupId());
        if (!group.transientState().lacksDescription() || timers.isSet(requested)) {
            return false;
        }
        timers.set(requested, context.deadlineAfter(REQUEST_RETRY_MS), (_, _) -> {});
        return true;
    }

    /**
     * @throws GroupException if the description is rejected
     */
    void store(StreamsGroupTopologyDescriptionUpdateRequest request) {
        if (!(groups.find(request.groupId()) instanceof StreamsGroup group) || group.find(request.memberId()) == null) {
            throw StreamsMemberValidator.unknown(request.groupId(), request.memberId());
        }
        if (request.topologyEpoch() != group.topology().epoch()) {
            throw new GroupException(
                    ErrorCode.INVALID_REQUEST,
                    "The group's topology has epoch %d, not %d."
                            .formatted(group.topology().epoch(), request.topologyEpoch()));
        }
        timers.cancel(new DescriptionRequested(group.groupId()));
        if (request.size((short) 0) > BYTES_MAX - bytesOfOtherGroups(group)) {
            group.transientState().rejectDescription();
            throw new GroupException(
                    ErrorCode.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED,
                    "The topology description exceeds the coordinator's memory limit and was not stored."
                            + " The application runs without it.");
        }
        group.transientState().setDescription(request);
    }

    private long bytesOfOtherGroups(StreamsGroup group) {
        return groups.all().stream()
                .filter(other -> !other.groupId().equals(group.groupId()))
                .flatMap(other ->
                        other instanceof StreamsGroup it ? it.transientState().description().stream() : Stream.empty())
                .mapToLong(stored -> stored.size((short) 0))
                .sum();
    }

    static TopologyDescription toDescription(StreamsGroupTopologyDescriptionUpdateRequest stored) {
        return new TopologyDescription(
                stored.topologyDescription().subtopologies().stream()
                        .map(part -> new TopologyDescriptionSubtopology(
                                part.subtopologyId(),
                                part.nodes().stream()
                                        .map(TopologyDescriptions::node)
                                        .toList()))
                        .toList(),
                stored.topologyDescription().globalStores().stream()
                        .map(store -> new TopologyDescriptionGlobalStore(node(store.source()), node(store.processor())))
                        .toList());
    }

    private static TopologyDescriptionNode node(
            StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionNode it) {
        return new TopologyDescriptionNode(
                it.name(), it.nodeType(), it.sourceTopics(), it.sinkTopic(), it.stores(), it.successors());
    }
}
