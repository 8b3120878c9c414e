package io.odradek.broker.api;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.TopicNames;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeTopicPartitionsRequest;
import io.odradek.wire.message.DescribeTopicPartitionsResponse;
import io.odradek.wire.message.DescribeTopicPartitionsResponse.Cursor;
import io.odradek.wire.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponsePartition;
import io.odradek.wire.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeTopicPartitions (KIP-966): returns one page of partitions, sorted by topic name and partition index,
 * and a cursor to the next page.
 */
public final class DescribeTopicPartitionsHandler implements ApiHandler<DescribeTopicPartitionsRequest> {
    private final MetadataView metadata;
    private final int maxPartitions;

    /**
     * @param maxPartitions upper limit of partitions per page, whatever the client requests
     */
    public DescribeTopicPartitionsHandler(MetadataView metadata, int maxPartitions) {
        this.metadata = metadata;
        this.maxPartitions = maxPartitions;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_TOPIC_PARTITIONS;
    }

    @Override
    public void handle(RequestContext context, DescribeTopicPartitionsRequest request, Responder responder) {
        ListenerClusterView view = new ListenerClusterView(metadata.current(), context.listener());
        DescribeTopicPartitionsRequest.@Nullable Cursor cursor = request.cursor();
        if (cursor != null && !isValid(cursor, request)) {
            responder.reply(
                    failure(context, request, ErrorCode.INVALID_REQUEST, "").orElseThrow());
            return;
        }
        int remaining = Math.clamp(request.responsePartitionLimit(), 1, maxPartitions);
        List<DescribeTopicPartitionsResponseTopic> topics = new ArrayList<>();
        @Nullable Cursor next = null;
        for (String name : names(view.image(), request)) {
            if (remaining == 0) {
                next = new Cursor(name, 0);
                break;
            }
            int from = cursor != null && cursor.topicName().equals(name) ? cursor.partitionIndex() : 0;
            Optional<TopicImage> topic = view.image().topic(name);
            if (topic.isEmpty()) {
                topics.add(failed(
                                name,
                                TopicNames.isLegal(name)
                                        ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                                        : ErrorCode.INVALID_TOPIC_EXCEPTION)
                        .toBuilder()
                        .topicAuthorizedOperations(AuthorizedOperations.TOPIC)
                        .build());
                continue;
            }
            int count = topic.get().partitions().size();
            int to = Math.min(count, Math.max(0, from) + remaining);
            List<DescribeTopicPartitionsResponsePartition> partitions = new ArrayList<>();
            for (int i = Math.max(0, from); i < to; i++) {
                partitions.add(partition(view, topic.get().partitions().get(i)));
            }
            topics.add(topic(topic.get(), partitions));
            remaining -= partitions.size();
            if (to < count) {
                next = new Cursor(name, to);
                break;
            }
        }
        responder.reply(DescribeTopicPartitionsResponse.builder()
                .topics(topics)
                .nextCursor(next)
                .build());
    }

    private static boolean isValid(
            DescribeTopicPartitionsRequest.Cursor cursor, DescribeTopicPartitionsRequest request) {
        return cursor.partitionIndex() >= 0
                && (request.topics().isEmpty()
                        || request.topics().stream().anyMatch(it -> it.name().equals(cursor.topicName())));
    }

    /** Returns the requested topics (all topics if none is named), starting at the cursor. */
    private static SortedSet<String> names(ClusterImage image, DescribeTopicPartitionsRequest request) {
        SortedSet<String> names = new TreeSet<>();
        if (request.topics().isEmpty()) {
            names.addAll(image.topicIds().keySet());
        } else {
            request.topics().forEach(t -> names.add(t.name()));
        }
        DescribeTopicPartitionsRequest.@Nullable Cursor cursor = request.cursor();
        return cursor == null ? names : names.tailSet(cursor.topicName());
    }

    private static DescribeTopicPartitionsResponseTopic topic(
            TopicImage topic, List<DescribeTopicPartitionsResponsePartition> partitions) {
        return DescribeTopicPartitionsResponseTopic.builder()
                .name(topic.name())
                .topicId(topic.id())
                .isInternal(TopicNames.isInternal(topic.name()))
                .partitions(partitions)
                .topicAuthorizedOperations(AuthorizedOperations.TOPIC)
                .build();
    }

    private static DescribeTopicPartitionsResponsePartition partition(
            ListenerClusterView view, PartitionImage partition) {
        ErrorCode error = PartitionLeaderErrors.leaderError(view, partition, true);
        return DescribeTopicPartitionsResponsePartition.builder()
                .errorCode(error.code())
                .partitionIndex(partition.partition())
                .leaderId(error == ErrorCode.NONE ? partition.leader() : PartitionImage.NO_LEADER)
                .leaderEpoch(partition.leaderEpoch())
                .replicaNodes(partition.replicas())
                .isrNodes(partition.isr())
                .eligibleLeaderReplicas(partition.eligibleLeaderReplicas())
                .lastKnownElr(partition.lastKnownElr())
                .offlineReplicas(view.offline(partition.replicas()))
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeTopicPartitionsRequest request, ErrorCode error, String message) {
        return Optional.of(DescribeTopicPartitionsResponse.builder()
                .topics(request.topics().stream()
                        .map(topic -> failed(topic.name(), error))
                        .toList())
                .build());
    }

    private static DescribeTopicPartitionsResponseTopic failed(String name, ErrorCode error) {
        return DescribeTopicPartitionsResponseTopic.builder()
                .errorCode(error.code())
                .name(name)
                .isInternal(TopicNames.isInternal(name))
                .build();
    }
}
