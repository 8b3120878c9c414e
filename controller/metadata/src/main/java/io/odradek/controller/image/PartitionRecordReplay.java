package io.odradek.controller.image;

import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import io.odradek.wire.control.metadata.IntList;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Converts partition records to {@link PartitionImage}s. The partitions of one batch or snapshot share equal lists of
 * brokers and directories, which would otherwise take two thirds of their heap. Not thread-safe.
 */
final class PartitionRecordReplay {
    private final Map<List<Integer>, List<Integer>> brokerLists = new HashMap<>();
    private final Map<List<UUID>, List<UUID>> directoryLists = new HashMap<>();
    private final Map<List<String>, List<String>> rackLists = new HashMap<>();

    PartitionImage of(PartitionRecord record) {
        return new PartitionImage(
                record.getPartition(),
                brokers(record.getReplicasList()),
                brokers(record.getIsrList()),
                brokers(record.getEligibleLeaderReplicasList()),
                brokers(record.getLastKnownElrList()),
                brokers(record.getAddingReplicasList()),
                brokers(record.getRemovingReplicasList()),
                record.getLeader(),
                record.getLeaderEpoch(),
                record.getPartitionEpoch(),
                record.getLeaderRecoveryState() != 0,
                directories(record.getDirectoriesList()),
                record.getUncleanLeaderEpoch(),
                record.getUnverifiedLeaderEpoch(),
                racks(record.getExcusedRacksList()),
                DeletedPrefix.fromProto(record.getDeletedPrefixesList()),
                record.getFirstOffset(),
                record.getUnusedOffset());
    }

    PartitionImage change(PartitionImage old, PartitionChangeRecord change) {
        int leader = change.hasLeader() ? change.getLeader() : old.leader();
        boolean newEpoch = leader != old.leader() || change.getLeaderEpochBump();
        int leaderEpoch = newEpoch ? old.leaderEpoch() + 1 : old.leaderEpoch();
        return new PartitionImage(
                old.partition(),
                or(change.hasReplicas(), change.getReplicas(), old.replicas()),
                or(change.hasIsr(), change.getIsr(), old.isr()),
                or(
                        change.hasEligibleLeaderReplicas(),
                        change.getEligibleLeaderReplicas(),
                        old.eligibleLeaderReplicas()),
                or(change.hasLastKnownElr(), change.getLastKnownElr(), old.lastKnownElr()),
                or(change.hasAddingReplicas(), change.getAddingReplicas(), old.addingReplicas()),
                or(change.hasRemovingReplicas(), change.getRemovingReplicas(), old.removingReplicas()),
                leader,
                leaderEpoch,
                old.partitionEpoch() + 1,
                change.hasLeaderRecoveryState() ? change.getLeaderRecoveryState() != 0 : old.recovering(),
                change.hasDirectories() ? directories(change.getDirectories().getValuesList()) : old.directories(),
                change.getLeaderRecoveryState() != 0 ? leaderEpoch : old.uncleanLeaderEpoch(),
                change.getUnverifiedElection() ? leaderEpoch : old.unverifiedLeaderEpoch(),
                change.hasExcusedRacks() ? racks(change.getExcusedRacks().getRacksList()) : old.excusedRacks(),
                change.hasDeletedPrefixes()
                        ? DeletedPrefix.fromProto(change.getDeletedPrefixes().getPrefixesList())
                        : old.deletedPrefixes(),
                old.firstOffset(),
                old.unusedOffset());
    }

    private List<Integer> or(boolean present, IntList changed, List<Integer> old) {
        return present ? brokers(changed.getValuesList()) : old;
    }

    private List<Integer> brokers(List<Integer> ids) {
        return ids.isEmpty() ? List.of() : brokerLists.computeIfAbsent(List.copyOf(ids), list -> list);
    }

    private List<String> racks(List<String> names) {
        return names.isEmpty() ? List.of() : rackLists.computeIfAbsent(List.copyOf(names), list -> list);
    }

    private List<UUID> directories(List<Uuid> ids) {
        return directoryLists.computeIfAbsent(Uuids.fromProto(ids), list -> list);
    }
}
