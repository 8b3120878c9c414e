package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * What a member says it holds. Partitions in here are claims, they need not exist.
 *
 * @param reported false if it did not say: nothing changed since it last did
 * @param settled whether it can be told nothing else meanwhile: a member that joins
 *     has nothing on its way that it was given and does not hold yet
 */
record OwnedPartitions(boolean reported, boolean settled, Claims claims) {
    /** Claims that can be walked through. */
    interface Claims {
        /** Whether all claims pass. */
        boolean all(BiPredicate<UUID, Integer> test);
    }

    static final OwnedPartitions UNREPORTED = new OwnedPartitions(false, false, test -> true);

    static final OwnedPartitions NONE = new OwnedPartitions(true, true, test -> true);

    static OwnedPartitions reported(Claims claims) {
        return new OwnedPartitions(true, false, claims);
    }

    static OwnedPartitions joining(PartitionSet partitions) {
        return new OwnedPartitions(true, true, partitions::all);
    }

    /** Whether it is known to have given all of them up. */
    boolean holdsNoneOf(PartitionSet partitions) {
        return reported && claims.all((topic, partition) -> !partitions.contains(topic, partition));
    }

    /** Whether it is known to hold nothing else. */
    boolean within(PartitionSet partitions) {
        return reported && claims.all(partitions::contains);
    }
}
