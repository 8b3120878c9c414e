package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataValue;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataValue.Endpoint;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataValue.KeyValue;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import org.jspecify.annotations.Nullable;

/** Validates and decodes the fields of a StreamsGroupHeartbeat request. A null field is unchanged. */
final class StreamsHeartbeatValidator {
    private static final int TAGS_MAX = 100;

    private StreamsHeartbeatValidator() {}

    /**
     * @throws GroupException INVALID_REQUEST
     */
    static void check(StreamsGroupHeartbeatRequest request) {
        int epoch = request.memberEpoch();
        require(!request.groupId().isBlank(), "a group id");
        require(!request.memberId().isBlank(), "a member id");
        require(request.instanceId() == null || !request.instanceId().isBlank(), "a null or non-empty instance id");
        require(request.rackId() == null || !request.rackId().isBlank(), "a null or non-empty rack id");
        require(epoch >= StreamsCurrentAssignment.LEAVE_STATIC_EPOCH, "an epoch of -2 or more");
        require(
                epoch != StreamsCurrentAssignment.LEAVE_STATIC_EPOCH || request.instanceId() != null,
                "an instance id to leave temporarily");
        require(
                (request.activeTasks() == null) == (request.standbyTasks() == null)
                        && (request.activeTasks() == null) == (request.warmupTasks() == null),
                "all three lists of tasks or none");
        require(request.clientTags() == null || request.clientTags().size() <= TAGS_MAX, "fewer client tags");
        if (epoch == StreamsCurrentAssignment.JOIN_EPOCH) {
            require(request.rebalanceTimeoutMs() > 0, "a rebalance timeout to join");
            require(TaskAssignment.NONE.equals(owned(request)), "empty lists of tasks to join");
            require(request.topology() != null && request.topology().epoch() >= 0, "a topology to join");
        } else {
            require(request.topology() == null, "no topology once the member has joined");
        }
    }

    private static void require(boolean condition, String what) {
        if (!condition) {
            throw new GroupException(ErrorCode.INVALID_REQUEST, "A streams group heartbeat requires " + what + ".");
        }
    }

    static @Nullable TaskAssignment owned(StreamsGroupHeartbeatRequest request) {
        if (request.activeTasks() == null || request.standbyTasks() == null || request.warmupTasks() == null) {
            return null;
        }
        return TaskAssignment.read(
                request.activeTasks(),
                request.standbyTasks(),
                request.warmupTasks(),
                TaskIds::subtopologyId,
                TaskIds::partitions);
    }

    static StreamsGroupMemberMetadataValue memberMetadata(
            StreamsGroupMemberMetadataValue before, RequestOrigin from, StreamsGroupHeartbeatRequest request) {
        var endpoint = request.userEndpoint();
        var tags = request.clientTags();
        return new StreamsGroupMemberMetadataValue(
                request.memberEpoch() == StreamsCurrentAssignment.JOIN_EPOCH
                        ? request.instanceId()
                        : before.instanceId(),
                request.rackId() == null ? before.rackId() : request.rackId(),
                from.clientId(),
                from.clientHost(),
                request.rebalanceTimeoutMs() > 0 ? request.rebalanceTimeoutMs() : before.rebalanceTimeoutMs(),
                request.topology() == null
                        ? before.topologyEpoch()
                        : request.topology().epoch(),
                request.processId() == null ? before.processId() : request.processId(),
                endpoint == null ? before.userEndpoint() : new Endpoint(endpoint.host(), endpoint.port()),
                tags == null
                        ? before.clientTags()
                        : tags.stream()
                                .map(tag -> new KeyValue(tag.key(), tag.value()))
                                .toList());
    }
}
