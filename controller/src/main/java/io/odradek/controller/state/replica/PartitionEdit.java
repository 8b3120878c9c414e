package io.odradek.controller.state.replica;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;
import static io.odradek.controller.image.Uuids.toProto;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.LogComparison;
import io.odradek.controller.state.context.ReplicationRules;
import io.odradek.controller.state.topic.LogDirPlacement;
import io.odradek.controller.state.topic.RestoreTopic;
import io.odradek.log.partition.LogCondition;
import io.odradek.wire.control.metadata.DeletedPrefixList;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadata.RackList;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the next state of one partition: its ISR, its leader and its eligible leader replicas (ELR, KIP-966), like
 * Apache Kafka's PartitionChangeBuilder. Confined to one decision.
 *
 * <p>Only active brokers are in the ISR, so a partition has a leader exactly when its ISR is not empty. While the ISR
 * lacks the minimum of replicas or racks, the leader must not advance the high watermark, so a replica that leaves the ISR
 * then still has every committed record and joins the ELR. When ISR and ELR are empty, the last known leader may lead
 * again, because no replica has more data, unless its disk is known to be stale. Any other replica needs an unclean
 * election.
 *
 * <p>The ELR reflects only the metadata. {@link LogComparison} decides whether a replica's files still hold those
 * records.
 *
 * <p>Eligibility belongs to a log directory and the data it acknowledged. A replica whose directory is missing stays in
 * the ELR, because the directory may return, but cannot be elected until it does.
 */
final class PartitionEdit {
    /** The type of leader election. */
    enum Election {
        /** Keeps the current leader if possible. */
        KEEP,
        /** Elects the first replica if possible; otherwise like KEEP. */
        PREFERRED,
        /** Elects the first stable replica whose rack {@code leaders.preference} ranks higher; otherwise like KEEP. */
        BETTER_RACK,
        /** Elects any replica as a last resort, on an operator's request. */
        UNCLEAN
    }

    private final CommandContext context;
    private final UUID topicId;
    private final PartitionImage old;
    private final ReplicationRules rules;
    private final ActiveReplicaFilter activeReplicas;
    private Set<Integer> lostData = Set.of();
    private Set<Integer> staleDisk = Set.of();
    private List<Integer> replicas;
    private List<Integer> adding;
    private List<Integer> removing;
    private List<Integer> isr;
    private List<DeletedPrefix> deleted;
    private Election election = Election.KEEP;
    private boolean uncleanAllowed;
    private boolean recovering;
    private boolean unclean;
    private boolean unverified;
    private boolean bumpLeaderEpoch;

    /** Changed log directory assignments, by broker. */
    private final Map<Integer, UUID> assignments = new HashMap<>();

    private IntFunction<UUID> emptyDirectory = _ -> PartitionImage.UNASSIGNED;

    /**
     * @param activeReplicas which replicas are active once this decision is applied
     */
    PartitionEdit(
            CommandContext context,
            UUID topicId,
            PartitionImage old,
            ReplicationRules rules,
            ActiveReplicaFilter activeReplicas) {
        this.context = context;
        this.topicId = topicId;
        this.old = old;
        this.rules = rules;
        this.activeReplicas = activeReplicas;
        this.replicas = old.replicas();
        this.adding = old.addingReplicas();
        this.removing = old.removingReplicas();
        this.isr = old.isr();
        this.deleted = old.deletedPrefixes();
        this.recovering = old.recovering();
    }

    /**
     * Starts a reassignment (KIP-455), or ends one if both lists are empty.
     *
     * @param to the full new replica list: the target replicas first, in their order of preference
     */
    PartitionEdit replicas(List<Integer> to, List<Integer> newAdding, List<Integer> newRemoving) {
        replicas = List.copyOf(to);
        adding = List.copyOf(newAdding);
        removing = List.copyOf(newRemoving);
        return this;
    }

