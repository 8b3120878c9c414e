package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;

/** The Heartbeat API, by which a member of a classic group keeps its session alive. */
record HeartbeatApi() implements SingleGroupApi<HeartbeatRequest, HeartbeatResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.HEARTBEAT;
    }

    @Override
    public CoordinatorAccess access() {
        return CoordinatorAccess.READ;
    }

    @Override
    public String groupId(HeartbeatRequest request) {
        return request.groupId();
    }

    @Override
    public ErrorCode check(HeartbeatRequest request, short version) {
        return request.groupId().isEmpty() ? ErrorCode.INVALID_GROUP_ID : ErrorCode.NONE;
    }

    @Override
    public CoordinatorStep<GroupRequests, HeartbeatResponse> step(RequestOrigin origin, HeartbeatRequest request) {
        return (groups, to, now, out) -> groups.heartbeat(origin, request, to, now, out);
    }

    @Override
    public HeartbeatResponse failed(HeartbeatRequest request, short version, ErrorCode error) {
        return HeartbeatResponse.builder().errorCode(error.code()).build();
    }
}
