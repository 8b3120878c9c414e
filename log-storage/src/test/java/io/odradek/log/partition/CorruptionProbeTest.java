package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class CorruptionProbeTest {

    @Test
    void valuesThatResembleBatchHeadersDoNotHideTheNextBatch() throws IOException {
        // Verifying all of them would read ten times the search's budget.
        ByteBuffer value = ByteBuffer.allocate(40_960 * 32);
        for (int at = 0; at < value.limit(); at += 32) {
            value.putInt(at + BatchFormat.LENGTH, 64 << 10).put(at + BatchFormat.MAGIC, BatchFormat.CURRENT_MAGIC);
        }
        ByteBuffer corrupt = new BatchBuilder()
                .baseOffset(0)
                .leaderEpoch(0)
                .add(0, null, value)
                .build();
        ByteBuffer next = new BatchBuilder()
                .baseOffset(1)
                .leaderEpoch(0)
                .add(0, null, ByteBuffer.allocate(100_000))
                .build();
        int nextPosition = corrupt.remaining();
        int size = nextPosition + next.remaining();
        corrupt.put(nextPosition - 2, (byte) 1);

        var disk = new SimDisk(new SplittableRandom(1));
        Path path = Path.of("/segment");
        WholeFile.replace(
                disk, path, ByteBuffer.allocate(size).put(corrupt).put(next).flip());
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            assertEquals(nextPosition, new CorruptionProbe(file, size, 0).validBatchAfter(0));
        }
    }
}
