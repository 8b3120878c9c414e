package io.odradek.controller.state;

import io.odradek.controller.image.PartitionImage;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/** Replicas that go out of service: those of brokers, or of some directories of one. */
@FunctionalInterface
interface DepartingReplicas {
    /** How much of what a replica had acknowledged it still has. */
    enum RetainedData {
        ALL,
        /** What its broker had flushed: it crashed, and left the rest to the page cache. */
        FLUSHED,
        /** What it had at some time before: its disk was exchanged or set back. */
        OLDER
    }

    /**
     * @param directory of the replica
     */
    boolean isDeparting(int brokerId, UUID directory);

    default RetainedData retainedData(int brokerId, UUID directory) {
        return RetainedData.ALL;
    }

    /** Where a replica is, if this knows it better than metadata does. */
    default UUID directory(PartitionImage partition, int brokerId) {
        return partition.directory(brokerId);
    }

    static DepartingReplicas of(Set<Integer> brokers) {
        return (id, _) -> brokers.contains(id);
    }

    default boolean affects(PartitionImage partition) {
        for (int id : partition.isr()) {
            if (isDeparting(id, directory(partition, id))) {
                return true;
            }
        }
        return affectsCandidates(partition, partition.eligibleLeaderReplicas())
                || affectsCandidates(partition, partition.lastKnownElr());
    }

    private boolean affectsCandidates(PartitionImage partition, Iterable<Integer> brokers) {
        for (int id : brokers) {
            UUID directory = directory(partition, id);
            if (retainedData(id, directory) != RetainedData.ALL || !directory.equals(partition.directory(id))) {
                return true;
            }
        }
        return false;
    }

    /** The replicas that have no more than {@code atMost}. */
    default Set<Integer> retainedData(PartitionImage partition, RetainedData atMost) {
        Set<Integer> brokers = new HashSet<>();
        for (int id : partition.replicas()) {
            if (retainedData(id, directory(partition, id)).compareTo(atMost) >= 0) {
                brokers.add(id);
            }
        }
        return brokers;
    }
}
