package io.odradek.broker.api.data;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.read.TieredOffsets;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.TimestampedOffset;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.odradek.wire.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles ListOffsets: looks up an offset by timestamp or by one of the special negative timestamps (earliest, latest
 * and so on).
 */
record ListOffsetsHandler(ReplicaManager replicas, MetadataView metadata) implements ApiHandler<ListOffsetsRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(ListOffsetsHandler.class);

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;
    private static final short OFFSET_NOT_AVAILABLE_VERSION = 5;
    private static final short LEADER_EPOCH_VERSION = 4;
    private static final byte READ_COMMITTED = 1;

    /** The replica id of a tool that may also ask followers. */
    private static final int DEBUGGING_REPLICA = -2;

    @Override
    public ApiKey key() {
        return ApiKey.LIST_OFFSETS;
    }

    @Override
    public void handle(RequestContext context, ListOffsetsRequest request, Responder responder) {
        ClusterImage image = metadata.current();
        PartitionScatterGather<ListOffsetsPartitionResponse> scatter = new PartitionScatterGather<>(replicas);
        short version = context.apiVersion();
        for (ListOffsetsTopic topic : request.topics()) {
            Optional<TopicImage> found = image.topic(topic.name());
            for (ListOffsetsPartition requested : topic.partitions()) {
                NonBlockingReader nonBlocking = new NonBlockingReader();
                boolean supported = requested.timestamp() >= lowestTimestamp(version);
                scatter.addAsync(
                        supported ? found : Optional.empty(),
                        requested.partitionIndex(),
                        failed(
                                requested.partitionIndex(),
                                supported ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.UNSUPPORTED_VERSION),
                        access -> lookUp(access, requested, request, version, nonBlocking));
            }
        }
        scatter.run(results -> responder.reply(response(request, results)));
    }

    /** Returns the lowest special timestamp that a version supports. Version 0 treats any negative value as a time. */
    private static long lowestTimestamp(short version) {
        return switch (version) {
            case 0 -> Long.MIN_VALUE;
            case 1, 2, 3, 4, 5, 6 -> EARLIEST;
            case 7 -> MAX_TIMESTAMP;
            case 8 -> EARLIEST_LOCAL;
            case 9, 10 -> LATEST_TIERED;
            default -> EARLIEST_PENDING_UPLOAD;
        };
    }

    /** The kind of requester, which determines the highest offset visible to it. */
    private enum Isolation {
        FOLLOWER,
        CONSUMER,
        /** A read_committed consumer, which does not see open transactions. */
        COMMITTED;

        static Isolation of(ListOffsetsRequest request) {
            if (request.replicaId() >= 0 || request.replicaId() == DEBUGGING_REPLICA) {
                return FOLLOWER;
            }
            return request.isolationLevel() == READ_COMMITTED ? COMMITTED : CONSUMER;
        }

        long limit(PartitionAccess access) {
            return switch (this) {
                case FOLLOWER -> access.log().logEndOffset();
                case CONSUMER -> access.replica().highWatermark();
                case COMMITTED -> access.log().committed(access.replica().highWatermark());
            };
        }
    }

    private static ListOffsetsResponse response(
            ListOffsetsRequest request, List<ListOffsetsPartitionResponse> results) {
        return new ListOffsetsResponse(
                0,
                PartitionScatterGather.byTopic(
                        request.topics(),
                        topic -> topic.partitions().size(),
                        results,
                        (topic, found) -> new ListOffsetsTopicResponse(topic.name(), found)));
    }

    private static ListOffsetsPartitionResponse failed(int partition, ErrorCode error) {
        return ListOffsetsPartitionResponse.builder()
                .partitionIndex(partition)
                .errorCode(error.code())
                .build();
    }

    private static CompletableFuture<ListOffsetsPartitionResponse> lookUp(
            @Nullable PartitionAccess access,
            ListOffsetsPartition requested,
            ListOffsetsRequest request,
            short version,
            NonBlockingReader nonBlocking)
            throws PageCacheMissException {
        int partition = requested.partitionIndex();
        if (access == null) {
            return completedFuture(failed(partition, ErrorCode.NOT_LEADER_OR_FOLLOWER));
        }
        PartitionReplica replica = access.replica();
        ErrorCode error = replica.checkLeader(requested.currentLeaderEpoch());
        // Only the leader of a tiered partition speaks for its remote log.
        boolean followerAnswers = error == ErrorCode.NOT_LEADER_OR_FOLLOWER
                && request.replicaId() == DEBUGGING_REPLICA
                && replica.isFollower()
                && (access.tier() == null
                        || requested.timestamp() == LATEST
                        || requested.timestamp() == EARLIEST_LOCAL);
        if (error != ErrorCode.NONE && !followerAnswers) {
            return completedFuture(failed(partition, error));
        }
        Isolation isolation = Isolation.of(request);
        boolean committedOnly = isolation != Isolation.FOLLOWER && requested.timestamp() != EARLIEST;
        if (committedOnly && !replica.watermarkIsCurrent()) {
            // The high watermark may still be below what earlier leaders committed, so the offset could go backwards.
            return completedFuture(failed(
                    partition,
                    version >= OFFSET_NOT_AVAILABLE_VERSION
                            ? ErrorCode.OFFSET_NOT_AVAILABLE
                            : ErrorCode.LEADER_NOT_AVAILABLE));
        }
        try {
            @Nullable PartitionTier tier = access.tier();
            if (tier == null) {
                return completedFuture(nonBlocking.tryRead(() -> version == 0
                        ? findOldStyle(access, requested, isolation)
                        : find(partition, access, requested.timestamp(), isolation, version)));
            }
            TieredOffsets offsets =
                    request.timeoutMs() > 0 ? new TieredOffsets(tier, request.timeoutMs()) : TieredOffsets.of(tier);
            long limit = isolation.limit(access);
            return nonBlocking
                    .tryRead(() -> version == 0
                            ? LegacyOffsetLookup.before(
                                            requested.timestamp(), requested.maxNumOffsets(), offsets, limit)
                                    .thenApply(all -> foundOldStyle(partition, all))
                            : findTiered(offsets, requested.timestamp(), limit)
                                    .thenApply(at -> found(partition, at, version)))
                    .exceptionally(failure -> failure.getCause() instanceof TimeoutException
                            ? failed(partition, ErrorCode.REQUEST_TIMED_OUT)
                            : storageError(partition, version));
        } catch (LogException e) {
            LOG.warn("Failed to look up offsets of {}", access.key(), e);
            return completedFuture(storageError(partition, version));
        }
    }

    private static ListOffsetsPartitionResponse storageError(int partition, short version) {
        return failed(partition, version == 0 ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.KAFKA_STORAGE_ERROR);
    }

    private static CompletableFuture<TimestampedOffset> findTiered(TieredOffsets offsets, long timestamp, long limit)
            throws LogException {
        if (timestamp == LATEST) {
            return completedFuture(
                    new TimestampedOffset(limit, -1, offsets.tier().replica().leaderEpoch()));
        }
        if (timestamp == EARLIEST) {
            return offsets.earliest();
        }
        if (timestamp == EARLIEST_LOCAL) {
            return completedFuture(offsets.earliestLocal());
        }
        if (timestamp == LATEST_TIERED) {
            return completedFuture(offsets.latestTiered());
        }
        if (timestamp == EARLIEST_PENDING_UPLOAD) {
            return completedFuture(offsets.earliestPendingUpload());
        }
        return (timestamp == MAX_TIMESTAMP ? offsets.maxTimestamp() : offsets.firstAtOrAfter(timestamp))
                .thenApply(at -> visible(at, limit));
    }

    private static TimestampedOffset visible(Optional<TimestampedOffset> at, long limit) {
        return at.filter(offset -> offset.offset() < limit).orElse(new TimestampedOffset(-1, -1, -1));
    }

    private static ListOffsetsPartitionResponse findOldStyle(
            PartitionAccess access, ListOffsetsPartition requested, Isolation isolation) throws LogException {
        long end = access.log().logEndOffset();
        return foundOldStyle(
                requested.partitionIndex(),
                LegacyOffsetLookup.before(
                        requested.timestamp(),
                        requested.maxNumOffsets(),
                        access.log().segmentStarts(),
                        end,
                        isolation.limit(access)));
    }

    private static ListOffsetsPartitionResponse foundOldStyle(int partition, List<Long> offsets) {
        return ListOffsetsPartitionResponse.builder()
                .partitionIndex(partition)
                .oldStyleOffsets(offsets)
                .build();
    }

    private static ListOffsetsPartitionResponse find(
            int partition, PartitionAccess access, long timestamp, Isolation isolation, short version)
            throws LogException {
        PartitionLog records = access.log();
        long limit = isolation.limit(access);
        if (timestamp == LATEST) {
            return found(
                    partition, new TimestampedOffset(limit, -1, access.replica().leaderEpoch()), version);
        }
        if (timestamp == EARLIEST || timestamp == EARLIEST_LOCAL) {
            TimestampedOffset first = records.earliest();
            boolean empty = first.leaderEpoch() < 0 && first.offset() == records.logEndOffset();
            return found(
                    partition,
                    empty
                            ? new TimestampedOffset(
                                    first.offset(), -1, access.replica().leaderEpoch())
                            : first,
                    version);
        }
        if (timestamp == LATEST_TIERED || timestamp == EARLIEST_PENDING_UPLOAD) {
            return found(partition, new TimestampedOffset(-1, -1, -1), version);
        }

        Optional<TimestampedOffset> at =
                timestamp == MAX_TIMESTAMP ? records.maxTimestamp() : records.firstAtOrAfter(timestamp);
        return found(partition, visible(at, limit), version);
    }

    private static ListOffsetsPartitionResponse found(int partition, TimestampedOffset at, short version) {
        return ListOffsetsPartitionResponse.builder()
                .partitionIndex(partition)
                .offset(at.offset())
                .timestamp(at.timestamp())
                .leaderEpoch(version >= LEADER_EPOCH_VERSION ? at.leaderEpoch() : -1)
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, ListOffsetsRequest request, ErrorCode error, String message) {
        return Optional.of(response(
                request,
                request.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(partition -> failed(partition.partitionIndex(), error))
                        .toList()));
    }
}
