package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupResponse;

/**
 * The SyncGroup API, by which a member of a classic group obtains its assignment and the group leader supplies all
 * assignments.
 */
record SyncGroupApi() implements SingleGroupApi<SyncGroupRequest, SyncGroupResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.SYNC_GROUP;
    }

    @Override
    public CoordinatorAccess access() {
        return CoordinatorAccess.WRITE;
    }

    @Override
    public String groupId(SyncGroupRequest request) {
        return request.groupId();
    }

    @Override
    public ErrorCode check(SyncGroupRequest request, short version) {
        if (request.groupId().isEmpty()) {
            return ErrorCode.INVALID_GROUP_ID;
        }
        // KIP-559: from version 5, a member must state the protocol type and name that it expects.
        return version >= 5 && (request.protocolType() == null || request.protocolName() == null)
                ? ErrorCode.INCONSISTENT_GROUP_PROTOCOL
                : ErrorCode.NONE;
    }

    @Override
    public CoordinatorStep<GroupRequests, SyncGroupResponse> step(RequestOrigin origin, SyncGroupRequest request) {
        return (groups, to, now, out) -> groups.syncGroup(origin, request, to, now, out);
    }

    @Override
    public SyncGroupResponse failed(SyncGroupRequest request, short version, ErrorCode error) {
        return SyncGroupResponse.builder().errorCode(error.code()).build();
    }
}
