package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fails each disk operation of a compaction in turn, and checks that every file is released exactly once. */
final class CleaningIoErrorTest {
    private static final String VALUE = "x".repeat(700);

    /** With few keys every copy replaces its segments; with many, a copy changes nothing and is discarded. */
    @ParameterizedTest
    @ValueSource(ints = {4, 1000})
    void anIoErrorNeitherClosesNorLeaksTheFilesOfTheLog(int keys) throws IOException {
        SimDisk healthy = new SimDisk(new SplittableRandom(0));
        CompactedLogModel reference = filledLog(healthy, keys);
        long before = healthy.operations();
        reference.cleanAll();
        long operations = healthy.operations() - before;
        assertTrue(operations > 20, () -> "only " + operations + " operations");

        for (long n = 1; n <= operations; n++) {
            try {
                compactFailingAt(n, keys);
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError("I/O error at operation " + n, e);
            }
        }
    }

    private static CompactedLogModel filledLog(SimDisk disk, int keys) throws IOException {
        CompactedLogModel log = new CompactedLogModel(disk, Path.of("/data"));
        log.open();
        for (int i = 0; i < 30; i++) {
            log.put("k" + i % keys, i + VALUE);
        }
        log.flush(true);
        return log;
    }

    private static void compactFailingAt(long n, int keys) throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(n));
        CompactedLogModel log = filledLog(disk, keys);
        disk.failAtOperation(disk.operations() + n);
        boolean usable = true;
        try {
            var _ = log.clean(CompactedLogModel.RULES, 10_000);
        } catch (LogException e) {
            usable = false;
        }
        disk.failAtOperation(-1);
        if (usable) {
            log.check();
        }
        log.log().close(false);
        assertEquals(Map.of(), disk.openFilesByName());
    }
}
