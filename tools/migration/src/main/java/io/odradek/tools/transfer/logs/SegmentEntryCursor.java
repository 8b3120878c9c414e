package io.odradek.tools.transfer.logs;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.DiskFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Iterates over the entries of a log segment: record batches of format 2 and legacy messages of formats 0 and 1, which
 * share the same framing. Confined to one thread.
 */
public final class SegmentEntryCursor {

    private static final int CHUNK_BYTES = 64 << 10;
    private static final int MIN_ENTRY_BYTES = 26;
    private static final int LEGACY_CRC_OFFSET = 12;

    private final DiskFile file;
    private final long end;
    private final RecordBatchView view = new RecordBatchView();
    private ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES).limit(0);
    private long chunkStart;
    private long position;
    private int size;
    private boolean legacy;
    private long lastOffset;
    private int epoch;
    private int checksum;

    public SegmentEntryCursor(DiskFile file, long from) throws IOException {
        this.file = file;
        this.position = from;
        this.end = file.size();
    }

    /** Advances to the next entry; returns false at the end of the file, or if no complete entry starts there. */
    public boolean next() throws IOException {
        position += size;
        size = 0;
        if (end - position < MIN_ENTRY_BYTES) {
            return false;
        }
        ByteBuffer head = load(position, (int) Math.min(BatchFormat.RECORDS, end - position));
        byte magic = view.wrap(head, 0).magic();
        legacy = magic != BatchFormat.CURRENT_MAGIC;
        int declaredSize = view.sizeInBytes();
        if (magic < 0
                || magic > BatchFormat.CURRENT_MAGIC
                || declaredSize < (legacy ? MIN_ENTRY_BYTES : BatchFormat.RECORDS)
                || declaredSize > end - position) {
            return false;
        }
        size = declaredSize;
        lastOffset = legacy ? view.baseOffset() : view.lastOffset();
        epoch = legacy ? BatchFormat.NO_LEADER_EPOCH : view.leaderEpoch();
        checksum = legacy ? head.getInt(LEGACY_CRC_OFFSET) : view.crc();
        return true;
    }

    /** Whether the entry's CRC is valid. Uses one chunk of memory, whatever length the entry declares. */
    public boolean isCrcValid() throws IOException {
        Checksum sum = legacy ? new CRC32() : new CRC32C();
        long to = position + size;
        for (long at = position + (legacy ? BatchFormat.MAGIC : BatchFormat.ATTRIBUTES); at < to; at += CHUNK_BYTES) {
            sum.update(load(at, (int) Math.min(CHUNK_BYTES, to - at)));
        }
        return (int) sum.getValue() == checksum;
    }

    /** The whole entry; the buffer is valid until the next call. */
    public ByteBuffer bytes() throws IOException {
        return load(position, size);
    }

    private ByteBuffer load(long at, int bytes) throws IOException {
        if (at < chunkStart || at + bytes > chunkStart + chunk.limit()) {
            chunk = bytes > chunk.capacity() ? ByteBuffer.allocate(bytes) : chunk;
            chunk.clear().limit((int) Math.min(Math.max(bytes, CHUNK_BYTES), end - at));
            chunkStart = at;
            while (chunk.hasRemaining()) {
                if (file.read(chunk, at + chunk.position()) < 0) {
                    throw new EOFException(file + " shrank while it was read: stop the node that uses it");
                }
            }
        }
        return chunk.slice((int) (at - chunkStart), bytes);
    }

    /** The file position of the current entry; after the last entry, the position at which that one ends. */
    public long position() {
        return position;
    }

    public boolean isAtEnd() {
        return position == end;
    }

    boolean isLegacy() {
        return legacy;
    }

    long lastOffset() {
        return lastOffset;
    }

    int epoch() {
        return epoch;
    }

    int checksum() {
        return checksum;
    }
}
