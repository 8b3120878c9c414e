package io.odradek.broker.replica.rules;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import io.odradek.log.io.Invariants;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader's rules for one partition in one leader epoch: the high watermark and ISR changes. Pure.
 *
 * <p>The high watermark is the minimum offset over the maximal ISR: the committed ISR plus any replica that a pending
 * change would add, because the controller may already have added it. It does not advance while the committed ISR is
 * insufficient (KIP-966), so that a replica that leaves the ISR then is still known to hold every committed record. Nor
 * does it while the controller lists such a replica, because the controller may know a stricter config than this broker.
 */
final class LeaderReplica {
    /** A rejection means that the controller's metadata or ours is stale, so an immediate retry would fail too. */
    private static final long REJECTION_BACKOFF_NANOS = 200_000_000;
    /** For a follower that a faulty log directory may delay. */
    private static final long DEMOTED_LAG_MAX_NANOS = 500_000_000;

    /** Twice the clients' default of {@code retry.backoff.max.ms}. */
    private static final long TAKEOVER_NANOS = 2_000_000_000;

    /** Judges a follower's log start offset. */
    interface StartCheck {
        /** Whether the records below it survive the removal of this replica. */
        boolean survivesBelow(long start);

        /** Whether that follower would serve deleted records. */
        boolean keepsDeleted(long start);
    }

    private final ReplicationPolicy rules;
    private final int leaderEpoch;
    private final long epochStart;
    private final long sinceNanos;
    private final IsrEligibility isrEligibility;
    private final StartCheck starts;

    private PartitionImage partition;
    private List<FollowerState> followers = List.of();
    private int partitionEpoch;
    private IsrRequirement required;
    private boolean othersEligible;
    private boolean sufficient;
    private long logEnd;
    private long durable;
    private long highWatermark;
    /** Where DeleteRecords has moved the log start offset in this epoch, and how much of that the controller has committed. */
    private long requestedStart;

    private long recordedStart;

    private @Nullable IsrProposal pending;
    private boolean pendingUnsent;
    private boolean backingOff;
    private long backoffUntil;

