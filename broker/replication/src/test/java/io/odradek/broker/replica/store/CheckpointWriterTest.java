package io.odradek.broker.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.support.ManualShard;
import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.CheckpointFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class CheckpointWriterTest {
    private final ManualShard control = new ManualShard();
    private final SimDisk disk = new SimDisk(new SplittableRandom(1));

    @Test
    void aChangeDuringAFailingWriteCausesOneMoreAttempt() throws IOException {
        Path path = Path.of("/a");
        disk.createDirectories(path);
        LogDirectory directory = LogDirectory.scan(disk, path, new UUID(1, 1));
        List<LogDirectory> all = List.of(directory);
        var failures = new LogDirFailureHandler(all, _ -> false, control, (_, _) -> {}, _ -> {});
        var io = new ArrayDeque<Runnable>();
        var writer = new CheckpointWriter(
                disk,
                new LogDirectories(all, failures),
                new LogDirAssignments(all, false),
                control,
                new LogDirThreads(control, io::add));
        disk.capacity(disk.usedBytes());
        for (int partition = 0; partition < 2; partition++) {
            writer.created(directory, new CheckpointFile.Partition("t", partition));
            control.advanceMs(1_000);
        }

        for (int attempt = 0; attempt < 2; attempt++) {
            io.remove().run();
            control.advanceMs(1);
        }
        assertEquals(0, io.size());

        writer.update(List.of());
        assertEquals(1, io.size(), "the next checkpoint tries again");
    }
}
