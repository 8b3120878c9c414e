package io.odradek.broker.replica.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.broker.support.ManualShard;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WrappedDisk;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The tails of a log directory whose I/O threads run only when the test lets them. */
final class TailWriterTest {
    private static final Path ROOT = Path.of("/logs");
    private static final int MEMORY_BYTES = 16 << 20;

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));
    private final ManualShard shard = new ManualShard();
    private final Deque<Runnable> io = new ArrayDeque<>();
    private final LogDirSpace space;
    private final TailWriter writer;

    TailWriterTest() throws IOException {
        disk.createDirectories(ROOT);
        space = new LogDirSpace(
                new WrappedDisk(disk) {
                    @Override
                    public long totalBytes(Path path) {
                        return 1L << 40;
                    }
                },
                ROOT,
                Runnable::run,
                MEMORY_BYTES);
        space.measure();
        writer = new TailWriter(shard, io::add, space, false);
    }

    private final class Replica implements TailWriter.Owner {
        final PartitionLog log;
        final TailWriter.Log tail;

        Replica(int partition) throws LogException {
            log = PartitionLog.open(disk, ROOT.resolve("t-" + partition), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
            tail = writer.newLog(this, log.writes(), false);
            log.deferWrites(tail);
        }

        void append(int batches, int bytes) throws LogException {
            for (int i = 0; i < batches; i++) {
                var _ = log.appendAsLeader(
                        new BatchBuilder()
                                .add(0, null, ByteBuffer.allocate(bytes))
                                .build(),
                        0,
                        0);
            }
        }

        @Override
        public boolean isClosed() {
            return false;
        }

        @Override
        public void onWritten() {}

        @Override
        public void beforeFileOpen() {}
    }

    private void run(int ms) {
        for (int i = 0; i < ms; i++) {
            shard.run();
            shard.advanceMs(1);
            while (!io.isEmpty()) {
                io.remove().run();
            }
        }
    }

    @Test
    void closesShareOneTask() throws LogException {
        var replica = new Replica(0);
        io.clear();
        int[] closed = {0};
        for (int round = 1; round <= 2; round++) {
            replica.tail.runBlocking(() -> closed[0]++);
            replica.tail.runBlocking(() -> closed[0]++);
            assertEquals(1, io.size());
            io.remove().run();
            assertEquals(2 * round, closed[0]);
        }
    }

    @Test
    void smallAppendsWaitForTheSweepAndTheirMemoryReturns() throws LogException {
        var replica = new Replica(0);
        replica.append(10, 100);
        run(90);
        assertEquals(0, replica.log.writtenOffset());
        run(20);
        assertEquals(10, replica.log.writtenOffset());
        run(1_000);
        assertEquals(0, space.memory().usedBytes());
    }

    @Test
    void aFullTailDelaysOnlyItsPartitionUntilTheMemoryIsUsedUp() throws LogException {
        var busy = new Replica(0);
        var quiet = new Replica(1);
        quiet.append(1, 100);
        busy.append(9, 1_000_000);
        assertEquals(List.of(true, false), List.of(busy.tail.isFull(), quiet.tail.isFull()));
        assertTrue(assertThrows(LogException.class, () -> busy.append(40, 1_000_000))
                .isTransient());
        assertTrue(quiet.tail.isFull());
        assertTrue(space.memory().usedBytes() < 2 * MEMORY_BYTES + (2 << 20));
        run(1);
        assertEquals(List.of(false, false), List.of(busy.tail.isFull(), quiet.tail.isFull()));
    }
}
