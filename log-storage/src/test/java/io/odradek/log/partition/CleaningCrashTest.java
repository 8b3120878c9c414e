package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.Compression;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.testing.Effort;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Simulates a power loss at every operation of a compaction, and checks that every key keeps its latest value. */
@VirtualTime
final class CleaningCrashTest {

    private static final Path ROOT = Path.of("/data");
    private static final String LONG = "x".repeat(700);

    private static void script(CompactedLogModel log) throws IOException {
        log.open();
        for (int i = 0; i < 30; i++) {
            if (i % 11 == 10) {
                log.newEpoch();
            }
            log.append(
                    i % 9 == 4 ? Compression.LZ4 : Compression.NONE,
                    i % 3 == 0 ? 7 : -1,
                    false,
                    "a" + i % 4,
                    i % 7 == 6 ? "-" : i + LONG,
                    "b" + i % 5,
                    i + LONG.substring(400));
        }
        log.flush(true);
        log.cleanAll();
        log.saveCleaned();
        for (int i = 0; i < 14; i++) {
            log.append(Compression.NONE, 8, true, "a" + i % 4, i + LONG);
        }
        log.endTransaction(8, false);
        log.newEpoch();
        for (int i = 0; i < 9; i++) {
            log.put("b" + i % 5, i + LONG);
        }
        log.flush(false);
        log.nowMs += 5000;
        log.cleanAll();
        log.put("end", "1");
        log.flush(true);
        log.check();
    }

    @Test
    void everyLastValueSurvivesACrashAtEveryOperation() throws IOException {
        SimDisk whole = new SimDisk(new SplittableRandom(0));
        script(new CompactedLogModel(whole, ROOT));
        long operations = whole.operations();
        assertTrue(operations > 200, () -> "only " + operations + " operations");
        // With less effort, successive operations take turns with the 6 seeds, which differ in what follows the crash.
        int seeds = Effort.scale(6);
        for (long n = 3; n <= operations; n++) {
            for (int i = 0; i < seeds; i++) {
                crashAt(n, Math.floorMod(n + i, Math.max(6, seeds)));
            }
        }
    }

    private static void crashAt(long n, int seed) throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(n * 31 + seed));
        CompactedLogModel log = new CompactedLogModel(disk, ROOT);
        disk.crashAtOperation(n);
        try {
            try {
                script(log);
            } catch (SimulatedCrash crash) {
                disk.crash();
                if (seed % 2 == 0) { // and again while it recovers
                    disk.crashAtOperation(disk.operations() + 1 + (n * 7 + seed) % 40);
                    try {
                        log.open(seed % 3 != 0);
                    } catch (SimulatedCrash again) {
                        assertTrue(disk.isDown());
                    }
                    if (disk.isDown()) { // A crash in the last operation may come too late to interrupt it.
                        disk.crash();
                    }
                    disk.crashAtOperation(-1);
                }
                log.open(seed % 3 != 0);
                log.recovered();
                for (long producer : log.openTransactions()) {
                    log.endTransaction(producer, true);
                }
                for (int i = 0; i < 12; i++) {
                    log.put("b" + i % 5, i + LONG);
                }
                log.flush(true);
                log.cleanAll();
                log.check();
                log.closeAndReopen(true);
            }
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError("crash at operation " + n + ", seed " + seed, e);
        }
    }

    /** Replay one: {@code ./test log-storage CleaningCrashTest -Dodradek.seed=SEED}. */
    @Test
    void everyLastValueSurvivesRandomWorkAndRandomCrashes() throws IOException {
        for (long seed : Seeds.stream(200).toArray()) {
            try {
                randomRun(new SplittableRandom(seed));
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError("replay with ./test log-storage CleaningCrashTest -Dodradek.seed=" + seed, e);
            }
        }
    }

    private static void randomRun(SplittableRandom random) throws IOException {
        SimDisk disk = new SimDisk(random.split());
        CompactionWorkload work = new CompactionWorkload(disk, ROOT, random.split());
        work.log().open();
        for (int crash = 0; crash < 4; crash++) {
            disk.crashAtOperation(disk.operations() + 1 + random.nextInt(400));
            try {
                for (int step = 0; step < 200; step++) {
                    work.step();
                }
            } catch (SimulatedCrash e) {
                // as planned
            }
            disk.crash();
            work.log().open(random.nextInt(3) != 0);
            work.log().recovered();
            work.learnTransactions();
        }
    }
}
