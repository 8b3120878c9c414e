package io.odradek.tools.recovery.plan;

import io.odradek.common.id.ReservedTopics;
import io.odradek.common.id.UnusedRange;
import io.odradek.log.partition.LogCondition;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.inventory.StoredReplica;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds the partitions of the recovered topics. Each starts without a leader, and the replicas that have all records
 * are its eligible leaders (KIP-966), so the nodes can be started in any order. Used once.
 */
final class PartitionPlanner {
    /** Kafka's id for an unknown directory that is offline. */
    private static final Uuid LOST_DIRECTORY = Uuid.newBuilder().setLeast(1).build();

    /** A directory this far beyond a topic's other partitions is a copy that an operator named, such as t-20250101. */
    private static final int MAX_PARTITION_GAP = 10_000;

    private final SurveyedCluster cluster;
    private final BaseMetadata base;
    private final DirectoryEvidence evidence;
    private final DirectoryRenames renames;
    private final int leaderEpoch;
    private final long unusedOffset;
    private final TransferFindings findings;

    /** By topic name, the highest partition that a checkpoint lists without a directory. */
    private final Map<String, Integer> lastVanished = new HashMap<>();

    PartitionPlanner(
            SurveyedCluster cluster,
            BaseMetadata base,
            DirectoryEvidence evidence,
            DirectoryRenames renames,
            RecoveryCounters counters,
            TransferFindings findings) {
        this.cluster = cluster;
        this.base = base;
        this.evidence = evidence;
        this.renames = renames;
        this.leaderEpoch = counters.leaderEpoch();
        this.unusedOffset = UnusedRange.start(
                cluster.replicas().stream()
                        .mapToLong(replica -> replica.log().getEndOffset())
                        .max()
                        .orElse(0),
                RecoveryGeneration.RECORD_OFFSETS_PER_GENERATION,
                counters.generation() - 1,
                counters.generation());
        this.findings = findings;
        cluster.directories()
                .flatMap(directory -> directory.getVanishedList().stream())
                .forEach(log -> lastVanished.merge(log.getTopic(), log.getPartition(), Math::max));
    }

