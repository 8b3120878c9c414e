package io.odradek.broker.authorizer;

import static io.odradek.broker.authorizer.acl.AclOperation.DESCRIBE;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.odradek.wire.message.OffsetFetchResponse;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes OffsetFetch. The group requires Describe. A topic that the client may not describe gets an error if it was
 * named, and is omitted if all topics were requested. Before version 8, a request has a single group.
 */
record OffsetFetchGuard(TopicNameResolver ids) {
    private static final short DENIED = ErrorCode.TOPIC_AUTHORIZATION_FAILED.code();

    ApiGuard<?, ?> guard() {
        return new ApiGuard<OffsetFetchRequest, OffsetFetchResponse>(ApiKey.OFFSET_FETCH)
                .requires(request -> request.groups().isEmpty() ? DESCRIBE.group(request.groupId()) : null)
                .requiresPerPart(
                        OffsetFetchRequest::groups,
                        (_, group) -> DESCRIBE.group(group.groupId()),
                        (request, some) -> request.withGroups(some),
                        OffsetFetchResponse::groups,
                        OffsetFetchResponse::withGroups)
                .filtersResponse(this::filter);
    }

    private OffsetFetchResponse filter(
            OffsetFetchRequest request, OffsetFetchResponse response, ClientPermissions permissions) {
        if (request.groups().isEmpty()) {
            List<OffsetFetchResponseTopic> topics = new ArrayList<>();
            for (OffsetFetchResponseTopic topic : response.topics()) {
                if (permissions.has(DESCRIBE.topic(topic.name()))) {
                    topics.add(topic);
                } else if (request.topics() != null) {
                    topics.add(denied(topic));
                }
            }
            return response.withTopics(topics);
        }
        Set<String> allTopics = new HashSet<>();
        for (OffsetFetchRequestGroup group : request.groups()) {
            if (group.topics() == null) {
                allTopics.add(group.groupId());
            }
        }
        return response.withGroups(response.groups().stream()
                .map(group -> filter(group, allTopics.contains(group.groupId()), permissions))
                .toList());
    }

    private OffsetFetchResponseGroup filter(
            OffsetFetchResponseGroup group, boolean allTopics, ClientPermissions permissions) {
        List<OffsetFetchResponseTopics> topics = new ArrayList<>();
        for (OffsetFetchResponseTopics topic : group.topics()) {
            @Nullable String name = ids.name(topic.name(), topic.topicId());
            if (name == null || permissions.has(DESCRIBE.topic(name))) {
                topics.add(topic);
            } else if (!allTopics) {
                topics.add(denied(topic));
            }
        }
        return group.withTopics(topics);
    }

    private static OffsetFetchResponseTopic denied(OffsetFetchResponseTopic topic) {
        return new OffsetFetchResponseTopic(
                topic.name(),
                topic.partitions().stream()
                        .map(p -> new OffsetFetchResponsePartition(p.partitionIndex(), -1, -1, "", DENIED))
                        .toList());
    }

    private static OffsetFetchResponseTopics denied(OffsetFetchResponseTopics topic) {
        return new OffsetFetchResponseTopics(
                topic.name(),
                topic.topicId(),
                topic.partitions().stream()
                        .map(p -> new OffsetFetchResponsePartitions(p.partitionIndex(), -1, -1, "", DENIED))
                        .toList());
    }
}
