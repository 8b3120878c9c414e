package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Recovery finds nothing to scan in an empty active segment, but must still leave it safe to append to. */
final class EmptySegmentRecoveryTest {
    private static final Path DIRECTORY = Path.of("/t-0");

    private static PartitionLog create(SimDisk disk) throws IOException {
        PartitionLog log =
                PartitionLog.create(disk, DIRECTORY, new UUID(1, 2), LogConformance.CONFIG, OpenInfo.UNKNOWN, 0);
        LogConformance.checkpoint(LogConformance.fill(log, 3, 1));
        return log;
    }

    private static PartitionLog recover(SimDisk disk, long recoveryPoint) throws IOException {
        return PartitionLog.open(disk, DIRECTORY, LogConformance.CONFIG, new OpenInfo(false, recoveryPoint, 0), 0);
    }

    @Test
    void recordsInASegmentThatAKilledProcessCreatedSurviveAPowerCut() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            SimDisk disk = new SimDisk(new SplittableRandom(seed));
            create(disk).close(true);
            // As a roll leaves it before the next flush.
            disk.open(SegmentFiles.of(DIRECTORY, 6, SegmentFiles.LOG), Disk.Mode.CREATE)
                    .close();
            disk.kill();
            LogConformance.flush(LogConformance.fill(recover(disk, 6), 1, 1));
            disk.crash();
            assertEquals(8, recover(disk, 6).logEndOffset(), "seed " + seed);
        }
    }

    @Test
    void theChecksumOfATruncatedFirstBatchDoesNotCondemnItsSuccessor() throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(1));
        create(disk).close(true);
        // A power cut kept the truncation, but not the deletion of the checksums.
        try (DiskFile segment = disk.open(SegmentFiles.of(DIRECTORY, 0, SegmentFiles.LOG), Disk.Mode.CREATE)) {
            segment.truncate(0);
            segment.sync();
        }
        PartitionLog log = recover(disk, 0);
        var _ = log.appendAsLeader(Batches.of(0, "another"), 2, 0);
        disk.kill();
        // TORN, because the new leader epoch was not flushed.
        assertEquals(LogCondition.TORN, recover(disk, 0).integrity().condition());
    }
}
