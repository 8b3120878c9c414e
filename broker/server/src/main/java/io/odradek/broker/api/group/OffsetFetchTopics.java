package io.odradek.broker.api.group;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Translates the topics of one group's OffsetFetch between ids (used from version 10) and names.
 *
 * @param known the request for the coordinator, with topic names and ids
 * @param unknown the results for unknown topic ids
 */
record OffsetFetchTopics(OffsetFetchRequestGroup known, List<OffsetFetchResponseTopics> unknown, boolean byId) {
    private static final short TOPIC_ID_VERSION = 10;

    static OffsetFetchTopics of(ClusterImage image, OffsetFetchRequestGroup group, short version) {
        boolean byId = version >= TOPIC_ID_VERSION;
        List<OffsetFetchResponseTopics> unknown = new ArrayList<>(0);
        @Nullable List<OffsetFetchRequestTopics> requested = group.topics();
        @Nullable List<OffsetFetchRequestTopics> known = null;
        if (requested != null) {
            known = new ArrayList<>(requested.size());
            for (OffsetFetchRequestTopics topic : requested) {
                Optional<TopicImage> found = byId ? image.topic(topic.topicId()) : image.topic(topic.name());
                if (found.isPresent()) {
                    known.add(new OffsetFetchRequestTopics(
                            found.get().name(), found.get().id(), topic.partitionIndexes()));
                } else if (byId) {
                    unknown.add(unknown(topic));
                } else {
                    known.add(topic);
                }
            }
        }
        return new OffsetFetchTopics(
                new OffsetFetchRequestGroup(group.groupId(), group.memberId(), group.memberEpoch(), known),
                unknown,
                byId);
    }

    private static OffsetFetchResponseTopics unknown(OffsetFetchRequestTopics topic) {
        return new OffsetFetchResponseTopics(
                "",
                topic.topicId(),
                topic.partitionIndexes().stream()
                        .map(p -> new OffsetFetchResponsePartitions(p, -1, -1, "", ErrorCode.UNKNOWN_TOPIC_ID.code()))
                        .toList());
    }

    /** Converts the coordinator's response to the client's version. */
    OffsetFetchResponseGroup response(ClusterImage image, OffsetFetchResponseGroup result) {
        if (!byId || result.errorCode() != ErrorCode.NONE.code()) {
            return result;
        }
        List<OffsetFetchResponseTopics> topics = new ArrayList<>(result.topics().size());
        for (OffsetFetchResponseTopics topic : result.topics()) {
            UUID id = topic.topicId();
            if (id.equals(Limits.ZERO_UUID)) {
                id = image.topic(topic.name()).map(TopicImage::id).orElse(Limits.ZERO_UUID);
            }
            // A deleted topic has no id to report it by.
            if (!id.equals(Limits.ZERO_UUID)) {
                topics.add(new OffsetFetchResponseTopics(topic.name(), id, topic.partitions()));
            }
        }
        topics.addAll(unknown);
        return new OffsetFetchResponseGroup(result.groupId(), topics, result.errorCode());
    }
}
