package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.raft.quorum.LogEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * The file {@code log-end}: the last entry that this node may have acknowledged. A log cannot reveal that its own tail
 * is missing, so this is stored separately, and fsynced after the log and before the acknowledgement. Confined to the
 * store.
 */
final class LogEndFile {
    static final String NAME = "log-end";
    private static final int PAYLOAD_BYTES = Integer.BYTES + Long.BYTES + 1;
    private static final int BYTES = PAYLOAD_BYTES + Integer.BYTES;

    /**
     * The file's content.
     *
     * @param lost the log was quarantined, and its replacement has not reached {@code end} yet
     */
    record Content(LogEnd end, boolean lost) {
        static final Content UNKNOWN = new Content(LogEnd.EMPTY, false);
    }

    private final DiskFile file;
    private Content content;

    private LogEndFile(DiskFile file, Content content) {
        this.file = file;
        this.content = content;
    }

    /** Empty if the file is missing, as under releases 1 and 2, or torn or corrupt. */
    static Optional<Content> read(Disk disk, Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        byte[] bytes = disk.exists(path) ? StoreFiles.readSmall(disk, path, BYTES) : new byte[0];
        if (bytes.length < BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        var content = new Content(new LogEnd(in.getInt(), in.getLong()), in.get() != 0);
        return Arrays.equals(bytes, encode(content)) ? Optional.of(content) : Optional.empty();
    }

    /** Atomic and durable. */
    static void markLost(Disk disk, Path directory, LogEnd end) throws IOException {
        StoreFiles.replace(disk, directory.resolve(NAME), encode(new Content(end, true)));
    }

    /** The caller fsyncs the directory. */
    static LogEndFile open(Disk disk, Path directory, Content found) throws IOException {
        return new LogEndFile(disk.open(directory.resolve(NAME), Disk.Mode.CREATE), found);
    }

    LogEnd end() {
        return content.end();
    }

    /** Where the quarantined log ended; {@link LogEnd#EMPTY} once that is reached again. */
    LogEnd lostEnd() {
        return content.lost() ? content.end() : LogEnd.EMPTY;
    }

    /** Durable on return. Overwrites in place, which costs one fsync and needs no free space. */
    void update(LogEnd end) throws IOException {
        if (lostEnd().isReachedBy(end.term(), end.index())) {
            content = new Content(end, false);
            file.write(ByteBuffer.wrap(encode(content)), 0);
            file.sync();
        }
    }

    void close() throws IOException {
        file.close();
    }

    private static byte[] encode(Content content) {
        ByteBuffer out = ByteBuffer.allocate(BYTES)
                .putInt(content.end().term())
                .putLong(content.end().index())
                .put((byte) (content.lost() ? 1 : 0));
        return out.putInt((int) StoreFiles.crc(Arrays.copyOf(out.array(), PAYLOAD_BYTES)))
                .array();
    }
}
