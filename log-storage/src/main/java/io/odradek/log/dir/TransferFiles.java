package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/** What {@code kafka-storage.sh import} and {@code export} leave in the directories they fill. Stateless. */
public final class TransferFiles {

    /** There from before the first file until after the last: all beside it may be thrown away. */
    public static final String UNFINISHED = ".transfer-unfinished";

    /** What that becomes: says where the files are from. They may be hard links. */
    public static final String RECEIPT = ".transfer-receipt";

    /** The records that an imported cluster's metadata log begins with. */
    public static final String INITIAL_METADATA = "initial-metadata";

    private static final int BYTES_MAX = 1 << 30;

    private TransferFiles() {}

    /** Whether an import or export began here and did not come to its end. */
    public static boolean isInterrupted(Disk disk, Path directory) throws IOException {
        return !disk.exists(MetaProperties.fileIn(directory))
                && (disk.exists(directory.resolve(UNFINISHED)) || disk.exists(directory.resolve(RECEIPT)));
    }

    /** Replaces {@code file} durably by {@code content} and its checksum. */
    public static void write(Disk disk, Path file, byte[] content) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + content.length);
        WholeFile.replace(
                disk,
                file,
                bytes.putInt(checksum(ByteBuffer.wrap(content))).put(content).flip());
    }

    /** What {@link #write} was given; empty if there is no such file. */
    public static Optional<ByteBuffer> read(Disk disk, Path file) throws IOException {
        ByteBuffer bytes = WholeFile.read(disk, file, BYTES_MAX).orElse(null);
        if (bytes != null && (bytes.remaining() <= Integer.BYTES || bytes.getInt() != checksum(bytes.duplicate()))) {
            throw new IOException(
                    file
                            + " is damaged: its checksum does not fit. Copy it again, as a binary file, or repeat the step that wrote it.");
        }
        return Optional.ofNullable(bytes);
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
