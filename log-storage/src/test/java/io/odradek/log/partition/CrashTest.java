package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.testing.Effort;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Simulates a power loss at every disk operation, and checks that no flushed record is lost. */
@VirtualTime
final class CrashTest {

    /** The minimum size: each part of the ring is one block. */
    static final int JOURNAL_BYTES = 64 << 10;

    interface Script {
        void run(CrashWorkload w) throws IOException;
    }

    static void journaledScript(CrashWorkload w) throws IOException {
        w.open();
        w.appendOneByOne(1, 10); // takes a ticket
        w.runMaintenance();
        w.appendOneByOne(5, 400);
        w.sweep();
        w.append(1, 10, 7);
        w.flush(false, true);
        w.truncate(4);
        w.newEpoch();
        w.appendOneByOne(3, 500); // different bytes at the same positions
        w.append(1, 100, 7);
        w.truncateDuringFlush(6);
        w.appendOneByOne(4, 100);
        w.append(1, 4000, 7); // rolls: the end of the previous segment is durable only in the journal
        w.append(1, 10, 7);
        w.truncate(w.logEnd() - 1);
        w.newEpoch();
        w.appendOneByOne(4, 100);
        w.advanceStart(w.logEnd() - 1);
        w.flush(true, true);
        w.kill();
        w.appendOneByOne(1, 10);
        for (int i = 0; i < 12; i++) { // a full lap of the ring
            w.runMaintenance();
            w.appendOneByOne(4, 1800);
        }
        w.appendOneByOne(2, 10);
        w.sweep();
        w.appendOneByOne(2, 10);
        w.kill();
        w.runMaintenance();
        w.restartAt(0);
        w.appendOneByOne(3, 10);
        w.release();
        w.appendOneByOne(1, 10);
        w.closeCleanlyAndReopen();
    }

    static void script(CrashWorkload w) throws IOException {
        w.open();
        w.append(2, 10, -1);
        w.append(1, 40, 7);
        w.flush(false, false);
        w.append(3, 700, 7);
        w.append(1, 10, 8);
        w.flush(true, true);
        for (int i = 0; i < 8; i++) {
            w.append(2, 400, 8); // rolls
        }
        w.flush(false, true);
        w.newEpoch();
        w.append(1, 1300, 7);
        w.flush(true, false);
        w.append(1, 1300, 7);
        w.truncate(15);
        w.newEpoch();
        for (int i = 0; i < 8; i++) {
            w.append(1, 1200, 7); // rolls below the recovery point that was saved
        }
        w.flush(false, false);
        w.closeCleanlyAndReopen();
        w.append(1, 10, 8);
        w.flush(false, false);
        w.append(1, 900, 8);
        w.kill();
        w.append(1, 900, 8);
        w.advanceStart(16);
        w.flush(true, false);
        w.restartAt(100);
        w.newEpoch();
        w.append(2, 500, 7);
        w.flush(false, false);
        w.append(1, 10, 7);
        w.release();
        w.restartAt(3);
        w.append(1, 10, 7);
        w.flush(true, false);
        w.closeCleanlyAndReopen();
    }

    @Test
    void everyFlushedRecordSurvivesACrashAtEveryOperation() throws IOException {
        var _ = crashAtEveryOperation(CrashTest::script, 0);
    }

    @Test
    void everyJournaledRecordSurvivesACrashAtEveryOperation() throws IOException {
        int journaled = crashAtEveryOperation(CrashTest::journaledScript, JOURNAL_BYTES);
        assertTrue(journaled > 2 * 16, () -> "only " + journaled + " flushes went to the journal");
    }

    @Test
    void everyFlushedRecordSurvivesACrashAtEveryOperationWithRecoveryMarks() throws IOException {
        var _ = crashAtEveryOperation(
                w -> {
                    w.useRecoveryMarks();
                    script(w);
                },
                0);
    }

