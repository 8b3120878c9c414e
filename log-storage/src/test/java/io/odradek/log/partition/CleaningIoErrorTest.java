package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.io.FlakyDisk;
import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.log.io.SimDisk;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fails each disk operation of a compaction in turn. The log must match its model, after recovery if it has become
 * unusable, and release every file exactly once.
 */
@VirtualTime
final class CleaningIoErrorTest {
    private static final String VALUE = "x".repeat(700);

    /** With few keys every copy replaces its segments; with many, a copy changes nothing and is discarded. */
    @ParameterizedTest
    @EnumSource
    void anIoErrorNeitherLosesRecordsNorLeaksFiles(Errno error) {
        for (int keys : new int[] {4, 1000}) {
            int skip = 0;
            try {
                while (compact(keys, error, skip, 1) && compact(keys, error, skip, 5)) {
                    skip++;
                }
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError("%s after %d calls, with %d keys".formatted(error, skip, keys), e);
            }
            assertTrue(skip > 3, "only " + skip + " calls");
        }
    }

    @Test
    void aCopyOfDeletedSegmentsIsDiscardedOnAFullDisk() throws IOException {
        for (int steps = 1; steps < 20; steps++) {
            SimDisk disk = new SimDisk(new SplittableRandom(1));
            var model = new CompactedLogModel(disk, Path.of("/data"));
            model.open();
            for (int i = 0; i < 30; i++) {
                model.put("k" + i % 3, i + VALUE);
            }
            model.flush(true);
            PartitionLog log = model.log();
            var plan = (CleanPlan.Clean) log.planCleaning(CompactedLogModel.RULES, model.end(), Long.MAX_VALUE / 2);
            Cleaning cleaning =
                    log.beginCleaning(plan, CompactedLogModel.RULES, new OffsetMap(4096, 0.9, Long.MAX_VALUE), 0);
            run(cleaning, steps);

            log.deferWrites(new ManualWrites());
            model.put("k0", VALUE.repeat(3));
            var _ = log.advanceLogStart(model.end() - 1, 0);
            disk.capacity(disk.usedBytes());
            run(cleaning, Integer.MAX_VALUE);

            assertEquals(
                    List.of(),
                    disk.files().stream()
                            .filter(file -> file.toString().matches(".*\\.(cleaned|swap)"))
                            .toList(),
                    "after step " + steps);
        }
    }

    private static void run(Cleaning cleaning, int steps) throws LogException {
        for (int i = 0; i < steps; i++) {
            CleaningStep step = cleaning.next();
            if (step == null) {
                return;
            }
            step.run();
            cleaning.done(step);
        }
    }

    /** Returns false if the compaction ended before the error. */
    private static boolean compact(int keys, Errno error, int skip, int count) throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(skip));
        var flaky = new FlakyDisk(disk);
        CompactedLogModel log = new CompactedLogModel(flaky, Path.of("/data"));
        log.open();
        for (int i = 0; i < 30; i++) {
            log.put("k" + i % keys, i + VALUE);
        }
        log.flush(true);
        flaky.fail(error, skip, count);
        boolean usable = true;
        try {
            var _ = log.clean(CompactedLogModel.RULES, 10_000);
        } catch (LogException e) {
            usable = e.isTransient();
        }
        flaky.heal();
        if (!usable) {
            log.log().close(false);
            assertEquals(Map.of(), disk.openFilesByName());
            log.open();
        }
        log.check();
        log.put("k0", VALUE);
        var _ = log.clean(CompactedLogModel.RULES, 10_000);
        log.check();
        log.log().close(false);
        assertEquals(Map.of(), disk.openFilesByName());
        disk.crash();
        log.open();
        log.recovered();
        return flaky.failures() > 0;
    }
}
