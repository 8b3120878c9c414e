package io.odradek.broker.replica.rules;

import io.odradek.controller.image.PartitionImage;
import io.odradek.log.io.Invariants;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader's rules for one partition in one leader epoch. Pure.
 *
 * <p>The high watermark is the least of what the maximal in-sync set has: the committed set and
 * whoever a pending change would add, for the controller may already have added them. It stands
 * still while the committed set is smaller than {@code min.insync.replicas} (KIP-966), so that a
 * replica that left the set then is still known to hold everything committed.
 */
final class LeaderReplica {
    /** After a refusal the controller's metadata or ours is behind; asking at once is no use. */
    private static final long REJECTION_BACKOFF_NANOS = 200_000_000;

    private final ReplicationPolicy rules;
    private final int leaderEpoch;
    private final long epochStart;
    private final IsrEligibility isrEligibility;

    private List<FollowerState> followers = List.of();
    private int isrSize;
    private int partitionEpoch;
    private int minIsr;
    private long logEnd;
    private long flushed;
    private long highWatermark;
    private @Nullable IsrProposal pending;
    private boolean pendingUnsent;
    private boolean backingOff;
    private long backoffUntil;

    LeaderReplica(
            ReplicationPolicy rules,
            IsrEligibility isrEligibility,
            PartitionImage image,
            int minIsr,
            long highWatermark,
            ReplicaLog log,
            long now) {
        this.logEnd = log.logEndOffset();
        this.flushed = log.flushedOffset();
        Invariants.check(highWatermark <= logEnd, "watermark above log", highWatermark, logEnd);
        this.rules = rules;
        this.isrEligibility = isrEligibility;
        this.leaderEpoch = image.leaderEpoch();
        this.epochStart = logEnd;
        this.highWatermark = highWatermark;
        updateFollowers(image, minIsr, now);
    }

    int leaderEpoch() {
        return leaderEpoch;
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

    /** Where this epoch's records begin; below it the log is what earlier leaders left. */
    long epochStart() {
        return epochStart;
    }

    int minIsr() {
        return minIsr;
    }

    boolean hasMinIsr() {
        return isrSize >= minIsr;
    }

    /**
     * Whether time matters: a follower is behind, joins, or a refused change is to be retried. It asks no clock, for a
     * pause that runs out between two ticks still needs the second.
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

    /** A newer image of the same leader epoch, or a changed {@code min.insync.replicas}. */
    void applyImage(PartitionImage image, int newMinIsr, long now) {
        Invariants.check(
                image.leaderEpoch() == leaderEpoch,
                "an image of another leader epoch",
                image.leaderEpoch(),
                leaderEpoch);
        if (image.partitionEpoch() > partitionEpoch) {
            pending = null;
            updateFollowers(image, newMinIsr, now);
        } else {
            minIsr = Math.min(newMinIsr, followers.size() + 1);
        }
        reevaluate(now);
    }

    private void updateFollowers(PartitionImage image, int newMinIsr, long now) {
        Invariants.check(
                image.isr().contains(rules.brokerId()),
                "the in-sync set has its leader, broker",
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
        isrSize = image.isr().size();
        partitionEpoch = image.partitionEpoch();
        minIsr = Math.min(newMinIsr, followers.size() + 1);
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

    void flushed(long offset) {
        flushed = Math.max(flushed, offset);
        advanceHighWatermark();
    }

    /**
     * A follower's log was compared with this one and is a prefix of it, or is not.
     *
     * @return whether it is a follower and not a process that a newer one has replaced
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
     * A follower's log reaches {@code end}, its disk {@code flushedOffset}: believed once its log was
     * compared with this one, and only below this one's end.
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

    void followerLogStart(int id, long brokerEpoch, long offset) {
        @Nullable FollowerState followerState = followerState(id);
        if (followerState != null && !followerState.isStaleEpoch(brokerEpoch)) {
            followerState.logStart(brokerEpoch, offset);
        }
    }

    /**
     * @param ownStart where the leader's own log starts
     */
    long lowWatermark(long ownStart) {
        long min = ownStart;
        for (FollowerState followerState : followers) {
            if (followerState.inIsr()) {
                min = Math.min(min, followerState.logStart());
            }
        }
        return min;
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

    /** Time passed, or who may join changed. */
    void tick(long now) {
        reevaluate(now);
    }

    /** The controller's answer to the pending proposal. */
    void onAlterIsrResult(AlterIsrResult result, long now) {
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
                    isrSize = accepted.isr().size();
                    partitionEpoch = accepted.partitionEpoch();
                }
            }
            case AlterIsrResult.Rejected _ -> {
                pending = null;
                backingOff = true;
                backoffUntil = now + REJECTION_BACKOFF_NANOS;
            }
            // The partition has moved on; the image that says how is under way and settles it.
            case AlterIsrResult.Superseded _ -> {}
        }
        reevaluate(now);
    }

    /** The proposal to send now, once. */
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

    /** A follower at the watermark is let in; the watermark waits a moment for its disk. */
    private void considerJoining(FollowerState followerState, long now) {
        if (followerState.inIsr()) {
            return;
        }
        if (followerState.hasJoinTimedOut(now, rules)) {
            followerState.stopJoining();
        } else if (!mayJoin(followerState, now) || !reaches(followerState.logEnd())) {
            followerState.stopJoining();
        } else {
            followerState.join(now, rules);
        }
    }

    private boolean mayJoin(FollowerState followerState, long now) {
        return followerState.logEnd() != FollowerState.UNKNOWN
                && !followerState.isLagging(logEnd, rules, now)
                && !(hasMinIsr() && isrEligibility.isDemoted(followerState.id()))
                && isrEligibility.mayJoin(followerState.id(), followerState.brokerEpoch());
    }

    private boolean reaches(long offset) {
        return offset >= highWatermark && offset >= epochStart;
    }

    private void propose(long now) {
        List<IsrProposal.Member> members = new ArrayList<>(followers.size() + 1);
        members.add(new IsrProposal.Member(rules.brokerId(), -1));
        boolean changes = false;
        for (FollowerState followerState : followers) {
            boolean inNewIsr = followerState.inIsr()
                    ? !followerState.isLagging(logEnd, rules, now)
                    : mayJoin(followerState, now) && reaches(followerState.durableOffset(rules.durability()));
            changes |= inNewIsr != followerState.inIsr();
            if (inNewIsr) {
                members.add(new IsrProposal.Member(followerState.id(), followerState.brokerEpoch()));
            }
        }
        if (changes) {
            pending = new IsrProposal(leaderEpoch, partitionEpoch, members);
            pendingUnsent = true;
        }
    }

    private boolean inMaximalIsr(FollowerState followerState) {
        return followerState.inIsr() || followerState.joining() || (pending != null && pending.contains(followerState.id()));
    }

    boolean waitsFor(int id) {
        @Nullable FollowerState followerState = followerState(id);
        return followerState != null && inMaximalIsr(followerState);
    }

    private void advanceHighWatermark() {
        if (!hasMinIsr()) {
            return;
        }
        long min = rules.durability().durableOffset(logEnd, flushed);
        for (FollowerState followerState : followers) {
            if (inMaximalIsr(followerState)) {
                min = Math.min(min, followerState.durableOffset(rules.durability()));
            }
        }
        if (min > highWatermark) {
            Invariants.check(min <= logEnd, "watermark above log", min, logEnd);
            highWatermark = min;
        }
    }
}
