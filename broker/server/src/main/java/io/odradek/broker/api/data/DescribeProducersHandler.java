package io.odradek.broker.api.data;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeProducersRequest;
import io.odradek.wire.message.DescribeProducersRequest.TopicRequest;
import io.odradek.wire.message.DescribeProducersResponse;
import io.odradek.wire.message.DescribeProducersResponse.PartitionResponse;
import io.odradek.wire.message.DescribeProducersResponse.ProducerState;
import io.odradek.wire.message.DescribeProducersResponse.TopicResponse;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Handles DescribeProducers: returns the idempotent producers known to a replica and their open transactions. */
record DescribeProducersHandler(ReplicaManager replicas, MetadataView metadata)
        implements ApiHandler<DescribeProducersRequest> {

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_PRODUCERS;
    }

    @Override
    public void handle(RequestContext context, DescribeProducersRequest request, Responder responder) {
        ClusterImage image = metadata.current();
        PartitionScatterGather<PartitionResponse> scatter = new PartitionScatterGather<>(replicas);
        for (TopicRequest topic : request.topics()) {
            Optional<TopicImage> found = image.topic(topic.name());
            for (int partition : topic.partitionIndexes()) {
                scatter.add(
                        found,
                        partition,
                        failed(partition, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
                        access -> describe(partition, access));
            }
        }
        scatter.run(results -> responder.reply(response(request, results)));
    }

    /** Followers respond too, so that operators can compare replicas. */
    private static PartitionResponse describe(int partition, @Nullable PartitionAccess access) {
        if (access == null) {
            return failed(partition, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        return PartitionResponse.builder()
                .partitionIndex(partition)
                .activeProducers(access.log().producers().stream()
                        .map(producer -> new ProducerState(
                                producer.producerId(),
                                producer.epoch(),
                                producer.lastSequence(),
                                producer.lastSeenMs(),
                                producer.coordinatorEpoch(),
                                producer.transactionStart()))
                        .toList())
                .build();
    }

    private static PartitionResponse failed(int partition, ErrorCode error) {
        return PartitionResponse.builder()
                .partitionIndex(partition)
                .errorCode(error.code())
                .build();
    }

    private static DescribeProducersResponse response(DescribeProducersRequest request, List<PartitionResponse> all) {
        return new DescribeProducersResponse(
                0,
                PartitionScatterGather.byTopic(
                        request.topics(),
                        topic -> topic.partitionIndexes().size(),
                        all,
                        (topic, partitions) -> new TopicResponse(topic.name(), partitions)));
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeProducersRequest request, ErrorCode error, String message) {
        return Optional.of(response(
                request,
                request.topics().stream()
                        .flatMap(topic -> topic.partitionIndexes().stream())
                        .map(partition -> failed(partition, error))
                        .toList()));
    }
}
