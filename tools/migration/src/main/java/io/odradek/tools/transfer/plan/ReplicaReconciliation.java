package io.odradek.tools.transfer.plan;

import io.odradek.wire.control.inventory.EpochStart;
import io.odradek.wire.control.inventory.StoredReplica;
import io.odradek.wire.control.metadata.PartitionRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Determines which replica of a partition has all acknowledged records, and the offset at which each other replica
 * diverges from it.
 *
 * @param ends by node, the offset up to which its log matches the best replica
 * @param end the end offset of the best replica
 * @param watermark the highest high watermark that any replica has checkpointed
 * @param identical whether all replicas are present and identical
 */
public record ReplicaReconciliation(SortedMap<Integer, Long> ends, long end, long watermark, boolean identical) {

    /**
     * @param replicas by node id; at least one
     * @param partition the partition in the latest metadata; its ISR is empty if unknown
     */
    public static ReplicaReconciliation of(SortedMap<Integer, StoredReplica> replicas, PartitionRecord partition) {
        StoredReplica latest = best(candidates(replicas, partition));
        // An out-of-sync replica may still have more records of the same epoch: those it accepted with acks=1 as the
        // leader.
        StoredReplica best = replicas.values().stream()
                .filter(other -> lastEpochWithRecords(latest) >= 0
                        && lastEpochWithRecords(other) == lastEpochWithRecords(latest))
                .max(Comparator.comparingLong(StoredReplica::getEndOffset))
                .orElse(latest);
        return against(best, replicas, partition);
    }

    /** Compares the replicas with one that the caller has chosen. */
    public static ReplicaReconciliation against(
            StoredReplica best, SortedMap<Integer, StoredReplica> replicas, PartitionRecord partition) {
        SortedMap<Integer, Long> ends = new TreeMap<>();
        replicas.forEach((node, replica) -> ends.put(node, divergenceOffset(replica, best)));
        long end = best.getEndOffset();
        return new ReplicaReconciliation(
                ends,
                end,
                replicas.values().stream()
                        .mapToLong(StoredReplica::getHighWatermark)
                        .max()
                        .orElseThrow(),
                replicas.size() == partition.getReplicasCount()
                        && replicas.values().stream()
                                .allMatch(one -> one.getEndOffset() == end && divergenceOffset(one, best) == end));
    }

    /** The nodes that may become the leader. */
    public List<Integer> completeReplicas() {
        return ends.entrySet().stream()
                .filter(one -> one.getValue() == end)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Whether records are truncated although neither leader epochs nor final high watermarks show that they diverge.
     */
    boolean isAmbiguous(Map<Integer, StoredReplica> replicas) {
        return !replicas.values().stream().allMatch(StoredReplica::getClean)
                && replicas.entrySet().stream()
                        .anyMatch(one -> one.getValue().getEpochsCount() == 0
                                && ends.getOrDefault(one.getKey(), 0L)
                                        < one.getValue().getEndOffset());
    }

    public static List<Integer> inSync(PartitionRecord partition) {
        return partition.getIsrCount() > 0 ? partition.getIsrList() : partition.getEligibleLeaderReplicasList();
    }

    /**
     * A later epoch alone proves nothing, because its leader may have died before any follower replicated it. So
     * in-sync replicas are preferred, unless a crash made all of them lose records that others know to be committed.
     */
    private static List<StoredReplica> candidates(Map<Integer, StoredReplica> replicas, PartitionRecord partition) {
        List<Integer> inSync = inSync(partition);
        List<StoredReplica> trusted = replicas.entrySet().stream()
                .filter(one ->
                        inSync.contains(one.getKey()) || lastStartedEpoch(one.getValue()) >= partition.getLeaderEpoch())
                .map(Map.Entry::getValue)
                .toList();
        long watermark = replicas.values().stream()
                .mapToLong(StoredReplica::getHighWatermark)
                .max()
                .orElseThrow();
        boolean enough = !inSync.isEmpty() && trusted.stream().anyMatch(one -> one.getEndOffset() >= watermark);
        return enough ? trusted : List.copyOf(replicas.values());
    }

    private static StoredReplica best(List<StoredReplica> replicas) {
        // Without epochs, a long log may belong to a deposed leader. High watermarks decide, if all were checkpointed
        // at a clean shutdown.
        boolean closed = replicas.stream().allMatch(StoredReplica::getClean);
        Comparator<StoredReplica> byOffsets = Comparator.<StoredReplica>comparingLong(
                        one -> closed ? Math.min(one.getHighWatermark(), one.getEndOffset()) : 0)
                .thenComparingLong(StoredReplica::getEndOffset);
        Optional<StoredReplica> byEpochs = replicas.stream()
                .filter(one -> one.getEpochsCount() > 0)
                .max(Comparator.comparingInt(ReplicaReconciliation::lastStartedEpoch)
                        .thenComparingLong(StoredReplica::getEndOffset));
        return Stream.concat(byEpochs.stream(), replicas.stream().filter(one -> one.getEpochsCount() == 0))
                .max(byOffsets)
                .orElseThrow();
    }

    /** Finds the divergence point by leader epochs, as in KIP-279, but with both logs available locally. */
    private static long divergenceOffset(StoredReplica one, StoredReplica best) {
        long both = Math.min(one.getEndOffset(), best.getEndOffset());
        if (both <= Math.max(one.getStartOffset(), best.getStartOffset())) {
            return both;
        }
        Map<Integer, Long> others = epochEnds(best);
        for (Map.Entry<Integer, Long> epoch : epochEnds(one).reversed().entrySet()) {
            Long other = others.get(epoch.getKey());
            if (other != null) {
                return Math.min(epoch.getValue(), other);
            }
        }
        boolean same = one.getEndOffset() == best.getEndOffset()
                && lastEpochWithRecords(one) == lastEpochWithRecords(best)
                && one.getLastChecksum() == best.getLastChecksum();
        return same ? both : Math.min(one.getHighWatermark(), both);
    }

    /** The end offset of each leader epoch that has records. */
    private static NavigableMap<Integer, Long> epochEnds(StoredReplica replica) {
        NavigableMap<Integer, Long> ends = new TreeMap<>();
        long end = replica.getEndOffset();
        for (EpochStart start : replica.getEpochsList().reversed()) {
            if (start.getOffset() < end) {
                ends.put(start.getEpoch(), end);
                end = start.getOffset();
            }
        }
        return ends;
    }

    private static int lastEpochWithRecords(StoredReplica replica) {
        NavigableMap<Integer, Long> ends = epochEnds(replica);
        return ends.isEmpty() ? -1 : ends.lastKey();
    }

    public static int lastStartedEpoch(StoredReplica replica) {
        return replica.getEpochsList().stream()
                .filter(start -> start.getOffset() <= replica.getEndOffset())
                .mapToInt(EpochStart::getEpoch)
                .max()
                .orElse(-1);
    }
}
