package io.odradek.broker.replica.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WrappedDisk;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalConfig;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.ManualWrites;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ReservedSpaceDiskTest {
    private static final int KIB = 1024;
    private static final Path ROOT = Path.of("/logs");
    private static final Path PARTITION = Path.of("/logs/t-0");

    /** 1/16 of it is reserved. */
    private static final int TOTAL_BYTES = 160 * KIB;

    private final SimDisk small = new SimDisk(new SplittableRandom(1));
    private final Disk sized = new WrappedDisk(small) {
        @Override
        public long totalBytes(Path path) {
            return TOTAL_BYTES;
        }
    };
    private final LogDirSpace space = new LogDirSpace(sized, ROOT, Runnable::run, 1 << 20);
    private final Disk disk = new ReservedSpaceDisk(sized, new ByLogDir<>(List.of(ROOT), _ -> space));

    ReservedSpaceDiskTest() {
        small.capacity(TOTAL_BYTES);
    }

    /** Writes 1 KiB at a time; returns how many writes succeeded. */
    private static int fill(DiskFile file, int reservedKib) throws IOException {
        for (int written = 0; ; written++) {
            try {
                file.write(ByteBuffer.allocate(KIB), file.size());
            } catch (DiskFullException full) {
                assertTrue(
                        String.valueOf(full.getMessage()).contains("the last " + reservedKib + " KiB are reserved"),
                        full::getMessage);
                return written;
            }
        }
    }

    @Test
    void recordsLeaveTheReserveForTheNodesOwnFiles() throws IOException {
        disk.createDirectories(PARTITION);
        DiskFile log = disk.open(PARTITION.resolve("00000000000000000000.log"), Disk.Mode.CREATE);
        assertEquals(150, fill(log, 10));
        DiskFile copy = disk.open(PARTITION.resolve("00000000000000000000.log.cleaned"), Disk.Mode.CREATE);
        assertEquals(0, fill(copy, 10));
        Path offsets = PARTITION.resolveSibling("__consumer_offsets-3");
        disk.createDirectories(offsets);
        try (DiskFile ofConsumers = disk.open(offsets.resolve("00000000000000000000.log"), Disk.Mode.CREATE)) {
            assertEquals(5, fill(ofConsumers, 5));
            ofConsumers.truncate(0);
        }
        try (DiskFile index = disk.open(PARTITION.resolve("00000000000000000000.index"), Disk.Mode.CREATE)) {
            index.write(ByteBuffer.allocate(8 * KIB), 0);
        }
        assertThrows(DiskFullException.class, () -> log.write(new ByteBuffer[] {ByteBuffer.allocate(1)}, log.size()));

        log.truncate(0);
        assertEquals(142, fill(log, 10));
        log.close();
        copy.close();
    }

    @Test
    void writesByOtherProcessesAreNoticedInTime() throws IOException {
        disk.createDirectories(PARTITION);
        DiskFile log = disk.open(PARTITION.resolve("00000000000000000000.log"), Disk.Mode.CREATE);
        log.write(ByteBuffer.allocate(KIB), 0);
        small.capacity(TOTAL_BYTES - 60 * KIB);
        assertEquals(89, fill(log, 10));
        log.close();
    }

    @Test
    void underAQuotaOnlyAcceptedRecordsGetTheReserveAndNewOnesWaitForItsReturn() throws IOException {
        disk.createDirectories(PARTITION);
        space.measure();
        small.quota(small.usedBytes());
        try (DiskFile log = disk.open(PARTITION.resolve("00000000000000000000.log"), Disk.Mode.CREATE)) {
            assertThrows(DiskFullException.class, () -> log.write(ByteBuffer.allocate(KIB), 0));
            log.restore(ByteBuffer.allocate(20 * KIB), 0);
            assertEquals(20 * KIB, log.size());
            assertThrows(DiskFullException.class, () -> space.admit(1, true));
            log.truncate(0);
        }
        space.review();
        space.admit(1, false);
    }

    /** Otherwise the log stays offline after a kill, and none of its records can be deleted to free space. */
    @Test
    void recordsFromTheJournalAreRestoredIntoTheReserve() throws IOException {
        small.capacity(Long.MAX_VALUE);

        small.createDirectories(ROOT);

        var journal = new Journal(small, ROOT);
        PartitionLog log = PartitionLog.open(small, PARTITION, LogConfig.DEFAULT, OpenInfo.UNKNOWN, journal, 0);
        log.deferWrites(new ManualWrites());
        List<Runnable> maintenance = new ArrayList<>();
        journal.begin(new JournalConfig(64 * KIB, 1), maintenance::add, _ -> {});
        for (int i = 0; i < 2; i++) {
            var _ = log.appendAsLeader(
                    new BatchBuilder().add(0, null, ByteBuffer.allocate(10)).build(), 0, 0);
            FlushTask flush = log.beginFlush();
            if (flush.journal() == null) {
                flush.run();
            } else {
                FlushTask.runTogether(journal, List.of(flush));
            }
            log.completeFlush(flush);
            while (!maintenance.isEmpty()) {
                maintenance.removeFirst().run();
            }
        }
        small.kill();
        small.capacity(small.usedBytes() + 5 * KIB);

        PartitionLog recovered =
                PartitionLog.open(disk, PARTITION, LogConfig.DEFAULT, OpenInfo.UNKNOWN, new Journal(small, ROOT), 0);
        assertEquals(2, recovered.logEndOffset());
    }
}