    /** Assigns log directories to the added replicas. */
    PartitionEdit placeNewReplicas(LogDirPlacement logDirPlacement) {
        for (int id : replicas) {
            if (!old.isReplica(id)) {
                assignments.put(id, logDirPlacement.choose(id));
            }
        }
        return this;
    }

    PartitionEdit isr(List<Integer> newIsr) {
        isr = List.copyOf(newIsr);
        return this;
    }

    /** Shrinks the ISR, unless the partition would then reject writes. */
    PartitionEdit isrIfSufficient(List<Integer> smaller) {
        return rules.isSufficient(context, old, original(), smaller) ? isr(smaller) : this;
    }

    /** Assigns the replica of {@code brokerId} to {@code directory}. */
    PartitionEdit assign(int brokerId, UUID directory) {
        assignments.put(brokerId, directory);
        return this;
    }

    private UUID directory(int brokerId) {
        return assignments.getOrDefault(brokerId, old.directory(brokerId));
    }

    private boolean hasChangedDirectory(int brokerId) {
        UUID before = old.directory(brokerId);
        return !before.equals(PartitionImage.UNASSIGNED) && !before.equals(directory(brokerId));
    }

    private boolean active(int brokerId) {
        return activeReplicas.isActive(brokerId, directory(brokerId));
    }

    private List<UUID> directories() {
        if (assignments.isEmpty() && !old.directories().isEmpty() && replicas.equals(old.replicas())) {
            return old.directories();
        }
        List<UUID> all = replicas.stream().map(this::directory).toList();
        return all.stream().allMatch(PartitionImage.UNASSIGNED::equals) ? List.of() : all;
    }

    PartitionEdit election(Election kind) {
        election = kind;
        return this;
    }

    /**
     * An operator's unclean election: any replica may lead, even an empty one.
     *
     * @param directory where a broker creates an empty replica if the assigned directory is missing
     */
    PartitionEdit electUncleanly(IntFunction<UUID> directory) {
        emptyDirectory = directory;
        return election(Election.UNCLEAN);
    }

    /** The topic's {@code unclean.leader.election.enable}. */
    PartitionEdit uncleanAllowed(boolean allowed) {
        uncleanAllowed = allowed;
        return this;
    }

    PartitionEdit bumpLeaderEpoch() {
        bumpLeaderEpoch = true;
        return this;
    }

    /**
     * The leader gives up committed records. That is an unclean election of the same leader: the other replicas quarantine
     * and truncate those records before they are in sync again.
     *
     * @param offset where the log will end; the records that are then written above it are not deleted ones
     */
    PartitionEdit rewind(long offset) {
        deleted = List.of();
        old.deletedPrefixes()
                .forEach(prefix -> delete(new DeletedPrefix(Math.min(offset, prefix.offset()), prefix.leaderEpoch())));
        isr = List.of(old.leader());
        unclean = true;
        return bumpLeaderEpoch();
    }

    PartitionEdit delete(DeletedPrefix prefix) {
        deleted = prefix.addTo(deleted);
        return this;
    }

    PartitionEdit recovered() {
        recovering = false;
        return this;
    }

    /**
     * Removes {@code brokers} from ISR and ELR, because they may have lost acknowledged records.
     *
     * @param onStaleDisks those that certainly have less data than other replicas; they do not qualify as last
     *     known leader either
     */
    PartitionEdit markDataLoss(Set<Integer> brokers, Set<Integer> onStaleDisks) {
        // A restored partition has no last known leader to fall back on. Its logs were fsynced at the deletion, or else
        // report themselves as unverified.
        lostData = !brokers.isEmpty() && RestoreTopic.awaitsFirstLeader(context.image(), topicId, old)
                ? onStaleDisks
                : brokers;
        staleDisk = onStaleDisks;
        return this;
    }