    /** No sweep and no roll writes the tail buffer, so the journal must, before it overwrites the entries. */
    @Test
    void recordsSurviveALapOfTheJournalWithinOneSegment() throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(0));
        var w = new CrashWorkload(disk, new SplittableRandom(0), JOURNAL_BYTES);
        w.segmentBytes(1 << 20);
        w.open();
        for (int i = 0; i < 60; i++) {
            w.runMaintenance();
            w.appendOneByOne(1, 1800);
        }
        assertTrue(w.journaled() * 1800 > JOURNAL_BYTES, w.journaled() + " flushes went to the journal");
        disk.crash();
        w.recoverAndCheck();
    }

    /** Returns how many flushes go to the journal in a run without a crash. */
    private static int crashAtEveryOperation(Script script, int journalBytes) throws IOException {
        SimDisk whole = new SimDisk(new SplittableRandom(0));
        var undisturbed = new CrashWorkload(whole, new SplittableRandom(0), journalBytes);
        script.run(undisturbed);
        assertEquals(
                journalBytes > 0, undisturbed.startedWrites() > 5, undisturbed.startedWrites() + " started writes");
        long operations = whole.operations();
        assertTrue(operations > 300, () -> "only " + operations + " operations");
        // With less effort, successive operations take turns with the 4 seeds, which differ in what follows the crash.
        int seeds = Effort.scale(4);
        for (long n = 3; n <= operations; n++) {
            for (int i = 0; i < seeds; i++) {
                crashAt(script, journalBytes, n, Math.floorMod(n + i, Math.max(4, seeds)));
            }
        }
        return undisturbed.journaled();
    }

    private static void crashAt(Script script, int journalBytes, long n, int seed) throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(n * 31 + seed));
        CrashWorkload w = new CrashWorkload(disk, new SplittableRandom(seed), journalBytes);
        disk.crashAtOperation(n);
        try {
            try {
                script.run(w);
            } catch (SimulatedCrash crash) {
                disk.crash();
                // Half of the time the power fails again while the log recovers.
                if (seed % 2 == 0) {
                    recoverWithCrash(w, disk, 1 + (n * 7 + seed) % 40);
                } else {
                    w.recoverAndCheck();
                }
                w.checkDuplicate(8);
                w.flush(true, true);
                w.closeCleanlyAndReopen();
            }
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError("crash at operation " + n + ", seed " + seed, e);
        }
    }

    private static void recoverWithCrash(CrashWorkload w, SimDisk disk, long after) throws IOException {
        disk.crashAtOperation(disk.operations() + after);
        try {
            w.open();
        } catch (SimulatedCrash again) {
            disk.crash();
        }
        disk.crashAtOperation(-1);
        w.recoverAndCheck();
    }

    /** Its later segments may reach the disk before anything was flushed. */
    @Test
    void aNewLogKeepsItsBeginningOrNothing() throws IOException {
        for (int seed = 0; seed < 40; seed++) {
            SimDisk disk = new SimDisk(new SplittableRandom(seed));
            CrashWorkload w = new CrashWorkload(disk, new SplittableRandom(seed));
            w.open();
            for (int i = 0; i < 8; i++) {
                w.append(1, 900, -1); // rolls
            }
            disk.crash();
            w.recoverAndCheck();
            w.restartAt(100);
            for (int i = 0; i < 8; i++) {
                w.append(1, 900, -1);
            }
            disk.crash();
            w.recoverAndCheck();
        }
    }

    /** Replay one: {@code ./test log-storage CrashTest -Dodradek.seed=SEED}. */
    @Test
    void everyFlushedRecordSurvivesRandomWorkAndRandomCrashes() throws IOException {
        for (long seed : Seeds.stream(500).toArray()) {
            randomRun(seed);
        }
    }

    /**
     * The process is killed after a truncation, and the power fails while the next one recovers. A snapshot that the
     * truncation deleted may reappear, and must not vouch for half-written indexes.
     */
    @Test
    void aSnapshotDeletedByATruncationIsNotTrusted() throws IOException {
        for (int n = 1; n < 60; n++) {
            for (int seed = 0; seed < 20; seed++) {
                SimDisk disk = new SimDisk(new SplittableRandom(seed));
                CrashWorkload w = new CrashWorkload(disk, new SplittableRandom(seed));
                w.open();
                for (int i = 0; i < 9; i++) {
                    w.append(1, 1300, 7); // rolls
                }
                w.flush(true, false);
                w.restartAt(0);
                for (int i = 0; i < 9; i++) {
                    w.append(1, 1300, 7); // rolls below the recovery point: without snapshots
                }
                w.append(3, 10, 7);
                w.flush(true, false);
                w.truncate(9);
                disk.crashAtOperation(disk.operations() + n);
                try {
                    w.kill();
                } catch (SimulatedCrash crash) {
                    // as planned
                }
                disk.crash();
                try {
                    w.recoverAndCheck();
                } catch (AssertionError e) {
                    throw new AssertionError("crash at operation " + n + ", seed " + seed, e);
                }
            }
        }
    }

    private static void randomRun(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        SimDisk disk = new SimDisk(random.split());
        CrashWorkload w = new CrashWorkload(disk, random.split(), random.nextInt(3) == 0 ? 0 : JOURNAL_BYTES);
        if (seed % 2 == 0) {
            w.useRecoveryMarks();
        }
        try {
            randomRun(w, disk, random);
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "replay with ./test log-storage CrashTest -Dodradek.seed=" + seed + " after\n" + w.trace(), e);
        }
    }

    private static void randomRun(CrashWorkload w, SimDisk disk, SplittableRandom random) throws IOException {
        w.open();
        for (int crash = 0; crash < 5; crash++) {
            disk.crashAtOperation(disk.operations() + 1 + random.nextInt(250));
            try {
                for (int step = 0; step < 200; step++) {
                    w.randomStep();
                }
            } catch (SimulatedCrash e) {
                // as planned
            }
            disk.crash();
            w.recoverAndCheck();
        }
        w.closeCleanlyAndReopen();
    }
}
