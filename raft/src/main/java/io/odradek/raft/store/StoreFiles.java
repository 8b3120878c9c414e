package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** File helpers for the Raft store: full reads, atomic replacement and checksums. */
final class StoreFiles {

    private StoreFiles() {}

    /** Reads from {@code position} until {@code target} is full or the file ends, and flips it. */
    static void read(DiskFile file, ByteBuffer target, long position) throws IOException {
        while (target.hasRemaining()) {
            int read = file.read(target, position);
            if (read <= 0) {
                break;
            }
            position += read;
        }
        target.flip();
    }

    static byte[] readSmall(Disk disk, Path path, int bytesMax) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(file.size(), bytesMax));
            read(file, buffer, 0);
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            return bytes;
        }
    }

    /** Replaces the content of {@code path} with {@code bytes}, atomically and durably. */
    static void replace(Disk disk, Path path, byte[] bytes) throws IOException {
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        try (DiskFile file = disk.open(temporary, Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(ByteBuffer.wrap(bytes), 0);
            file.sync();
        }
        disk.rename(temporary, path);
        Path directory = path.getParent();
        if (directory != null) {
            disk.syncDirectory(directory);
        }
    }

    static long crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }
}
