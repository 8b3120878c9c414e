package io.odradek.raft.store;

import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Iterates over the entries of one Raft log segment, with a buffer that grows to its largest entry. */
final class RaftSegmentReader {

    private static final int CHUNK_BYTES = 256 << 10;

    private final Path path;
    private final DiskFile file;
    private final long size;
    private ByteBuffer buffer = ByteBuffer.allocate(0).flip();
    private long bufferPosition;
    private long position;

    RaftSegmentReader(Path path, DiskFile file, long from, long size) {
        this.path = path;
        this.file = file;
        this.size = size;
        this.position = from;
    }

    /** Where the next entry is expected. */
    long position() {
        return position;
    }

    /** The next valid entry; null at the end of the file or at unreadable bytes. */
    EntryFormat.@Nullable Stored next() throws IOException {
        EntryFormat.Stored stored = at(position);
        if (stored != null) {
            position += stored.bytes();
        }
        return stored;
    }

    /** The valid entry at {@code at}, if any; does not advance. */
    EntryFormat.@Nullable Stored at(long at) throws IOException {
        if (!buffer(at, EntryFormat.HEADER_BYTES)) {
            return null;
        }
        int length = buffer.getInt((int) (at - bufferPosition));
        if (!EntryFormat.isPlausible(length) || !buffer(at, EntryFormat.PREFIX_BYTES + length)) {
            return null;
        }
        buffer.position((int) (at - bufferPosition));
        try {
            return EntryFormat.read(buffer);
        } catch (IllegalArgumentException e) {
            throw new CorruptStoreException(path, at, "an entry has a type that this version does not support", true);
        }
    }

    /** Loads that range into the buffer; false if the file is too short. */
    private boolean buffer(long at, int bytes) throws IOException {
        if (at + bytes > size) {
            return false;
        }
        if (at >= bufferPosition && at + bytes <= bufferPosition + buffer.limit()) {
            return true;
        }
        int wanted = (int) Math.min(size - at, Math.max(bytes, CHUNK_BYTES));
        buffer = buffer.capacity() >= wanted ? buffer.clear() : ByteBuffer.allocate(wanted);
        buffer.limit(wanted);
        bufferPosition = at;
        StoreFiles.read(file, buffer, at);
        return buffer.limit() >= bytes;
    }
}
