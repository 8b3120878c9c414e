package io.odradek.broker.authorizer;

import static io.odradek.broker.authorizer.acl.AclOperation.DESCRIBE;
import static io.odradek.broker.authorizer.acl.AclOperation.READ;

import io.odradek.broker.authorizer.acl.AclResourceType;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.StreamsGroupDescribeRequest;
import io.odradek.wire.message.StreamsGroupDescribeResponse;
import io.odradek.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateResponse;
import java.util.List;
import java.util.stream.Stream;

/**
 * The permissions required by the streams group APIs. Permission to create internal topics is checked only when they
 * are missing.
 */
final class StreamsApiGuards {
    private StreamsApiGuards() {}

    static List<ApiGuard<?, ?>> all() {
        return List.of(
                new ApiGuard<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse>(
                                ApiKey.STREAMS_GROUP_HEARTBEAT)
                        .requires(request -> READ.group(request.groupId()))
                        .requiresAll(request -> topics(request).map(DESCRIBE::topic)),
                new ApiGuard<
                                StreamsGroupTopologyDescriptionUpdateRequest,
                                StreamsGroupTopologyDescriptionUpdateResponse>(
                                ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE)
                        .requires(request -> READ.group(request.groupId())),
                describe());
    }

    private static ApiGuard<?, ?> describe() {
        return new ApiGuard<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse>(ApiKey.STREAMS_GROUP_DESCRIBE)
                .requiresPerPart(
                        StreamsGroupDescribeRequest::groupIds,
                        (_, id) -> DESCRIBE.group(id),
                        StreamsGroupDescribeRequest::withGroupIds,
                        StreamsGroupDescribeResponse::groups,
                        StreamsGroupDescribeResponse::withGroups)
                .filtersResponse((_, response, permissions) -> response.withGroups(response.groups().stream()
                        .map(group -> filtered(group, permissions))
                        .toList()));
    }

    /** A group's description is withheld if the client may not describe one of its topics. */
    private static DescribedGroup filtered(DescribedGroup group, ClientPermissions permissions) {
        if (!topics(group).allMatch(topic -> permissions.has(DESCRIBE.topic(topic)))) {
            return DescribedGroup.builder()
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

    private static Stream<String> topics(StreamsGroupHeartbeatRequest request) {
        return Stream.ofNullable(request.topology())
                .flatMap(topology -> topology.subtopologies().stream())
                .flatMap(part -> Stream.concat(
                        both(part.sourceTopics(), part.repartitionSinkTopics()),
                        both(part.repartitionSourceTopics(), part.stateChangelogTopics())
                                .map(StreamsGroupHeartbeatRequest.TopicInfo::name)));
    }

    private static Stream<String> topics(DescribedGroup group) {
        return Stream.ofNullable(group.topology())
                .flatMap(topology -> Stream.ofNullable(topology.subtopologies()))
                .flatMap(List::stream)
                .flatMap(part -> Stream.concat(
                        both(part.sourceTopics(), part.repartitionSinkTopics()),
                        both(part.repartitionSourceTopics(), part.stateChangelogTopics())
                                .map(StreamsGroupDescribeResponse.TopicInfo::name)));
    }

    private static <T> Stream<T> both(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream());
    }
}
