package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.partition.Retention;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Retention and compaction count from the time at which a record is due. */
final class DelayedRecordsTest {

    private static final Retention RETENTION = new Retention(100, -1);

    private static void expectKeptUntil(ScriptedLog log, long timeMs) throws IOException {
        long end = log.log().logEndOffset();
        assertEquals(0, log.log().retentionStartOffset(RETENTION, end, timeMs));
        assertEquals(end, log.log().retentionStartOffset(RETENTION, end, timeMs + 1));
    }

    @Test
    void retentionAddsTheDelayOfTheTopic() throws IOException {
        var log = new ScriptedLog(new DeliveryRules(5000, 0), 1);
        log.put("a=1");
        expectKeptUntil(log, 15_100);
    }

    @Test
    void theSizeLimitSparesRecordsUntilConsumersHaveHadAMinute() throws IOException {
        var log = new ScriptedLog(new DeliveryRules(5000, 0), 1);
        log.put("a=1");
        var nothing = new Retention(-1, 0);
        assertEquals(0, log.log().retentionStartOffset(nothing, 1, 74_999));
        assertEquals(1, log.log().retentionStartOffset(nothing, 1, 75_000));
    }

    @Test
    void theLargestDelayDoesNotOverflow() throws IOException {
        var log = new ScriptedLog(new DeliveryRules(Long.MAX_VALUE, Long.MAX_VALUE), 1);
        log.put("a=1");
        log.roll();
        assertEquals(0, log.log().retentionStartOffset(RETENTION, 2, 1L << 50));
        assertFalse(log.clean(100));
    }

    @Test
    void retentionCountsFromTheHeaderUpToTheMaximum() throws IOException {
        var log = new ScriptedLog(new DeliveryRules(0, 9000), 1);
        log.putDueAt(15_000, "a", "1");
        expectKeptUntil(log, 15_100);
        log.putDueAt(Long.MAX_VALUE, "a", "2");
        expectKeptUntil(log, 19_100);
        log.replica.truncateTo(1);
        expectKeptUntil(log, 15_100);
    }

    @Test
    void theSizeLimitWaitsForAHeaderUpToTheMaximumIfThereAreShareGroups() throws IOException {
        var log = new ScriptedLog(new DeliveryRules(0, 9000), 1);
        var nothing = new Retention(-1, 0);
        log.putDueAt(0, "a", "1");
        assertEquals(1, log.log().retentionStartOffset(nothing, 1, 10_000), "it was never withheld");
        log.putDueAt(15_000, "b", "1");
        assertEquals(0, log.log().retentionStartOffset(nothing, 2, 74_999));
        assertEquals(2, log.log().retentionStartOffset(nothing, 2, 75_000));
        assertEquals(2, log.log().retentionStartOffset(nothing, 2, 10_000, false));
        log.putDueAt(Long.MAX_VALUE, "b", "2");
        assertEquals(0, log.log().retentionStartOffset(nothing, 3, 78_999));
        assertEquals(3, log.log().retentionStartOffset(nothing, 3, 79_000));
    }

    @Test
    void onlyAThoroughScanFindsALoneHeaderAfterTheFirstChunk() throws IOException {
        var log = new ScriptedLog(new DeliveryRules(0, 9000), 1);
        for (int i = 0; i < 4; i++) {
            log.put("a=" + "x".repeat(600_000));
        }
        log.putDueAt(15_000, "b", "1");
        assertEquals(5, log.log().retentionStartOffset(RETENTION, 5, 11_000, false));
        expectKeptUntil(log, 15_100);
    }

    @Test
    void aValueIsReplacedOnlyWhenItsSuccessorIsDue() throws IOException {
        for (DeliveryRules rules : List.of(new DeliveryRules(5000, 0), new DeliveryRules(0, 9000))) {
            var log = new ScriptedLog(rules, 1);
            log.put("a=1");
            log.nowMs = 20_000;
            log.putDueAt(25_000, "a", "2");
            log.rollAndClean();
            assertEquals(List.of("a=1", "a=2"), log.committed());
            assertEquals(new CleanPlan.NotYet(25_000), log.log().planCleaning(ScriptedLog.RULES, 3, log.nowMs));
            log.nowMs = 25_000;
            assertTrue(log.clean(100));
            assertEquals(List.of("a=2"), log.committed());
        }
    }
}
