package io.odradek.log.segment;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the batch headers of a file from a known batch boundary, reading a few kilobytes at a time and skipping
 * the records of large batches. It does not verify checksums, but stops at an implausible header. Not thread-safe.
 */
public final class HeaderScan {

    private static final int CHUNK = 4096;

    private final DiskFile file;
    private final @Nullable SharedFile ofSegment;
    private final long end;
    private final ByteBuffer chunk;
    private final RecordBatchView header = new RecordBatchView();
    private long chunkStart;
    private long position;
    private long next;

    public HeaderScan(DiskFile file, long start, long end) {
        this(file, null, start, end);
    }

    /** Creates a scan that honours the caller's {@link NonBlockingReader}. */
    HeaderScan(SharedFile file, long start, long end) {
        this(file.file(), file, start, end);
    }

    private HeaderScan(DiskFile file, @Nullable SharedFile ofSegment, long start, long end) {
        this.file = file;
        this.ofSegment = ofSegment;
        this.next = start;
        this.end = end;
        this.chunk = ByteBuffer.allocate(Math.clamp(end - start, 0, CHUNK)).limit(0);
    }

    /** Moves to the next complete batch within the scan's range. Returns false if there is none. */
    public boolean next() throws IOException {
        // A corrupt index may give a negative position.
        if (next < 0 || end - next < BatchFormat.RECORDS) {
            return false;
        }
        if (next < chunkStart || next + BatchFormat.RECORDS > chunkStart + chunk.limit()) {
            int bytes = (int) Math.min(CHUNK, end - next);
            if (ofSegment != null) {
                NonBlockingReader.beforeRead(ofSegment, next, bytes);
            }
            chunk.clear().limit(bytes);
            chunkStart = next;
            while (chunk.hasRemaining()) {
                if (file.read(chunk, chunkStart + chunk.position()) < 0) {
                    break;
                }
            }
            chunk.flip();
            if (chunk.limit() < BatchFormat.RECORDS) {
                return false;
            }
        }
        header.wrap(chunk, (int) (next - chunkStart));
        int size = header.sizeInBytes();
        if (size < BatchFormat.RECORDS || size > end - next || header.magic() != BatchFormat.CURRENT_MAGIC) {
            return false;
        }
        position = next;
        next += size;
        return true;
    }

    /** Returns the current header; its records may not be in memory. The same object is reused for every batch. */
    public RecordBatchView header() {
        return header;
    }

    /** Where the current batch starts in the file. */
    public long position() {
        return position;
    }

    /** Where the current batch ends. */
    public long nextPosition() {
        return next;
    }
}
