package io.odradek.broker.authorizer;

import static io.odradek.broker.authorizer.acl.AclOperation.CLUSTER_ACTION;
import static io.odradek.broker.authorizer.acl.AclOperation.DELETE;
import static io.odradek.broker.authorizer.acl.AclOperation.DESCRIBE;
import static io.odradek.broker.authorizer.acl.AclOperation.READ;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AclResourceType;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.AlterShareGroupOffsetsRequest;
import io.odradek.wire.message.AlterShareGroupOffsetsResponse;
import io.odradek.wire.message.DeleteShareGroupOffsetsRequest;
import io.odradek.wire.message.DeleteShareGroupOffsetsResponse;
import io.odradek.wire.message.DescribeShareGroupOffsetsRequest;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import io.odradek.wire.message.ShareAcknowledgeRequest;
import io.odradek.wire.message.ShareAcknowledgeResponse;
import io.odradek.wire.message.ShareFetchRequest;
import io.odradek.wire.message.ShareFetchResponse;
import io.odradek.wire.message.ShareGroupDescribeRequest;
import io.odradek.wire.message.ShareGroupDescribeResponse;
import io.odradek.wire.message.ShareGroupDescribeResponse.DescribedGroup;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The permissions required by the share group APIs. A share session itself checks Read on each of its topics whenever
 * it reads.
 */
final class ShareApiGuards {
    private ShareApiGuards() {}

    static List<ApiGuard<?, ?>> all() {
        List<ApiGuard<?, ?>> all = new ArrayList<>(List.of(
                new ApiGuard<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse>(ApiKey.SHARE_GROUP_HEARTBEAT)
                        .requires(request -> READ.group(request.groupId()))
                        .requiresAll(request -> Stream.ofNullable(request.subscribedTopicNames())
                                .flatMap(List::stream)
                                .map(DESCRIBE::topic)),
                new ApiGuard<ShareFetchRequest, ShareFetchResponse>(ApiKey.SHARE_FETCH)
                        .requires(request -> toRead(request.groupId())),
                new ApiGuard<ShareAcknowledgeRequest, ShareAcknowledgeResponse>(ApiKey.SHARE_ACKNOWLEDGE)
                        .requires(request -> toRead(request.groupId())),
                describe(),
                describeOffsets(),
                new ApiGuard<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse>(
                                ApiKey.ALTER_SHARE_GROUP_OFFSETS)
                        .requires(request -> READ.group(request.groupId()))
                        .requiresPerPart(
                                AlterShareGroupOffsetsRequest::topics,
                                (_, topic) -> READ.topic(topic.topicName()),
                                AlterShareGroupOffsetsRequest::withTopics,
                                AlterShareGroupOffsetsResponse::responses,
                                (response, results) -> response.withResponses(results)),
                new ApiGuard<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse>(
                                ApiKey.DELETE_SHARE_GROUP_OFFSETS)
                        .requires(request -> DELETE.group(request.groupId()))
                        .requiresPerPart(
                                DeleteShareGroupOffsetsRequest::topics,
                                (_, topic) -> READ.topic(topic.topicName()),
                                DeleteShareGroupOffsetsRequest::withTopics,
                                DeleteShareGroupOffsetsResponse::responses,
                                (response, results) -> response.withResponses(results))));
        Stream.of(
                        ApiKey.INITIALIZE_SHARE_GROUP_STATE,
                        ApiKey.READ_SHARE_GROUP_STATE,
                        ApiKey.WRITE_SHARE_GROUP_STATE,
                        ApiKey.DELETE_SHARE_GROUP_STATE,
                        ApiKey.READ_SHARE_GROUP_STATE_SUMMARY)
                .forEach(key -> all.add(new ApiGuard<>(key).requires(_ -> CLUSTER_ACTION.cluster())));
        return all;
    }

    /** A request without a group id is rejected by its handler. */
    private static @Nullable AclAction toRead(@Nullable String group) {
        return group == null || group.isEmpty() ? null : READ.group(group);
    }

    private static ApiGuard<?, ?> describe() {
        return new ApiGuard<ShareGroupDescribeRequest, ShareGroupDescribeResponse>(ApiKey.SHARE_GROUP_DESCRIBE)
                .requiresPerPart(
                        ShareGroupDescribeRequest::groupIds,
                        (_, id) -> DESCRIBE.group(id),
                        ShareGroupDescribeRequest::withGroupIds,
                        ShareGroupDescribeResponse::groups,
                        ShareGroupDescribeResponse::withGroups)
                .filtersResponse((_, response, permissions) -> response.withGroups(response.groups().stream()
                        .map(group -> filtered(group, permissions))
                        .toList()));
    }

    /** A group's description is withheld if the client may not describe one of its topics. */
    private static DescribedGroup filtered(DescribedGroup group, ClientPermissions permissions) {
        boolean visible = group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .allMatch(topic -> permissions.has(DESCRIBE.topic(topic.topicName())));
        return visible
                ? group.toBuilder()
                        .authorizedOperations(permissions.authorizedOperations(
                                group.authorizedOperations(), AclResourceType.GROUP, group.groupId()))
                        .build()
                : DescribedGroup.builder()
                        .groupId(group.groupId())
                        .errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                        .errorMessage("The group uses topics that the client may not describe.")
                        .build();
    }

    private static ApiGuard<?, ?> describeOffsets() {
        return new ApiGuard<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse>(
                        ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS)
                .requiresPerPart(
                        DescribeShareGroupOffsetsRequest::groups,
                        (_, group) -> DESCRIBE.group(group.groupId()),
                        DescribeShareGroupOffsetsRequest::withGroups,
                        DescribeShareGroupOffsetsResponse::groups,
                        DescribeShareGroupOffsetsResponse::withGroups)
                .filtersResponse((request, response, permissions) ->
                        response.withGroups(IntStream.range(0, response.groups().size())
                                .mapToObj(i -> filtered(
                                        response.groups().get(i),
                                        request.groups().get(i).topics() != null,
                                        permissions))
                                .toList()));
    }

    /**
     * A topic that the client may not describe gets an error if it was named, and is omitted if all topics were
     * requested.
     */
    private static DescribeShareGroupOffsetsResponseGroup filtered(
            DescribeShareGroupOffsetsResponseGroup group, boolean named, ClientPermissions permissions) {
        List<DescribeShareGroupOffsetsResponseTopic> topics = new ArrayList<>();
        for (DescribeShareGroupOffsetsResponseTopic topic : group.topics()) {
            if (permissions.has(DESCRIBE.topic(topic.topicName()))) {
                topics.add(topic);
            } else if (named) {
                topics.add(new DescribeShareGroupOffsetsResponseTopic(
                        topic.topicName(),
                        Limits.ZERO_UUID,
                        topic.partitions().stream()
                                .map(partition -> new DescribeShareGroupOffsetsResponsePartition(
                                        partition.partitionIndex(),
                                        -1,
                                        0,
                                        -1,
                                        ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(),
                                        null))
                                .toList()));
            }
        }
        return group.withTopics(topics);
    }
}
