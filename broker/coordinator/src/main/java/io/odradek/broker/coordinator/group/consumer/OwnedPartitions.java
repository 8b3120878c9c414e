package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * The partitions that a member reports as owned. They are unverified claims and need not exist.
 *
 * @param reported false if the request omitted them, which means that they are unchanged
 * @param settled whether no assignment can be in flight to the member, as is the case when it joins
 */
record OwnedPartitions(boolean reported, boolean settled, Claims claims) {
    /** The claimed partitions, which can only be iterated. */
    interface Claims {
        /** Whether every claim matches the predicate. */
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

    /** Whether the member is known to have revoked all of {@code partitions}. */
    boolean holdsNoneOf(PartitionSet partitions) {
        return reported && claims.all((topic, partition) -> !partitions.contains(topic, partition));
    }

    /** Whether the member is known to own nothing outside {@code partitions}. */
    boolean within(PartitionSet partitions) {
        return reported && claims.all(partitions::contains);
    }
}
