package io.odradek.broker.api.group;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.odradek.wire.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The topics of an offset commit, split into existing partitions, which go to the coordinator with topic name and id,
 * and missing ones, which fail here.
 *
 * @param requested all topics of the request, with both name and id if they exist
 * @param missing the error for each partition that does not exist, or whose topic has moved to another cluster
 */
record OffsetCommitTopics(
        List<OffsetCommitRequestTopic> requested,
        List<OffsetCommitRequestTopic> known,
        Map<OffsetCommitRequestPartition, ErrorCode> missing) {

    private record Partition(String topic, int partition) {}

    /**
     * @param byId whether the request identifies topics by id
     */
    static OffsetCommitTopics of(ClusterImage image, List<OffsetCommitRequestTopic> topics, boolean byId, long wallMs) {
        OffsetCommitTopics sorted =
                new OffsetCommitTopics(new ArrayList<>(), new ArrayList<>(), new IdentityHashMap<>());
        for (OffsetCommitRequestTopic topic : topics) {
            Optional<TopicImage> found = byId ? image.topic(topic.topicId()) : image.topic(topic.name());
            ErrorCode error =
                    byId && found.isEmpty() ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            ErrorCode refusal = found.map(t -> new TopicOwners(image).coordinatorError(t.id(), wallMs))
                    .orElse(ErrorCode.NONE);
            int partitions = found.map(t -> t.partitions().size()).orElse(0);
            List<OffsetCommitRequestPartition> known =
                    new ArrayList<>(topic.partitions().size());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                if (refusal != ErrorCode.NONE) {
                    sorted.missing.put(partition, refusal);
                } else if (partition.partitionIndex() >= 0 && partition.partitionIndex() < partitions) {
                    known.add(partition);
                } else {
                    sorted.missing.put(partition, error);
                }
            }
            String name = found.map(TopicImage::name).orElse(topic.name());
            var id = found.map(TopicImage::id).orElse(topic.topicId());
            sorted.requested.add(new OffsetCommitRequestTopic(name, id, topic.partitions()));
            if (!known.isEmpty()) {
                sorted.known.add(new OffsetCommitRequestTopic(name, id, known));
            }
        }
        return sorted;
    }

    /** Merges the coordinator's response with the errors of the missing partitions. */
    OffsetCommitResponse response(OffsetCommitResponse coordinatorResponse) {
        Map<Partition, Short> errors = new HashMap<>();
        for (OffsetCommitResponseTopic topic : coordinatorResponse.topics()) {
            for (OffsetCommitResponsePartition partition : topic.partitions()) {
                errors.put(new Partition(topic.name(), partition.partitionIndex()), partition.errorCode());
            }
        }
        return response(errors, ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    /** Builds the response if the coordinator gave none. */
    OffsetCommitResponse errorResponse(ErrorCode error) {
        return response(Map.of(), error);
    }

    private OffsetCommitResponse response(Map<Partition, Short> errors, ErrorCode defaultError) {
        List<OffsetCommitResponseTopic> topics = new ArrayList<>(requested.size());
        for (OffsetCommitRequestTopic topic : requested) {
            List<OffsetCommitResponsePartition> partitions =
                    new ArrayList<>(topic.partitions().size());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                ErrorCode absent = missing.get(partition);
                short error = absent != null
                        ? absent.code()
                        : errors.getOrDefault(
                                new Partition(topic.name(), partition.partitionIndex()), defaultError.code());
                partitions.add(new OffsetCommitResponsePartition(partition.partitionIndex(), error));
            }
            topics.add(new OffsetCommitResponseTopic(topic.name(), topic.topicId(), partitions));
        }
        return OffsetCommitResponse.builder().topics(topics).build();
    }
}
