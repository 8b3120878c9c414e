package io.odradek.broker.coordinator.markers;

import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.txn.PendingMarkers;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.peer.BrokerCaller;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.metadata.DeletedTopicReport;
import io.odradek.wire.message.WriteTxnMarkersRequest;
import io.odradek.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.odradek.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.odradek.wire.message.WriteTxnMarkersResponse;
import io.odradek.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.odradek.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the markers of ended transactions to their partitions' leaders (WriteTxnMarkers), retries with backoff until
 * each partition has its marker or is deleted (see {@link FormerTopicMarkers}), and reports that to the coordinator. Partitions do not wait for each
 * other. Stops when another broker becomes the coordinator, which then sends the markers itself. Thread-safe; each
 * transaction's work stays on its coordinator's event loop.
 */
public final class MarkerSender implements ReplyTo<PendingMarkers> {
    private static final short VERSION = 2;
    private static final long BACKOFF_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long BACKOFF_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ReplicaManager replicas;
    private final MetadataView metadata;
    private final int nodeId;

    /** By transactional id. A reloaded coordinator sends a transaction's markers again, which replaces its task. */
    private final Map<String, MarkerTask> tasks = new ConcurrentHashMap<>();

    private volatile @Nullable Coordinators<TransactionCoordinator> coordinators;

    public MarkerSender(ReplicaManager replicas, MetadataView metadata, int nodeId) {
        this.replicas = replicas;
        this.metadata = metadata;
        this.nodeId = nodeId;
    }

    /** Sets the coordinators to which written markers are reported. Must be called before the first {@link #send}. */
    public void reportTo(Coordinators<TransactionCoordinator> all) {
        coordinators = all;
    }

    @Override
    public void send(PendingMarkers order) {
        Optional<TopicImage> topic = metadata.current().topic(CoordinatorTopics.TRANSACTIONS);
        if (topic.isEmpty()) {
            return;
        }
        int partition = CoordinatorTopics.partitionOf(
                order.transactionalId(), topic.get().partitions().size());
        int owner = replicas.shards().indexOf(topic.get().id(), partition);
        Shard shard = replicas.shards().shard(owner);
        MarkerTask task = new MarkerTask(order, shard, replicas.replicas(owner).calls());
        List<Target> all = new ArrayList<>();
        order.partitions().forEach((name, ids) -> ids.forEach(id -> all.add(new Target(name, id))));
        if (shard.inShard()) {
            task.start(all);
        } else {
            shard.execute(() -> task.start(all));
        }
    }

    /** The coordinator moved before the decision was committed; the next one sends the markers after loading. */
    @Override
    public void fail(ErrorCode error) {}

    @Override
    public boolean neverTimesOut() {
        return true;
    }

    private record Target(String topic, int partition) {}

    /** Sends one transaction's markers. Confined to its event loop. */
    private final class MarkerTask {
        private final PendingMarkers order;
        private final Shard shard;
        private final BrokerCaller calls;
        private final FormerTopicMarkers formerTopics;
        private int remaining;

        MarkerTask(PendingMarkers order, Shard shard, BrokerCaller calls) {
            this.order = order;
            this.shard = shard;
            this.calls = calls;
            this.formerTopics = new FormerTopicMarkers(order);
        }

        void start(List<Target> targets) {
            remaining = targets.size();
            tasks.put(order.transactionalId(), this);
            attempt(targets, BACKOFF_MIN_NANOS);
        }

        private boolean isReplaced() {
            return !equals(tasks.get(order.transactionalId()));
        }

        /** Stops working on {@code count} partitions. */
        private void release(int count) {
            remaining -= count;
            if (remaining == 0) {
                tasks.remove(order.transactionalId(), this);
            }
        }

