package io.odradek.broker.authorizer;

import static io.odradek.broker.authorizer.acl.AclOperation.CLUSTER_ACTION;
import static io.odradek.broker.authorizer.acl.AclOperation.DELETE;
import static io.odradek.broker.authorizer.acl.AclOperation.DESCRIBE;
import static io.odradek.broker.authorizer.acl.AclOperation.READ;
import static io.odradek.broker.authorizer.acl.AclOperation.WRITE;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AclResourceType;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupDescribeRequest;
import io.odradek.wire.message.ConsumerGroupDescribeResponse;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import io.odradek.wire.message.DeleteGroupsRequest;
import io.odradek.wire.message.DeleteGroupsResponse;
import io.odradek.wire.message.DescribeGroupsRequest;
import io.odradek.wire.message.DescribeGroupsResponse;
import io.odradek.wire.message.FindCoordinatorRequest;
import io.odradek.wire.message.FindCoordinatorResponse;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupResponse;
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListGroupsResponse;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.OffsetDeleteRequest;
import io.odradek.wire.message.OffsetDeleteResponse;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupResponse;
import io.odradek.wire.message.TxnOffsetCommitRequest;
import io.odradek.wire.message.TxnOffsetCommitResponse;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The permissions required by the consumer group and offset APIs. */
final class GroupApiGuards {
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;

    private final TopicNameResolver ids;

    GroupApiGuards(Supplier<ClusterImage> metadata) {
        this.ids = new TopicNameResolver(metadata);
    }

    List<ApiGuard<?, ?>> all() {
        return List.of(
                new ApiGuard<JoinGroupRequest, JoinGroupResponse>(ApiKey.JOIN_GROUP)
                        .requires(request -> READ.group(request.groupId())),
                new ApiGuard<SyncGroupRequest, SyncGroupResponse>(ApiKey.SYNC_GROUP)
                        .requires(request -> READ.group(request.groupId())),
                new ApiGuard<HeartbeatRequest, HeartbeatResponse>(ApiKey.HEARTBEAT)
                        .requires(request -> READ.group(request.groupId())),
                new ApiGuard<LeaveGroupRequest, LeaveGroupResponse>(ApiKey.LEAVE_GROUP)
                        .requires(request -> READ.group(request.groupId())),
                new ApiGuard<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse>(
                                ApiKey.CONSUMER_GROUP_HEARTBEAT)
                        .requires(request -> READ.group(request.groupId()))
                        .requiresAll(request ->
                                streamOf(request.subscribedTopicNames()).map(DESCRIBE::topic)),
                findCoordinator(),
                commit(),
                commitInTransaction(),
                new OffsetFetchGuard(ids).guard(),
                deleteOffsets(),
                deleteGroups(),
                list(),
                describe(),
                describeConsumers());
    }

    private static Stream<String> streamOf(@Nullable List<String> names) {
        return names == null ? Stream.empty() : names.stream();
    }

    /** Before version 4, the request has a single key and the response has no per-key results. */
    private static ApiGuard<?, ?> findCoordinator() {
        return new ApiGuard<FindCoordinatorRequest, FindCoordinatorResponse>(ApiKey.FIND_COORDINATOR)
                .requires(request ->
                        request.coordinatorKeys().isEmpty() ? coordinator(request.keyType(), request.key()) : null)
                .requiresPerPart(
                        FindCoordinatorRequest::coordinatorKeys,
                        (request, key) -> coordinator(request.keyType(), key),
                        FindCoordinatorRequest::withCoordinatorKeys,
                        FindCoordinatorResponse::coordinators,
                        FindCoordinatorResponse::withCoordinators);
    }

    private static AclAction coordinator(byte type, String key) {
        return switch (type) {
            case TRANSACTION -> DESCRIBE.transaction(key);
            case SHARE -> CLUSTER_ACTION.cluster();
            default -> DESCRIBE.group(key);
        };
    }

    private ApiGuard<?, ?> commit() {
        return new ApiGuard<OffsetCommitRequest, OffsetCommitResponse>(ApiKey.OFFSET_COMMIT)
                .requires(request -> READ.group(request.groupId()))
                .requiresPerPart(
                        OffsetCommitRequest::topics,
                        (_, topic) -> READ.topicIfKnown(ids.name(topic.name(), topic.topicId())),
                        OffsetCommitRequest::withTopics,
                        OffsetCommitResponse::topics,
                        OffsetCommitResponse::withTopics);
    }

