package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The marker and metadata files that {@code kafka-storage.sh import} and {@code export} write into their target
 * directories. Stateless.
 */
public final class TransferFiles {

    /** Exists while a transfer is in progress. Everything else in the directory may then be discarded. */
    public static final String UNFINISHED = ".transfer-unfinished";

    /** Replaces {@link #UNFINISHED} at the end, and records the source of the files, which may be hard links. */
    public static final String RECEIPT = ".transfer-receipt";

    /** The first records of an imported cluster's metadata log. */
    public static final String INITIAL_METADATA = "initial-metadata";

    private static final int BYTES_MAX = 1 << 30;

    private TransferFiles() {}

    /** Returns whether an import or export into this directory was started and did not finish. */
    public static boolean isInterrupted(Disk disk, Path directory) throws IOException {
        return !disk.exists(MetaProperties.fileIn(directory))
                && (disk.exists(directory.resolve(UNFINISHED)) || disk.exists(directory.resolve(RECEIPT)));
    }

    /** Durably replaces {@code file} with {@code content} and its checksum. */
    public static void write(Disk disk, Path file, byte[] content) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + content.length);
        WholeFile.replace(
                disk,
                file,
                bytes.putInt(checksum(ByteBuffer.wrap(content))).put(content).flip());
    }

    /** Returns the content that {@link #write} stored; empty if the file does not exist. */
    public static Optional<ByteBuffer> read(Disk disk, Path file) throws IOException {
        ByteBuffer bytes = WholeFile.read(disk, file, BYTES_MAX).orElse(null);
        if (bytes != null && (bytes.remaining() <= Integer.BYTES || bytes.getInt() != checksum(bytes.duplicate()))) {
            throw new IOException(file
                    + " is corrupt: its checksum does not match. Copy it again, as a binary"
                    + " file, or repeat the step that wrote it.");
        }
        return Optional.ofNullable(bytes);
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