        private void attempt(List<Target> targets, long backoffNanos) {
            ClusterImage image = metadata.current();
            @Nullable
            PartitionImage coordinatorPartition = CoordinatorTopics.partitionFor(
                            image, CoordinatorTopics.TRANSACTIONS, order.transactionalId())
                    .orElse(null);
            if (coordinatorPartition == null || coordinatorPartition.leader() != nodeId || isReplaced()) {
                release(targets.size());
                return;
            }
            Map<Integer, List<Target>> byLeader = new TreeMap<>();
            List<Target> deleted = new ArrayList<>(0);
            List<Target> leaderless = new ArrayList<>(0);
            Map<UUID, List<Target>> byFormerTopic = new LinkedHashMap<>(0);
            for (Target target : targets) {
                @Nullable PartitionImage partition = find(image, target);
                @Nullable DeletedTopic former = formerTopics.nextOwed(image, target.topic, target.partition);
                if (former != null) {
                    byFormerTopic
                            .computeIfAbsent(former.id(), _ -> new ArrayList<>())
                            .add(target);
                } else if (partition == null) {
                    deleted.add(target);
                } else if (partition.leader() < 0) {
                    leaderless.add(target);
                } else {
                    byLeader.computeIfAbsent(partition.leader(), _ -> new ArrayList<>())
                            .add(target);
                }
            }
            done(deleted);
            byFormerTopic.forEach((id, owed) ->
                    deliverToFormerTopic(image, id, owed, coordinatorPartition.leaderEpoch(), backoffNanos));
            retryLater(leaderless, backoffNanos);
            byLeader.forEach((leader, leaderTargets) -> calls.call(
                    leader,
                    request(image, leaderTargets, coordinatorPartition.leaderEpoch()),
                    VERSION,
                    response -> onResponse(leaderTargets, response, backoffNanos)));
        }

        /** Each target is attempted again afterwards, for the other topics that have or had its name. */
        private void deliverToFormerTopic(
                ClusterImage image, UUID topicId, List<Target> targets, int coordinatorEpoch, long backoffNanos) {
            BiConsumer<List<Target>, Boolean> next = (attempted, delivered) -> {
                if (delivered) {
                    attempted.forEach(target -> formerTopics.delivered(topicId, target.partition));
                    attempt(attempted, BACKOFF_MIN_NANOS);
                } else {
                    retryLater(attempted, backoffNanos);
                }
            };
            Optional<DeletedTopic> deleted = image.deletedTopics().retained(topicId);
            if (deleted.isPresent()) {
                List<Integer> partitions =
                        targets.stream().map(Target::partition).toList();
                defer(formerTopics.report(deleted.get(), partitions, nodeId, coordinatorEpoch), targets, next);
                return;
            }
            String name = image.topic(topicId).orElseThrow().name();
            for (Target target : targets) {
                Target renamed = new Target(name, target.partition);
                int leader = Objects.requireNonNull(find(image, renamed)).leader();
                if (leader < 0) {
                    next.accept(List.of(target), false);
                } else {
                    calls.call(
                            leader,
                            request(image, List.of(renamed), coordinatorEpoch),
                            VERSION,
                            response -> next.accept(List.of(target), isWritten(response)));
                }
            }
        }

        private static boolean isWritten(@Nullable Response response) {
            return response instanceof WriteTxnMarkersResponse written
                    && written.markers().getFirst().topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .map(partition -> ErrorCode.forCode(partition.errorCode()))
                            .allMatch(error -> error == ErrorCode.NONE || error == ErrorCode.INVALID_PRODUCER_EPOCH);
        }

        /**
         * Has the controller store the outcome. It keeps the first that it gets for a producer, so the coordinator must
         * first confirm that no later transaction has begun.
         */
        private void defer(DeletedTopicReport report, List<Target> targets, BiConsumer<List<Target>, Boolean> next) {
            CoordinatorStep<TransactionCoordinator, Boolean> confirm =
                    (coordinator, to, _, out) -> out.reply(to, coordinator.isCompleting(order));
            Consumer<Boolean> confirmed = current -> {
                if (!current) {
                    shard.execute(() -> release(targets.size()));
                    return;
                }
                replicas.deletedTopicReports()
                        .send(report, error -> shard.execute(() -> next.accept(targets, error == ErrorCode.NONE)));
            };
            Objects.requireNonNull(coordinators)
                    .submit(
                            order.transactionalId(),
                            CoordinatorAccess.READ,
                            confirm,
                            ReplyTo.of(confirmed, _ -> shard.execute(() -> next.accept(targets, false))));
        }