    private ApiGuard<?, ?> commitInTransaction() {
        return new ApiGuard<TxnOffsetCommitRequest, TxnOffsetCommitResponse>(ApiKey.TXN_OFFSET_COMMIT)
                .requires(request -> WRITE.transaction(request.transactionalId()))
                .requires(request -> READ.group(request.groupId()))
                .requiresPerPart(
                        TxnOffsetCommitRequest::topics,
                        (_, topic) -> READ.topicIfKnown(ids.name(topic.name(), topic.topicId())),
                        TxnOffsetCommitRequest::withTopics,
                        TxnOffsetCommitResponse::topics,
                        TxnOffsetCommitResponse::withTopics);
    }

    private static ApiGuard<?, ?> deleteOffsets() {
        return new ApiGuard<OffsetDeleteRequest, OffsetDeleteResponse>(ApiKey.OFFSET_DELETE)
                .requires(request -> DELETE.group(request.groupId()))
                .requiresPerPart(
                        OffsetDeleteRequest::topics,
                        (_, topic) -> READ.topic(topic.name()),
                        OffsetDeleteRequest::withTopics,
                        OffsetDeleteResponse::topics,
                        OffsetDeleteResponse::withTopics);
    }

    private static ApiGuard<?, ?> deleteGroups() {
        return new ApiGuard<DeleteGroupsRequest, DeleteGroupsResponse>(ApiKey.DELETE_GROUPS)
                .requiresPerPart(
                        DeleteGroupsRequest::groupsNames,
                        (_, id) -> DELETE.group(id),
                        DeleteGroupsRequest::withGroupsNames,
                        DeleteGroupsResponse::results,
                        DeleteGroupsResponse::withResults);
    }

    private static ApiGuard<?, ?> list() {
        return new ApiGuard<ListGroupsRequest, ListGroupsResponse>(ApiKey.LIST_GROUPS)
                .filtersResponse((_, response, permissions) -> response.withGroups(response.groups().stream()
                        .filter(group -> permissions.has(DESCRIBE.cluster().or(DESCRIBE.group(group.groupId()))))
                        .toList()));
    }

    private static ApiGuard<?, ?> describe() {
        return new ApiGuard<DescribeGroupsRequest, DescribeGroupsResponse>(ApiKey.DESCRIBE_GROUPS)
                .requiresPerPart(
                        DescribeGroupsRequest::groups,
                        (_, id) -> DESCRIBE.group(id),
                        DescribeGroupsRequest::withGroups,
                        DescribeGroupsResponse::groups,
                        DescribeGroupsResponse::withGroups)
                .filtersResponse((_, response, permissions) -> response.withGroups(response.groups().stream()
                        .map(group -> group.toBuilder()
                                .authorizedOperations(permissions.authorizedOperations(
                                        group.authorizedOperations(), AclResourceType.GROUP, group.groupId()))
                                .build())
                        .toList()));
    }

    private static ApiGuard<?, ?> describeConsumers() {
        return new ApiGuard<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse>(ApiKey.CONSUMER_GROUP_DESCRIBE)
                .requiresPerPart(
                        ConsumerGroupDescribeRequest::groupIds,
                        (_, id) -> DESCRIBE.group(id),
                        ConsumerGroupDescribeRequest::withGroupIds,
                        ConsumerGroupDescribeResponse::groups,
                        ConsumerGroupDescribeResponse::withGroups)
                .filtersResponse((_, response, permissions) -> response.withGroups(response.groups().stream()
                        .map(group -> filtered(group, permissions))
                        .toList()));
    }

    /** A group's description is withheld if the client may not describe one of its topics. */
    private static ConsumerGroupDescribeResponse.DescribedGroup filtered(
            ConsumerGroupDescribeResponse.DescribedGroup group, ClientPermissions permissions) {
        boolean visible = group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .allMatch(topic -> permissions.has(DESCRIBE.topic(topic.topicName())));
        if (!visible) {
            return ConsumerGroupDescribeResponse.DescribedGroup.builder()
                    .groupId(group.groupId())
                    .errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                    .errorMessage("The group uses topics that the client may not describe.")
                    .build();
        }
        return group.toBuilder()
                .authorizedOperations(permissions.authorizedOperations(
                        group.authorizedOperations(), AclResourceType.GROUP, group.groupId()))
                .build();
    }
}
