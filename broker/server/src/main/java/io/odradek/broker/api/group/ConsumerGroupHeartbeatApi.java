package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;

/**
 * The ConsumerGroupHeartbeat API (KIP-848): a member reports the partitions it owns and receives its target assignment.
 */
record ConsumerGroupHeartbeatApi()
        implements SingleGroupApi<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public CoordinatorAccess access() {
        return CoordinatorAccess.WRITE;
    }

    @Override
    public String groupId(ConsumerGroupHeartbeatRequest request) {
        return request.groupId();
    }

    @Override
    public ErrorCode check(ConsumerGroupHeartbeatRequest request, short version) {
        return ErrorCode.NONE;
    }

    @Override
    public CoordinatorStep<GroupRequests, ConsumerGroupHeartbeatResponse> step(
            RequestOrigin origin, ConsumerGroupHeartbeatRequest request) {
        return (groups, to, now, out) -> groups.consumerGroupHeartbeat(origin, request, to, now, out);
    }

    @Override
    public ConsumerGroupHeartbeatResponse failed(
            ConsumerGroupHeartbeatRequest request, short version, ErrorCode error) {
        return ConsumerGroupHeartbeatResponse.builder().errorCode(error.code()).build();
    }
}
