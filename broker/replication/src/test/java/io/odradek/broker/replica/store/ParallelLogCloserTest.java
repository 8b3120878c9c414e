package io.odradek.broker.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParallelLogCloserTest {
    @TempDir
    private Path directory;

    private final List<Runnable> submitted = new ArrayList<>();

    private PartitionLog written(Disk disk, String name) throws IOException {
        PartitionLog log = PartitionLog.create(
                disk, directory.resolve(name), UUID.randomUUID(), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        var batch = new BatchBuilder();
        batch.add(0, null, ByteBuffer.allocate(10));
        log.appendAsLeader(batch.build(), 0, 0);
        return log;
    }

    @Test
    void logsCloseInParallel() throws IOException {
        PartitionLog first = written(new NioDisk(), "first-0");
        PartitionLog second = written(new NioDisk(), "second-0");

        CompletableFuture<Boolean> closed = ParallelLogCloser.closeAll(Stream.of(first, second), true, submitted::add);

        assertEquals(2, submitted.size());
        submitted.get(1).run();
        assertFalse(closed.isDone());
        submitted.get(0).run();
        assertTrue(closed.join());
        assertEquals(1, first.recoveryPoint());
        assertEquals(1, second.recoveryPoint());
    }

    @Test
    void failedFsyncOfOneLogDoesNotAffectTheOthers() throws IOException {
        var failing = new SimDisk(new SplittableRandom(1));
        PartitionLog broken = written(failing, "broken-0");
        PartitionLog healthy = written(new NioDisk(), "sound-0");
        failing.failNext(SimDisk.Operation.SYNC, 1);

        CompletableFuture<Boolean> closed = ParallelLogCloser.closeAll(Stream.of(broken, healthy), true, Runnable::run);

        assertFalse(closed.join());
        assertEquals(1, healthy.recoveryPoint());
    }
}
