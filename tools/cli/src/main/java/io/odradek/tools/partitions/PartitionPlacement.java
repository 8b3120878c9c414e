package io.odradek.tools.partitions;

import java.util.List;

/**
 * The replicas, ISR and leader of a partition.
 *
 * @param replicas the preferred leader first
 */
public record PartitionPlacement(List<Integer> replicas, List<Integer> isr, int leader) {
    public static final int NO_LEADER = -1;

    /** Whether it has a leader and all replicas are in sync. */
    public boolean isFullyReplicated() {
        return leader != NO_LEADER && isr.containsAll(replicas);
    }
}
