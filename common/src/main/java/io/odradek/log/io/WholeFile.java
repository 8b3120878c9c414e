package io.odradek.log.io;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads and atomically replaces small files. Stateless. */
public final class WholeFile {

    private WholeFile() {}

    /** Returns the file's contents; empty if it does not exist. Fails if it is larger than {@code maxBytes}. */
    public static Optional<ByteBuffer> read(Disk disk, Path path, int maxBytes) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            long size = file.size();
            if (size > maxBytes) {
                throw new BlockedPathException(
                        path, "its size of " + size + " bytes exceeds the limit of " + maxBytes + " bytes", null);
            }
            ByteBuffer bytes = ByteBuffer.allocate((int) size);
            while (bytes.hasRemaining()) {
                if (file.read(bytes, bytes.position()) < 0) {
                    throw new EOFException(path + " shrank while it was read");
                }
            }
            return Optional.of(bytes.flip());
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    /**
     * Atomically replaces the file. After a crash it holds either the old or the new bytes; on return the new ones are
     * durable.
     */
    public static void replace(Disk disk, Path path, ByteBuffer bytes) throws IOException {
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        try (DiskFile file = disk.open(temporary, Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(bytes, 0);
            file.sync();
        }
        disk.rename(temporary, path);
        Path directory = path.getParent();
        if (directory != null) {
            disk.syncDirectory(directory);
        }
    }
}
