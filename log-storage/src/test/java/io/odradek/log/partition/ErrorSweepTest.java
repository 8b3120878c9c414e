package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.FlakyDisk;
import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.log.io.SimDisk;
import io.odradek.testing.Effort;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fails each file system call of a script in turn, once and for a while. The log must then go on working, or have closed
 * itself and recover; either way it must match the model, also after a later power loss.
 */
@VirtualTime
final class ErrorSweepTest {
    /** Lasts into the next operations, and into recovery. */
    private static final int A_WHILE = 12;

    /** With less effort, only every nth call fails. */
    private static final int STRIDE = Math.max(1, 10 / Effort.scale(10));

    @ParameterizedTest
    @EnumSource
    void aLogSurvivesAnErrorInAnyCall(Errno error) throws IOException {
        sweep(error, CrashTest::script, 0);
    }

    @ParameterizedTest
    @EnumSource
    void aLogWithAJournalAndRecoveryMarksSurvivesAnErrorInAnyCall(Errno error) throws IOException {
        sweep(
                error,
                w -> {
                    w.useRecoveryMarks();
                    CrashTest.journaledScript(w);
                },
                CrashTest.JOURNAL_BYTES);
    }

    private static void sweep(Errno error, CrashTest.Script script, int journalBytes) throws IOException {
        int skip = Math.floorMod(error.name().hashCode(), STRIDE);
        while (run(error, skip, 1, script, journalBytes) && run(error, skip, A_WHILE, script, journalBytes)) {
            skip += STRIDE;
        }
        assertTrue(skip > 50, "only " + skip + " calls");
    }

    /** Returns false if the script ended before the error. */
    private static boolean run(Errno error, int skip, int count, CrashTest.Script script, int journalBytes)
            throws IOException {
        var disk = new SimDisk(new SplittableRandom(skip));
        var flaky = new FlakyDisk(disk);
        var w = new CrashWorkload(disk, flaky, new SplittableRandom(0), journalBytes);
        flaky.fail(error, skip, count);
        try {
            CrashTest.Script step = script;
            for (long failures = 0; !succeeds(step, w); failures = flaky.failures()) {
                assertTrue(flaky.failures() > failures, "it fails although the disk works");
                step = CrashWorkload::carryOn;
            }
            flaky.heal();
            w.checkDuplicate(7);
            w.appendOneByOne(3, 1500);
            w.append(1, 10, 8);
            w.closeFiles();
            assertEquals(Map.of(), disk.openFilesByName());
            disk.crash();
            w.recoverAndCheck();
            w.closeCleanlyAndReopen();
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError("%s %d times after %d calls, in\n%s".formatted(error, count, skip, w.trace()), e);
        }
        return flaky.failures() > 0;
    }

    private static boolean succeeds(CrashTest.Script step, CrashWorkload w) {
        try {
            step.run(w);
            return true;
        } catch (IOException | UncheckedIOException e) {
            w.note("failed: " + e);
            return false;
        }
    }
}
