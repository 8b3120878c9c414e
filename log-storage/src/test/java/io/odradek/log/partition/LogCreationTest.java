package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.FlakyDisk;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks that the creation of a log is atomic and durable under a power loss at any point. */
final class LogCreationTest {
    private static final Path ROOT = Path.of("/data");
    private static final Path LOG = ROOT.resolve("t-0");
    private static final UUID TOPIC = new UUID(5, 7);

    private static PartitionLog create(SimDisk disk) throws IOException {
        return PartitionLog.create(disk, LOG, TOPIC, LogConformance.CONFIG, OpenInfo.UNKNOWN, 0);
    }

    private static SimDisk disk(long seed) throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(seed));
        disk.createDirectories(ROOT);
        disk.syncDirectory(ROOT.getRoot());
        return disk;
    }

    @Test
    void aCreatedLogSurvivesAPowerLoss() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            SimDisk disk = disk(seed);
            create(disk);
            disk.crash();
            assertEquals(Optional.of(TOPIC), PartitionMetadata.read(disk, LOG));
            assertTrue(disk.exists(LOG.resolve("00000000000000000000.log")));
        }
    }

    /** The broker opens a log as soon as its directory has a topic id, also if its creation failed after that. */
    @Test
    void aCreationThatIsRetriedAfterAnErrorIsDurable() throws IOException {
        boolean failed = true;
        for (int skip = 0; failed; skip++) {
            for (int seed = 0; seed < 20; seed++) {
                SimDisk disk = disk(seed);
                var flaky = new FlakyDisk(disk);
                flaky.fail(FlakyDisk.Errno.EMFILE, skip, 1);
                try {
                    var _ = PartitionLog.create(flaky, LOG, TOPIC, LogConformance.CONFIG, OpenInfo.UNKNOWN, 0);
                } catch (LogException _) {
                    var _ = disk.isDirectory(LOG)
                                    && PartitionMetadata.read(disk, LOG).isPresent()
                            ? PartitionLog.open(disk, LOG, LogConformance.CONFIG, OpenInfo.UNKNOWN, 0)
                            : create(disk);
                }
                failed = flaky.failures() > 0;
                disk.crash();
                assertEquals(Optional.of(TOPIC), PartitionMetadata.read(disk, LOG), "after " + skip + " calls");
            }
        }
    }

    @Test
    void anInterruptedCreationCanBeRepeated() throws IOException {
        SimDisk whole = disk(0);
        long first = whole.operations() + 1;
        create(whole);
        for (long n = first; n <= whole.operations(); n++) {
            for (int seed = 0; seed < 20; seed++) {
                SimDisk disk = disk(n * 31 + seed);
                disk.crashAtOperation(n);
                try {
                    create(disk);
                } catch (IOException | SimulatedCrash e) {
                    assertTrue(disk.isDown(), "at " + n);
                }
                disk.crash();
                Optional<UUID> left = PartitionMetadata.read(disk, LOG);
                assertTrue(left.isEmpty() || left.get().equals(TOPIC), "at " + n);
                PartitionLog log = create(disk);
                LogConformance.fill(log, 3, 1);
                LogConformance.flush(log);
                long end = log.logEndOffset();
                disk.crash();
                assertEquals(Optional.of(TOPIC), PartitionMetadata.read(disk, LOG));
                assertEquals(end, create(disk).logEndOffset());
            }
        }
    }
}
