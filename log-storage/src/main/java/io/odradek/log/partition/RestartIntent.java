package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The commit point of {@link PartitionLog#restartAt}: a file that is durable before the log is emptied, and durably
 * deleted before the next append. Opening a log that has one repeats the restart. The file holds a CRC-32C of the
 * rest, then the fields below.
 *
 * @param offset the base offset of the new segment
 * @param start the log start offset
 * @param producers a {@link ProducerSnapshot} as of {@code offset}
 */
record RestartIntent(long offset, long start, int leaderEpoch, ByteBuffer producers) {

    /** Despite its suffix it is no temporary file. The previous release must find it under this name after a rollback. */
    static final String FILE = "restart.tmp";

    private static final int HEADER_BYTES = 4 + 8 + 8 + 4;
    private static final int MAX_BYTES = 256 << 20;

    /** Returns null, and deletes the file, if it is torn or corrupt. */
    static @Nullable RestartIntent read(Disk disk, Path directory) throws IOException {
        ByteBuffer in = WholeFile.read(disk, directory.resolve(FILE), MAX_BYTES).orElse(null);
        if (in == null || in.limit() <= HEADER_BYTES || in.getInt(0) != crc(in)) {
            delete(disk, directory);
            return null;
        }
        return new RestartIntent(
                in.getLong(4), in.getLong(12), in.getInt(20), in.slice(HEADER_BYTES, in.limit() - HEADER_BYTES));
    }

    void write(Disk disk, Path directory) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + producers.remaining());
        out.putInt(0).putLong(offset).putLong(start).putInt(leaderEpoch);
        out.put(producers.duplicate()).flip();
        try (DiskFile file = disk.open(directory.resolve(FILE), Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(out.putInt(0, crc(out)), 0);
        }
        makeDurable(disk, directory);
    }

    static void makeDurable(Disk disk, Path directory) throws IOException {
        try (DiskFile file = disk.open(directory.resolve(FILE), Disk.Mode.CREATE)) {
            file.sync();
        }
        disk.syncDirectory(directory);
    }

    static void delete(Disk disk, Path directory) throws IOException {
        disk.delete(directory.resolve(FILE));
        disk.syncDirectory(directory);
    }

    private static int crc(ByteBuffer file) {
        var crc = new CRC32C();
        crc.update(file.slice(4, file.limit() - 4));
        return (int) crc.getValue();
    }
}
