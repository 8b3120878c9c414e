package io.odradek.log.tail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.UnsyncedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulator runs a tail in one thread. Here its appender, writer, readers and sweeper are real threads, and reuse its chunks. */
final class TailThreadsTest {
    private static final int BYTES = 2 << 20;
    private static final int PIECE_BYTES_MAX = 3000;

    /** How far the tail moves on while a reader holds a chunk, so that it would reuse that one. */
    private static final int HELD_BYTES = 50_000;

    private final byte[] content = new byte[BYTES];
    private final AtomicBoolean appending = new AtomicBoolean(true);

    @ParameterizedTest
    @ValueSource(ints = {64 << 10, 2 << 20})
    void everyByteIsInTheTailOrInTheFile(int budgetBytes, @TempDir Path directory) throws Exception {
        new SplittableRandom(1).nextBytes(content);
        var memory = new TailMemory(budgetBytes);
        var tail = new Tail(memory, 0);
        Path path = directory.resolve("0.log");
        try (DiskFile file = new UnsyncedDisk().open(path, Disk.Mode.CREATE);
                var threads = Executors.newCachedThreadPool()) {
            var random = new SplittableRandom(2);
            List<Future<Boolean>> others = List.of(
                    threads.submit(repeat(() -> write(tail, file))),
                    threads.submit(repeat(tail::sweep)),
                    threads.submit(repeat(() -> read(tail, file, 1))),
                    threads.submit(repeat(() -> read(tail, file, 100_000))));
            try {
                for (int end = 0; end < BYTES; end = (int) tail.end()) {
                    int bytes = Math.min(BYTES - end, random.nextInt(1, PIECE_BYTES_MAX));
                    tail.append(ByteBuffer.wrap(content, end, bytes), end, true);
                    while (tail.unwrittenBytes() > 10 * PIECE_BYTES_MAX
                            && !others.getFirst().isDone()) {
                        LockSupport.parkNanos(1);
                    }
                }
            } finally {
                appending.set(false);
            }
            for (Future<Boolean> other : others) {
                other.get();
            }
            tail.writeTo(file, BYTES);
        }
        assertEquals(ByteBuffer.wrap(content), ByteBuffer.wrap(Files.readAllBytes(path)));
        tail.free();
        assertEquals(List.of(0L, 0L), List.of(memory.usedBytes(), memory.unwrittenBytes()));
    }

    private Callable<Boolean> repeat(Callable<?> step) {
        return () -> {
            while (appending.get()) {
                step.call();
                LockSupport.parkNanos(1);
            }
            return true;
        };
    }

    private static boolean write(Tail tail, DiskFile file) throws IOException {
        tail.writeTo(file, tail.end());
        return true;
    }

    /** Reads what lies {@code behind} bytes before the end. A borrowed chunk must stay intact while the others go on. */
    private boolean read(Tail tail, DiskFile file, int behind) throws IOException {
        int position = (int) tail.end() - behind;
        if (position < 0) {
            return false;
        }
        int lent = tail.lend(position, PIECE_BYTES_MAX, bytes -> {
            while (appending.get() && tail.start() < position + HELD_BYTES) {
                LockSupport.parkNanos(1);
            }
            assertEquals(ByteBuffer.wrap(content, position, bytes.remaining()), bytes);
            return bytes.remaining();
        });
        ByteBuffer copy = ByteBuffer.allocate(1);
        if (lent < 0 || tail.read(copy, position) < 0) {
            assertEquals(1, file.read(copy, position));
        }
        assertEquals(content[position], copy.get(0));
        return true;
    }
}
