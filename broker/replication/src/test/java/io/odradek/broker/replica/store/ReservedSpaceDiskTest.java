package io.odradek.broker.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ReservedSpaceDiskTest {
    private static final int KIB = 1024;
    private static final Path PARTITION = Path.of("/logs/t-0");

    /** 1/16 of it is reserved. */
    private static final int TOTAL_BYTES = 160 * KIB;

    private final SimDisk small = new SimDisk(new SplittableRandom(1));
    private final Disk disk = new ReservedSpaceDisk(new WrappedDisk(small) {
        @Override
        public long totalBytes(Path path) {
            return TOTAL_BYTES;
        }
    });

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
}
