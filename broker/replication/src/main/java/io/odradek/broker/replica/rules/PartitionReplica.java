package io.odradek.broker.replica.rules;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import io.odradek.log.io.Invariants;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The replication state machine of one replica: its role, its high watermark, and the validation of appends and
 * fetches. Pure: it sees only the log's offsets and epochs, time is an argument, and the caller reads the resulting
 * actions from the accessors after each step.
 */
public final class PartitionReplica {
    private static final int NO_EPOCH = -1;

    private final ReplicationPolicy rules;
    private final IsrEligibility eligibility;
    private final ReplicaLog log;

    private int leaderEpoch = NO_EPOCH;
    private int partitionEpoch = -1;
    private int leader = PartitionImage.NO_LEADER;
    private long highWatermark;
    private long cleanedByAll;
    private boolean inSync;
    private int uncleanLeaderEpoch;
    private int withheldEpoch = NO_EPOCH;
    private @Nullable PartitionImage applied;
    private @Nullable BucketCheck bucketCheck;
    private @Nullable LeaderReplica leaderState;

    /**
     * @param highWatermark the checkpointed value; it is clamped to the log's bounds
     */
    public PartitionReplica(ReplicationPolicy rules, IsrEligibility eligibility, ReplicaLog log, long highWatermark) {
        this.rules = rules;
        this.eligibility = eligibility;
        this.log = log;
        this.highWatermark = clampToLog(highWatermark);
    }

    private long clampToLog(long offset) {
        return Math.max(log.logStartOffset(), Math.min(offset, log.logEndOffset()));
    }

    /** What the leader of a tiered partition needs to know about the bucket. */
    public interface BucketCheck {
        /**
         * Whether a follower cannot be continued from the local log.
         *
         * @param lastEpoch the leader epoch of the follower's last record; -1 if unknown or already compared
         */
        boolean isMovedToBucket(long offset, int lastEpoch);

        /** Whether the bucket has just been found to have the local records below {@code offset}. */
        boolean standsInBelow(long offset);
    }

    private final class FollowerStarts implements LeaderReplica.StartCheck {
        @Override
        public boolean survivesBelow(long start) {
            return bucketCheck == null || bucketCheck.standsInBelow(start);
        }

        /** The start of a tiered partition is in the metadata. */
        @Override
        public boolean keepsDeleted(long start) {
            return bucketCheck == null && start < log.logStartOffset();
        }
    }

    /** @param check null once the partition is untiered */
    public void setBucketCheck(@Nullable BucketCheck check) {
        bucketCheck = check;
    }

    /** Makes this replica act as if {@code epoch}, which it has not applied yet, had no leader. */
    public void withholdLeadership(int epoch) {
        withheldEpoch = epoch;
    }

    /** Everything below {@code offset} is known to be committed. Call directly before applying a new leader epoch. */
    public void onCommittedBeforeEpoch(long offset) {
        highWatermark = Math.max(highWatermark, clampToLog(offset));
    }

    /** How a newer partition image changed the replica's role. */
    public enum RoleChange {
        NONE,
        /** Same leader epoch; the ISR or the replicas may differ. */
        UPDATED,
        /** A new leader epoch: everything that waited in the old one must be failed. */
        NEW_EPOCH
    }

    public RoleChange apply(PartitionImage image, IsrRequirement required, long now) {
        if (image.leaderEpoch() < leaderEpoch) {
            return RoleChange.NONE;
        }
        inSync = image.isr().contains(rules.brokerId());
        applied = image;
        if (image.leaderEpoch() == leaderEpoch) {
            if (leaderState != null) {
                leaderState.applyImage(image, required, now);
                adoptWatermark();
            }
            partitionEpoch = Math.max(partitionEpoch, image.partitionEpoch());
            return RoleChange.UPDATED;
        }
        leaderEpoch = image.leaderEpoch();
        partitionEpoch = image.partitionEpoch();
        leader = leaderEpoch == withheldEpoch ? PartitionImage.NO_LEADER : image.leader();
        uncleanLeaderEpoch = uncleanLeaderEpoch(image);
        leaderState = null;
        if (leader == rules.brokerId()) {
            onCommittedBeforeEpoch(undeletedStart());
            leaderState = new LeaderReplica(
                    rules, eligibility, new FollowerStarts(), image, required, highWatermark, log, now);
            leaderState.tick(now);
            adoptWatermark();
        }
        return RoleChange.NEW_EPOCH;
    }

