package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.SimDisk;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalLimit;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class JournalLimitTest {
    private static final long MS = 1_000_000;
    private static final int MEDIUM = 64 << 10;
    private static final int FLUSHES = 100_000;

    private final JournalLimit limit = new Journal(new SimDisk(new SplittableRandom(1)), Path.of("/")).limit();
    private long nowNanos = -5_000 * MS;

    /** Returns the share of the flushes that went to their segments. */
    private double run(int bytes, long journalNanos, long segmentNanos, long pauseNanos) {
        int direct = 0;
        for (int i = 0; i < FLUSHES; i++) {
            boolean toSegment = bytes > limit.bytes();
            long start = nowNanos + pauseNanos;
            nowNanos = start + (toSegment ? segmentNanos : journalNanos);
            limit.onFlushed(bytes, JournalLimit.affected(bytes), start, nowNanos);
            direct += toSegment ? 1 : 0;
        }
        return (double) direct / FLUSHES;
    }

    @Test
    void aDeviceThatIsShortOfBandwidthGetsEachByteOnceUntilThatChanges() {
        double direct = run(MEDIUM, 5 * MS, 3 * MS, 0);
        assertTrue(direct > 0.95 && direct < 1, "direct: " + direct);
        assertTrue(run(MEDIUM, MS, 3 * MS, 50 * MS) < 0.005);
    }

    @Test
    void aDeviceThatIsShortOfOperationsIsTriedOnlyRarely() {
        double direct = run(MEDIUM, 8 * MS, 24 * MS, 0);
        assertTrue(direct > 0 && direct < 0.03, "direct: " + direct);
    }

    @Test
    void aSmallAdvantageIsNotWorthTheLatency() {
        assertTrue(run(MEDIUM, 21 * MS, 20 * MS, 0) < 0.03);
    }

    @Test
    void nothingIsTriedOnADeviceWithTimeToSpare() {
        assertEquals(0, run(MEDIUM, 5 * MS, 3 * MS, MS));
    }

    @Test
    void nothingIsTriedIfTheLimitAffectsNoFlush() {
        int before = limit.bytes();
        for (int i = 0; i < FLUSHES; i++, nowNanos += MS) {
            limit.onFlushed(1 << 20, JournalLimit.affected(1 << 20), nowNanos, nowNanos + MS);
            assertEquals(before, limit.bytes());
        }
    }
}
