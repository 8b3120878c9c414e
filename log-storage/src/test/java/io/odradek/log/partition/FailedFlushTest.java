package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.InterceptedDisk;
import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests recovery from a failed fsync, after which the page cache holds data that is marked clean but is not on disk.
 */
final class FailedFlushTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final Path PARTITION = DIRECTORY.resolve("t-0");
    private static final Path SEGMENT = PARTITION.resolve("00000000000000000000.log");
    private static final int BYTES = 100_000;

    private static SimDisk afterAFailedSync(long seed) throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(seed));
        disk.createDirectories(PARTITION);
        DiskFile file = disk.open(SEGMENT, Disk.Mode.CREATE);
        disk.syncDirectory(Path.of("/"));
        disk.syncDirectory(DIRECTORY);
        disk.syncDirectory(PARTITION);
        file.write(ByteBuffer.wrap(contents()), 0);
        disk.failNext(SimDisk.Operation.SYNC, 1);
        assertThrows(IOException.class, file::sync);
        FailedFlushMarker.create(disk, DIRECTORY);
        disk.kill();
        return disk;
    }

    private static byte[] contents() {
        byte[] bytes = new byte[BYTES];
        new SplittableRandom(5).nextBytes(bytes);
        return bytes;
    }

    private static boolean isIntact(SimDisk disk) throws IOException {
        ByteBuffer read = ByteBuffer.allocate(BYTES + 1);
        try (DiskFile file = disk.open(SEGMENT, Disk.Mode.READ)) {
            file.read(read, 0);
        }
        return read.flip().equals(ByteBuffer.wrap(contents()));
    }

    @Test
    void rewrittenSegmentsSurviveAPowerLoss() throws IOException {
        for (long seed = 0; seed < 50; seed++) {
            SimDisk disk = afterAFailedSync(seed);
            assertTrue(FailedFlushMarker.exists(disk, DIRECTORY));
            FailedFlushMarker.rewriteUnflushed(disk, PARTITION, 0);
            FailedFlushMarker.remove(disk, DIRECTORY);
            disk.crash();
            assertTrue(isIntact(disk), "seed " + seed);
        }
    }

    @Test
    void theMarkerExistsBeforeAnyoneLearnsThatAnFsyncHasFailed() throws IOException {
        for (int failing = 1; ; failing++) {
            SimDisk disk = new SimDisk(new SplittableRandom(1));
            disk.createDirectories(DIRECTORY);
            var left = new AtomicInteger(failing);
            var faulty = new InterceptedDisk(disk) {
                @Override
                protected void before(Call call, Path path) throws IOException {
                    if ((call == Call.SYNC || call == Call.SYNC_DIRECTORY) && left.decrementAndGet() == 0) {
                        throw new IOException("Input/output error");
                    }
                }
            };
            try {
                flushTruncateAndClose(new FailureMarkingDisk(faulty, List.of(Path.of("/other"), DIRECTORY)));
            } catch (IOException e) {
                assertTrue(left.get() <= 0, e::toString);
            }
            disk.kill();

            assertEquals(left.get() <= 0, FailedFlushMarker.exists(disk, DIRECTORY), "fsync " + failing);
            if (left.get() > 0) {
                assertTrue(failing > 3, "the log made only " + failing + " fsyncs");
                return;
            }
        }
    }

    private static void flushTruncateAndClose(Disk disk) throws IOException {
        PartitionLog log = PartitionLog.open(disk, PARTITION, LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        log.appendAsLeader(new BatchBuilder().add(0, null, null).build(), 0, 0);
        FlushTask flush = log.beginFlush();
        flush.run();
        log.completeFlush(flush);
        log.truncateTo(0);
        log.appendAsLeader(new BatchBuilder().add(0, null, null).build(), 1, 0);
        log.close(true);
    }

    @Test
    void anotherSyncAloneDoesNotMakeTheDataDurable() throws IOException {
        int lost = 0;
        for (long seed = 0; seed < 50; seed++) {
            SimDisk disk = afterAFailedSync(seed);
            try (DiskFile file = disk.open(SEGMENT, Disk.Mode.READ_WRITE)) {
                file.sync();
            }
            disk.crash();
            lost += isIntact(disk) ? 0 : 1;
        }
        assertTrue(lost > 0, "the simulated disk must lose data after a failed sync");
    }

    @Test
    void theMarkerMayBeLostWithThePageCache() throws IOException {
        int gone = 0;
        for (long seed = 0; seed < 50; seed++) {
            SimDisk disk = afterAFailedSync(seed);
            disk.crash();
            gone += FailedFlushMarker.exists(disk, DIRECTORY) ? 0 : 1;
        }
        assertTrue(gone > 0);
    }

    @Test
    void segmentsBelowTheRecoveryPointAreNotRewritten() throws IOException {
        SimDisk disk = afterAFailedSync(1);
        disk.open(PARTITION.resolve("00000000000000000500.log"), Disk.Mode.CREATE)
                .close();
        long writes = disk.operations(SimDisk.Operation.WRITE);
        FailedFlushMarker.rewriteUnflushed(disk, PARTITION, 500);
        assertEquals(writes, disk.operations(SimDisk.Operation.WRITE));
    }
}