    private static int uncleanLeaderEpoch(PartitionImage image) {
        // Snapshots of releases 1 and 2 have only the recovery state.
        return image.recovering() && image.uncleanLeaderEpoch() == 0 ? image.leaderEpoch() : image.uncleanLeaderEpoch();
    }

    /** The log start offset that this replica would have if it had missed none of the deletions in the metadata. */
    public long undeletedStart() {
        long start = log.logStartOffset();
        if (applied == null || applied.deletedPrefixes().isEmpty()) {
            return start;
        }
        for (DeletedPrefix prefix : applied.deletedPrefixes()) {
            if (prefix.offset() > start) {
                long epochEnd = log.endOffsetForEpoch(prefix.leaderEpoch()).endOffset();
                start = Math.max(start, Math.min(prefix.offset(), epochEnd));
            }
        }
        return start;
    }

    private void adoptWatermark() {
        if (leaderState != null) {
            long next = leaderState.highWatermark();
            Invariants.check(next >= highWatermark, "a leader's high watermark must not decrease", highWatermark, next);
            highWatermark = next;
        }
    }

    public boolean isLeader() {
        return leaderState != null;
    }

    /** Whether another broker is the leader, so that this one fetches from it. */
    public boolean isFollower() {
        return leaderState == null && leader != PartitionImage.NO_LEADER;
    }

    /** Whether it is a follower and the metadata lists it in the ISR. */
    public boolean followsInSync() {
        return isFollower() && inSync;
    }

    /**
     * Whether it is a follower that must leave a consumer at {@code offset} to the leader: because it has missed the deletion of that record,
     * or is outside the ISR and has no record there, for which the consumer could wait without end.
     */
    public boolean defersToLeaderAt(long offset) {
        return isFollower()
                && ((!inSync && offset >= highWatermark)
                        || (offset >= log.logStartOffset() && offset < undeletedStart()));
    }

