package io.odradek.log.tail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.Fsync;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.UnsyncedDisk;
import io.odradek.log.io.WholeFile;
import io.odradek.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TailBufferDiskTest {
    private static final Path SEGMENT = Path.of("/data/t-0/0.log");

    private final SimDisk device = new SimDisk(new SplittableRandom(1));
    private final Queue<Runnable> sweeps = new ConcurrentLinkedQueue<>();

    private Disk disk(long budget, boolean defers) throws IOException {
        device.createDirectories(Path.of("/data/t-0"));
        return new TailBufferDisk(device, budget, defers, sweeps::add);
    }

    private void sweep() {
        Optional.ofNullable(sweeps.poll()).ifPresent(Runnable::run);
    }

    /** Each byte depends on its position and on the salt. */
    private static ByteBuffer bytes(long position, int length, int salt) {
        var bytes = ByteBuffer.allocate(length);
        for (int i = 0; i < length; i++) {
            bytes.put(i, (byte) ((position + i) % 251 + salt));
        }
        return bytes;
    }

    private static ByteBuffer read(DiskFile file, long position, int length) throws IOException {
        var bytes = ByteBuffer.allocate(length);
        for (int read = 0; read >= 0 && bytes.hasRemaining(); ) {
            read = file.read(bytes, position + bytes.position());
        }
        return bytes.flip();
    }

    private static ByteBuffer content(Disk disk, Path path) throws IOException {
        return WholeFile.read(disk, path, Integer.MAX_VALUE - 8).orElseThrow();
    }

    @Test
    void smallAppendsAreReadFromMemoryAndWrittenTogether() throws IOException {
        try (DiskFile file = disk(1 << 24, true).open(SEGMENT, Disk.Mode.CREATE)) {
            long before = device.operations();
            for (int at = 0; at < 100_000; at += 100) {
                file.write(bytes(at, 100, 0), at);
                assertEquals(bytes(at, 100, 0), read(file, at, 100));
            }
            sweep();
            assertEquals(1, device.operations() - before);
            assertEquals(bytes(0, 100_000, 0), content(device, SEGMENT));
            for (int i = 0; i < 5; i++) {
                assertTrue(file.isBuffered(0));
                sweep();
            }
            assertFalse(file.isBuffered(0));
            assertEquals(List.of(), List.copyOf(sweeps));
        }
    }

    @Test
    void withoutDeferralEveryAppendIsInTheFile() throws IOException {
        try (DiskFile file = disk(1 << 24, false).open(SEGMENT, Disk.Mode.CREATE)) {
            file.write(bytes(0, 100, 0), 0);
            assertTrue(file.isBuffered(0));
            assertEquals(bytes(0, 100, 0), content(device, SEGMENT));
        }
    }

    @Test
    void buffersStayWithinTheBudgetAndReturnIt() throws IOException {
        Disk disk = disk(64 << 10, true);
        for (int round = 0; round < 2; round++) {
            List<DiskFile> files = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                files.add(disk.open(SEGMENT.resolveSibling(i + ".log"), Disk.Mode.CREATE));
                files.getLast().write(bytes(0, 100, 0), 0);
            }
            assertEquals(33, files.stream().filter(file -> file.isBuffered(0)).count());
            for (DiskFile file : files) {
                file.close();
            }
        }
    }

    @Test
    void bytesThatAFullDiskRefusesOutliveTheirHandleAndFollowARename() throws IOException {
        Disk disk = disk(1 << 24, true);
        device.capacity(1000);
        try (DiskFile file = disk.open(SEGMENT, Disk.Mode.CREATE)) {
            file.write(bytes(0, 100, 0), 0);
            assertEquals(900, disk.usableBytes(SEGMENT));
            device.quota(10);
            sweep();
            assertThrows(DiskFullException.class, () -> file.write(bytes(100, 1, 0), 100));
            assertThrows(DiskFullException.class, () -> Fsync.byPath(disk, SEGMENT));
        }
        disk.rename(Path.of("/data/t-0"), Path.of("/data/moved"));
        Path moved = Path.of("/data/moved/0.log");
        assertEquals(bytes(0, 100, 0), content(disk, moved));
        device.quota(1000);
        sweep();
        assertEquals(bytes(0, 100, 0), content(device, moved));
        assertEquals(0, device.openFiles());
    }

    @Test
    void sweepsLeaveAFailedDiskAlone() throws IOException {
        try (DiskFile file = disk(1 << 24, true).open(SEGMENT, Disk.Mode.CREATE)) {
            file.write(bytes(0, 100, 0), 0);
            device.failAtOperation(device.operations() + 1);
            sweep();
            long before = device.operations();
            sweep();
            assertEquals(before, device.operations());
            file.sync();
            assertEquals(bytes(0, 100, 0), content(device, SEGMENT));
        }
    }

    @Test
    void aDeletedFileGivesUpWhatCannotBeWritten() throws IOException {
        Disk disk = disk(1 << 24, true);
        device.quota(0);
        try (DiskFile file = disk.open(SEGMENT, Disk.Mode.CREATE)) {
            file.write(bytes(0, 100, 0), 0);
        }
        disk.delete(SEGMENT);
        disk.open(SEGMENT, Disk.Mode.CREATE).close();
        assertEquals(0, content(disk, SEGMENT).remaining());
        sweep();
        assertEquals(0, device.openFiles());
    }

    @Test
    void itBehavesLikeAPlainFile() throws IOException {
        for (long seed : Seeds.stream(40).toArray()) {
            var random = new SplittableRandom(seed);
            Disk disk = disk(1L << random.nextInt(14, 25), random.nextInt(4) > 0);
            Path path = SEGMENT.resolveSibling(seed + ".log");
            sweeps.clear();
            try (DiskFile file = disk.open(path, Disk.Mode.CREATE);
                    DiskFile plain = device.open(SEGMENT, Disk.Mode.CREATE)) {
                plain.truncate(0);
                for (int step = 0; step < 300; step++) {
                    long size = plain.size();
                    int length = random.nextInt(1 << random.nextInt(1, 19));
                    long near = Math.max(0, size - random.nextInt(1 << random.nextInt(1, 19)));
                    switch (random.nextInt(20)) {
                        case 0 -> sweep();
                        case 1 -> {
                            file.truncate(near);
                            plain.truncate(near);
                        }
                        case 2 -> {
                            Fsync.byPath(disk, path);
                            assertEquals(content(device, SEGMENT), content(device, path), "seed " + seed);
                        }
                        case 3, 4, 5, 6, 7 ->
                            assertEquals(read(plain, near, length), read(file, near, length), "seed " + seed);
                        default -> {
                            long at = random.nextInt(10) == 0 ? near : size;
                            file.write(bytes(at, length, step), at);
                            plain.write(bytes(at, length, step), at);
                        }
                    }
                    assertEquals(plain.size(), file.size(), "seed " + seed);
                }
            }
            disk.delete(path);
        }
    }

    @Test
    void otherThreadsReadAndFsyncWhileItIsWritten(@TempDir Path directory) throws Exception {
        Disk disk = new TailBufferDisk(new UnsyncedDisk(), 1 << 18, true, sweeps::add);
        Path path = directory.resolve("0.log");
        var end = new AtomicLong();
        long last = 5_000_000;
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE);
                var threads = Executors.newCachedThreadPool()) {
            Callable<Long> other = () -> {
                while (end.get() < last) {
                    long known = end.get();
                    long from = Math.max(0, known - 9000);
                    assertEquals(bytes(from, (int) (known - from), 0), read(file, from, (int) (known - from)));
                    Fsync.byPath(disk, path);
                    assertTrue(Files.size(path) >= known);
                    sweep();
                }
                return 0L;
            };
            var others = List.of(threads.submit(other), threads.submit(other));
            try {
                for (long at = 0; at < last; at += 250) {
                    file.write(bytes(at, 250, 0), at);
                    end.set(at + 250);
                }
            } finally {
                end.set(last);
            }
            for (var done : others) {
                done.get();
            }
        }
        assertEquals(bytes(0, (int) last, 0), ByteBuffer.wrap(Files.readAllBytes(path)));
    }
}
