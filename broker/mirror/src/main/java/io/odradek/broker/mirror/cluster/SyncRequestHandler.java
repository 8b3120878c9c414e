package io.odradek.broker.mirror.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorCoordinators;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.runtime.Futures;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.mirror.CommitOffsets;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.HoldMarkers;
import io.odradek.wire.control.mirror.LedPartition;
import io.odradek.wire.control.mirror.SyncRequest;
import io.odradek.wire.control.mirror.SyncResponse;
import io.odradek.wire.control.mirror.TopicIds;
import io.odradek.wire.control.mirror.TransactionHistory;
import io.odradek.wire.message.SyncMirrorsRequest;
import io.odradek.wire.message.SyncMirrorsResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves SyncMirrors: this broker's part of a request to the whole cluster. Thread-safe. */
public record SyncRequestHandler(MirrorHost host) {
    private static final int LEASE_MS_MAX = 5_000;

    public CompletableFuture<SyncMirrorsResponse> serve(SyncMirrorsRequest request) {
        return Async.start(host.loop(), () -> serve(parse(request.body()), host.image()))
                .thenApply(
                        response -> new SyncMirrorsResponse((short) 0, null, ByteBuffer.wrap(response.toByteArray())));
    }

    private static SyncRequest parse(ByteBuffer body) {
        try {
            return SyncRequest.parseFrom(body);
        } catch (InvalidProtocolBufferException _) {
            throw new MirrorException(ErrorCode.INVALID_REQUEST, "The request is malformed.");
        }
    }

    private CompletableFuture<SyncResponse> serve(SyncRequest request, ClusterImage image) {
        MirrorCoordinators coordinators = host.coordinators();
        return switch (request.getRequestCase()) {
            case READ_PARTITIONS -> {
                List<TopicImage> topics = topics(request.getReadPartitions(), image);
                yield host.replicas()
                        .gather(replicas -> partitions(replicas, topics))
                        .thenApply(SyncRequestHandler::merge);
            }
            case READ_GROUPS -> {
                Map<String, UUID> ids = topics(request.getReadGroups(), image).stream()
                        .collect(Collectors.toMap(TopicImage::name, TopicImage::id));
                yield onEachCoordinator(
                        image,
                        CoordinatorTopics.GROUPS,
                        (key, epoch) -> coordinators
                                .readOffsets(key, epoch, ids)
                                .thenApply(groups -> led(key, epoch).toBuilder()
                                        .addAllGroups(groups)
                                        .build()));
            }
            case READ_TRANSACTIONS_MS -> readTransactions(request.getReadTransactionsMs(), image);
            case COMMIT_SHARE_OFFSETS ->
                commit(
                        request.getCommitShareOffsets(),
                        image,
                        (group, offsets) -> coordinators.commitShare(group, offsets, image));
            case HOLD_MARKERS -> {
                HoldMarkers hold = request.getHoldMarkers();
                yield onEachCoordinator(image, CoordinatorTopics.TRANSACTIONS, (key, epoch) -> hold(hold, key, epoch));
            }
            case RELEASE_MARKERS ->
                onEachCoordinator(
                        image,
                        CoordinatorTopics.TRANSACTIONS,
                        (key, epoch) ->
                                ledIf(coordinators.releaseMarkers(key, request.getReleaseMarkers()), key, epoch));
            case COMMIT_OFFSETS ->
                commit(
                        request.getCommitOffsets(),
                        image,
                        (group, offsets) -> coordinators.commit(group, offsets, request.getCommitOffsets(), image));
            case REQUEST_NOT_SET ->
                throw new MirrorException(ErrorCode.INVALID_REQUEST, "This broker does not know the request.");
        };
    }

    private CompletableFuture<SyncResponse> hold(HoldMarkers hold, PartitionKey key, int epoch) {
        int leaseMs = Math.clamp(hold.getLeaseMs(), 0, LEASE_MS_MAX);
        if (!hold.getExceptStuck()) {
            return ledIf(host.coordinators().holdMarkers(key, epoch, hold.getId(), leaseMs), key, epoch);
        }
        return host.coordinators()
                .holdMarkersExceptStuck(key, epoch, hold.getId(), leaseMs)
                .thenApply(held -> held.map(stuck -> led(key, epoch).toBuilder()
                                .addAllStuckProducerIds(stuck)
                                .build())
                        .orElse(SyncResponse.getDefaultInstance()));
    }

    private CompletableFuture<SyncResponse> readTransactions(long windowMs, ClusterImage image) {
        var ofRecords = onEachCoordinator(
                image,
                CoordinatorTopics.TRANSACTIONS,
                (key, epoch) -> ledWith(host.coordinators().readTransactions(key, epoch, windowMs), key, epoch));
        var ofOffsets = onEachCoordinator(
                image,
                CoordinatorTopics.GROUPS,
                (key, epoch) -> ledWith(host.coordinators().readOffsetTransactions(key, epoch), key, epoch));
        return ofRecords.thenCombine(
                ofOffsets,
                (records, offsets) -> records.toBuilder()
                        .addAllPartitions(offsets.getPartitionsList())
                        .addAllOffsetHistories(offsets.getHistoriesList())
                        .build());
    }

