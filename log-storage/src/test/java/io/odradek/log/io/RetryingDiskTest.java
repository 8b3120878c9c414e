package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(20)
final class RetryingDiskTest {
    @TempDir
    private Path directory;

    /** A disk whose files have a size limit, which may cut a write short. */
    private static final class SmallDisk extends WrappedDisk {
        private long capacity;

        SmallDisk(long capacity) {
            super(new NioDisk());
            this.capacity = capacity;
        }

        void grow(long bytes) {
            capacity += bytes;
        }

        @Override
        public DiskFile open(Path path, Mode mode) throws IOException {
            return new File(super.open(path, mode)) {
                @Override
                public void write(ByteBuffer src, long position) throws IOException {
                    int fits = Math.clamp(capacity - position, 0, src.remaining());
                    ByteBuffer part = src.slice(src.position(), fits);
                    src.position(src.position() + fits);
                    super.write(part, position);
                    if (src.hasRemaining()) {
                        throw new DiskFullException(path, "it is small", null);
                    }
                }

                @Override
                public void write(ByteBuffer[] sources, long position) throws IOException {
                    long at = position;
                    for (ByteBuffer source : sources) {
                        int bytes = source.remaining();
                        write(source, at);
                        at += bytes;
                    }
                }
            };
        }
    }

    private static ByteBuffer bytes(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }

    @Test
    void aWriteThatRanOutOfSpaceIsRetriedFromTheStart() throws IOException {
        SmallDisk small = new SmallDisk(4);
        RetryingDisk disk = new RetryingDisk(small, () -> small.grow(3));
        Path path = directory.resolve("file");
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            file.write(bytes("odradek"), 0);
            file.write(new ByteBuffer[] {bytes("-spool"), bytes("-of"), bytes("-thread")}, 7);
        }
        assertEquals("odradek-spool-of-thread", Files.readString(path));
    }

    @Test
    void anInterruptEndsTheRetries() throws IOException {
        RetryingDisk disk = new RetryingDisk(new SmallDisk(0), Thread.currentThread()::interrupt);
        try (DiskFile file = disk.open(directory.resolve("file"), Disk.Mode.CREATE)) {
            assertThrows(DiskFullException.class, () -> file.write(bytes("odradek"), 0));
        } finally {
            assertTrue(Thread.interrupted());
        }
    }
}
