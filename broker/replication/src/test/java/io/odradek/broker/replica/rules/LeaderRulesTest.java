package io.odradek.broker.replica.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.Demotions;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.Demotion;
import io.odradek.wire.control.HealthVerdict;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeaderRulesTest {
    private static final long SECOND = 1_000_000_000;
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final SimLog log = new SimLog();
    private final Set<Integer> fenced = new HashSet<>();
    private long now = 100 * SECOND;
    private int partitionEpoch;
    private boolean leaseLost;
    private Demotions demotions = Demotions.NONE;
    private PartitionReplica leader = replica(Durability.SYNC);

    private PartitionReplica replica(Durability durability) {
        return new PartitionReplica(
                new ReplicationPolicy(1, durability, 30 * SECOND, SECOND, false),
                new IsrEligibility() {
                    @Override
                    public boolean mayJoin(int id, long epoch) {
                        return !fenced.contains(id);
                    }

                    @Override
                    public boolean hasLease() {
                        return !leaseLost;
                    }

                    @Override
                    public String rackOf(int id) {
                        return id < 3 ? "a" : "b";
                    }

                    @Override
                    public Demotions demotions() {
                        return demotions;
                    }
                },
                log,
                0);
    }

    private void lead(List<Integer> isr, int minIsr) {
        leader.apply(PartitionImages.of(ALL, isr, 1, 5, ++partitionEpoch), IsrRequirement.ofReplicas(minIsr), now);
    }

    private void append(int records) {
        for (int i = 0; i < records; i++) {
            log.append(5, i);
        }
        leader.logChanged(now);
    }

    private void flush() {
        log.flushedTo(log.logEndOffset());
        leader.logChanged(now);
    }

    /** A follower's first fetch in this epoch, which checks for divergence. */
    private FetchValidation fetch(int follower, long offset, long flushed) {
        int last = offset == 0 ? -1 : 5;
        return leader.followerFetch(follower, follower, 5, last, offset, flushed, now);
    }

    private boolean progress(int follower, long end, long flushed) {
        return leader.followerProgress(follower, follower, 5, end, flushed, now);
    }

    private static List<Integer> members(@Nullable IsrProposal proposal) {
        return Objects.requireNonNull(proposal, "no proposal").members().stream()
                .map(IsrProposal.Member::brokerId)
                .toList();
    }

    private void accept(IsrProposal proposal) {
        leader.onAlterIsrResult(new AlterIsrResult.Accepted(proposal, members(proposal), ++partitionEpoch, false), now);
    }

    @Test
    void anIsrInTooFewRacksCommitsNothing() {
        var twoRacks = new IsrRequirement(2, 2);
        leader.apply(PartitionImages.of(ALL, List.of(1, 2), 1, 5, ++partitionEpoch), twoRacks, now);
        append(3);
        flush();
        fetch(2, 3, 3);
        assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, leader.checkAppend(true));
        assertEquals(0, leader.highWatermark());

        fetch(3, 3, 3);
        accept(Objects.requireNonNull(leader.takeProposal()));
        assertEquals(ErrorCode.NONE, leader.checkAppend(true));
        assertEquals(3, leader.highWatermark());
    }

    @Test
    void aLeaderWithAnOutdatedConfigCommitsNothingThatAnEligibleReplicaLacks() {
        lead(ALL, 1);
        append(3);
        flush();
        fetch(2, 3, 3);
        now += 31 * SECOND;
        leader.tick(now);
        IsrProposal shrink = Objects.requireNonNull(leader.takeProposal());
        leader.onAlterIsrResult(new AlterIsrResult.Accepted(shrink, List.of(1, 2), ++partitionEpoch, true), now);
        assertEquals(0, leader.highWatermark());

        lead(List.of(1, 2), 1);
        assertEquals(3, leader.highWatermark());
    }

    @Test
    void highWatermarkWaitsForEveryInSyncReplicasFsync() {
        lead(ALL, 1);
        append(10);
        fetch(2, 0, 0);
        fetch(3, 0, 0);
        progress(2, 10, 10);
        progress(3, 10, 4);
        assertEquals(0, leader.highWatermark(), "the leader has not fsynced yet");
        flush();
        assertEquals(4, leader.highWatermark());
        progress(3, 10, 10);
        assertEquals(10, leader.highWatermark());
    }

    @Test
    void pageCacheDurabilityDoesNotWaitForFsync() {
        leader = replica(Durability.PAGE_CACHE);
        lead(ALL, 1);
        append(10);
        fetch(2, 0, -1);
        fetch(3, 0, -1);
        progress(2, 10, -1);
        progress(3, 7, -1);
        assertEquals(7, leader.highWatermark());
    }

    @Test
    void pageCacheDurabilityDoesNotCountWhatAFirstFetchReportsAsUnwritten() {
        leader = replica(Durability.PAGE_CACHE);
        lead(ALL, 1);
        append(10);
        fetch(2, 10, 4);
        fetch(3, 10, 10);
        assertEquals(4, leader.highWatermark());
        progress(2, 10, 10);
        assertEquals(10, leader.highWatermark());
    }

    @Test
    void highWatermarkDoesNotAdvanceBelowMinIsr() {
        lead(List.of(1, 2), 2);
        append(3);
        flush();
        fetch(2, 0, 0);
        progress(2, 3, 3);
        assertEquals(3, leader.highWatermark());
        lead(List.of(1), 2);
        assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, leader.checkAppend(true));
        assertEquals(ErrorCode.NONE, leader.checkAppend(false));
        append(2);
        flush();
        assertEquals(3, leader.highWatermark());
        assertFalse(leader.hasMinIsr());
    }

    @Test
    void minIsrIsCappedAtTheReplicaCount() {
        lead(ALL, 9);
        assertEquals(ErrorCode.NONE, leader.checkAppend(true));
    }

    @Test
    void followerThatAFaultMayDelayIsRemovedAsSoonAsItHoldsUpAWrite() {
        demotions = new Demotions(
                HealthVerdict.newBuilder().putDemoted(3, Demotion.SLOW_DISK).build());
        lead(ALL, 1);
        fetch(2, 0, 0);
        fetch(3, 0, 0);
        append(5);
        now += SECOND;
        leader.tick(now);
        assertEquals(List.of(1, 2), members(leader.takeProposal()));
    }

    @Test
    void followerThatLagsTooLongIsProposedForRemoval() {
        lead(ALL, 1);
        fetch(2, 0, 0);
        fetch(3, 0, 0);
        append(5);
        flush();
        progress(2, 5, 5);
        now += 29 * SECOND;
        leader.tick(now);
        assertNull(leader.takeProposal());
        now += 2 * SECOND;
        leader.tick(now);
        IsrProposal proposal = leader.takeProposal();
        assertEquals(List.of(1, 2), members(proposal));
        assertEquals(0, leader.highWatermark(), "a pending shrink commits nothing");
        accept(Objects.requireNonNull(proposal));
        assertEquals(5, leader.highWatermark());
    }

    @Test
    void followerWhoseFsyncHangsIsRemovedToo() {
        lead(ALL, 1);
        fetch(2, 0, 0);
        fetch(3, 0, 0);
        append(5);
        flush();
        progress(2, 5, 5);
        for (int i = 0; i < 32; i++) {
            now += SECOND;
            progress(3, 5, 0);
        }
        assertEquals(List.of(1, 2), members(leader.takeProposal()));
    }

    @Test
    void idleFollowerIsNotLaggingWhenRecordsResume() {
        lead(ALL, 1);
        fetch(2, 0, 0);
        fetch(3, 0, 0);
        now += 3600 * SECOND;
        append(1);
        leader.tick(now);
        assertNull(leader.takeProposal());
    }

    @Test
    void aFollowerThatAlwaysLagsALittleStays() {
        lead(ALL, 1);
        fetch(2, 0, 0);
        fetch(3, 0, 0);
        for (int i = 0; i < 60; i++) {
            append(10);
            flush();
            now += SECOND;
            progress(2, log.logEndOffset(), log.logEndOffset());
            progress(3, log.logEndOffset() - 10, log.logEndOffset() - 10);
            assertNull(leader.takeProposal());
        }
    }

    @Test
    void followerJoinsOnceItHasFsyncedUpToTheHighWatermark() {
        lead(List.of(1, 2), 1);
        append(5);
        flush();
        fetch(2, 0, 0);
        progress(2, 5, 5);
        fetch(3, 0, 0);
        assertNull(leader.takeProposal());
        progress(3, 5, 2);
        assertNull(leader.takeProposal(), "it has not fsynced all committed records");
        progress(3, 5, 5);
        IsrProposal proposal = leader.takeProposal();
        assertEquals(ALL, members(proposal));
        append(1);
        flush();
        progress(2, 6, 6);
        assertEquals(5, leader.highWatermark(), "the joining follower may already be in the ISR");
        progress(3, 6, 6);
        assertEquals(6, leader.highWatermark());
        accept(Objects.requireNonNull(proposal));
        assertEquals(ALL, leader.isr());
    }

    @Test
    void noFollowerJoinsWithRecordsWhoseDeletionWasConfirmed() {
        lead(List.of(1), 1);
        append(5);
        flush();
        log.deleteBefore(2);
        assertEquals(2, leader.lowWatermark());
        fetch(3, 5, 5);
        assertNull(leader.takeProposal());

        leader.followerLogStart(3, 3, 5, 2);
        leader.tick(now);
        assertEquals(List.of(1, 3), members(leader.takeProposal()));
        log.deleteBefore(4);
        assertEquals(2, leader.lowWatermark(), "the joining follower may already be in the ISR");
    }

    @Test
    void aFollowerThatHasJustLeftTheIsrMayBeEligibleAndHoldsBackADeletion() {
        lead(ALL, 3);
        append(3);
        flush();
        fetch(2, 3, 3);
        now += 31 * SECOND;
        leader.tick(now);
        IsrProposal shrink = Objects.requireNonNull(leader.takeProposal());
        leader.onAlterIsrResult(new AlterIsrResult.Accepted(shrink, List.of(1, 2), ++partitionEpoch, true), now);
        log.deleteBefore(2);
        leader.followerLogStart(2, 2, 5, 2);
        assertEquals(0, leader.lowWatermark());

        lead(List.of(1, 2), 2);
        assertEquals(2, leader.lowWatermark());
    }

    @Test
    void highWatermarkWaitsOnlyBrieflyForAJoiningFollowersFsync() {
        lead(List.of(1, 2), 1);
        fetch(2, 0, 0);
        append(2);
        flush();
        progress(2, 2, 2);
        fetch(3, 0, 0);
        append(3);
        flush();
        progress(3, 5, 1);
        progress(2, 5, 5);
        assertEquals(2, leader.highWatermark());
        now += 2 * SECOND;
        leader.tick(now);
        assertEquals(5, leader.highWatermark());
    }

    @Test
    void fencedFollowerCannotJoin() {
        lead(List.of(1, 2), 1);
        fenced.add(3);
        fetch(3, 0, 0);
        assertNull(leader.takeProposal());
        fenced.clear();
        leader.tick(now);
        assertEquals(ALL, members(leader.takeProposal()));
    }

    @Test
    void rejectedProposalIsRetriedAfterABackoff() {
        lead(List.of(1, 2), 1);
        fetch(3, 0, 0);
        IsrProposal proposal = Objects.requireNonNull(leader.takeProposal());
        leader.onAlterIsrResult(new AlterIsrResult.Rejected(proposal), now);
        assertNull(leader.takeProposal());
        leader.tick(now + SECOND / 10);
        assertNull(leader.takeProposal());
        now += SECOND;
        assertTrue(leader.needsTicks(), "the backoff has expired, but no tick has run since");
        leader.tick(now);
        assertNotNull(leader.takeProposal());
        assertFalse(leader.needsTicks());
    }

    @Test
    void newerImageClearsASupersededProposal() {
        lead(List.of(1, 2), 1);
        fetch(3, 0, 0);
        IsrProposal proposal = Objects.requireNonNull(leader.takeProposal());
        leader.onAlterIsrResult(new AlterIsrResult.Superseded(proposal), now);
        assertNull(leader.takeProposal());
        lead(ALL, 1);
        assertEquals(ALL, leader.isr());
    }

    @Test
    void progressOfAPreviousIncarnationIsIgnored() {
        lead(ALL, 1);
        append(5);
        flush();
        leader.followerFetch(2, 20, 5, -1, 0, 0, now);
        leader.followerFetch(2, 21, 5, -1, 0, 0, now);
        fetch(3, 0, 0);
        progress(3, 5, 5);
        assertFalse(leader.followerProgress(2, 20, 5, 5, 5, now));
        assertEquals(0, leader.highWatermark());
        assertTrue(leader.followerProgress(2, 21, 5, 5, 5, now));
        assertEquals(5, leader.highWatermark());
    }

    @Test
    void progressCountsOnlyAfterTheDivergenceCheck() {
        lead(ALL, 1);
        append(5);
        flush();
        assertFalse(progress(2, 5, 5));
        // Its last record has an epoch that this leader never had.
        FetchValidation verdict = leader.followerFetch(2, 2, 5, 4, 5, 5, now);
        assertEquals(new FetchValidation.Diverging(new EpochEnd(4, 0)), verdict);
        assertFalse(progress(2, 5, 5));
    }

    @Test
    void requestLeaderEpochIsValidated() {
        lead(ALL, 1);
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, leader.checkLeader(4));
        assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, leader.checkLeader(6));
        assertEquals(ErrorCode.NONE, leader.checkLeader(5));
        assertEquals(ErrorCode.NONE, leader.checkLeader(-1));
        leader.apply(PartitionImages.of(ALL, ALL, 2, 6, ++partitionEpoch), IsrRequirement.ofReplicas(1), now);
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, leader.checkLeader(-1));
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, leader.checkLeader(5));
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, leader.checkAppend(false));
    }

    @Test
    void newLeadersWatermarkIsCurrentOnceItsFollowersReachItsEpochStart() {
        append(3);
        flush();
        lead(ALL, 1);
        assertFalse(leader.watermarkIsCurrent());
        fetch(2, 3, 3);
        fetch(3, 3, 3);
        assertTrue(leader.watermarkIsCurrent());
        assertEquals(3, leader.highWatermark());
    }

    @Test
    void followerTruncatesWhereItsEpochsDivergeFromTheLeaders() {
        PartitionReplica follower = replica(Durability.SYNC);
        log.append(1, 0);
        log.append(1, 1);
        log.append(3, 2);
        log.append(3, 3);
        follower.apply(PartitionImages.of(ALL, ALL, 2, 6, 1), IsrRequirement.ofReplicas(1), now);
        assertEquals(1, follower.truncationTarget(new EpochEnd(1, 1)));
        assertEquals(2, follower.truncationTarget(new EpochEnd(1, 9)));
        assertEquals(2, follower.truncationTarget(new EpochEnd(2, 9)));
        assertEquals(3, follower.truncationTarget(new EpochEnd(3, 3)));
        assertEquals(0, follower.truncationTarget(new EpochEnd(0, 5)));
        assertTrue(follower.updateLeaderWatermark(6, 4));
        log.truncateTo(1);
        assertEquals(3, follower.onTruncated(), "three committed records are lost");
        assertEquals(1, follower.highWatermark());
    }

    @Test
    void preferredReadReplicaIsTheMostCaughtUpInSyncFollower() {
        append(10);
        flush();
        lead(List.of(1, 2), 1);
        fetch(2, 6, 6);
        fetch(3, 9, 9);
        assertEquals(2, leader.readReplica(6, _ -> true), "3 is not in sync");
        assertEquals(-1, leader.readReplica(7, _ -> true), "2 does not have it yet");
        lead(ALL, 1);
        assertEquals(3, leader.readReplica(6, _ -> true));
        assertEquals(2, leader.readReplica(6, id -> id == 2));
        leader.followerLogStart(2, 2, 5, 4);
        assertEquals(-1, leader.readReplica(3, id -> id == 2), "2 has deleted that offset");
    }

    @Test
    void leaderWithoutALeaseDoesNotReturnOffsetOutOfRange() {
        lead(ALL, 1);
        var outOfRange = new FetchValidation.Rejected(ErrorCode.OFFSET_OUT_OF_RANGE);
        assertEquals(outOfRange, leader.consumerFetch(-1, -1, log.logEndOffset() + 1, false));
        leaseLost = true;
        assertEquals(
                new FetchValidation.Rejected(ErrorCode.NOT_LEADER_OR_FOLLOWER),
                leader.consumerFetch(-1, -1, log.logEndOffset() + 1, false));
        assertEquals(outOfRange, leader.consumerFetch(-1, -1, -1, false));
        assertEquals(
                new FetchValidation.Granted(log.logEndOffset(), log.logEndOffset()),
                leader.consumerFetch(-1, -1, log.logEndOffset(), false));
    }

    @Test
    void followerServesConsumersUpToItsHighWatermark() {
        for (int i = 0; i < 5; i++) {
            log.append(5, i);
        }
        PartitionReplica follower = replica(Durability.SYNC);
        follower.apply(PartitionImages.of(ALL, ALL, 2, 6, 1), IsrRequirement.ofReplicas(1), now);
        follower.updateLeaderWatermark(6, 3);
        assertEquals(new FetchValidation.Granted(1, 3), follower.consumerFetch(6, -1, 1, true));
        assertEquals(new FetchValidation.Granted(4, 4), follower.consumerFetch(-1, -1, 4, true));
        assertEquals(
                new FetchValidation.Rejected(ErrorCode.NOT_LEADER_OR_FOLLOWER),
                follower.consumerFetch(6, -1, 1, false));
        assertEquals(
                new FetchValidation.Rejected(ErrorCode.FENCED_LEADER_EPOCH), follower.consumerFetch(5, -1, 1, true));
        assertEquals(
                new FetchValidation.Rejected(ErrorCode.NOT_LEADER_OR_FOLLOWER),
                follower.consumerFetch(6, -1, 6, true),
                "the leader may have it");
        follower.apply(PartitionImages.of(ALL, ALL, -1, 7, 2), IsrRequirement.ofReplicas(1), now);
        assertEquals(
                new FetchValidation.Rejected(ErrorCode.NOT_LEADER_OR_FOLLOWER),
                follower.consumerFetch(7, -1, 1, true),
                "without a leader, the committed records may change");
    }
}