    /** -1 if the partition has no leader. */
    public int leader() {
        return leader;
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** The latest partition epoch that this replica knows to be committed. */
    public int partitionEpoch() {
        return leaderState == null ? partitionEpoch : leaderState.partitionEpoch();
    }

    public long highWatermark() {
        return highWatermark;
    }

    /**
     * Whether this is a leader whose high watermark covers everything committed earlier: its whole ISR has reached the
     * start of its leader epoch.
     */
    public boolean watermarkIsCurrent() {
        return leaderState != null && highWatermark >= leaderState.epochStart();
    }

    /** The ISR as the leader knows it; empty on other replicas. */
    public List<Integer> isr() {
        return leaderState == null ? List.of() : leaderState.isr();
    }

    /** Whether no ISR change is in flight to the controller. */
    public boolean hasNoPendingProposal() {
        return leaderState == null || leaderState.hasNoPendingProposal();
    }

    public boolean needsTicks() {
        return leaderState != null && leaderState.needsTicks();
    }

    public boolean hasMinIsr() {
        return leaderState != null && leaderState.hasMinIsr();
    }

    public void tick(long now) {
        if (leaderState != null) {
            leaderState.tick(now);
            adoptWatermark();
        }
    }

    public @Nullable IsrProposal takeProposal() {
        return leaderState == null ? null : leaderState.takeProposal();
    }

    public void onAlterIsrResult(AlterIsrResult result, long now) {
        if (leaderState != null) {
            leaderState.onAlterIsrResult(result, now);
            adoptWatermark();
        }
    }

    /** Checks whether a produce request may append; returns {@code NONE} if it may. */
    public ErrorCode checkAppend(boolean acksAll) {
        if (leaderState == null) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return acksAll && !leaderState.hasMinIsr() ? ErrorCode.NOT_ENOUGH_REPLICAS : ErrorCode.NONE;
    }

    /** Called after an append, a write or a completed fsync. */
    public void logChanged(long now) {
        if (leaderState != null) {
            leaderState.appended(log.logEndOffset(), now);
            leaderState.stored(log);
            adoptWatermark();
        }
    }

    /** Checks that this replica is the leader in {@code requestEpoch}; -1 skips the epoch check. */
    public ErrorCode checkLeader(int requestEpoch) {
        if (requestEpoch != NO_EPOCH && requestEpoch < leaderEpoch) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        if (requestEpoch != NO_EPOCH && requestEpoch > leaderEpoch) {
            return ErrorCode.UNKNOWN_LEADER_EPOCH;
        }
        return leaderState == null ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.NONE;
    }

    /**
     * Validates a consumer's fetch.
     *
     * @param lastFetchedEpoch -1 if the consumer does not check for truncation
     * @param anyReplica whether a follower may serve it (KIP-392), up to that follower's high watermark
     */
    public FetchValidation consumerFetch(int requestEpoch, int lastFetchedEpoch, long offset, boolean anyReplica) {
        ErrorCode error = checkLeader(requestEpoch);
        if (anyReplica && isFollower() && error == ErrorCode.NOT_LEADER_OR_FOLLOWER) {
            error = ErrorCode.NONE;
        }
        if (error == ErrorCode.NONE && offset > log.logEndOffset() && !isConfirmedLeader()) {
            // OFFSET_OUT_OF_RANGE would trigger the consumer's auto.offset.reset, far from its position.
            error = ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return fetch(error, lastFetchedEpoch, offset, highWatermark);
    }

    /**
     * Where a consumer at {@code offset} continues. A position below the partition's first offset is that of a lost namesake. While no record
     * has been deleted, it leads to the first one; OFFSET_OUT_OF_RANGE would trigger {@code auto.offset.reset}, which skips to the end.
     */
    public long resumeOffset(long offset, long logStart) {
        return offset >= 0 && offset < logStart && applied != null && logStart == applied.firstOffset()
                ? logStart
                : offset;
    }

    /** The lowest offset that a new record may get. */
    public long unusedOffset() {
        return applied == null ? 0 : applied.unusedOffset();
    }

    /** Whether no other replica can have more committed records than this one. */
    public boolean isConfirmedLeader() {
        return leaderState != null && eligibility.hasLease();
    }

    /** Whether a producer's missing batches may be on a newer leader, or were refused here just before this replica took over. */
    public boolean mayExplainSequenceGap(long now) {
        return leaderState == null || !eligibility.hasLease() || leaderState.hasJustTakenOver(now);
    }

    /** When its leader epoch began here; {@code now} unless it leads. */
    public long leaderSince(long now) {
        return leaderState == null ? now : leaderState.sinceNanos();
    }

    /** The log end offset when it became the leader; 0 unless it leads. */
    public long epochStart() {
        return leaderState == null ? 0 : leaderState.epochStart();
    }

    /**
     * The in-sync follower among {@code candidates} whose log covers {@code offset} and extends furthest; -1 if there
     * is none or this replica is not the leader.
     */
    public int readReplica(long offset, IntPredicate candidates) {
        return leaderState == null ? -1 : leaderState.readReplica(offset, candidates);
    }

    /** Whether the high watermark waits for this follower, or soon may, so that it must not be throttled. */
    public boolean waitsFor(int follower) {
        return leaderState != null && leaderState.waitsFor(follower);
    }

    /**
     * Validates a follower's fetch from {@code offset}, its log end, and checks its log for divergence. Its progress
     * reports count only once this check has passed.
     *
     * @param brokerEpoch the follower's broker epoch
     * @param flushed its fsynced offset; -1 if not provided
     */
    public FetchValidation followerFetch(
            int follower,
            long brokerEpoch,
            int requestEpoch,
            int lastFetchedEpoch,
            long offset,
            long flushed,
            long now) {
        FetchValidation validation = fetch(
                checkFollower(requestEpoch, offset, lastFetchedEpoch), lastFetchedEpoch, offset, log.logEndOffset());
        if (leaderState == null || validation instanceof FetchValidation.Rejected) {
            return validation;
        }
        boolean prefix = validation instanceof FetchValidation.Granted;
        if (!leaderState.onLogCompared(follower, brokerEpoch, prefix)) {
            return new FetchValidation.Rejected(ErrorCode.UNKNOWN_LEADER_EPOCH);
        }
        if (prefix) {
            leaderState.progress(
                    follower, brokerEpoch, rules.durability().progressOfFirstFetch(offset, flushed), flushed, now);
        } else {
            leaderState.tick(now);
        }
        adoptWatermark();
        return validation;
    }

    /** Whether this follower may still have records that an unclean election has given up. */
    public boolean mayHaveDiverged() {
        return !isLeader() && !inSync && predatesUncleanElection();
    }

    /** Whether this leader has checked that follower's log for divergence. */
    public boolean hasCompared(int follower, long brokerEpoch) {
        return leaderState != null && leaderState.hasCompared(follower, brokerEpoch);
    }

    /** Validates the next streamed read for a follower whose log was already checked for divergence. */
    public FetchValidation followerStream(int requestEpoch, long offset) {
        return fetch(checkFollower(requestEpoch, offset, -1), -1, offset, log.logEndOffset());
    }

    private ErrorCode checkFollower(int requestEpoch, long offset, int lastFetchedEpoch) {
        ErrorCode error = checkLeader(requestEpoch);
        return error == ErrorCode.NONE && bucketCheck != null && bucketCheck.isMovedToBucket(offset, lastFetchedEpoch)
                ? ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE
                : error;
    }

    private FetchValidation fetch(ErrorCode error, int lastFetchedEpoch, long offset, long limit) {
        if (error != ErrorCode.NONE) {
            return new FetchValidation.Rejected(error);
        }
        if (lastFetchedEpoch >= 0) {
            EpochEnd end = epochEnd(lastFetchedEpoch);
            if (end.epoch() < lastFetchedEpoch || end.endOffset() < offset) {
                return new FetchValidation.Diverging(end);
            }
        }
        if (offset < log.logStartOffset() || offset > log.logEndOffset()) {
            return new FetchValidation.Rejected(ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        return new FetchValidation.Granted(offset, Math.max(offset, limit));
    }

    /**
     * The end offset of {@code epoch} in this log. The current epoch ends at the log end, even before it has a record;
     * an epoch older than all remaining ones ends where the first remaining one begins.
     */
    public EpochEnd epochEnd(int epoch) {
        if (epoch == leaderEpoch) {
            return new EpochEnd(epoch, log.logEndOffset());
        }
        EpochEnd end = log.endOffsetForEpoch(epoch);
        return end.epoch() < 0 ? new EpochEnd(epoch, end.endOffset()) : end;
    }

    /**
     * Records a follower's progress report; reports must arrive in order. Returns false if this replica is not the
     * leader in that epoch, the broker is not a follower, or its log was not checked for divergence.
     */
    public boolean followerProgress(
            int follower, long brokerEpoch, int requestEpoch, long logEnd, long flushed, long now) {
        if (leaderState == null || requestEpoch != leaderEpoch) {
            return false;
        }
        boolean accepted = leaderState.progress(follower, brokerEpoch, logEnd, flushed, now);
        adoptWatermark();
        return accepted;
    }

    /** Records a follower's log start offset. Returns whether it may now be able to join the ISR, which needs a {@link #tick}. */
    public boolean followerLogStart(int follower, long brokerEpoch, int requestEpoch, long offset) {
        return leaderState != null
                && requestEpoch == leaderEpoch
                && leaderState.followerLogStart(follower, brokerEpoch, offset);
    }

    /** The assigned followers that are not known to start at {@code from} and to reach {@code to}; none unless it leads. */
    public List<Integer> followersLacking(long from, long to) {
        return leaderState == null ? List.of() : leaderState.followersLacking(from, to);
    }

    /** The lowest log start offset of the maximal ISR and the eligible leader replicas. Only a leader knows it. */
    public long lowWatermark() {
        Invariants.check(leaderState != null, "only a leader knows the low watermark");
        return leaderState == null ? 0 : leaderState.lowWatermark(log.logStartOffset());
    }

    /** Has the controller record that DeleteRecords has removed the records below {@code offset}. Only a leader can. */
    public void recordStart(long offset, long now) {
        if (leaderState != null) {
            leaderState.recordStart(offset, now);
            adoptWatermark();
        }
    }

    /** The highest offset of {@link #recordStart} that the controller has committed in this leader epoch. */
    public long recordedStart() {
        return leaderState == null ? 0 : leaderState.recordedStart();
    }

    /**
     * Applies the high watermark that the leader of {@code epoch} sent, after its records were appended.
     *
     * @return whether this replica follows that epoch
     */
    public boolean updateLeaderWatermark(int epoch, long offset) {
        if (leaderState != null || epoch != leaderEpoch) {
            return false;
        }
        highWatermark = Math.max(highWatermark, clampToLog(offset));
        return true;
    }

    /** Records how far a follower has compacted; ignored unless this replica is the leader in that epoch. */
    public void followerCleanedTo(int follower, long brokerEpoch, int requestEpoch, long offset) {
        if (leaderState != null && requestEpoch == leaderEpoch) {
            leaderState.followerCleanedTo(follower, brokerEpoch, offset);
        }
    }

    /**
     * Every assigned replica, in sync or not, has compacted its log up to this offset, so none holds a record that a tombstone or marker
     * below it covers. That stays true under later leaders and for added replicas, which copy from these.
     */
    public long cleanedByAll() {
        return cleanedByAll;
    }

    /**
     * Returns whether {@link #cleanedByAll} rose.
     *
     * @param offset on a leader, how far it has compacted; on a follower, the leader's {@link #cleanedByAll}
     */
    public boolean advanceCleanedByAll(long offset) {
        long before = cleanedByAll;
        cleanedByAll = Math.max(
                before, Math.min(highWatermark, leaderState == null ? offset : leaderState.cleanedByAll(offset)));
        return cleanedByAll > before;
    }

    /** Whether there was an unclean election after this log's last record was written. */
    public boolean predatesUncleanElection() {
        return uncleanLeaderEpoch > Math.max(0, log.latestEpoch());
    }

    /** The same, for an image that has not been applied yet. */
    public static boolean predatesUncleanElection(PartitionImage image, ReplicaLog log) {
        return uncleanLeaderEpoch(image) > Math.max(0, log.latestEpoch());
    }

    /** Whether a leader was elected without every replica's report after this log's last record was written. */
    public boolean predatesUnverifiedElection() {
        return applied != null && applied.unverifiedLeaderEpoch() > Math.max(0, log.latestEpoch());
    }

    /**
     * Whether a leader whose log diverges at {@code end} lacks committed records of this one. The truncation target alone does
     * not tell: it is lower where compaction has removed a whole epoch from the leader's log.
     */
    public boolean leaderLacksCommitted(EpochEnd end) {
        return Math.max(end.endOffset(), log.logStartOffset()) < highWatermark;
    }

    /** The offset to truncate to, given the leader's diverging epoch and its end offset. */
    public long truncationTarget(EpochEnd end) {
        Invariants.check(leaderState == null, "a leader never truncates");
        return FollowerTruncation.target(log, end);
    }

    /**
     * Called after the log was truncated or restarted.
     *
     * @return the number of committed records that were lost; more than 0 only after an unclean election
     */
    public long onTruncated() {
        long lost = Math.max(0, highWatermark - log.logEndOffset());
        highWatermark = clampToLog(highWatermark);
        cleanedByAll = Math.min(cleanedByAll, highWatermark);
        return lost;
    }
}
