package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.io.SimulatedCrash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compaction never changes the outcome of a transaction. */
final class CompactedTransactionsTest {

    private static ScriptedLog abortInsideAnOpenTransaction(long diskSeed) throws IOException {
        var log = new ScriptedLog(DeliveryRules.IMMEDIATE, diskSeed);
        log.put("a=1");
        log.put("a=2");
        log.putInTransaction(1, "x=committed");
        log.putInTransaction(2, "y=aborted");
        log.end(2, false);
        log.roll();
        return log;
    }

    @Test
    void aMarkerInTheActiveSegmentDecidesItsTransaction() throws IOException {
        var log = abortInsideAnOpenTransaction(1);
        log.end(1, true);
        assertTrue(log.clean(100));
        assertEquals(List.of("a=2", "x=committed"), log.committed());
        assertEquals(5, log.log().cleanedTo());
        assertFalse(log.clean(100));
    }

    @Test
    void theCleanerWaitsUntilTheMarkerIsFlushed() throws IOException {
        var log = abortInsideAnOpenTransaction(1);
        log.replica.flush();
        log.end(1, true);
        assertTrue(log.cleanUnflushed(100));
        assertTrue(log.cleanUnflushed(100), "finds that it must wait");
        assertFalse(log.cleanUnflushed(100));
        assertEquals(List.of("a=2", "x=committed"), log.committed());
        assertTrue(log.clean(100));
        assertEquals(5, log.log().cleanedTo());
    }

    @Test
    void abortedRecordsBeyondAFullKeyMapStayHiddenWheneverThePowerFails() throws IOException {
        boolean crashed = true;
        for (int operation = 1; crashed; operation++) {
            var log = abortInsideAnOpenTransaction(operation);
            log.end(1, true);
            log.replica.restartCleanly(log.nowMs);
            log.replica.crashSoon(operation);
            try {
                crashed = !log.clean(1);
                log.replica.crashSoon(-1);
            } catch (SimulatedCrash crash) {
                log.replica.cutPower(log.nowMs);
            }
            assertEquals("x=committed", log.committed().getLast(), "operation " + operation);
        }
    }

    @Test
    void anIndexThatAnOlderCleanerDeletedIsRebuilt() throws IOException {
        for (boolean cleanShutdown : List.of(true, false)) {
            var log = abortInsideAnOpenTransaction(1);
            log.end(1, true);
            log.replica.restartCleanly(log.nowMs);
            assertTrue(log.clean(1));
            for (Path file : log.replica.disk.files()) {
                if (file.toString().matches(".*[.](txnindex|checksums|gaps)")) {
                    log.replica.disk.delete(file);
                }
            }
            if (cleanShutdown) {
                log.replica.restartCleanly(log.nowMs);
            } else {
                log.replica.kill(log.nowMs);
            }
            assertEquals(List.of("a=2", "x=committed"), log.committed());
        }
    }

    @Test
    void recoveryFromAnOldSnapshotFindsTheMarkerOfItsOpenTransaction() throws IOException {
        var log = new ScriptedLog();
        log.putInTransaction(1, "x=aborted");
        log.roll();
        log.replica.restartCleanly(log.nowMs);
        log.end(1, false);
        log.rollAndClean();
        log.rollAndClean();
        log.replica.kill(log.nowMs);
        assertEquals(-1, log.log().firstUnstableOffset());
    }

    @Test
    void aFollowerThatChangesLeadersNeedsNoRemovedMarker() throws IOException {
        var first = new ScriptedLog();
        first.putInTransaction(1, "x=1");
        first.end(1, true);
        first.rollAndClean();
        first.put("x=2");
        var second = new ScriptedLog();
        second.fetch(first, 100);
        second.log().allowRemovalBelow(first.log().cleanedTo());
        second.rollAndClean();
        second.rollAndClean();
        assertEquals(0, second.markers());
        var follower = new ScriptedLog();
        follower.fetch(first, 1);
        follower.fetch(second, 100);
        assertEquals(List.of("x=1", "x=2"), follower.committed());
    }

    @Test
    void tombstonesAndMarkersStayUntilNoReplicaNeedsThem() throws IOException {
        var log = new ScriptedLog();
        log.log().allowRemovalBelow(0);
        log.put("a=1");
        log.put("a");
        log.putInTransaction(1, "x=aborted");
        log.end(1, false);
        log.rollAndClean();
        log.rollAndClean();
        assertEquals(List.of("a"), log.committed());
        assertEquals(1, log.markers());
        assertFalse(log.clean(100));
        log.log().allowRemovalBelow(4);
        assertTrue(log.clean(100));
        assertEquals(List.of(), log.committed());
        assertEquals(0, log.markers());
        assertFalse(log.clean(100));
    }

    @Test
    void aTombstoneExpiresAlsoWhereTheKeyMapFilledInsideItsBatch() throws IOException {
        var log = new ScriptedLog();
        log.put("a", "b=1");
        log.roll();
        assertTrue(log.clean(1));
        log.rollAndClean();
        log.rollAndClean();
        assertEquals(List.of("b=1"), log.committed());
    }

    @Test
    void theMarkerThatBumpedAnEpochStaysWhileLaterBatchesMayBeTruncated() throws IOException {
        var leader = new ScriptedLog();
        leader.putInTransaction(1, "x=aborted");
        leader.log().appendMarker(1, (short) 1, new TransactionMarker(false, 1), 0, leader.nowMs);
        leader.rollAndClean();
        leader.roll();
        leader.append(
                new BatchBuilder().producer(1, (short) 1, 0).transactional().add(leader.nowMs, null, null));
        assertTrue(leader.clean(100));
        leader.replica.truncateTo(4);
        var follower = new ScriptedLog();
        follower.fetch(leader, 100);
        assertEquals(1, follower.log().producers().getFirst().epoch());
    }

    @Test
    void segmentsThatRetentionLeavesOfAGroupAreStillCompacted() throws IOException {
        var merging = new CleanRules(0, 0, Long.MAX_VALUE, 100, 1 << 20, 1000);
        for (int steps = 0; steps < 15; steps++) {
            var log = new ScriptedLog();
            log.put("old=1");
            log.roll();
            log.put("a=1");
            log.put("a=2");
            log.putInTransaction(1, "x=aborted");
            log.end(1, false);
            log.roll();
            log.replica.flush();
            var plan = (CleanPlan.Clean) log.log().planCleaning(merging, 7, log.nowMs);
            log.replica.cleaning = log.log().beginCleaning(plan, merging, new OffsetMap(1000, 1, 10), log.nowMs);
            log.replica.clean(steps);
            log.log().advanceLogStart(1, log.nowMs).run();
            log.replica.clean(Integer.MAX_VALUE);
            assertEquals(List.of("a=2"), log.committed(), "after step " + steps);
        }
    }

    @Test
    void removingTombstonesDoesNotCommitTheBatchAtTheLogStart() throws IOException {
        var log = new ScriptedLog();
        log.log().allowRemovalBelow(0);
        log.put("a");
        log.rollAndClean();
        log.rollAndClean();
        log.putInTransaction(1, "x=aborted", "y=aborted");
        log.roll();
        log.log().advanceLogStart(4, log.nowMs).run();
        log.log().allowRemovalBelow(4);
        assertTrue(log.clean(100));
        log.end(1, false);
        assertEquals(List.of(), log.committed());
    }
}