    LeaderReplica(
            ReplicationPolicy rules,
            IsrEligibility isrEligibility,
            StartCheck starts,
            PartitionImage image,
            IsrRequirement required,
            long highWatermark,
            ReplicaLog log,
            long now) {
        this.logEnd = log.logEndOffset();
        this.durable = rules.durability().durableOffset(log);
        Invariants.check(
                highWatermark <= logEnd,
                "the high watermark must not exceed the log end offset",
                highWatermark,
                logEnd);
        this.rules = rules;
        this.isrEligibility = isrEligibility;
        this.starts = starts;
        this.leaderEpoch = image.leaderEpoch();
        this.partition = image;
        this.epochStart = logEnd;
        this.sinceNanos = now;
        this.highWatermark = highWatermark;
        this.required = required;
        updateFollowers(image, now);
        updateSufficiency();
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    /** Whether it has only just begun to lead a log with records. */
    boolean hasJustTakenOver(long now) {
        return epochStart > 0 && now - sinceNanos < TAKEOVER_NANOS;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    boolean hasNoPendingProposal() {
        return pending == null;
    }

    int partitionEpoch() {
        return partitionEpoch;
    }

    long highWatermark() {
        return highWatermark;
    }

    /** The first offset of this leader epoch; earlier records were written by previous leaders. */
    long epochStart() {
        return epochStart;
    }

    boolean hasMinIsr() {
        return sufficient;
    }

    private void updateSufficiency() {
        sufficient = !othersEligible && isSufficient(isr());
    }

    private boolean isSufficient(List<Integer> inSync) {
        return required.isMetBy(
                inSync, partition.replicationFactor(), isrEligibility::rackOf, partition.excusedRacks());
    }

    /**
     * Whether a time-based rule is active: a follower is behind or joining, or a rejected change must be retried. It
     * does not read the clock, because a backoff that expires between two ticks still needs the second one.
     */
    boolean needsTicks() {
        return highWatermark < logEnd || backingOff;
    }

    List<Integer> isr() {
        List<Integer> ids = new ArrayList<>();
        ids.add(rules.brokerId());
        for (FollowerState followerState : followers) {
            if (followerState.inIsr()) {
                ids.add(followerState.id());
            }
        }
        return ids;
    }

    /** Applies a newer image of the same leader epoch, or a changed requirement. */
    void applyImage(PartitionImage image, IsrRequirement newRequirement, long now) {
        Invariants.check(
                image.leaderEpoch() == leaderEpoch,
                "the partition image must have this leader's epoch",
                image.leaderEpoch(),
                leaderEpoch);
        partition = image;
        // The image may overtake the response, and must not cause another proposal.
        for (DeletedPrefix prefix : image.deletedPrefixes()) {
            recordedStart = Math.max(recordedStart, prefix.leaderEpoch() == leaderEpoch ? prefix.offset() : 0);
        }
        if (image.partitionEpoch() > partitionEpoch) {
            pending = null;
            updateFollowers(image, now);
        }
        required = newRequirement;
        updateSufficiency();
        reevaluate(now);
    }

    private void updateFollowers(PartitionImage image, long now) {
        Invariants.check(
                image.isr().contains(rules.brokerId()),
                "the ISR must contain its leader",
                rules.brokerId(),
                image.leader());
        List<FollowerState> kept = new ArrayList<>(image.replicas().size());
        for (int id : image.replicas()) {
            if (id == rules.brokerId()) {
                continue;
            }
            @Nullable FollowerState known = followerState(id);
            boolean in = image.isr().contains(id);
            if (known == null) {
                known = new FollowerState(id, in, in, logEnd, rules.lagMaxNanos(), now);
                known.resetJoinBackoff(now, rules);
            }
            known.inIsr(in);
            kept.add(known);
        }
        followers = List.copyOf(kept);
        othersEligible = !image.eligibleLeaderReplicas().isEmpty();
        partitionEpoch = image.partitionEpoch();
    }

    private @Nullable FollowerState followerState(int id) {
        for (FollowerState followerState : followers) {
            if (followerState.id() == id) {
                return followerState;
            }
        }
        return null;
    }

    void appended(long newEnd, long now) {
        Invariants.check(newEnd >= logEnd, "a leader's log never shrinks", logEnd, newEnd);
        for (FollowerState followerState : followers) {
            followerState.leaderAppended(logEnd, newEnd, rules.durability(), now);
        }
        logEnd = newEnd;
        advanceHighWatermark();
    }

    void stored(ReplicaLog log) {
        durable = Math.max(durable, rules.durability().durableOffset(log));
        advanceHighWatermark();
    }

    /**
     * Records whether a follower's log is a prefix of this one.
     *
     * @return whether the broker is a follower and not a previous incarnation
     */
    boolean onLogCompared(int id, long brokerEpoch, boolean prefix) {
        @Nullable FollowerState followerState = followerState(id);
        if (followerState == null || followerState.isStaleEpoch(brokerEpoch)) {
            return false;
        }
        if (prefix) {
            followerState.markLogMatches(brokerEpoch);
        } else {
            followerState.markDiverged(brokerEpoch);
        }
        return true;
    }

    /**
     * Records a follower's log end offset and fsynced offset. Ignored until its log has been checked for divergence,
     * and if it exceeds this log's end.
     */
    boolean progress(int id, long brokerEpoch, long end, long flushedOffset, long now) {
        @Nullable FollowerState followerState = followerState(id);
        if (followerState == null || !followerState.logMatches(brokerEpoch) || end > logEnd) {
            return false;
        }
        followerState.progress(end, flushedOffset, logEnd, rules.durability(), now);
        reevaluate(now);
        return true;
    }

    boolean followerLogStart(int id, long brokerEpoch, long offset) {
        @Nullable FollowerState followerState = followerState(id);
        if (followerState == null || followerState.isStaleEpoch(brokerEpoch)) {
            return false;
        }
        boolean keptOut = !followerState.inIsr() && starts.keepsDeleted(followerState.logStart());
        followerState.logStart(brokerEpoch, offset);
        return keptOut;
    }

    /**
     * @param ownStart the leader's log start offset
     */
    long lowWatermark(long ownStart) {
        long min = ownStart;
        for (FollowerState followerState : followers) {
            if (inMaximalIsr(followerState) || mayBeEligible(followerState)) {
                min = Math.min(min, followerState.logStart());
            }
        }
        return min;
    }

    void recordStart(long offset, long now) {
        requestedStart = Math.max(requestedStart, offset);
        reevaluate(now);
    }

    long recordedStart() {
        return recordedStart;
    }

    /** The response to an ISR change says whether there are eligible leader replicas, but only the image names them. */
    private boolean mayBeEligible(FollowerState followerState) {
        return othersEligible
                && (partition.partitionEpoch() < partitionEpoch
                        || partition.eligibleLeaderReplicas().contains(followerState.id()));
    }

    List<Integer> followersLacking(long from, long to) {
        return followers.stream()
                .filter(follower -> !follower.holds(from, to))
                .map(FollowerState::id)
                .toList();
    }

    boolean hasCompared(int id, long brokerEpoch) {
        @Nullable FollowerState followerState = followerState(id);
        return followerState != null && followerState.logMatches(brokerEpoch);
    }

    void followerCleanedTo(int id, long brokerEpoch, long offset) {
        @Nullable FollowerState followerState = followerState(id);
        if (followerState != null && !followerState.isStaleEpoch(brokerEpoch)) {
            followerState.cleanedTo(offset);
        }
    }

    long cleanedByAll(long ownCleanedTo) {
        long min = ownCleanedTo;
        for (FollowerState followerState : followers) {
            min = Math.min(min, followerState.cleanedTo());
        }
        return min;
    }

    int readReplica(long offset, IntPredicate candidates) {
        @Nullable FollowerState best = null;
        for (FollowerState followerState : followers) {
            if (followerState.inIsr()
                    && followerState.logStart() <= offset
                    && followerState.logEnd() >= offset
                    && (best == null || followerState.logEnd() > best.logEnd())
                    && candidates.test(followerState.id())) {
                best = followerState;
            }
        }
        return best == null ? -1 : best.id();
    }

    /** Called when time has passed or the brokers' ISR eligibility has changed. */
    void tick(long now) {
        reevaluate(now);
    }

    /** Handles the controller's response to the pending proposal. */
    void onAlterIsrResult(AlterIsrResult result, long now) {
        if (result instanceof AlterIsrResult.Accepted && result.proposal().leaderEpoch() == leaderEpoch) {
            recordedStart = Math.max(recordedStart, result.proposal().deletedBefore());
        }
        if (pending == null || !pending.equals(result.proposal())) {
            return;
        }
        switch (result) {
            case AlterIsrResult.Accepted accepted -> {
                pending = null;
                if (accepted.partitionEpoch() > partitionEpoch) {
                    for (FollowerState followerState : followers) {
                        followerState.inIsr(accepted.isr().contains(followerState.id()));
                    }
                    othersEligible = accepted.othersEligible();
                    partitionEpoch = accepted.partitionEpoch();
                    updateSufficiency();
                }
            }
            case AlterIsrResult.Rejected _ -> {
                pending = null;
                backingOff = true;
                backoffUntil = now + REJECTION_BACKOFF_NANOS;
            }
            // The partition has changed; the metadata that says how is on its way and clears the proposal.
            case AlterIsrResult.Superseded _ -> {}
        }
        reevaluate(now);
    }

    /** Returns the pending proposal once, when it must be sent. */
    @Nullable
    IsrProposal takeProposal() {
        if (!pendingUnsent) {
            return null;
        }
        pendingUnsent = false;
        return pending;
    }

    private void reevaluate(long now) {
        for (FollowerState followerState : followers) {
            considerJoining(followerState, now);
        }
        advanceHighWatermark();
        backingOff &= now - backoffUntil < 0;
        if (pending == null && !backingOff) {
            propose(now);
        }
    }

    /**
     * A follower that has reached the high watermark starts joining; the high watermark then waits briefly for its
     * fsync.
     */
    private void considerJoining(FollowerState followerState, long now) {
        if (followerState.inIsr()) {
            return;
        }
        if (followerState.hasJoinTimedOut(now, rules)) {
            followerState.stopJoining();
        } else if (!mayJoin(followerState, followerState.logEnd(), now)) {
            followerState.stopJoining();
        } else {
            followerState.join(now, rules);
        }
    }

    /** Its joining can complete a reassignment, which deletes replicas that have records that it has skipped. */
    private boolean wouldLoseRecords(FollowerState followerState) {
        return !partition.removingReplicas().isEmpty()
                && partition.addingReplicas().contains(followerState.id())
                && !starts.survivesBelow(followerState.logStart());
    }

    private boolean mayJoin(FollowerState followerState, long reached, long now) {
        return followerState.logEnd() != FollowerState.UNKNOWN
                && !isLagging(followerState, hasMinIsr() && mayBeDelayed(followerState), now)
                && !(hasMinIsr() && isrEligibility.demotions().ofReplica(partition, followerState.id()))
                && isrEligibility.mayJoin(followerState.id(), followerState.brokerEpoch())
                && reaches(reached)
                && !wouldLoseRecords(followerState);
    }

    private boolean mayBeDelayed(FollowerState followerState) {
        return isrEligibility.demotions().ofReplica(partition, followerState.id());
    }

    /** Whether the ISR is sufficient without this follower, and without the earlier ones that are not {@code staying}. */
    private boolean isDispensable(FollowerState follower, List<IsrProposal.Member> staying) {
        List<Integer> rest = isr();
        for (FollowerState other : followers.subList(0, followers.indexOf(follower) + 1)) {
            if (staying.stream().noneMatch(member -> member.brokerId() == other.id())) {
                rest.remove(Integer.valueOf(other.id()));
            }
        }
        return isSufficient(rest);
    }

    /** @param shortLimit whether this follower may be delayed, and the ISR is sufficient without it */
    private boolean isLagging(FollowerState followerState, boolean shortLimit, long now) {
        long lagMaxNanos = shortLimit ? Math.min(DEMOTED_LAG_MAX_NANOS, rules.lagMaxNanos()) : rules.lagMaxNanos();
        return followerState.isLagging(logEnd, rules.durability(), lagMaxNanos, now);
    }

    private boolean reaches(long offset) {
        return offset >= highWatermark && offset >= epochStart;
    }

    private void propose(long now) {
        List<IsrProposal.Member> members = new ArrayList<>(followers.size() + 1);
        members.add(new IsrProposal.Member(rules.brokerId(), -1));
        // Any proposal ends the recovery from an unclean election, and without followers there would never be one.
        boolean changes = followers.isEmpty() && partition.recovering() && partition.partitionEpoch() == partitionEpoch;
        for (FollowerState followerState : followers) {
            boolean inNewIsr = followerState.inIsr()
                    ? !isLagging(
                            followerState, mayBeDelayed(followerState) && isDispensable(followerState, members), now)
                    : mayJoin(followerState, followerState.durableOffset(rules.durability()), now)
                            && !starts.keepsDeleted(followerState.logStart());
            changes |= inNewIsr != followerState.inIsr();
            if (inNewIsr) {
                members.add(new IsrProposal.Member(followerState.id(), followerState.brokerEpoch()));
            }
        }
        long unrecordedStart = requestedStart > recordedStart ? requestedStart : 0;
        if (changes || unrecordedStart > 0) {
            pending = new IsrProposal(leaderEpoch, partitionEpoch, members, unrecordedStart);
            pendingUnsent = true;
        }
    }

    private boolean inMaximalIsr(FollowerState followerState) {
        return followerState.inIsr()
                || followerState.joining()
                || (pending != null && pending.contains(followerState.id()));
    }

    boolean waitsFor(int id) {
        @Nullable FollowerState followerState = followerState(id);
        return followerState != null && inMaximalIsr(followerState);
    }

    private void advanceHighWatermark() {
        if (!hasMinIsr()) {
            return;
        }
        long min = durable;
        for (FollowerState followerState : followers) {
            if (inMaximalIsr(followerState)) {
                min = Math.min(min, followerState.durableOffset(rules.durability()));
            }
        }
        if (min > highWatermark) {
            Invariants.check(min <= logEnd, "the high watermark must not exceed the log end offset", min, logEnd);
            highWatermark = min;
        }
    }
}