    private static CompletableFuture<SyncResponse> ledWith(
            CompletableFuture<TransactionHistory> history, PartitionKey key, int leaderEpoch) {
        return history.thenApply(
                found -> led(key, leaderEpoch).toBuilder().addHistories(found).build());
    }

    private static List<TopicImage> topics(TopicIds ids, ClusterImage image) {
        return Uuids.fromProto(ids.getIdsList()).stream()
                .distinct()
                .flatMap(id -> image.topic(id).stream())
                .toList();
    }

    /** Leaves out a partition whose high watermark may lack what an earlier leader committed. */
    private static SyncResponse partitions(ShardReplicas replicas, List<TopicImage> topics) {
        SyncResponse.Builder response = SyncResponse.newBuilder();
        for (TopicImage topic : topics) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                @Nullable PartitionAccess partition = replicas.access(new PartitionKey(topic.id(), index));
                if (partition != null && partition.replica().watermarkIsCurrent()) {
                    long watermark = partition.replica().highWatermark();
                    response.addPartitions(
                            claim(partition.key(), partition.replica().leaderEpoch())
                                    .setStartOffset(partition.logStartOffset())
                                    .setStableOffset(partition.log().committed(watermark))
                                    .setEndOffset(watermark));
                }
            }
        }
        return response.build();
    }

    private static LedPartition.Builder claim(PartitionKey key, int leaderEpoch) {
        return LedPartition.newBuilder()
                .setTopicId(Uuids.toProto(key.topicId()))
                .setPartition(key.partition())
                .setLeaderEpoch(leaderEpoch);
    }

    private static SyncResponse led(PartitionKey key, int leaderEpoch) {
        return SyncResponse.newBuilder().addPartitions(claim(key, leaderEpoch)).build();
    }

    private static CompletableFuture<SyncResponse> ledIf(
            CompletableFuture<Boolean> done, PartitionKey key, int leaderEpoch) {
        return done.thenApply(succeeded -> succeeded ? led(key, leaderEpoch) : SyncResponse.getDefaultInstance());
    }

    /** A coordinator that fails is left out. */
    private CompletableFuture<SyncResponse> onEachCoordinator(
            ClusterImage image, String name, BiFunction<PartitionKey, Integer, CompletableFuture<SyncResponse>> work) {
        List<CompletableFuture<SyncResponse>> parts = new ArrayList<>();
        image.topic(name)
                .ifPresent(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() == host.brokerId())
                        .forEach(partition -> parts.add(
                                work.apply(new PartitionKey(topic.id(), partition.partition()), partition.leaderEpoch())
                                        .exceptionally(_ -> SyncResponse.getDefaultInstance()))));
        return Futures.all(parts).thenApply(SyncRequestHandler::merge);
    }

    static SyncResponse merge(List<SyncResponse> parts) {
        SyncResponse.Builder all = SyncResponse.newBuilder();
        parts.forEach(all::mergeFrom);
        return all.build();
    }

    private CompletableFuture<SyncResponse> commit(
            CommitOffsets request,
            ClusterImage image,
            BiFunction<String, List<GroupOffsets>, CompletableFuture<String>> store) {
        if (image.offset() < request.getMetadataOffset()) {
            throw MirrorException.retriable("Broker " + host.brokerId() + " is behind with the metadata.");
        }
        Predicate<Uuid> accepts = id -> Optional.ofNullable(image.mirrors().readOnly(Uuids.fromProto(id)))
                .filter(topic -> topic.record().getGeneration() <= request.getMetadataOffset())
                .filter(topic -> topic.isRunning() || request.getFinal())
                .isPresent();
        List<CompletableFuture<SyncResponse>> parts = new ArrayList<>();
        request.getRewoundTopicIdsList().stream()
                .filter(accepts)
                .forEach(id -> parts.add(host.coordinators()
                        .lower(Uuids.fromProto(id), request, image)
                        .thenApply(_ -> SyncResponse.getDefaultInstance())));
        request.getGroupsList().stream()
                .filter(offsets -> accepts.test(offsets.getTopicId()))
                .collect(Collectors.groupingBy(GroupOffsets::getGroup, TreeMap::new, Collectors.toList()))
                .forEach((group, offsets) -> parts.add(store.apply(group, offsets)
                        .thenApply(reason -> reason.isEmpty()
                                ? SyncResponse.getDefaultInstance()
                                : SyncResponse.newBuilder()
                                        .addSkippedGroups("'%s': %s".formatted(group, reason))
                                        .build())));
        return Futures.all(parts).thenApply(SyncRequestHandler::merge);
    }
}
