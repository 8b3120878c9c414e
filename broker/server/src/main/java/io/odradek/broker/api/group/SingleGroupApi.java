package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;

/** An API whose requests concern a single group and are passed to its coordinator unchanged. */
sealed interface SingleGroupApi<Q extends Request, R extends Response>
        permits JoinGroupApi, SyncGroupApi, HeartbeatApi, LeaveGroupApi, ConsumerGroupHeartbeatApi {
    ApiKey key();

    CoordinatorAccess access();

    String groupId(Q request);

    /** Validates the request independently of group state. Returns {@code NONE} if it is valid. */
    ErrorCode check(Q request, short version);

    CoordinatorStep<GroupRequests, R> step(RequestOrigin origin, Q request);

    R failed(Q request, short version, ErrorCode error);
}