    /** The change record; empty if nothing changes. */
    Optional<MetadataRecord> record() {
        sortReplicas();
        List<Integer> inSync = trustedAndActive(isr);
        int leader = elect(inSync);
        if (leader == NO_LEADER) {
            inSync = electWithoutIsr();
            leader = firstActive(context.sessions().health().preferHealthy(old, inSync));
        }
        recovering |= unclean;
        if (isReassignmentComplete(inSync)) {
            replicas = target();
            adding = List.of();
            removing = List.of();
            sortReplicas();
            inSync = retainReplicas(inSync);
            leader = elect(inSync);
        }
        boolean sufficient = rules.isSufficient(context, old, original(), inSync);
        // After an unclean election, the logs of the other replicas may diverge.
        List<Integer> elr = sufficient || unclean ? List.of() : eligible(inSync);
        return toChangeRecord(leader, inSync, elr, lastKnown(leader));
    }

    /** Puts the preferred racks first, which every election follows. A reassignment needs its own order until it ends. */
    private void sortReplicas() {
        if (adding.isEmpty() && removing.isEmpty()) {
            replicas = rules.leaders().sort(replicas, context.image()::rackOf);
        }
    }

    private int rank(int brokerId) {
        return rules.leaders().rank(context.image().rackOf(brokerId));
    }

    /** A reassignment is complete once all target replicas are in the ISR. */
    private boolean isReassignmentComplete(List<Integer> inSync) {
        return (!adding.isEmpty() || !removing.isEmpty()) && inSync.containsAll(target());
    }

    /** A replica that is being added does not raise what writes need. */
    private List<Integer> original() {
        return adding.isEmpty()
                ? replicas
                : replicas.stream().filter(id -> !adding.contains(id)).toList();
    }

    private List<Integer> target() {
        return replicas.stream().filter(id -> !removing.contains(id)).toList();
    }

    /** Those of {@code brokers} that are replicas. */
    private List<Integer> retainReplicas(List<Integer> brokers) {
        return brokers.stream().filter(replicas::contains).toList();
    }

    private int elect(List<Integer> inSync) {
        List<Integer> candidates = context.sessions().health().preferHealthy(old, inSync);
        int preferred = replicas.getFirst();
        if (election == Election.PREFERRED && candidates.contains(preferred)) {
            return preferred;
        }
        if (election == Election.BETTER_RACK) {
            int better = firstActive(candidates.stream()
                    .filter(id -> rank(id) < rank(old.leader()) && PreferredLeaderRebalance.isStable(context, id))
                    .toList());
            if (better != NO_LEADER) {
                return better;
            }
        }
        if (candidates.contains(old.leader())) {
            return old.leader();
        }
        return firstActive(candidates);
    }

    private List<Integer> trustedAndActive(List<Integer> members) {
        List<Integer> result = new ArrayList<>(members.size());
        for (int member : members) {
            if (active(member) && !lostData.contains(member) && replicas.contains(member)) {
                result.add(member);
            }
        }
        return result;
    }

    /** The replicas outside {@code inSync} that have every committed record. */
    private List<Integer> eligible(List<Integer> inSync) {
        List<Integer> eligible = new ArrayList<>(replicas.size());
        addEligible(old.eligibleLeaderReplicas(), inSync, eligible);
        addEligible(old.isr(), inSync, eligible);
        return eligible;
    }

    private void addEligible(List<Integer> brokers, List<Integer> inSync, List<Integer> eligible) {
        for (Integer replica : brokers) {
            if (!inSync.contains(replica)
                    && !lostData.contains(replica)
                    && !eligible.contains(replica)
                    && replicas.contains(replica)) {
                eligible.add(replica);
            }
        }
    }

    /** The first replica, in their order of preference, that is active and among {@code brokers}. */
    private int firstActive(List<Integer> brokers) {
        for (int replica : replicas) {
            if (brokers.contains(replica) && active(replica)) {
                return replica;
            }
        }
        return NO_LEADER;
    }

