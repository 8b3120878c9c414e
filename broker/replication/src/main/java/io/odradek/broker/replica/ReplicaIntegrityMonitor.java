package io.odradek.broker.replica;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;

import io.odradek.broker.metadata.ReplicaReportQueue;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.replica.integrity.IntegrityIncidents;
import io.odradek.broker.replica.integrity.IntegrityStats;
import io.odradek.broker.replica.partition.CorruptionListener;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.partition.LogIntegrity;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether an event loop's corrupt or unverified replicas may fetch or must be rebuilt, and reports them to the
 * controller. Confined to its event loop.
 */
final class ReplicaIntegrityMonitor implements CorruptionListener {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaIntegrityMonitor.class);
    private static final int EPOCHS_REPORTED = 8;

    private final ShardContext context;
    private final Shard control;
    private final ReplicaReportQueue reports;
    private final IntegrityStats stats;
    private final Function<PartitionKey, @Nullable AssignedPartition> partitionLookup;

    ReplicaIntegrityMonitor(
            ShardContext context,
            Shard control,
            ReplicaReportQueue reports,
            IntegrityStats stats,
            Function<PartitionKey, @Nullable AssignedPartition> partitionLookup) {
        this.context = context;
        this.control = control;
        this.reports = reports;
        this.stats = stats;
        this.partitionLookup = partitionLookup;
    }

    IntegrityStats stats() {
        return stats;
    }

    /** Returns the initial high watermark. */
    long onOpened(PartitionKey key, AssignedPartition assigned, PartitionLog log, long watermark) {
        LogIntegrity integrity = log.integrity();
        boolean stayedInIsr = assigned.integrityState.interruptedAt.isPresent() && isInIsr(assigned);
        assigned.integrityState.interruptedAt = OptionalLong.empty();
        assigned.integrityState.followedEpoch = -1;
        assigned.integrityState.unreadable = false;
        assigned.integrityState.corruptedInUse = false;
        assigned.integrityState.checkpointedWatermark = watermark;
        if (log.latestEpoch() > assigned.image.leaderEpoch()) {
            integrity.corrupt("its last batch has leader epoch %d, which is newer than the partition's"
                    .formatted(log.latestEpoch()));
            assigned.integrityState.unreadable = true;
        }
        // The empty log with which a rebuild starts is not a new corruption.
        if (integrity.condition().isAtLeast(LogCondition.SUSPECT) && !assigned.integrityState.rebuilt) {
            onDetected(key, assigned, integrity);
        }
        if (stayedInIsr) {
            return Math.min(watermark, log.logEndOffset()); // Consumers may have seen it in this leader epoch.
        }
        // A log that ends below the checkpoint may be an older copy, with a tail that was truncated since.
        return watermark > log.logEndOffset() ? 0 : Math.min(watermark, integrity.epochsConfirmedTo());
    }

    /** The replica was closed to be recovered. Followers may have all of a leader's records. */
    void onInterrupted(AssignedPartition assigned, HostedPartition closed) {
        PartitionReplica replica = closed.replica();
        assigned.integrityState.interruptedAt =
                OptionalLong.of(replica.isLeader() ? closed.log().logEndOffset() : replica.highWatermark());
        report(closed.key(), assigned);
    }

    /** Whether an interrupted log must not end at {@code offset} after its recovery, because the replica still counts as in sync. */
    boolean needsRecordsFrom(AssignedPartition assigned, long offset) {
        return isInIsr(assigned) && offset < assigned.integrityState.interruptedAt.orElse(0);
    }

    /** The log lacks the records from {@code offset} up to its start. Call before {@link #onAssignment}. */
    void onMissingFrom(AssignedPartition assigned, HostedPartition hosted, long offset, String cause) {
        LogIntegrity integrity = hosted.log().integrity();
        integrity.missingFrom(offset, cause);
        // A follower joins the ISR by its log end alone, so that does not confirm its start.
        assigned.integrityState.corruptedInUse |=
                isInIsr(assigned) && assigned.image.leader() != context.rules().brokerId();
        onDetected(hosted.key(), assigned, integrity);
    }

    private void onDetected(PartitionKey key, AssignedPartition assigned, LogIntegrity integrity) {
        stats.detected().increment();
        LOG.warn(
                "Replica {}-{} may lack acknowledged records and will be compared with the other replicas: {}",
                assigned.topic,
                key.partition(),
                String.join("; ", integrity.findings()));
    }

    void onOpenFailed(AssignedPartition assigned, long watermark) {
        assigned.integrityState.checkpointedWatermark = watermark;
        assigned.integrityState.unreadable = true;
        stats.detected().increment();
    }

    /** Applies the replica's new partition state; returns whether it may fetch from its leader. */
    boolean onAssignment(AssignedPartition assigned, HostedPartition hosted) {
        AssignedPartition.IntegrityState state = assigned.integrityState;
        if (assigned.image.leader() == NO_LEADER) {
            state.corruptedInUse = false;
        }
        if (isInIsr(assigned) && !state.corruptedInUse && !state.unreadable) {
            confirm(assigned, hosted);
        }
        boolean active = isInIsr(assigned) || !condition(assigned).isAtLeast(LogCondition.CORRUPT);
        if (active) {
            state.activeEpoch = assigned.image.leaderEpoch();
            state.followedEpoch = assigned.image.leader() == NO_LEADER ? -1 : state.activeEpoch;
        }
        return active;
    }

    private void confirm(AssignedPartition assigned, HostedPartition hosted) {
        LogIntegrity integrity = hosted.log().integrity();
        // A follower can join the ISR and become the leader in one step, as at the end of a reassignment.
        boolean caughtUp = integrity.condition() == LogCondition.INCOMPLETE
                && assigned.integrityState.followedEpoch >= assigned.image.uncleanLeaderEpoch();
        if (integrity.condition().isAtLeast(LogCondition.SUSPECT)
                && !caughtUp
                && assigned.image.leader() == context.rules().brokerId()) {
            reportDamagedLeader(assigned, hosted);
        }
        assigned.integrityState.checkpointedWatermark = 0;
        if (integrity.condition() != LogCondition.COMPLETE) {
            hosted.confirm();
        }
    }

    /** Only what the bucket lacks is lost. Corruption found in use is no loss yet either: its repair is retried. */
    private void reportDamagedLeader(AssignedPartition assigned, HostedPartition hosted) {
        LogIntegrity integrity = hosted.log().integrity();
        String findings = String.join("; ", integrity.findings());
        boolean lost = integrity.condition() == LogCondition.INCOMPLETE || integrity.missingOffsets() > 0;
        @Nullable PartitionTier tier = hosted.access().tier();
        @Nullable RemoteLogHead head = tier == null ? null : tier.head();
        if (tier != null && head != null) {
            long floor = head.nextUploadOffset();
            long continuesAt = Math.max(floor, hosted.log().logEndOffset());
            boolean lacksTail = assigned.integrityState.checkpointedWatermark > continuesAt;
            lost &= lacksTail || integrity.missingOffsetsFrom(floor) > 0;
            findings += "; the offsets below %d are not lost, because they were uploaded".formatted(floor);
            // Readers would take a hole for a gap that compaction has left.
            tier.discardLocalBelow(integrity.endOfHolesBelow(floor));
        }
        LOG.error(
                "Leading {} with a damaged log, because no other replica has more: {}",
                hosted.access().name(),
                findings);
        if (lost) {
            stats.incidents().add(IntegrityIncidents.Kind.LOST, context.wallClockMs(), hosted.key(), findings);
        }
    }

    /**
     * Whether the log can now be replaced by a copy of the leader's: it is not in the ISR, and cannot be added in this
     * leader epoch.
     */
    boolean mayRebuild(AssignedPartition assigned) {
        boolean corrupt =
                assigned.hosted == null ? assigned.corrupt : condition(assigned).isAtLeast(LogCondition.CORRUPT);
        return corrupt
                && assigned.image.leader() != NO_LEADER
                && !isInIsr(assigned)
                && assigned.integrityState.activeEpoch < assigned.image.leaderEpoch();
    }

    void onRebuild(PartitionKey key, AssignedPartition assigned) {
        stats.rebuilt().increment();
        stats.incidents()
                .add(
                        IntegrityIncidents.Kind.REBUILT,
                        context.wallClockMs(),
                        key,
                        "the replica was quarantined, to be copied again from broker " + assigned.image.leader());
        assigned.integrityState.rebuilt = true;
        assigned.integrityState.unreadable = false;
        LOG.warn(
                "Copying {}-{} again from broker {}: this replica is corrupt",
                assigned.topic,
                key.partition(),
                assigned.image.leader());
    }

    /** Brings the replica's report up to date. */
    void report(PartitionKey key, AssignedPartition assigned) {
        AssignedPartition.IntegrityState state = assigned.integrityState;
        // An interrupted log is intact, so an election waits for it instead of comparing the others without it.
        boolean unreadable =
                state.unreadable || (state.interruptedAt.isPresent() && assigned.image.leader() != NO_LEADER);
        if (assigned.removal != null || (assigned.hosted == null && !unreadable)) {
            publish(key, state, null, false);
            return;
        }
        int epoch = assigned.image.leaderEpoch();
        LogCondition condition = condition(assigned);
        boolean refuses = state.refusedEpoch == epoch;
        boolean mustLeave =
                condition.isAtLeast(LogCondition.CORRUPT) && (isInIsr(assigned) || state.activeEpoch == epoch);
        boolean mustReport = mustLeave || refuses || (assigned.image.leader() == NO_LEADER && !awaitsFlush(assigned));
        publish(
                key,
                state,
                mustReport ? describe(key, assigned, refuses) : null,
                refuses || condition.isAtLeast(LogCondition.SUSPECT));
    }

    /**
     * Starts the flush that a report has to wait for, if any. Only an eligible replica has every committed record on its
     * disk. Another one may have some only in memory, and could be elected for them.
     */
    private boolean awaitsFlush(AssignedPartition assigned) {
        @Nullable HostedPartition hosted = assigned.hosted;
        int self = context.rules().brokerId();
        if (hosted == null
                || context.durability() != Durability.SYNC
                || hosted.log().flushedOffset() >= hosted.log().logEndOffset()
                || condition(assigned).isAtLeast(LogCondition.CORRUPT)
                || assigned.image.eligibleLeaderReplicas().contains(self)
                || assigned.image.lastKnownElr().contains(self)) {
            return false;
        }
        context.iteration().queueFlush(hosted);
        return true;
    }

    /** Empty unless the replica counts as damaged. */
    static Optional<ReplicaDamage> damage(PartitionKey key, AssignedPartition assigned) {
        if (!assigned.integrityState.countedAsDamaged) {
            return Optional.empty();
        }
        if (assigned.integrityState.refusedEpoch == assigned.image.leaderEpoch()) {
            return Optional.of(new ReplicaDamage(
                    key,
                    ReplicaDamage.State.DIVERGED,
                    -1,
                    "it has committed records that leader %d lacks".formatted(assigned.image.leader())));
        }
        String detail = assigned.hosted == null || assigned.integrityState.unreadable
                ? "its log cannot be read"
                : String.join("; ", assigned.hosted.log().integrity().findings());
        return Optional.of(new ReplicaDamage(key, ReplicaDamage.State.DAMAGED, -1, detail));
    }

    private void publish(
            PartitionKey key, AssignedPartition.IntegrityState state, @Nullable ReplicaReport report, boolean damaged) {
        if (damaged != state.countedAsDamaged) {
            state.countedAsDamaged = damaged;
            stats.damaged().add(damaged ? 1 : -1);
        }
        if (!Objects.equals(report, state.reported)) {
            state.reported = report;
            control.execute(
                    report == null ? () -> reports.remove(key.topicId(), key.partition()) : () -> reports.put(report));
        }
    }

    private static ReplicaReport describe(PartitionKey key, AssignedPartition assigned, boolean refuses) {
        @Nullable HostedPartition hosted = assigned.hosted;
        @Nullable PartitionLog log = hosted == null ? null : hosted.log();
        long committed = hosted == null ? 0 : hosted.replica().highWatermark();
        return new ReplicaReport(
                key.topicId(),
                key.partition(),
                assigned.image.leaderEpoch(),
                condition(assigned),
                log == null ? 0 : log.integrity().plausibleEndOffset(),
                Math.max(committed, assigned.integrityState.checkpointedWatermark),
                log == null ? 0 : log.integrity().missingOffsets(),
                log == null ? Map.of() : epochEnds(log),
                log != null && refuses,
                hosted == null ? -1 : reportedStart(hosted));
    }

    /** A log that has missed the end of its remote log may start above records that the other replicas have recalled. */
    private static long reportedStart(HostedPartition hosted) {
        @Nullable PartitionTier tier = hosted.access().tier();
        boolean missedEnd = hosted.log().isMarkedTiered() && (tier == null || tier.head() == null);
        return missedEnd && hosted.log().logStartOffset() > 0
                ? -1
                : hosted.log().logStartOffset();
    }

    private static Map<Integer, Long> epochEnds(PartitionLog log) {
        Map<Integer, Long> ends = new TreeMap<>();
        long end = log.logEndOffset();
        for (int i = 0; i < EPOCHS_REPORTED && end > log.logStartOffset() && log.epochAt(end - 1) >= 0; i++) {
            int epoch = log.epochAt(end - 1);
            ends.put(epoch, end);
            end = log.endOffsetForEpoch(epoch - 1).endOffset();
        }
        return ends;
    }

    private static LogCondition condition(AssignedPartition assigned) {
        if (assigned.hosted == null && !assigned.corrupt) {
            return LogCondition.INACCESSIBLE;
        }
        return assigned.hosted == null || assigned.integrityState.unreadable
                ? LogCondition.UNREADABLE
                : assigned.hosted.log().integrity().condition();
    }

    private boolean isInIsr(AssignedPartition assigned) {
        return assigned.image.isr().contains(context.rules().brokerId());
    }

    @Override
    public void flushedWithoutLeader(PartitionAccess partition) {
        update(partition, _ -> {});
    }

    @Override
    public void unreadable(PartitionAccess partition) {
        update(partition, state -> {
            stats.detected().increment();
            state.unreadable = true;
        });
    }

    @Override
    public void beyondRepair(PartitionAccess partition, String finding) {
        update(partition, state -> {
            state.corruptedInUse = true;
            partition.log().integrity().corrupt(finding);
        });
    }

    @Override
    public void leaderLacksCommitted(PartitionAccess partition, long offset) {
        PartitionReplica replica = partition.replica();
        update(partition, state -> {
            if (state.refusedEpoch != replica.leaderEpoch()) {
                state.refusedEpoch = replica.leaderEpoch();
                LOG.error(
                        "Refusing to truncate {}: leader {} lacks the committed offsets {} to {}, and there was no unclean election",
                        partition.name(),
                        replica.leader(),
                        offset,
                        replica.highWatermark() - 1);
            }
        });
    }

    /** Ignores a log that has been replaced meanwhile. */
    private void update(PartitionAccess partition, Consumer<AssignedPartition.IntegrityState> change) {
        @Nullable AssignedPartition assigned = partitionLookup.apply(partition.key());
        if (assigned != null
                && assigned.hosted != null
                && assigned.hosted.access().equals(partition)) {
            change.accept(assigned.integrityState);
            report(partition.key(), assigned);
        }
    }
}
