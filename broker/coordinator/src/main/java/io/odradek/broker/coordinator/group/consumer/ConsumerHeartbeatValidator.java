package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Validates the fields of a ConsumerGroupHeartbeat request, independently of the group's state (KIP-848). */
final class ConsumerHeartbeatValidator {
    /** From this version the client generates its member id (KIP-1082) and may subscribe by regular expression. */
    private static final int CLIENT_MEMBER_ID_VERSION = 1;

    private ConsumerHeartbeatValidator() {}

    /**
     * @throws GroupException INVALID_REQUEST or UNSUPPORTED_ASSIGNOR
     */
    static void check(short apiVersion, ConsumerGroupHeartbeatRequest request, Collection<String> assignors) {
        int epoch = request.memberEpoch();
        require(!request.groupId().isBlank(), "GroupId must not be empty");
        require(
                request.memberId() != null
                        && (!request.memberId().isBlank() || (apiVersion < CLIENT_MEMBER_ID_VERSION && epoch == 0)),
                "MemberId must not be empty: the client generates it before joining");
        require(epoch >= ConsumerCurrentAssignment.LEAVE_STATIC_EPOCH, "MemberEpoch " + epoch + " is invalid");
        notEmpty("InstanceId", request.instanceId());
        notEmpty("RackId", request.rackId());
        if (epoch == 0) {
            checkJoin(request);
        } else if (epoch == ConsumerCurrentAssignment.LEAVE_STATIC_EPOCH) {
            require(
                    request.instanceId() != null,
                    "InstanceId must not be null: only a static member may leave temporarily");
        }
        @Nullable String assignor = request.serverAssignor();
        if (assignor != null && !assignors.contains(assignor)) {
            throw new GroupException(
                    ErrorCode.UNSUPPORTED_ASSIGNOR,
                    "ServerAssignor "
                            + assignor
                            + " is not in group.consumer.assignors: "
                            + String.join(", ", assignors));
        }
    }

    private static void checkJoin(ConsumerGroupHeartbeatRequest request) {
        require(request.rebalanceTimeoutMs() > 0, "RebalanceTimeoutMs must be positive in the first" + " heartbeat");
        require(
                request.topicPartitions() != null && request.topicPartitions().isEmpty(),
                "TopicPartitions must be an empty list when joining");
        require(
                request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null,
                "SubscribedTopicNames or SubscribedTopicRegex must be set in the first heartbeat");
    }

    private static void notEmpty(String field, @Nullable String value) {
        require(value == null || !value.isBlank(), field + " must be null or non-empty");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new GroupException(ErrorCode.INVALID_REQUEST, message);
        }
    }
}
