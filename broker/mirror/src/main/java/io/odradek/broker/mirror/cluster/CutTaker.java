package io.odradek.broker.mirror.cluster;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.mirror.Cut;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.HoldMarkers;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.SyncRequest;
import io.odradek.wire.control.mirror.SyncResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Serves TakeCut on a source. While the transaction coordinators hold back new markers, every transaction has all its markers
 * or none, so the offsets of groups and partitions that are read meanwhile fit together. The hold lasts for two round trips
 * within the cluster. Confined to {@link MirrorHost#loop}.
 */
public final class CutTaker {
    private static final int LEASE_MS = 1_000;

    /** Whatever its mirrors request, a broker lets transactions run for this long between two holds. */
    private static final long PAUSE_NANOS = 50_000_000;

    private final MirrorHost host;
    private final OwnCluster cluster;
    private boolean busy;

    public CutTaker(MirrorHost host) {
        this.host = host;
        // Connections of its own, so that no other request prolongs a hold.
        this.cluster = new OwnCluster(host);
    }

    /** The responses of the steps, in their order. */
    private static final class Samples {
        SyncResponse before = SyncResponse.getDefaultInstance();
        SyncResponse held = before;
        SyncResponse groups = before;
        SyncResponse partitions = before;
        SyncResponse released = before;
        SyncResponse transactions = before;
    }

    public CompletableFuture<Cut> take(List<String> names) {
        return take(names, 0);
    }

    /** @param historyMs see TakeCutRequest */
    public CompletableFuture<Cut> take(List<String> names, long historyMs) {
        boolean partial = historyMs > 0;
        if (names.isEmpty() && partial) {
            return takeHistory(historyMs);
        }
        if (busy) {
            throw MirrorException.retriable("The source is taking another cut.");
        }
        ClusterImage image = host.image();
        List<UUID> topics = names.stream()
                .distinct()
                .flatMap(name -> image.topic(name).stream())
                .map(TopicImage::id)
                .toList();
        long copies = topics.stream()
                .filter(id -> image.mirrors().readOnly(id) != null)
                .count();
        if (copies > 0 && (!partial || copies == topics.size())) {
            throw new MirrorException(ErrorCode.INVALID_REQUEST, "The source's topics are mirror topics themselves.");
        }
        busy = true;
        var samples = new Samples();
        var read = SyncRequest.newBuilder().setReadPartitions(OwnCluster.ids(topics));
        long id = host.random().nextLong(Long.MIN_VALUE, -1);
        // An application deletes records after it has committed their offsets, so the start offsets are read first.
        return cluster.sendToAll(read)
                .thenCompose(response -> {
                    samples.before = response;
                    return cluster.sendToAll(SyncRequest.newBuilder()
                            .setHoldMarkers(HoldMarkers.newBuilder()
                                    .setId(id)
                                    .setLeaseMs(LEASE_MS)
                                    .setExceptStuck(partial)));
                })
                .thenCompose(response -> {
                    samples.held = response;
                    return cluster.sendToAll(SyncRequest.newBuilder().setReadGroups(OwnCluster.ids(topics)));
                })
                .thenCompose(response -> {
                    samples.groups = response;
                    return cluster.sendToAll(read);
                })
                .thenCompose(response -> {
                    samples.partitions = response;
                    return cluster.sendToAll(SyncRequest.newBuilder().setReleaseMarkers(id));
                })
                .thenCompose(response -> {
                    samples.released = response;
                    return partial
                            ? cluster.sendToAll(SyncRequest.newBuilder().setReadTransactionsMs(historyMs))
                            : CompletableFuture.completedFuture(samples.transactions);
                })
                .thenCompose(response -> {
                    samples.transactions = response;
                    return Async.on(host.loop(), host.controller().latestImage());
                })
                .thenApply(latest -> assemble(samples, Set.copyOf(topics), partial, latest))
                .whenComplete((_, _) -> host.loop().schedule(() -> busy = false, PAUSE_NANOS));
    }

    /** It needs no hold, so it does not compete with the cuts. */
    private CompletableFuture<Cut> takeHistory(long historyMs) {
        var samples = new Samples();
        return cluster.sendToAll(SyncRequest.newBuilder().setReadTransactionsMs(historyMs))
                .thenCompose(response -> {
                    samples.transactions = response;
                    return Async.on(host.loop(), host.controller().latestImage());
                })
                .thenApply(latest -> {
                    Cut.Builder cut = Cut.newBuilder();
                    var _ = addHistory(cut, samples, latest);
                    if (!cut.hasHistory()) {
                        throw unavailable(CoordinatorTopics.TRANSACTIONS + " or " + CoordinatorTopics.GROUPS);
                    }
                    return cut.build();
                });
    }

    /** Every sample must be from a leader that was still the leader afterwards. */
    private static Cut assemble(Samples samples, Set<UUID> topics, boolean partial, ClusterImage latest) {
        require(samples.held, CoordinatorTopics.TRANSACTIONS, latest);
        require(samples.released, CoordinatorTopics.TRANSACTIONS, latest);
        require(samples.groups, CoordinatorTopics.GROUPS, latest);
        Map<UUID, MirrorCheckpoint> before = OwnCluster.complete(samples.before, topics, latest);
        Map<UUID, MirrorCheckpoint> during = OwnCluster.complete(samples.partitions, topics, latest);
        Map<Uuid, List<GroupOffsets>> groups =
                samples.groups.getGroupsList().stream().collect(Collectors.groupingBy(GroupOffsets::getTopicId));
        Cut.Builder cut = Cut.newBuilder();
        Set<String> unsettled = partial ? addHistory(cut, samples, latest) : Set.of();
        new TreeMap<>(latest.topicIds()).forEach((name, id) -> {
            @Nullable MirrorCheckpoint starts = before.get(id);
            @Nullable MirrorCheckpoint checkpoint = during.get(id);
            if (!topics.contains(id)) {
                cut.addOtherTopics(name);
            } else if (starts == null
                    || checkpoint == null
                    || unsettled.contains(name)
                    || latest.mirrors().readOnly(id) != null) {
                if (!partial) {
                    throw unavailable(name);
                }
                cut.addUnavailableTopics(name);
            } else {
                cut.putTopics(
                        name,
                        checkpoint.toBuilder()
                                .clearStartOffsets()
                                .addAllStartOffsets(starts.getStartOffsetsList())
                                .addAllGroups(groups.getOrDefault(checkpoint.getTopicId(), List.of()))
                                .build());
            }
        });
        return cut.build();
    }

    /** Returns the topics of the transactions that had only some of their markers. */
    private static Set<String> addHistory(Cut.Builder cut, Samples samples, ClusterImage latest) {
        List<Long> stuck = samples.held.getStuckProducerIdsList();
        if (!isComplete(samples.transactions, CoordinatorTopics.TRANSACTIONS, latest)
                || !isComplete(samples.transactions, CoordinatorTopics.GROUPS, latest)) {
            if (!stuck.isEmpty()) {
                throw unavailable(CoordinatorTopics.TRANSACTIONS);
            }
            return Set.of();
        }
        var shared = SharedTransactions.of(samples.transactions);
        cut.setHistory(shared.summary());
        return shared.topicsOf(stuck).orElseThrow(() -> unavailable(CoordinatorTopics.TRANSACTIONS));
    }

    private static void require(SyncResponse response, String topic, ClusterImage latest) {
        if (!isComplete(response, topic, latest)) {
            throw unavailable(topic);
        }
    }

    private static boolean isComplete(SyncResponse response, String topic, ClusterImage latest) {
        @Nullable UUID id = latest.topicIds().get(topic);
        return id == null || !OwnCluster.complete(response, List.of(id), latest).isEmpty();
    }

    private static MirrorException unavailable(String topic) {
        return MirrorException.retriable("A partition of " + topic + " is busy or unavailable at the source.");
    }

    public void close() {
        cluster.close();
    }
}
