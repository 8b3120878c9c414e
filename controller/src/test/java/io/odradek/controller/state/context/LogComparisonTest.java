package io.odradek.controller.state.context;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;
import static io.odradek.log.partition.LogCondition.COMPLETE;
import static io.odradek.log.partition.LogCondition.CORRUPT;
import static io.odradek.log.partition.LogCondition.INCOMPLETE;
import static io.odradek.log.partition.LogCondition.SUSPECT;
import static io.odradek.log.partition.LogCondition.TORN;
import static io.odradek.log.partition.LogCondition.UNREADABLE;
import static io.odradek.log.partition.LogCondition.UNVERIFIED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.log.partition.LogCondition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LogComparisonTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final Map<Integer, ReplicaReport> reports = new TreeMap<>();

    private void report(int id, LogCondition condition, long end) {
        report(id, condition, 0, 0, Map.of(1, end));
    }

    private void report(int id, LogCondition condition, long committed, long missing, Map<Integer, Long> epochEnds) {
        long end = epochEnds.values().stream().max(Long::compare).orElse(0L);
        reports.put(
                id, new ReplicaReport(new UUID(1, 1), 0, 9, condition, end, committed, missing, epochEnds, false, 0));
    }

    private LogComparison now(List<Integer> candidates) {
        return new LogComparison(ALL, candidates, reports, Set.of(), false);
    }

    private LogComparison later(List<Integer> candidates) {
        return new LogComparison(ALL, candidates, reports, Set.of(), true);
    }

    @Test
    void onlyAnUndamagedReplicaWithTheSameRecordsStartsInSync() {
        report(1, UNVERIFIED, 10);
        report(2, LogCondition.TORN, 10);
        report(3, LogCondition.SUSPECT, 10);
        assertEquals(List.of(1, 2), now(ALL).inSyncWith(1));

        report(2, UNVERIFIED, 0, 0, Map.of(0, 10L));
        reports.put(3, new ReplicaReport(new UUID(1, 1), 0, 9, UNVERIFIED, 10, 0, 0, Map.of(1, 10L), false, 4));
        assertEquals(List.of(1), now(ALL).inSyncWith(1));
    }

    private void reportStart(int id, LogCondition condition, long start, int lastEpoch) {
        reports.put(
                id,
                new ReplicaReport(new UUID(1, 1), 0, 9, condition, 10, 10, 0, Map.of(lastEpoch, 10L), false, start));
    }

    private List<DeletedPrefix> missedByTheFirst(int uncleanLeaderEpoch, long firstOffset) {
        List<Integer> none = List.of();
        var partition = new PartitionImage(
                0,
                ALL,
                none,
                List.of(3),
                none,
                none,
                none,
                -1,
                9,
                9,
                false,
                List.of(),
                uncleanLeaderEpoch,
                0,
                List.of(),
                List.of(),
                firstOffset,
                firstOffset);
        return now(List.of(3)).deletionsMissedBy(1, partition);
    }

    @Test
    void theWinnerTakesOverTheLogStartsOfIntactReplicasOfItsHistory() {
        reportStart(1, UNVERIFIED, 2, 4);
        reportStart(2, UNVERIFIED, 6, 4);
        reportStart(3, UNVERIFIED, 2, 4);
        assertEquals(List.of(new DeletedPrefix(6, 4)), missedByTheFirst(0, 0));
        assertEquals(List.of(), missedByTheFirst(5, 0), "its offsets may have been used again");
        assertEquals(List.of(), missedByTheFirst(0, 6), "it was created there");

        reportStart(2, LogCondition.SUSPECT, 6, 4);
        assertEquals(List.of(), missedByTheFirst(0, 0), "it may have lost its first segment");
    }

    @Test
    void aDeposedLeadersTailDoesNotExtendACandidateWhoseRecordsWereDeleted() {
        reports.put(3, new ReplicaReport(new UUID(1, 1), 0, 9, UNVERIFIED, 164, 164, 0, Map.of(), false, 164));
        report(1, COMPLETE, 100);
        report(2, UNVERIFIED, 163, 0, Map.of(7, 165L));
        assertEquals(3, now(List.of(3)).cleanLeader());
        assertEquals(2, now(List.of(2, 3)).cleanLeader(), "a candidate has not diverged");

        report(2, UNVERIFIED, 165, 0, Map.of(8, 166L));
        assertEquals(2, now(List.of(3)).cleanLeader(), "its later records are committed");
    }

    @Test
    void aDeposedLeadersTailDoesNotExtendADamagedCandidateWhoseRecordsWereDeleted() {
        reports.put(3, new ReplicaReport(new UUID(1, 1), 0, 9, INCOMPLETE, 164, 164, 0, Map.of(), false, 164));
        report(1, COMPLETE, 100);
        report(2, UNVERIFIED, 163, 0, Map.of(7, 170L));
        assertEquals(3, now(List.of(3)).bestRemainingLeader());

        reports.put(3, new ReplicaReport(new UUID(1, 1), 0, 9, INCOMPLETE, 164, 168, 0, Map.of(), false, 164));
        assertEquals(2, now(List.of(3)).bestRemainingLeader(), "it may have the last copy of committed records");
    }

    @Test
    void aDeposedLeaderDoesNotHideAReplicaThatContinuesAnEmptiedLog() {
        reports.put(3, new ReplicaReport(new UUID(1, 1), 0, 9, UNVERIFIED, 164, 164, 0, Map.of(), false, 164));
        report(1, UNVERIFIED, 166, 0, Map.of(6, 166L));
        report(2, UNVERIFIED, 163, 0, Map.of(7, 170L));
        assertEquals(1, now(List.of(3)).cleanLeader());
    }

    @Test
    void aCandidateThatWasEmptiedAndLacksCommittedRecordsIsStillExtended() {
        reports.put(3, new ReplicaReport(new UUID(1, 1), 0, 9, UNVERIFIED, 164, 165, 0, Map.of(), false, 164));
        report(1, COMPLETE, 100);
        report(2, UNVERIFIED, 163, 0, Map.of(8, 165L));
        assertEquals(2, now(List.of(3)).cleanLeader());
    }

    @Test
    void aCompleteCandidateLeadsAtOnceAndAnotherCompleteReplicaDoesNot() {
        report(2, COMPLETE, 10);
        assertEquals(2, now(ALL).cleanLeader());
        assertEquals(NO_LEADER, later(List.of(1)).cleanLeader());
    }

    @Test
    void afterACrashTheLongestLogLeadsOnceAllHaveReportedOrTheWaitIsOver() {
        report(1, UNVERIFIED, 10);
        report(2, TORN, 12);
        assertEquals(NO_LEADER, now(ALL).cleanLeader());
        assertEquals(2, later(ALL).cleanLeader());
        report(3, SUSPECT, 13);
        assertEquals(3, now(ALL).cleanLeader());
    }

    @Test
    void oneTornLogNeedsASecondCandidateAndSuspectOnesNeedAll() {
        report(1, TORN, 10);
        report(2, SUSPECT, 10);
        assertEquals(NO_LEADER, later(ALL).cleanLeader());
        assertEquals(1, later(List.of(1, 2)).cleanLeader());
        assertEquals(
                1, new LogComparison(ALL, ALL, reports, Set.of(3), true).cleanLeader(), "3 is back with a new disk");
        report(2, TORN, 10);
        assertEquals(1, later(ALL).cleanLeader());
    }

    @Test
    void aNonCandidateLeadsOnlyIfItContainsTheCandidatesLog() {
        report(1, UNVERIFIED, 10);
        report(2, COMPLETE, 5, 0, Map.of(1, 5L, 2, 20L));
        assertEquals(1, later(List.of(1)).cleanLeader());
        report(2, COMPLETE, 5, 0, Map.of(1, 10L, 2, 20L));
        assertEquals(2, later(List.of(1)).cleanLeader());
    }

    @Test
    void aLogBelowAnotherCandidatesHighWatermarkIsNoCleanLeader() {
        report(1, UNVERIFIED, 10);
        report(2, UNREADABLE, 11, 0, Map.of());
        assertEquals(NO_LEADER, later(ALL).cleanLeader());
    }

    @Test
    void whenAllCandidatesAreDamagedTheReplicaWithAllThatIsLeftLeads() {
        report(1, INCOMPLETE, 4);
        report(2, CORRUPT, 10, 3, Map.of(1, 10L));
        assertEquals(NO_LEADER, later(List.of(1, 2)).bestRemainingLeader(), "replica 3 may have more");
        report(3, COMPLETE, 8);
        assertEquals(
                NO_LEADER,
                later(List.of(1, 2)).bestRemainingLeader(),
                "2 and 3 each have records that the other lacks");
        report(3, COMPLETE, 10);
        assertEquals(3, now(List.of(1, 2)).bestRemainingLeader());
    }

    @Test
    void theSameHoleInEveryReplicaDoesNotKeepThePartitionOffline() {
        ALL.forEach(id -> report(id, CORRUPT, 10, 3, Map.of(1, 10L)));
        assertEquals(NO_LEADER, later(ALL).cleanLeader());
        assertEquals(1, now(ALL).bestRemainingLeader());
    }
}
