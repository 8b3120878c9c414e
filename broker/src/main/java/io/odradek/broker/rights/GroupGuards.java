package io.odradek.broker.rights;

import static io.odradek.broker.rights.Operation.CLUSTER_ACTION;
import static io.odradek.broker.rights.Operation.DELETE;
import static io.odradek.broker.rights.Operation.DESCRIBE;
import static io.odradek.broker.rights.Operation.READ;
import static io.odradek.broker.rights.Operation.WRITE;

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

/** What groups and their offsets need. */
final class GroupGuards {
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;

    private final TopicIds ids;

    GroupGuards(Supplier<ClusterImage> metadata) {
        this.ids = new TopicIds(metadata);
    }

    List<Guard<?, ?>> all() {
        return List.of(
                new Guard<JoinGroupRequest, JoinGroupResponse>(ApiKey.JOIN_GROUP)
                        .needs(request -> READ.group(request.groupId())),
                new Guard<SyncGroupRequest, SyncGroupResponse>(ApiKey.SYNC_GROUP)
                        .needs(request -> READ.group(request.groupId())),
                new Guard<HeartbeatRequest, HeartbeatResponse>(ApiKey.HEARTBEAT)
                        .needs(request -> READ.group(request.groupId())),
                new Guard<LeaveGroupRequest, LeaveGroupResponse>(ApiKey.LEAVE_GROUP)
                        .needs(request -> READ.group(request.groupId())),
                new Guard<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse>(
                                ApiKey.CONSUMER_GROUP_HEARTBEAT)
                        .needs(request -> READ.group(request.groupId()))
                        .needsAll(
                                request -> some(request.subscribedTopicNames()).map(DESCRIBE::topic)),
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

    private static Stream<String> some(@Nullable List<String> names) {
        return names == null ? Stream.empty() : names.stream();
    }

    /** Before version 4 one key, of which the answer has no part. */
    private static Guard<?, ?> findCoordinator() {
        return new Guard<FindCoordinatorRequest, FindCoordinatorResponse>(ApiKey.FIND_COORDINATOR)
                .needs(request ->
                        request.coordinatorKeys().isEmpty() ? coordinator(request.keyType(), request.key()) : null)
                .each(
                        FindCoordinatorRequest::coordinatorKeys,
                        (request, key) -> coordinator(request.keyType(), key),
                        (request, some) ->
                                request.toBuilder().coordinatorKeys(some).build(),
                        FindCoordinatorResponse::coordinators,
                        (answer, all) -> answer.toBuilder().coordinators(all).build());
    }

    private static Right coordinator(byte type, String key) {
        return switch (type) {
            case TRANSACTION -> DESCRIBE.transaction(key);
            case SHARE -> CLUSTER_ACTION.cluster();
            default -> DESCRIBE.group(key);
        };
    }

    private Guard<?, ?> commit() {
        return new Guard<OffsetCommitRequest, OffsetCommitResponse>(ApiKey.OFFSET_COMMIT)
                .needs(request -> READ.group(request.groupId()))
                .each(
                        OffsetCommitRequest::topics,
                        (_, topic) -> READ.topicIfKnown(ids.name(topic.name(), topic.topicId())),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        OffsetCommitResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build());
    }

    private Guard<?, ?> commitInTransaction() {
        return new Guard<TxnOffsetCommitRequest, TxnOffsetCommitResponse>(ApiKey.TXN_OFFSET_COMMIT)
                .needs(request -> WRITE.transaction(request.transactionalId()))
                .needs(request -> READ.group(request.groupId()))
                .each(
                        TxnOffsetCommitRequest::topics,
                        (_, topic) -> READ.topicIfKnown(ids.name(topic.name(), topic.topicId())),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        TxnOffsetCommitResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build());
    }

    private static Guard<?, ?> deleteOffsets() {
        return new Guard<OffsetDeleteRequest, OffsetDeleteResponse>(ApiKey.OFFSET_DELETE)
                .needs(request -> DELETE.group(request.groupId()))
                .each(
                        OffsetDeleteRequest::topics,
                        (_, topic) -> READ.topic(topic.name()),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        OffsetDeleteResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build());
    }

    private static Guard<?, ?> deleteGroups() {
        return new Guard<DeleteGroupsRequest, DeleteGroupsResponse>(ApiKey.DELETE_GROUPS)
                .each(
                        DeleteGroupsRequest::groupsNames,
                        (_, id) -> DELETE.group(id),
                        (request, some) -> request.toBuilder().groupsNames(some).build(),
                        DeleteGroupsResponse::results,
                        (answer, all) -> answer.toBuilder().results(all).build());
    }

    private static Guard<?, ?> list() {
        return new Guard<ListGroupsRequest, ListGroupsResponse>(ApiKey.LIST_GROUPS)
                .shows((_, answer, rights) -> answer.toBuilder()
                        .groups(answer.groups().stream()
                                .filter(group -> rights.has(DESCRIBE.cluster().or(DESCRIBE.group(group.groupId()))))
                                .toList())
                        .build());
    }

    private static Guard<?, ?> describe() {
        return new Guard<DescribeGroupsRequest, DescribeGroupsResponse>(ApiKey.DESCRIBE_GROUPS)
                .each(
                        DescribeGroupsRequest::groups,
                        (_, id) -> DESCRIBE.group(id),
                        (request, some) -> request.toBuilder().groups(some).build(),
                        DescribeGroupsResponse::groups,
                        (answer, all) -> answer.toBuilder().groups(all).build())
                .shows((_, answer, rights) -> answer.toBuilder()
                        .groups(answer.groups().stream()
                                .map(group -> group.toBuilder()
                                        .authorizedOperations(rights.among(
                                                group.authorizedOperations(), Resource.GROUP, group.groupId()))
                                        .build())
                                .toList())
                        .build());
    }

    private static Guard<?, ?> describeConsumers() {
        return new Guard<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse>(ApiKey.CONSUMER_GROUP_DESCRIBE)
                .each(
                        ConsumerGroupDescribeRequest::groupIds,
                        (_, id) -> DESCRIBE.group(id),
                        (request, some) -> request.toBuilder().groupIds(some).build(),
                        ConsumerGroupDescribeResponse::groups,
                        (answer, all) -> answer.toBuilder().groups(all).build())
                .shows((_, answer, rights) -> answer.toBuilder()
                        .groups(answer.groups().stream()
                                .map(group -> shown(group, rights))
                                .toList())
                        .build());
    }

    /** Which topics a group reads is hidden where one of them is. */
    private static ConsumerGroupDescribeResponse.DescribedGroup shown(
            ConsumerGroupDescribeResponse.DescribedGroup group, Rights rights) {
        boolean visible = group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .allMatch(topic -> rights.has(DESCRIBE.topic(topic.topicName())));
        if (!visible) {
            return ConsumerGroupDescribeResponse.DescribedGroup.builder()
                    .groupId(group.groupId())
                    .errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                    .errorMessage("The group uses topics that the client may not describe.")
                    .build();
        }
        return group.toBuilder()
                .authorizedOperations(rights.among(group.authorizedOperations(), Resource.GROUP, group.groupId()))
                .build();
    }
}
