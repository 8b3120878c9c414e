package io.odradek.controller.image;

import java.util.List;
import java.util.UUID;

/**
 * A partition's state in the metadata image. Lists are immutable and keep the controller's order.
 *
 * @param leader -1 if the partition has no leader
 * @param eligibleLeaderReplicas out of the ISR but known to hold every committed record (KIP-966)
 * @param directories the log directory of each replica, in replica order (KIP-858); empty if none is assigned
 * @param uncleanLeaderEpoch the leader epoch of the last unclean election; 0 if there was none
 * @param unverifiedLeaderEpoch that of the last leader that was elected after a crash without every replica's report,
 *     and so may lack acknowledged records; 0 if there was none
 * @param excusedRacks racks that are out, and count for {@code min.insync.racks} until they are in the ISR again
 * @param deletedPrefixes what DeleteRecords has removed; a tiered partition has that in its head
 */
public record PartitionImage(
        int partition,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> eligibleLeaderReplicas,
        List<Integer> lastKnownElr,
        List<Integer> addingReplicas,
        List<Integer> removingReplicas,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        boolean recovering,
        List<UUID> directories,
        int uncleanLeaderEpoch,
        int unverifiedLeaderEpoch,
        List<String> excusedRacks,
        List<DeletedPrefix> deletedPrefixes) {

    public static final int NO_LEADER = -1;

    /** The directory id of a replica that has not been assigned to a log directory yet. */
    public static final UUID UNASSIGNED = Uuids.ZERO;

    /** The directory id of a replica in an offline log directory whose id is unreadable. */
    public static final UUID LOST = new UUID(0, 1);

    /** A partition that never had an unclean or unverified election. */
    public PartitionImage(
            int partition,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> eligibleLeaderReplicas,
            List<Integer> lastKnownElr,
            List<Integer> addingReplicas,
            List<Integer> removingReplicas,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            boolean recovering,
            List<UUID> directories) {
        this(
                partition,
                replicas,
                isr,
                eligibleLeaderReplicas,
                lastKnownElr,
                addingReplicas,
                removingReplicas,
                leader,
                leaderEpoch,
                partitionEpoch,
                recovering,
                directories,
                0,
                0,
                List.of(),
                List.of());
    }

    /** A partition without directory assignments. */
    public PartitionImage(
            int partition,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> eligibleLeaderReplicas,
            List<Integer> lastKnownElr,
            List<Integer> addingReplicas,
            List<Integer> removingReplicas,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            boolean recovering) {
        this(
                partition,
                replicas,
                isr,
                eligibleLeaderReplicas,
                lastKnownElr,
                addingReplicas,
                removingReplicas,
                leader,
                leaderEpoch,
                partitionEpoch,
                recovering,
                List.of());
    }

    /** The log directory of a broker's replica; {@link #UNASSIGNED} if unknown. */
    public UUID directory(int brokerId) {
        int index = replicas.indexOf(brokerId);
        return index < 0 || index >= directories.size() ? UNASSIGNED : directories.get(index);
    }

    /** The number of replicas without those that a reassignment is adding. */
    public int replicationFactor() {
        return replicas.size() - addingReplicas.size();
    }

    public boolean isReplica(int brokerId) {
        return replicas.contains(brokerId);
    }
}
