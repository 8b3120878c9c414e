package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupResponse;

/** The LeaveGroup API, by which one or more members leave a group. */
record LeaveGroupApi() implements SingleGroupApi<LeaveGroupRequest, LeaveGroupResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.LEAVE_GROUP;
    }

    @Override
    public CoordinatorAccess access() {
        return CoordinatorAccess.WRITE;
    }

    @Override
    public String groupId(LeaveGroupRequest request) {
        return request.groupId();
    }

    @Override
    public ErrorCode check(LeaveGroupRequest request, short version) {
        return request.groupId().isEmpty() ? ErrorCode.INVALID_GROUP_ID : ErrorCode.NONE;
    }

    @Override
    public CoordinatorStep<GroupRequests, LeaveGroupResponse> step(RequestOrigin origin, LeaveGroupRequest request) {
        return (groups, to, now, out) -> groups.leaveGroup(origin, request, to, now, out);
    }

    @Override
    public LeaveGroupResponse failed(LeaveGroupRequest request, short version, ErrorCode error) {
        return LeaveGroupResponse.builder().errorCode(error.code()).build();
    }
}
