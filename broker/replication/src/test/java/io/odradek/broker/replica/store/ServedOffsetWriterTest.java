package io.odradek.broker.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.support.ManualShard;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ServedOffsetWriterTest {
    private final ManualShard control = new ManualShard();
    private final SimDisk disk = new SimDisk(new SplittableRandom(1));

    /** The controller would record the offset for that directory too, and then take the disk for an older copy. */
    @Test
    void anOffsetThatAFailedDirectoryLacksCountsOnlyOnceTheFailureIsReported() throws IOException {
        List<LogDirectory> all = List.of(directory("/a", 1), directory("/b", 2));
        var failures = new LogDirFailureHandler(all, _ -> false, control, (_, _) -> {}, _ -> {});
        var writer = new ServedOffsetWriter(
                disk, new LogDirectories(all, failures), control, Runnable::run, Durability.PAGE_CACHE);
        List<Boolean> results = new ArrayList<>();

        failures.failed(all.getFirst(), new IOException("EIO"));
        writer.persist(5, results::add);
        control.advanceMs(1);
        writer.persist(6, results::add);
        control.advanceMs(1);
        // The process exits instead of reporting its last directory.
        failures.failed(all.getLast(), new IOException("EIO"));
        control.advanceMs(1);
        writer.persist(7, results::add);
        control.advanceMs(1);

        assertEquals(List.of(false, true, false), results);
        assertEquals(6, ServedOffset.read(disk, Path.of("/b")));
    }

    /** A directory of an earlier release has only the hidden file. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFullDiskTakesANewOffset(boolean upgraded) throws IOException {
        Path path = directory("/a", 1).path();
        disk.syncDirectory(Path.of("/"));
        ServedOffset.write(disk, path, 9);
        if (upgraded) {
            disk.delete(path.resolve(ServedOffset.COPY));
        }
        disk.capacity(disk.usedBytes());
        ServedOffset.write(disk, path, 12_345);
        disk.crash();
        assertEquals(12_345, ServedOffset.read(disk, path));
    }

    private LogDirectory directory(String path, long id) throws IOException {
        disk.createDirectories(Path.of(path));
        return LogDirectory.scan(disk, Path.of(path), new UUID(1, id));
    }
}
