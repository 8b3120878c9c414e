package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.SimDisk;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalOverlap;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class JournalOverlapTest {
    private static final long MS = 1_000_000;
    private static final int PERIOD = 16;

    private final JournalOverlap overlap = new Journal(new SimDisk(new SplittableRandom(1)), Path.of("/")).overlap();

    private void write(int count, long nanos, boolean concurrent) {
        for (int i = 0; i < count; i++) {
            overlap.onWritten(nanos, concurrent);
        }
    }

    @Test
    void aFastDeviceOnABusyMachineGetsOneWriteAtATime() {
        write(PERIOD - 1, 5 * MS, false);
        write(1, MS / 5, false);
        assertFalse(overlap.isEnabled());
    }

    @Test
    void writesOverlapWhileTheDeviceIsSlow() {
        write(PERIOD, 2 * MS, false);
        assertEquals(MS / 2, overlap.spacingNanos());
        write(10 * PERIOD, 2 * MS, true);
        assertTrue(overlap.isEnabled());
        write(PERIOD, MS / 5, true);
        assertFalse(overlap.isEnabled());
    }

    @Test
    void aDeviceThatQueuesWritesIsTriedAgainOnlyRarely() {
        write(PERIOD, 8 * MS, false);
        write(PERIOD, 16 * MS, true);
        write(100 * PERIOD, 8 * MS, false);
        assertFalse(overlap.isEnabled());
        write(100 * PERIOD, 8 * MS, false);
        assertTrue(overlap.isEnabled());
    }
}