    List<PartitionRecord> plan(RecoveredTopic topic) {
        SortedMap<Integer, List<FoundReplica>> found = byPartition(topic);
        int count = partitionCount(topic, found);
        List<PartitionRecord> partitions = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            PartitionRecord old = index < topic.partitions().size()
                    ? topic.partitions().get(index)
                    : PartitionRecord.newBuilder()
                            .setTopicId(topic.id())
                            .setPartition(index)
                            .build();
            partitions.add(plan(topic, old, replicas(topic, old, found.getOrDefault(index, List.of()))));
        }
        return partitions;
    }

    private SortedMap<Integer, List<FoundReplica>> byPartition(RecoveredTopic topic) {
        SortedMap<Integer, List<FoundReplica>> found = topic.replicas().stream()
                .collect(Collectors.groupingBy(
                        replica -> replica.log().getPartition(), TreeMap::new, Collectors.toList()));
        var implausible = found.tailMap(topic.partitions().size() + found.size() + MAX_PARTITION_GAP);
        implausible
                .keySet()
                .forEach(index -> findings.skipped()
                        .add("the directory %s-%d: its number is far beyond the topic's other partitions"
                                .formatted(topic.name(), index)));
        implausible.clear();
        return found;
    }

    private int partitionCount(RecoveredTopic topic, SortedMap<Integer, List<FoundReplica>> found) {
        int count = Math.max(topic.partitions().size(), found.isEmpty() ? 0 : found.lastKey() + 1);
        if (!topic.partitions().isEmpty() && base.isCurrent()) {
            return count;
        }
        int listed = lastVanished.getOrDefault(topic.name(), -1);
        if (listed < count + MAX_PARTITION_GAP) {
            count = Math.max(count, listed + 1);
        }
        // A coordinator finds a group or transaction by the partition count, so a count that is too low loses all.
        return topic.partitions().isEmpty() && found.size() < count
                ? Math.max(count, InternalTopic.configuredPartitions(topic.name(), cluster))
                : count;
    }

    /** The best directory on each broker that has, or may since have been given, a replica. */
    private SortedMap<Integer, FoundReplica> replicas(
            RecoveredTopic topic, PartitionRecord old, List<FoundReplica> found) {
        Comparator<FoundReplica> preference = Comparator.comparing(FoundReplica::isMoved)
                .thenComparing(replica -> !replica.isAtLeast(LogCondition.UNREADABLE))
                .thenComparing(FoundReplica.BY_PROGRESS)
                .thenComparing(replica -> !replica.isStray() && replica.isNamed(topic.name(), old.getPartition()));
        SortedMap<Integer, FoundReplica> best = new TreeMap<>();
        found.forEach(replica ->
                best.merge(replica.node(), replica, (one, other) -> preference.compare(one, other) >= 0 ? one : other));
        Optional<FoundReplica> bestAssigned = best.values().stream()
                .filter(replica -> !isLeftOver(replica, old))
                .max(FoundReplica.BY_PROGRESS);
        best.values()
                .removeIf(replica -> isLeftOver(replica, old)
                        && bestAssigned
                                .filter(other -> FoundReplica.BY_PROGRESS.compare(replica, other) <= 0)
                                .isPresent());
        return best;
    }

    /** Whether a reassignment has taken the partition from this broker. */
    private boolean isLeftOver(FoundReplica replica, PartitionRecord old) {
        if (old.getReplicasCount() == 0) {
            return evidence.isDeliberateStray(replica);
        }
        return !old.getReplicasList().contains(replica.node()) && (replica.isStray() || evidence.predatesBase(replica));
    }

    private PartitionRecord plan(RecoveredTopic topic, PartitionRecord old, SortedMap<Integer, FoundReplica> found) {
        String name = topic.name() + "-" + old.getPartition();
        LeaderChoice leaders = LeaderChoice.of(old, found, evidence);
        List<Integer> replicas = assignment(topic, old, found, leaders);
        List<Integer> eligible = leaders.eligible().isEmpty()
                ? replicas.stream().filter(cluster::hasBroker).toList()
                : leaders.eligible();
        List<Integer> missing =
                replicas.stream().filter(broker -> !cluster.hasBroker(broker)).toList();
        leaders.loss().ifPresent(loss -> findings.losses().add(name + ": " + loss));
        if (leaders.waits()) {
            findings.skipped()
                    .add("%s: it stays offline until the disk of a broker that was in sync, %s, returns"
                            .formatted(name, eligible));
        } else if (!base.isCurrent() && !missing.isEmpty()) {
            findings.losses()
                    .add("%s: its last ISR is unknown, and the brokers %s take no part".formatted(name, missing));
        }
        PartitionRecord.Builder partition = old.toBuilder()
                .clearReplicas()
                .clearIsr()
                .clearEligibleLeaderReplicas()
                .clearLastKnownElr()
                .clearDirectories()
                .clearLeaderRecoveryState()
                .addAllReplicas(replicas)
                .addAllEligibleLeaderReplicas(eligible)
                // They lose their eligibility if they crashed with log.flush.policy=page-cache.
                .addAllLastKnownElr(eligible)
                .setLeader(-1)
                .setLeaderEpoch(leaderEpoch)
                .setPartitionEpoch(0);
        boolean lacksReplica = replicas.stream().anyMatch(broker -> !found.containsKey(broker));
        if (leaders.truncates() || lacksReplica) {
            // After an unclean election, a follower quarantines whatever it truncates.
            partition.setUncleanLeaderEpoch(leaderEpoch);
        }
        // Without an assignment, nothing shows whether a broker that takes no part had a longer log.
        boolean mayBeBehind = !base.isConfirmed() && (lacksReplica || old.getReplicasCount() == 0);
        if ((leaders.loss().isPresent() || leaders.waits() || mayBeBehind) && !ReservedTopics.contains(topic.name())) {
            partition.setUnusedOffset(unusedOffset);
        }
        for (int broker : replicas) {
            boolean awaited = leaders.waits() && eligible.contains(broker);
            partition.addDirectories(directory(old, broker, Optional.ofNullable(found.get(broker)), awaited));
        }
        found.values().forEach(replica -> renames.adopt(replica, topic.name()));
        return partition.build();
    }

    private List<Integer> assignment(
            RecoveredTopic topic, PartitionRecord old, SortedMap<Integer, FoundReplica> found, LeaderChoice leaders) {
        if (old.getReplicasCount() == 0) {
            List<Integer> replicas =
                    new ArrayList<>(found.isEmpty() ? brokersOfAnotherPartition(topic) : found.keySet());
            // Spreads the preferred leaders.
            Collections.rotate(replicas, -old.getPartition());
            return replicas;
        }
        List<Integer> replicas = new ArrayList<>(old.getReplicasList());
        boolean reassigning = old.getAddingReplicasCount() + old.getRemovingReplicasCount() > 0;
        for (int added : found.keySet()) {
            if (!replicas.contains(added)) {
                // A later reassignment has put it in the place of a broker that no longer has the log.
                replicas.stream()
                        .filter(broker -> !reassigning
                                && !found.containsKey(broker)
                                && !leaders.eligible().contains(broker)
                                && !evidence.isAbsent(old, broker))
                        .findFirst()
                        .ifPresentOrElse(
                                removed -> replicas.set(replicas.indexOf(removed), added), () -> replicas.add(added));
            }
        }
        if (!replicas.equals(old.getReplicasList())) {
            findings.notes()
                    .add("%s-%d: its replicas were %s in the metadata, and are %s on the disks"
                            .formatted(topic.name(), old.getPartition(), old.getReplicasList(), replicas));
        }
        return replicas;
    }

    private static List<Integer> brokersOfAnotherPartition(RecoveredTopic topic) {
        if (topic.replicas().isEmpty()) {
            return topic.partitions().getFirst().getReplicasList();
        }
        StoredReplica other = topic.replicas().getFirst().log();
        return topic.replicas().stream()
                .filter(replica -> replica.log().getPartition() == other.getPartition())
                .map(FoundReplica::node)
                .distinct()
                .toList();
    }

    /** An absent directory keeps its id, by which the controller recognizes it when it returns. */
    private Uuid directory(PartitionRecord old, int broker, Optional<FoundReplica> found, boolean awaited) {
        Uuid assigned = DirectoryEvidence.assignedDirectory(old, broker);
        if (!cluster.hasBroker(broker)) {
            return assigned;
        }
        if (awaited) {
            return assigned.equals(Uuid.getDefaultInstance()) ? LOST_DIRECTORY : assigned;
        }
        List<Integer> logDirs = cluster.logDirs(broker);
        return cluster.newDirectoryId(
                broker,
                found.map(replica -> replica.log().getDirectory())
                        .orElse(logDirs.get(old.getPartition() % logDirs.size())));
    }
}
