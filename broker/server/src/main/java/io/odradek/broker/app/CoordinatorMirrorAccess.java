package io.odradek.broker.app;

import io.odradek.broker.api.share.ShareGroupOffsetsHandlers;
import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.group.offsets.MirroredOffsets;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.HostedCoordinators;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.TransactionTopics;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.mirror.host.MirrorCoordinators;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.CommitOffsets;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import io.odradek.wire.control.mirror.TransactionHistory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Connects cluster mirrors to a broker's coordinators. Thread-safe.
 *
 * @param creator starts creating {@code __consumer_offsets}
 */
record CoordinatorMirrorAccess(
        HostedCoordinators<TransactionCoordinator> transactions,
        HostedCoordinators<GroupCoordinator> groups,
        ShareGroupOffsetsHandlers shareOffsets,
        Runnable creator)
        implements MirrorCoordinators {
    @Override
    public CompletableFuture<Boolean> holdMarkers(PartitionKey key, int leaderEpoch, long id, int leaseMs) {
        return transactions.read(key, leaderEpoch, (state, to, now, out) -> {
            if (state.isHoldingMarkers()) {
                out.reply(to, false);
            } else {
                state.holdMarkers(id, leaseMs, to, now, out);
            }
        });
    }

    @Override
    public CompletableFuture<Optional<List<Long>>> holdMarkersExceptStuck(
            PartitionKey key, int leaderEpoch, long id, int leaseMs) {
        List<Long> stuck = new ArrayList<>();
        return transactions
                .<Boolean>read(key, leaderEpoch, (state, to, now, out) -> {
                    if (state.isHoldingMarkers()) {
                        out.reply(to, false);
                    } else {
                        stuck.addAll(state.holdMarkersExceptStuck(id, leaseMs, to, now, out));
                    }
                })
                .thenApply(held -> Optional.of(stuck).filter(_ -> held));
    }

    @Override
    public CompletableFuture<TransactionHistory> readTransactions(PartitionKey key, int leaderEpoch, long windowMs) {
        return transactions.read(
                key, leaderEpoch, (state, to, now, out) -> out.reply(to, encode(state.history(windowMs, now))));
    }

    @Override
    public CompletableFuture<TransactionHistory> readOffsetTransactions(PartitionKey key, int leaderEpoch) {
        return groups.read(
                key, leaderEpoch, (state, to, now, out) -> out.reply(to, encode(state.transactionHistory(now))));
    }

    private static TransactionHistory encode(TransactionTopics.History history) {
        TransactionHistory.Builder encoded = TransactionHistory.newBuilder().setCompleteMs(history.completeMs());
        history.agesMs()
                .forEach((id, ages) ->
                        encoded.addProducersBuilder().setProducerId(id).putAllAgesMs(ages));
        return encoded.build();
    }

    @Override
    public CompletableFuture<String> commitShare(String group, List<GroupOffsets> offsets, ClusterImage image) {
        Map<SharePartitionKey, Long> starts = new LinkedHashMap<>();
        List<String> topics = new ArrayList<>();
        for (GroupOffsets ofTopic : offsets) {
            UUID id = Uuids.fromProto(ofTopic.getTopicId());
            topics.add(image.topic(id).orElseThrow().name());
            ofTopic.getOffsetsList()
                    .forEach(offset ->
                            starts.put(new SharePartitionKey(group, id, offset.getPartition()), offset.getOffset()));
        }
        var result = new CompletableFuture<String>();
        BiConsumer<ErrorCode, @Nullable String> done = (error, message) -> {
            var _ = error.retriable()
                    ? result.completeExceptionally(unavailable(error))
                    : result.complete(error == ErrorCode.NONE ? "" : Objects.requireNonNullElse(message, error.name()));
        };
        shareOffsets.setStartOffsets(
                group,
                topics,
                starts,
                done,
                errors -> done.accept(
                        errors.values().stream()
                                .filter(error -> error != ErrorCode.NONE)
                                .findFirst()
                                .orElse(ErrorCode.NONE),
                        null));
        return result;
    }

    @Override
    public CompletableFuture<Boolean> releaseMarkers(PartitionKey key, long id) {
        return transactions.read(key, 0, (state, to, _, out) -> out.reply(to, state.releaseMarkers(id, out)));
    }

    @Override
    public CompletableFuture<List<GroupOffsets>> readOffsets(
            PartitionKey key, int leaderEpoch, Map<String, UUID> topics) {
        return groups.read(key, leaderEpoch, (state, to, _, out) -> {
            List<GroupOffsets> found = new ArrayList<>();
            state.forEachOffsets(topics.keySet(), (group, topic, partitions) -> {
                UUID id = Objects.requireNonNull(topics.get(topic));
                GroupOffsets.Builder offsets =
                        GroupOffsets.newBuilder().setGroup(group).setTopicId(Uuids.toProto(id));
                partitions.forEach((partition, offset) -> {
                    if (!offset.isForOtherTopicId(id)) {
                        offsets.addOffsetsBuilder()
                                .setPartition(partition)
                                .setOffset(offset.offset())
                                .setMetadata(offset.metadata());
                    }
                });
                found.add(offsets.build());
            });
            out.reply(to, found);
        });
    }

    @Override
    public CompletableFuture<String> commit(
            String group, List<GroupOffsets> offsets, CommitOffsets request, ClusterImage image) {
        List<MirroredOffsets.Offset> all = new ArrayList<>();
        for (GroupOffsets ofTopic : offsets) {
            MirroredOffsets.Topic topic = topic(Uuids.fromProto(ofTopic.getTopicId()), image);
            ofTopic.getOffsetsList()
                    .forEach(offset -> all.add(new MirroredOffsets.Offset(
                            topic, offset.getPartition(), offset.getOffset(), offset.getMetadata())));
        }
        var result = new CompletableFuture<String>();
        groups.submit(
                group,
                CoordinatorAccess.WRITE,
                (state, to, now, out) -> state.commitMirrored(group, all, rules(request), to, now, out),
                ReplyTo.<String>of(result::complete, error -> result.completeExceptionally(unavailable(error))));
        return result;
    }

    @Override
    public CompletableFuture<?> lower(UUID topicId, CommitOffsets request, ClusterImage image) {
        MirrorTopic mirrored = Objects.requireNonNull(image.mirrors().topic(topicId));
        List<Long> limits = mirrored.record().getReplacedFromList();
        Set<Map.Entry<String, Integer>> inCut = mirrored.checkpoint().getGroupsList().stream()
                .flatMap(group -> group.getOffsetsList().stream()
                        .map(offset -> Map.entry(group.getGroup(), offset.getPartition())))
                .collect(Collectors.toSet());
        BiPredicate<String, Integer> kept = (group, partition) ->
                !mirrored.record().getEndsAtCheckpoint() || inCut.contains(Map.entry(group, partition));
        Map<Integer, Long> rewoundEnds = mirrored.rewoundEnds();
        var result = new CompletableFuture<Boolean>();
        groups.<Boolean>submitToAll(
                CoordinatorAccess.WRITE,
                (state, to, now, out) -> {
                    state.lowerMirrored(topic(topicId, image), limits, rewoundEnds, kept, rules(request), now, out);
                    out.reply(to, true);
                },
                all -> {
                    var _ = all.error() == ErrorCode.NONE
                            ? result.complete(true)
                            : result.completeExceptionally(unavailable(all.error()));
                });
        return result;
    }

    private static MirroredOffsets rules(CommitOffsets request) {
        return new MirroredOffsets(request.getMetadataOffset(), request.getFinal(), request.getDryRun());
    }

    private static MirroredOffsets.Topic topic(UUID id, ClusterImage image) {
        MirrorTopicRecord record =
                Objects.requireNonNull(image.mirrors().topic(id)).record();
        return new MirroredOffsets.Topic(
                image.topic(id).orElseThrow().name(), id, record.getStartedMs(), record.getGeneration());
    }

    private static MirrorException unavailable(ErrorCode error) {
        return new MirrorException(error, "A group coordinator is unavailable: " + error + ".");
    }

    @Override
    public void createOffsetsTopic() {
        creator.run();
    }
}
