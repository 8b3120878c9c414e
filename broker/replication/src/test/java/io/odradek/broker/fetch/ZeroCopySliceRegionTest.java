package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.broker.net.MemoryRegion;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ZeroCopySliceRegionTest {
    @TempDir
    private Path directory;

    private PartitionLog open() throws IOException {
        return open(new NioDisk());
    }

    private PartitionLog open(Disk disk) throws IOException {
        Path path = directory.resolve("spool-0");
        disk.createDirectories(path);
        PartitionLog log = PartitionLog.open(disk, path, LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        for (int i = 0; i < 2; i++) {
            BatchBuilder batch = new BatchBuilder();
            batch.add(1000, null, ByteBuffer.wrap(new byte[10]));
            var _ = log.appendAsLeader(batch.build(), 0, 0);
        }
        return log;
    }

    private static LogSlice slice(PartitionLog log) throws IOException {
        return assertInstanceOf(LogSlice.class, log.read(1, 1000, 2, true));
    }

    private static ZeroCopySliceRegion region(LogSlice slice) {
        return new ZeroCopySliceRegion(Objects.requireNonNull(slice.sendable()), slice);
    }

    @Test
    void sendsItsSliceAndNoMore() throws IOException {
        PartitionLog log = open();
        ByteBuffer copy = ByteBuffer.allocate(1000);
        try (LogSlice slice = slice(log)) {
            slice.copyTo(copy);
        }
        ZeroCopySliceRegion region = region(slice(log));
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        region.transferTo(Channels.newChannel(sent), 0);
        region.release();
        assertEquals(copy.flip(), ByteBuffer.wrap(sent.toByteArray()));
        log.close(false);
    }

    @Test
    void withoutAChannelASliceBeyondTheBudgetIsReadAsItIsSent() throws IOException {
        PartitionLog log = open(new SimDisk(new SplittableRandom(1)));
        var region = assertInstanceOf(MemoryRegion.class, new SliceRecords(slice(log)).toMessage(_ -> false));
        ByteBuffer read = ByteBuffer.allocate(1000);
        region.read(read, 7);
        assertEquals(slice(log).copyValid().position(7), read.flip());
    }

    /** The file serves other readers, too. */
    @Test
    void leavesTheFileOpen() throws IOException {
        PartitionLog log = open();
        region(slice(log)).release();
        try (LogSlice slice = slice(log)) {
            assertEquals(slice.sizeInBytes(), slice.copyTo(ByteBuffer.allocate(1000)));
        }
        log.close(false);
    }

    /** A former leader truncates records that are being sent to a follower. */
    @Test
    void transferFailsIfATruncationShortenedTheSlice() throws IOException {
        PartitionLog log = open();
        ZeroCopySliceRegion region = region(slice(log));
        log.truncateTo(1);
        assertThrows(
                IOException.class, () -> region.transferTo(Channels.newChannel(OutputStream.nullOutputStream()), 0));
        region.release();
        log.close(false);
    }

    @Test
    void aShortenedSliceIsNotCopiedEither() throws IOException {
        PartitionLog log = open();
        SliceRecords records = new SliceRecords(slice(log));
        log.truncateTo(1);
        assertThrows(UncheckedIOException.class, () -> records.copyTo(ByteBuffer.allocate(1000)));
        log.close(false);
    }
}
