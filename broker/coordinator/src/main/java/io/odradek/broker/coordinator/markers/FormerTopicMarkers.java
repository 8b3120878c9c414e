package io.odradek.broker.coordinator.markers;

import io.odradek.broker.coordinator.txn.PendingMarkers;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.metadata.DeferredMarker;
import io.odradek.wire.control.metadata.DeletedTopicReport;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delivers one transaction's outcome to the topics that had the name of one of its partitions when it may have been open.
 * For a deleted topic the controller stores the outcome, and its leaders write the marker after a restore. A topic that
 * was restored under another name gets the marker under that name. Confined to the transaction's event loop.
 */
final class FormerTopicMarkers {
    /**
     * A transaction that began up to this long after a deletion counts as open at it, because clocks differ and brokers
     * learn of a deletion late. A marker for a transaction that was not open has no effect.
     */
    private static final long TOLERANCE_MS = TimeUnit.MINUTES.toMillis(5);

    private final PendingMarkers order;
    private final Set<PartitionKey> delivered = new HashSet<>(0);

    FormerTopicMarkers(PendingMarkers order) {
        this.order = order;
    }

    /** The first topic that once had the name and still lacks the outcome in that partition; null if there is none. */
    @Nullable
    DeletedTopic nextOwed(ClusterImage image, String name, int partition) {
        for (DeletedTopic topic : image.deletedTopics().formerlyNamed(name)) {
            boolean elsewhere = !topic.isRestored()
                    || image.topic(topic.id())
                            .filter(live -> !live.name().equals(name))
                            .isPresent();
            if (elsewhere
                    && partition < topic.partitions().size()
                    && order.startedMs() - TOLERANCE_MS
                            <= topic.deletedMsAs(name).orElseThrow()
                    && !topic.hasMarker(order.producer().id(), partition)
                    && !delivered.contains(new PartitionKey(topic.id(), partition))) {
                return topic;
            }
        }
        return null;
    }

    void delivered(UUID topicId, int partition) {
        delivered.add(new PartitionKey(topicId, partition));
    }

    DeletedTopicReport report(DeletedTopic topic, List<Integer> partitions, int brokerId, int coordinatorEpoch) {
        return DeletedTopicReport.newBuilder()
                .setTopicId(Uuids.toProto(topic.id()))
                .setDeletionOffset(topic.deletionOffset())
                .setBrokerId(brokerId)
                .setProducerId(order.producer().id())
                .setMarker(DeferredMarker.newBuilder()
                        .setProducerEpoch(order.producer().epoch())
                        .setCommit(order.commit())
                        .setCoordinatorEpoch(coordinatorEpoch)
                        .addAllPartitions(partitions))
                .build();
    }
}
