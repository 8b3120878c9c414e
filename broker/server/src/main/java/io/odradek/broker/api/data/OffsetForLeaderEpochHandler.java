package io.odradek.broker.api.data;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.read.TieredEpochs;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.OffsetForLeaderEpochRequest;
import io.odradek.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.odradek.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.odradek.wire.message.OffsetForLeaderEpochResponse;
import io.odradek.wire.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import io.odradek.wire.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Handles OffsetForLeaderEpoch: returns the end offset of a leader epoch, with which a client detects log truncation.
 */
record OffsetForLeaderEpochHandler(ReplicaManager replicas, MetadataView metadata)
        implements ApiHandler<OffsetForLeaderEpochRequest> {

    @Override
    public ApiKey key() {
        return ApiKey.OFFSET_FOR_LEADER_EPOCH;
    }

    @Override
    public void handle(RequestContext context, OffsetForLeaderEpochRequest request, Responder responder) {
        ClusterImage image = metadata.current();
        PartitionScatterGather<EpochEndOffset> scatter = new PartitionScatterGather<>(replicas);
        for (OffsetForLeaderTopic topic : request.topics()) {
            Optional<TopicImage> found = image.topic(topic.topic());
            for (OffsetForLeaderPartition requested : topic.partitions()) {
                scatter.addAsync(
                        found,
                        requested.partition(),
                        failed(requested.partition(), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
                        access -> epochEndOffset(access, requested, new TopicOwners(metadata.current())));
            }
        }
        scatter.run(results -> responder.reply(response(request, results)));
    }

    private static EpochEndOffset failed(int partition, ErrorCode error) {
        return new EpochEndOffset(error.code(), partition, -1, -1);
    }

    private static CompletableFuture<EpochEndOffset> epochEndOffset(
            @Nullable PartitionAccess access, OffsetForLeaderPartition requested, TopicOwners owners) {
        if (access == null) {
            return completedFuture(failed(requested.partition(), ErrorCode.NOT_LEADER_OR_FOLLOWER));
        }
        PartitionReplica replica = access.replica();
        ErrorCode error = replica.checkLeader(requested.currentLeaderEpoch());
        if (error != ErrorCode.NONE) {
            return completedFuture(failed(requested.partition(), error));
        }
        OptionalLong moved = requested.leaderEpoch() < 0
                ? OptionalLong.empty()
                : owners.epochEnd(
                        access.key().topicId(),
                        requested.partition(),
                        requested.leaderEpoch(),
                        access.log().logEndOffset());
        if (moved.isPresent()) {
            // A mirror may have copied further from a newer leader, whose epoch the mirror's consumer does not know.
            if (moved.getAsLong() >= access.log().logEndOffset() && !replica.isConfirmedLeader()) {
                return completedFuture(failed(requested.partition(), ErrorCode.NOT_LEADER_OR_FOLLOWER));
            }
            return completedFuture(new EpochEndOffset(
                    ErrorCode.NONE.code(), requested.partition(), requested.leaderEpoch(), moved.getAsLong()));
        }
        if (requested.leaderEpoch() < 0 || requested.leaderEpoch() > replica.leaderEpoch()) {
            return completedFuture(failed(requested.partition(), ErrorCode.NONE));
        }
        @Nullable PartitionTier tier = access.tier();
        CompletableFuture<EpochEnd> lookup = tier == null
                ? completedFuture(replica.epochEnd(requested.leaderEpoch()))
                : TieredEpochs.of(tier).endOf(requested.leaderEpoch());
        return lookup.thenApply(end ->
                        new EpochEndOffset(ErrorCode.NONE.code(), requested.partition(), end.epoch(), end.endOffset()))
                .exceptionally(_ -> failed(requested.partition(), ErrorCode.KAFKA_STORAGE_ERROR));
    }

    private static OffsetForLeaderEpochResponse response(
            OffsetForLeaderEpochRequest request, List<EpochEndOffset> results) {
        return new OffsetForLeaderEpochResponse(
                0,
                PartitionScatterGather.byTopic(
                        request.topics(),
                        topic -> topic.partitions().size(),
                        results,
                        (topic, ends) -> new OffsetForLeaderTopicResult(topic.topic(), ends)));
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, OffsetForLeaderEpochRequest request, ErrorCode error, String message) {
        return Optional.of(response(
                request,
                request.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(partition -> failed(partition.partition(), error))
                        .toList()));
    }
}
