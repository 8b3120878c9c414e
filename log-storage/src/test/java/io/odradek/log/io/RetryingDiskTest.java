package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
final class RetryingDiskTest {
    private static final Path PATH = Path.of("/file");

    private final SimDisk small = new SimDisk(new SplittableRandom(1));

    private static ByteBuffer bytes(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }

    @Test
    void aWriteThatRanOutOfSpaceIsRetriedFromTheStart() throws IOException {
        small.capacity(4);
        RetryingDisk disk = new RetryingDisk(small, () -> small.capacity(small.usedBytes() + 3));
        try (DiskFile file = disk.open(PATH, Disk.Mode.CREATE)) {
            file.write(bytes("odradek"), 0);
            file.write(new ByteBuffer[] {bytes("-spool"), bytes("-of"), bytes("-thread")}, 7);
            ByteBuffer written = ByteBuffer.allocate((int) file.size());
            assertEquals(written.capacity(), file.read(written, 0));
            assertEquals(bytes("odradek-spool-of-thread"), written.flip());
        }
    }

    @Test
    void directoryOperationsAreRetriedToo() throws IOException {
        var flaky = new FlakyDisk(small);
        RetryingDisk disk = new RetryingDisk(flaky, () -> {});
        Path renamed = Path.of("/renamed");
        disk.open(PATH, Disk.Mode.CREATE).close();
        flaky.fail(FlakyDisk.Errno.ENOSPC, 0, 1);
        disk.rename(PATH, renamed);
        flaky.fail(FlakyDisk.Errno.EMFILE, 0, 1);
        disk.syncDirectory(Path.of("/"));
        small.crash();
        flaky.fail(FlakyDisk.Errno.EMFILE, 0, 1);
        assertEquals(List.of(renamed), disk.list(Path.of("/")));
        assertEquals(3, flaky.failures());
    }

    @Test
    void anInterruptEndsTheRetries() throws IOException {
        small.capacity(0);
        RetryingDisk disk = new RetryingDisk(small, Thread.currentThread()::interrupt);
        try (DiskFile file = disk.open(PATH, Disk.Mode.CREATE)) {
            assertThrows(DiskFullException.class, () -> file.write(bytes("odradek"), 0));
        } finally {
            assertTrue(Thread.interrupted());
        }
    }
}
