package io.odradek.controller.runtime;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class MetadataReserveTest {
    @Test
    void itServesAFullDiskAgainAfterSpaceWasFree() throws IOException {
        var disk = new SimDisk(new SplittableRandom(1));
        var shard = new ManualShard();
        var reserve = new MetadataReserve(disk, Path.of("/"));
        reserve.keepFilled(shard, Runnable::run);
        try (DiskFile log = reserve.drawing().open(Path.of("/log"), Disk.Mode.CREATE)) {
            for (int round = 0; round < 2; round++) {
                disk.capacity(disk.usedBytes());
                log.write(ByteBuffer.allocate(700_000), log.size());
                assertThrows(DiskFullException.class, () -> log.write(ByteBuffer.allocate(700_000), log.size()));
                disk.capacity(Long.MAX_VALUE);
                shard.advanceMs(6_000);
            }
        }
    }
}