    /** Returns the new ISR, any of which may lead; empty if none can be elected. */
    private List<Integer> electWithoutIsr() {
        List<Integer> eligible = eligible(List.of());
        List<Integer> candidates = eligible.isEmpty() ? lastKnown(NO_LEADER) : eligible;
        LogComparison comparison = compareLogs(candidates, !eligible.isEmpty());
        List<Integer> usable = replicas.stream()
                .filter(id -> active(id) && !comparison.withoutDisk().contains(id))
                .toList();
        var brokers = new LogComparison.Brokers(usable, adding, this::isOpeningLogs);
        LogComparison.Outcome outcome = comparison.elect(
                brokers,
                uncleanAllowed || election == Election.UNCLEAN,
                eligible.isEmpty() || recovering,
                context.image().tiering().head(topicId, old.partition()));
        List<Integer> elected =
                election == Election.UNCLEAN && replicas.stream().noneMatch(this::active)
                        ? electEmptyReplica()
                        : outcome.isr();
        unclean = !elected.isEmpty() && (eligible.isEmpty() || !outcome.clean());
        unverified = outcome.unverified();
        if (!elected.isEmpty() && startsAtOldestRecord()) {
            comparison.deletionsMissedBy(elected.getFirst(), old).forEach(this::delete);
        }
        return elected;
    }

    /**
     * Whether a replica's log start offset means that the records below it are obsolete. Those of a tiered partition are in the bucket, and
     * a coordinator's are replaced by a snapshot that the elected log may lack.
     */
    private boolean startsAtOldestRecord() {
        return context.image().tiering().head(topicId, old.partition()) == null
                && context.image()
                        .topic(topicId)
                        .filter(topic -> CoordinatorTopics.contains(topic.name()))
                        .isEmpty();
    }

    private LogComparison compareLogs(List<Integer> candidates, boolean anyEligible) {
        Map<Integer, ReplicaReport> reports = new LinkedHashMap<>();
        long firstMs = context.nowMs();
        // Reports are comparable only in an epoch without a leader, when no log grows.
        if (old.leader() == NO_LEADER) {
            for (var entry : context.sessions()
                    .reported()
                    .current(context.image(), topicId, old)
                    .entrySet()) {
                if (replicas.contains(entry.getKey()) && active(entry.getKey()) && !lostData.contains(entry.getKey())) {
                    reports.put(entry.getKey(), entry.getValue().report());
                    firstMs = Math.min(firstMs, entry.getValue().atMs());
                }
            }
        }
        boolean waited =
                election == Election.UNCLEAN || hasWaited(context.nowMs() - firstMs, reports.keySet(), anyEligible);
        Set<Integer> withoutDisk = candidates.stream()
                .filter(id -> context.isActive(id) && !active(id) && !context.isActive(id, directory(id)))
                .collect(Collectors.toCollection(HashSet::new));
        // Such a log may return with every record, like one whose directory is missing.
        reports.forEach((id, report) -> {
            if (report.condition() == LogCondition.INACCESSIBLE) {
                withoutDisk.add(id);
            }
        });
        reports.keySet().removeAll(withoutDisk);
        return new LogComparison(replicas, candidates, reports, withoutDisk, waited);
    }

    /**
     * A broker that is opening its logs is waited for at least as long as if it had registered only afterwards. Without
     * an eligible replica there is no limit, because its registration may be what emptied the ELR. Nor does the limit
     * apply while all brokers that have reported are still opening logs themselves.
     */
    private boolean hasWaited(long elapsedMs, Set<Integer> reported, boolean anyEligible) {
        if (elapsedMs < LogComparison.WAIT_MS) {
            return false;
        }
        if (replicas.stream().noneMatch(id -> !reported.contains(id) && mayStillReport(id))) {
            return true;
        }
        return anyEligible
                && elapsedMs >= LogComparison.RECOVERY_WAIT_MS
                && !reported.stream().allMatch(this::mayStillReport);
    }

    private boolean mayStillReport(int brokerId) {
        @Nullable BrokerImage broker = context.image().brokers().get(brokerId);
        if (broker == null) {
            return false;
        }
        // A replica loses its eligibility in the decision that registers its broker.
        return lostData.contains(brokerId)
                || isOpeningLogs(brokerId)
                || (broker.hasOnline(directory(brokerId))
                        && context.sessions().reported().isStillReporting(brokerId, context.nowMs()));
    }

