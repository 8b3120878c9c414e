package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.partition.LogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NioDiskTest extends DiskConformance {

    @TempDir
    Path dir;

    private final NioDisk disk = new NioDisk();

    @Override
    Disk disk() {
        return disk;
    }

    @Override
    Path root() {
        return dir;
    }

    @Test
    void thePageCacheCheckIsAccurateAndDoesNotChangeTheFile() throws IOException {
        long hole = 64 << 20;
        try (DiskFile file = disk.open(dir.resolve("sparse"), Disk.Mode.CREATE)) {
            file.write(ByteBuffer.allocate(100), hole);
            assertTrue(file.isCached(hole + 10, 1 << 20));
            assertTrue(file.isCached(2 * hole, 1));
            assertFalse(file.isCached(hole / 2, 1), "this page was never accessed");
            assertFalse(file.isCached(0, Integer.MAX_VALUE));
            assertEquals(hole + 100, file.size());
        }
    }

    @Test
    void aFullDeviceIsReportedWithTheFileAndWhatToDo() throws IOException {
        Path full = Path.of("/dev/full");
        org.junit.jupiter.api.Assumptions.assumeTrue(disk.exists(full), "/dev/full is Linux only");
        try (DiskFile file = disk.open(full, Disk.Mode.READ_WRITE)) {
            DiskFullException e = org.junit.jupiter.api.Assertions.assertThrows(
                    DiskFullException.class, () -> file.write(ByteBuffer.allocate(8), 0));
            assertTrue(String.valueOf(e.getMessage()).contains("/dev/full"), e::toString);
        }
    }

    /** For example, when creating a file or directory. */
    @Test
    void aFullDiskIsRecognizedForAnyOperation() {
        Path path = Path.of("/data/t-0");
        IOException full =
                SystemErrors.classify(path, new FileSystemException("/data/t-0", null, "No space left on device"));
        assertInstanceOf(DiskFullException.class, full);
        assertTrue(String.valueOf(full.getMessage()).contains("/data/t-0 (No space"), full::toString);
        IOException other = new FileSystemException("/data/t-0", null, "Permission denied");
        assertSame(other, SystemErrors.classify(path, other));
    }

    @Test
    void runningOutOfFileDescriptorsIsNotADiskFailure() {
        Path path = Path.of("/data/t-0");
        IOException limit =
                SystemErrors.classify(path, new FileSystemException("/data/t-0", null, "Too many open files"));
        assertInstanceOf(OpenFilesException.class, limit);
        assertTrue(String.valueOf(limit.getMessage()).contains("ulimit -n"), limit::toString);
        assertEquals(LogException.Category.RETRIABLE, LogException.categoryOf(limit));
    }

    @Test
    void anFsyncThatFailsWithEnospcIsNotReportedAsAFullDisk() {
        IOException failed = NioFile.syncFailed(Path.of("/data/a"), new IOException("No space left on device"));
        assertFalse(failed instanceof DiskFullException, failed::toString);
        assertTrue(String.valueOf(failed.getMessage()).contains("/data/a"), failed::toString);
    }
}
