package io.odradek.broker.replica.rules;

import io.odradek.controller.image.PartitionImage;
import io.odradek.log.io.Invariants;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One replica of one partition: its role, its high watermark, and what it answers to appends and
 * fetches. Pure: the log is seen as numbers, time is an argument, and what is to be done is read
 * from the accessors after each step.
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
    private @Nullable LeaderReplica leaderState;

    /**
     * @param highWatermark what the checkpoint says; brought within the log's bounds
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

    /** What a newer image did to the role. */
    public enum RoleChange {
        NONE,
        /** Same leader epoch; the in-sync set or the replicas may differ. */
        UPDATED,
        /** A new leader epoch: whatever waited for the old one is over. */
        NEW_EPOCH
    }

    public RoleChange apply(PartitionImage image, int minIsr, long now) {
        if (image.leaderEpoch() < leaderEpoch) {
            return RoleChange.NONE;
        }
        inSync = image.isr().contains(rules.brokerId());
        if (image.leaderEpoch() == leaderEpoch) {
            if (leaderState != null) {
                leaderState.applyImage(image, minIsr, now);
                adoptWatermark();
            }
            partitionEpoch = Math.max(partitionEpoch, image.partitionEpoch());
            return RoleChange.UPDATED;
        }
        leaderEpoch = image.leaderEpoch();
        partitionEpoch = image.partitionEpoch();
        leader = image.leader();
        // Snapshots of releases 1 and 2 have only the recovery state.
        uncleanLeaderEpoch =
                image.recovering() && image.uncleanLeaderEpoch() == 0 ? leaderEpoch : image.uncleanLeaderEpoch();
        leaderState = null;
        if (leader == rules.brokerId()) {
            leaderState = new LeaderReplica(rules, eligibility, image, minIsr, highWatermark, log, now);
            leaderState.tick(now);
            adoptWatermark();
        }
        return RoleChange.NEW_EPOCH;
    }

    private void adoptWatermark() {
        if (leaderState != null) {
            long next = leaderState.highWatermark();
            Invariants.check(next >= highWatermark, "a leader's watermark fell", highWatermark, next);
            highWatermark = next;
        }
    }

    public boolean isLeader() {
        return leaderState != null;
    }

    /** Whether another broker leads, so that this one fetches from it. */
    public boolean isFollower() {
        return leaderState == null && leader != PartitionImage.NO_LEADER;
    }

    /** Whether it follows, and the metadata have it in the in-sync set. */
    public boolean followsInSync() {
        return isFollower() && inSync;
    }

    /** -1 when nobody leads. */
    public int leader() {
        return leader;
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** The newest change of the partition's metadata that this replica knows to be committed. */
    public int partitionEpoch() {
        return leaderState == null ? partitionEpoch : leaderState.partitionEpoch();
    }

    public long highWatermark() {
        return highWatermark;
    }

    /**
     * Whether a leader knows all that is committed: it has seen its whole in-sync set reach the
     * point where its epoch began.
     */
    public boolean watermarkIsCurrent() {
        return leaderState != null && highWatermark >= leaderState.epochStart();
    }

    /** As the leader knows it; empty elsewhere. */
    public List<Integer> isr() {
        return leaderState == null ? List.of() : leaderState.isr();
    }

    /** Whether no change of the in-sync set is on its way to the controller. */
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

    /** Whether a produce request may append; {@code NONE} when it may. */
    public ErrorCode checkAppend(boolean acksAll) {
        if (leaderState == null) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return acksAll && !leaderState.hasMinIsr() ? ErrorCode.NOT_ENOUGH_REPLICAS : ErrorCode.NONE;
    }

    /** The log grew, or more of it reached the disk. */
    public void logChanged(long now) {
        if (leaderState != null) {
            leaderState.appended(log.logEndOffset(), now);
            leaderState.flushed(log.flushedOffset());
            adoptWatermark();
        }
    }

    /** Whether a request that names {@code requestEpoch} (-1: none) speaks to the right leader. */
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
     * A consumer's fetch.
     *
     * @param lastFetchedEpoch -1 when the consumer does not check
     * @param anyReplica whether a follower may serve it (KIP-392), as far as it knows to be
     *     committed
     */
    public FetchValidation consumerFetch(int requestEpoch, int lastFetchedEpoch, long offset, boolean anyReplica) {
        ErrorCode error = checkLeader(requestEpoch);
        if (anyReplica && isFollower() && error == ErrorCode.NOT_LEADER_OR_FOLLOWER) {
            error = ErrorCode.NONE;
        }
        if (error == ErrorCode.NONE && offset > log.logEndOffset() && !isConfirmedLeader()) {
            // Told that there is no such offset, it would begin anew, far from where it was.
            error = ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return fetch(error, lastFetchedEpoch, offset, highWatermark);
    }

    /** Whether no other replica can have more committed records than this one. */
    private boolean isConfirmedLeader() {
        return leaderState != null && eligibility.hasLease();
    }

    /**
     * The in-sync follower among {@code candidates} that has the record at {@code offset}, or will
     * have it next, and most of what follows; -1 when there is none, or this replica does not lead.
     */
    public int readReplica(long offset, IntPredicate candidates) {
        return leaderState == null ? -1 : leaderState.readReplica(offset, candidates);
    }

    /** Whether the watermark waits for a follower, or may soon: it must not be held back. */
    public boolean waitsFor(int follower) {
        return leaderState != null && leaderState.waitsFor(follower);
    }

    /**
     * A follower's log ends at {@code offset} and it fetches from there. Compares the logs; what
     * the follower tells of its progress counts from the first time they agree.
     *
     * @param brokerEpoch the follower's incarnation
     * @param flushed how far its disk has come, -1 when it does not say
     */
    public FetchValidation followerFetch(
            int follower,
            long brokerEpoch,
            int requestEpoch,
            int lastFetchedEpoch,
            long offset,
            long flushed,
            long now) {
        FetchValidation validation = fetch(checkLeader(requestEpoch), lastFetchedEpoch, offset, log.logEndOffset());
        if (leaderState == null || validation instanceof FetchValidation.Rejected) {
            return validation;
        }
        boolean prefix = validation instanceof FetchValidation.Granted;
        if (!leaderState.onLogCompared(follower, brokerEpoch, prefix)) {
            return new FetchValidation.Rejected(ErrorCode.UNKNOWN_LEADER_EPOCH);
        }
        if (prefix) {
            leaderState.progress(follower, brokerEpoch, offset, flushed, now);
        } else {
            leaderState.tick(now);
        }
        adoptWatermark();
        return validation;
    }

    /** A follower whose log was compared takes what comes next. */
    public FetchValidation followerStream(int requestEpoch, long offset) {
        return fetch(checkLeader(requestEpoch), -1, offset, log.logEndOffset());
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
     * Where {@code epoch} ends in this log. Its own epoch ends at the log end, even before it has a
     * record; an epoch older than all that is left ended where the first one left begins.
     */
    public EpochEnd epochEnd(int epoch) {
        if (epoch == leaderEpoch) {
            return new EpochEnd(epoch, log.logEndOffset());
        }
        EpochEnd end = log.endOffsetForEpoch(epoch);
        return end.epoch() < 0 ? new EpochEnd(epoch, end.endOffset()) : end;
    }

    /**
     * What a follower tells of itself between fetches that compare the logs, in the order in which
     * it happened. False when this replica does not lead in that epoch, it is no follower, or its
     * log was not compared.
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

    /** A follower tells where its log starts; heard only by the leader of that epoch. */
    public void followerLogStart(int follower, long brokerEpoch, int requestEpoch, long offset) {
        if (leaderState != null && requestEpoch == leaderEpoch) {
            leaderState.followerLogStart(follower, brokerEpoch, offset);
        }
    }

    /**
     * Below this offset no in-sync replica has records any more, whoever leads next. Only a leader
     * knows.
     */
    public long lowWatermark() {
        Invariants.check(leaderState != null, "only a leader knows the low watermark");
        return leaderState == null ? 0 : leaderState.lowWatermark(log.logStartOffset());
    }

    /**
     * The leader of {@code epoch} told its watermark with records this follower now has.
     *
     * @return whether the epoch is the one followed
     */
    public boolean updateLeaderWatermark(int epoch, long offset) {
        if (leaderState != null || epoch != leaderEpoch) {
            return false;
        }
        highWatermark = Math.max(highWatermark, clampToLog(offset));
        return true;
    }

    /** A follower reports how far it has compacted; only the leader of that epoch takes note. */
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
        cleanedByAll =
                Math.max(before, Math.min(highWatermark, leaderState == null ? offset : leaderState.cleanedByAll(offset)));
        return cleanedByAll > before;
    }

    /** Whether there was an unclean election after this log's last record was written. */
    public boolean predatesUncleanElection() {
        return uncleanLeaderEpoch > Math.max(0, log.latestEpoch());
    }

    /**
     * Whether a leader whose log diverges at {@code end} lacks committed records of this one. The truncation target alone does
     * not tell: it is lower where compaction has removed a whole epoch from the leader's log.
     */
    public boolean leaderLacksCommitted(EpochEnd end) {
        return Math.max(end.endOffset(), log.logStartOffset()) < highWatermark;
    }

    /** Where to cut, for a leader that says the logs part at {@code end}. */
    public long truncationTarget(EpochEnd end) {
        Invariants.check(leaderState == null, "a leader never truncates");
        return FollowerTruncation.target(log, end);
    }

    /**
     * The log was cut or restarted.
     *
     * @return committed records lost by it; more than 0 only after an unclean election
     */
    public long onTruncated() {
        long lost = Math.max(0, highWatermark - log.logEndOffset());
        highWatermark = clampToLog(highWatermark);
        cleanedByAll = Math.min(cleanedByAll, highWatermark);
        return lost;
    }
}
