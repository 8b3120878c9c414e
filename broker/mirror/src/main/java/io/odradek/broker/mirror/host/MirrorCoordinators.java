package io.odradek.broker.mirror.host;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.control.mirror.CommitOffsets;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.TransactionHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** This broker's coordinators, as mirrors see them. A future fails if its coordinator is unavailable. Thread-safe. */
public interface MirrorCoordinators {
    /** Completes with whether the markers of all earlier decisions are written; with false if another hold is in effect. */
    CompletableFuture<Boolean> holdMarkers(PartitionKey coordinator, int leaderEpoch, long id, int leaseMs);

    /** The same without waiting for stuck transactions. Completes with their producer ids; empty if the hold has failed. */
    CompletableFuture<Optional<List<Long>>> holdMarkersExceptStuck(
            PartitionKey coordinator, int leaderEpoch, long id, int leaseMs);

    /** The topics that a transaction coordinator's commits of that many milliseconds wrote to. */
    CompletableFuture<TransactionHistory> readTransactions(PartitionKey coordinator, int leaderEpoch, long windowMs);

    /** The topics for which transactions have committed offsets at a group coordinator. */
    CompletableFuture<TransactionHistory> readOffsetTransactions(PartitionKey coordinator, int leaderEpoch);

    /** Sets the start offsets of a share group. Completes with why it did not, or with an empty string. */
    CompletableFuture<String> commitShare(String group, List<GroupOffsets> offsets, ClusterImage image);

    /** Completes with whether the hold has lasted until now. */
    CompletableFuture<Boolean> releaseMarkers(PartitionKey coordinator, long id);

    /** @param topics the ids by name */
    CompletableFuture<List<GroupOffsets>> readOffsets(
            PartitionKey coordinator, int leaderEpoch, Map<String, UUID> topics);

    /**
     * Stores the offsets of one group. Completes with why some were not stored, or with an empty string.
     *
     * @param image has all their topics as mirror topics
     */
    CompletableFuture<String> commit(
            String group, List<GroupOffsets> offsets, CommitOffsets request, ClusterImage image);

    /** Lowers all groups' offsets that point into records that a failback or a failover has discarded, and deletes the mirrored ones that its final checkpoint lacks. */
    CompletableFuture<?> lower(UUID topicId, CommitOffsets request, ClusterImage image);

    /** Starts creating {@code __consumer_offsets}. */
    void createOffsetsTopic();
}
