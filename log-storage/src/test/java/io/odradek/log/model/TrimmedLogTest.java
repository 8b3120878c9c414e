package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.TimestampedOffset;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Logs from which DeleteRecords or compaction has removed records. */
final class TrimmedLogTest {

    @Test
    void aFollowerCopiesALogThatStartsInsideABatch() throws IOException {
        var leader = new ScriptedLog();
        leader.put("a=0", "b=1", "c=2", "d=3", "e=4");
        leader.log().advanceLogStart(3, leader.nowMs).run();
        var follower = new ScriptedLog();
        follower.log().truncateFullyAndStartAt(3);
        follower.replica.disk.capacity(0);
        assertThrows(LogException.class, () -> follower.fetch(leader, 1));
        assertEquals(3, follower.log().logEndOffset());
        follower.replica.disk.capacity(Long.MAX_VALUE);
        follower.fetch(leader, 1);
        assertEquals(List.of("d=3", "e=4"), follower.committed());
        follower.replica.flush();
        follower.replica.cutPower(follower.nowMs);
        assertEquals(List.of("d=3", "e=4"), follower.committed());
    }

    @Test
    void theLargestTimestampIsNotThatOfADeletedRecord() throws IOException {
        var log = new ScriptedLog();
        log.append(new BatchBuilder().add(90, null, null).add(10, null, null).add(20, null, null));
        log.log().advanceLogStart(1, log.nowMs).run();
        assertEquals(Optional.of(new TimestampedOffset(2, 20, 0)), log.log().maxTimestamp());
    }

    @Test
    void aGapBeforeTheLastBatchIsNoCorruption() throws IOException {
        var leader = new ScriptedLog();
        leader.put("a=1");
        leader.put("a=2");
        leader.rollAndClean();
        var follower = new ScriptedLog();
        follower.fetch(leader, 1);
        leader.replica.truncateTo(2);
        for (ScriptedLog log : List.of(leader, follower)) {
            log.replica.kill(log.nowMs); // Fails if recovery reports damage.
            assertEquals(List.of("a=2"), log.committed());
        }
    }

    @Test
    void aFollowerKeepsAStartInsideABatchWheneverThePowerFails() throws IOException {
        var leader = new ScriptedLog();
        leader.put("a=0", "b=1");
        for (int operation = 1; operation < 60; operation++) {
            var follower = new ScriptedLog(DeliveryRules.IMMEDIATE, operation);
            follower.log().truncateFullyAndStartAt(1);
            follower.replica.flush();
            follower.replica.crashSoon(operation);
            try {
                follower.fetch(leader, 1);
            } catch (SimulatedCrash expected) {
                // The power fails now at the latest.
            }
            follower.replica.cutPower(follower.nowMs);
            assertEquals(1, follower.log().logStartOffset());
        }
    }

    @Test
    void anEpochWithoutRecordsDoesNotBlockOlderBatches() throws IOException {
        var leader = new ScriptedLog();
        leader.put("a=1");
        leader.put("b=2");
        var follower = new ScriptedLog();
        follower.log().assignEpochStart(5, 0);
        follower.log().appendAsFollower(LogReaders.bytes((LogSlice) leader.log().read(0, 1000, 2, true)), 0);
        assertEquals(List.of("a=1", "b=2"), follower.committed());
    }

    @Test
    void theSnapshotOfADeletedSegmentReopensNoTransaction() throws IOException {
        var log = new ScriptedLog();
        log.putInTransaction(1, "x=1");
        log.roll();
        log.end(1, true);
        log.roll();
        log.replica.flush();
        // A power cut during retention: the snapshot at offset 1 is left, and the one at offset 3 was never synced.
        for (Path file : log.replica.disk.files()) {
            if (file.toString().matches(".*([01].log|3.snapshot|replica.state)")) {
                log.replica.disk.delete(file);
            }
        }
        log.replica.kill(log.nowMs);
        assertEquals(-1, log.log().firstUnstableOffset());
    }

    @Test
    void emptyingALogKeepsItsStartWheneverThePowerFails() throws IOException {
        for (int run = 0; run < 600; run++) {
            var log = new ScriptedLog(DeliveryRules.IMMEDIATE, run);
            log.put("a=1");
            log.log().advanceLogStart(1, log.nowMs).run();
            log.replica.flush();
            log.replica.crashSoon(1 + run / 20);
            try {
                log.log().truncateFullyAndStartAt(1 + run % 2);
            } catch (SimulatedCrash expected) {
                // The power fails now at the latest.
            }
            log.replica.cutPower(log.nowMs); // Fails if recovery reports damage.
            assertTrue(log.log().logStartOffset() >= 1);
        }
    }
}
