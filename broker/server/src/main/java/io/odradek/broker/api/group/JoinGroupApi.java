package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupResponse;

/** The JoinGroup API, by which a member joins or rejoins a classic group. */
record JoinGroupApi() implements SingleGroupApi<JoinGroupRequest, JoinGroupResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.JOIN_GROUP;
    }

    @Override
    public CoordinatorAccess access() {
        return CoordinatorAccess.WRITE;
    }

    @Override
    public String groupId(JoinGroupRequest request) {
        return request.groupId();
    }

    @Override
    public ErrorCode check(JoinGroupRequest request, short version) {
        return request.groupId().isEmpty() ? ErrorCode.INVALID_GROUP_ID : ErrorCode.NONE;
    }

    @Override
    public CoordinatorStep<GroupRequests, JoinGroupResponse> step(RequestOrigin origin, JoinGroupRequest request) {
        return (groups, to, now, out) -> groups.joinGroup(origin, request, to, now, out);
    }

    @Override
    public JoinGroupResponse failed(JoinGroupRequest request, short version, ErrorCode error) {
        return JoinGroupResponse.builder()
                .errorCode(error.code())
                .generationId(-1)
                .protocolName(version >= 7 ? null : "")
                .memberId(request.memberId())
                .build();
    }
}