        private static @Nullable PartitionImage find(ClusterImage image, Target target) {
            return image.topic(target.topic)
                    .map(TopicImage::partitions)
                    .filter(all -> target.partition < all.size())
                    .map(all -> all.get(target.partition))
                    .orElse(null);
        }

        private WriteTxnMarkersRequest request(ClusterImage image, List<Target> targets, int coordinatorEpoch) {
            Map<String, List<Integer>> topics = new TreeMap<>();
            targets.forEach(target ->
                    topics.computeIfAbsent(target.topic, _ -> new ArrayList<>()).add(target.partition));
            List<WritableTxnMarkerTopic> named = new ArrayList<>(topics.size());
            topics.forEach((topic, ids) -> named.add(new WritableTxnMarkerTopic(
                    topic,
                    ids,
                    ids.stream().map(id -> epoch(image, new Target(topic, id))).toList())));
            return new WriteTxnMarkersRequest(List.of(new WritableTxnMarker(
                    order.producer().id(),
                    order.producer().epoch(),
                    order.commit(),
                    named,
                    coordinatorEpoch,
                    (byte) order.version(),
                    order.startedMs())));
        }

        private static int epoch(ClusterImage image, Target target) {
            @Nullable PartitionImage partition = find(image, target);
            return partition == null ? -1 : partition.leaderEpoch();
        }

        private void onResponse(List<Target> requested, @Nullable Response response, long backoffNanos) {
            if (!(response instanceof WriteTxnMarkersResponse markersResponse)) {
                retryLater(requested, backoffNanos);
                return;
            }
            List<Target> marked = new ArrayList<>(requested.size());
            List<Target> retry = new ArrayList<>(0);
            for (WritableTxnMarkerTopicResult topic :
                    markersResponse.markers().getFirst().topics()) {
                for (WritableTxnMarkerPartitionResult partition : topic.partitions()) {
                    Target target = new Target(topic.name(), partition.partitionIndex());
                    switch (ErrorCode.forCode(partition.errorCode())) {
                        // A newer producer epoch in that partition means that the transaction has already ended there.
                        case NONE, INVALID_PRODUCER_EPOCH -> marked.add(target);
                        // A newer coordinator exists and sends the markers itself.
                        case TRANSACTION_COORDINATOR_FENCED -> release(1);
                        default -> retry.add(target);
                    }
                }
            }
            done(marked);
            retryLater(retry, backoffNanos);
        }

        private void retryLater(List<Target> targets, long backoffNanos) {
            if (!targets.isEmpty()) {
                Shard.Timer _ = shard.schedule(
                        () -> attempt(targets, Math.min(2 * backoffNanos, BACKOFF_MAX_NANOS)), backoffNanos);
            }
        }

        private void done(List<Target> targets) {
            @Nullable Coordinators<TransactionCoordinator> all = coordinators;
            if (targets.isEmpty() || all == null) {
                return;
            }
            CoordinatorStep<TransactionCoordinator, Boolean> step = (coordinator, to, now, out) -> {
                targets.forEach(target ->
                        coordinator.onMarkersWritten(order, target.topic, List.of(target.partition), now, out));
                out.reply(to, true);
            };
            ReplyTo<Boolean> reply = ReplyTo.of(_ -> release(targets.size()), error -> {
                // On other errors the coordinator is reloaded, here or elsewhere, and then resends the remaining
                // markers.
                if (error == ErrorCode.COORDINATOR_NOT_AVAILABLE && !isReplaced()) {
                    Shard.Timer _ = shard.schedule(() -> done(targets), BACKOFF_MAX_NANOS);
                } else {
                    release(targets.size());
                }
            });
            all.submit(order.transactionalId(), CoordinatorAccess.WRITE, step, reply);
        }
    }
}
