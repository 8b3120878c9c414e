package io.odradek.controller.image;

import io.odradek.wire.control.metadata.DeletedPrefixRecord;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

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
 * @param firstOffset where a new log of it starts: 0, or above the offsets of a namesake that a restore or recovery may have lost
 * @param unusedOffset no new record gets a lower offset: 0, or above the offsets that a restore or recovery may have lost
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
        List<DeletedPrefix> deletedPrefixes,
        long firstOffset,
        long unusedOffset) {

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
                List.of(),
                0,
                0);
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

    /**
     * Records at the start of a partition that have been deleted, and that no replica may serve although it has missed that: those below
     * {@code offset} that were written up to {@code leaderEpoch}. After an unclean election, later epochs may have new records at these offsets.
     */
    public record DeletedPrefix(long offset, int leaderEpoch) {
        /** A partition has a second one only after an unclean election has moved its log end below the first. */
        static final int PER_PARTITION_MAX = 4;

        private boolean covers(DeletedPrefix other) {
            return offset >= other.offset && leaderEpoch >= other.leaderEpoch;
        }

        /** Returns {@code others} with this one, and without those that it covers. At the limit, the oldest is dropped. */
        public List<DeletedPrefix> addTo(List<DeletedPrefix> others) {
            if (offset <= 0 || others.stream().anyMatch(other -> other.covers(this))) {
                return others;
            }
            return Stream.concat(Stream.of(this), others.stream().filter(other -> !covers(other)))
                    .sorted(Comparator.comparingInt(DeletedPrefix::leaderEpoch).reversed())
                    .limit(PER_PARTITION_MAX)
                    .toList();
        }

        static List<DeletedPrefix> fromProto(List<DeletedPrefixRecord> records) {
            return records.isEmpty()
                    ? List.of()
                    : records.stream()
                            .map(record -> new DeletedPrefix(record.getOffset(), record.getLeaderEpoch()))
                            .toList();
        }

        public static List<DeletedPrefixRecord> toProto(List<DeletedPrefix> prefixes) {
            return prefixes.stream()
                    .map(prefix -> DeletedPrefixRecord.newBuilder()
                            .setOffset(prefix.offset)
                            .setLeaderEpoch(prefix.leaderEpoch)
                            .build())
                    .toList();
        }
    }
}