    private boolean isOpeningLogs(int brokerId) {
        return active(brokerId) && context.sessions().reported().isOpeningLogs(brokerId);
    }

    /** No replica's directory is available: elects a running broker with a new, empty replica. */
    private List<Integer> electEmptyReplica() {
        for (int replica : replicas) {
            UUID directory = emptyDirectory.apply(replica);
            if (activeReplicas.isActive(replica, directory)) {
                assign(replica, directory);
                return List.of(replica);
            }
        }
        return List.of();
    }

    private List<Integer> lastKnown(int leader) {
        if (leader != NO_LEADER) {
            return List.of();
        }
        List<Integer> known = old.leader() == NO_LEADER ? old.lastKnownElr() : List.of(old.leader());
        if (!known.isEmpty() && retainReplicas(known).isEmpty()) {
            // A reassignment has removed it. The eligible replicas have every committed record too.
            known = old.eligibleLeaderReplicas();
        }
        return retainReplicas(known).stream()
                .filter(id -> !staleDisk.contains(id))
                .toList();
    }

    private Optional<MetadataRecord> toChangeRecord(
            int leader, List<Integer> inSync, List<Integer> elr, List<Integer> lastKnown) {
        PartitionChangeRecord.Builder change = PartitionChangeRecord.newBuilder();
        if (leader != old.leader()) {
            change.setLeader(leader);
        }
        if (!replicas.equals(old.replicas())) {
            change.setReplicas(MetadataRecords.ints(replicas));
        }
        if (!adding.equals(old.addingReplicas())) {
            change.setAddingReplicas(MetadataRecords.ints(adding));
        }
        if (!removing.equals(old.removingReplicas())) {
            change.setRemovingReplicas(MetadataRecords.ints(removing));
        }
        // The leader must discard the progress of a removed replica, in case it is added again.
        if (leader == old.leader() && (bumpLeaderEpoch || !replicas.containsAll(old.replicas()))) {
            change.setLeaderEpochBump(true);
        }
        // The leader's log was reopened in another directory, so its followers must restart their fetches.
        if (leader == old.leader() && hasChangedDirectory(leader)) {
            change.setLeaderEpochBump(true);
        }
        if (!inSync.equals(old.isr())) {
            change.setIsr(MetadataRecords.ints(inSync));
        }
        if (!elr.equals(old.eligibleLeaderReplicas())) {
            change.setEligibleLeaderReplicas(MetadataRecords.ints(elr));
        }
        // Without a leader nothing is committed, and every rack may be out.
        List<String> excused = leader == NO_LEADER ? List.of() : rules.excusedRacks(context, old, original(), inSync);
        if (!excused.equals(old.excusedRacks())) {
            change.setExcusedRacks(RackList.newBuilder().addAllRacks(excused));
        }
        if (!deleted.equals(old.deletedPrefixes())) {
            change.setDeletedPrefixes(DeletedPrefixList.newBuilder().addAllPrefixes(DeletedPrefix.toProto(deleted)));
        }
        if (!lastKnown.equals(old.lastKnownElr())) {
            change.setLastKnownElr(MetadataRecords.ints(lastKnown));
        }
        if (unclean || recovering != old.recovering()) {
            change.setLeaderRecoveryState(recovering ? 1 : 0);
        }
        if (unverified) {
            change.setUnverifiedElection(true);
        }
        List<UUID> directories = directories();
        if (!directories.equals(old.directories())) {
            change.setDirectories(MetadataRecords.ids(directories));
        }
        PartitionChangeRecord built = change.build();
        if (built.equals(PartitionChangeRecord.getDefaultInstance())) {
            return Optional.empty();
        }
        return Optional.of(MetadataRecords.partitionChange(built.toBuilder()
                .setTopicId(toProto(topicId))
                .setPartition(old.partition())
                .build()));
    }
}
