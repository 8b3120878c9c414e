package io.odradek.log.clean;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.SharedFile;
import io.odradek.log.segment.CorruptSegmentException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Reads a sealed segment batch by batch and verifies every checksum, so that compaction never gives corrupt data a new,
 * valid one. A checksum does not cover the base offset, so the offsets must also ascend within the segment's range. Confined to the thread that runs the current compaction step.
 */
final class CompactionSourceReader {

    private static final int CHUNK = 1 << 20;

    private final Path path;
    private final SharedFile file;
    private final int size;
    private final long endOffset;
    private final BatchValidator validator = new BatchValidator();
    private final RecordBatchView view = new RecordBatchView();
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private int chunkAt;
    private int position;
    private long nextOffset;
    private boolean closed;

    /** Takes over one reference to the source's file. */
    CompactionSourceReader(SourceFile source) {
        this.path = source.path();
        this.file = source.file();
        this.size = source.bytes();
        this.nextOffset = source.baseOffset();
        this.endOffset = source.endOffset();
    }

    /**
     * @param boundary the position of a later batch
     */
    void skipTo(int boundary) {
        position = boundary;
    }

    boolean atEnd() {
        return position == size;
    }

    /** Returns the position of the next batch. */
    int position() {
        return position;
    }

    /** Returns the next batch, valid until the next call. The caller must check {@link #atEnd} first. */
    RecordBatchView next() throws IOException {
        require(BatchFormat.RECORDS);
        int bytes = view.wrap(chunk, position - chunkAt).sizeInBytes();
        if (bytes < BatchFormat.RECORDS || bytes > size - position) {
            throw new CorruptSegmentException(path, position);
        }
        require(bytes);
        view.wrap(chunk, position - chunkAt);
        if (validator.checkReplicated(view, bytes) != null
                || view.baseOffset() < nextOffset
                || view.baseOffset() >= endOffset - view.lastOffsetDelta()) {
            throw new CorruptSegmentException(path, position);
        }
        nextOffset = view.nextOffset();
        position += bytes;
        return view;
    }

    /** Ensures that {@code bytes} bytes from the current position are in memory. */
    private void require(int bytes) throws IOException {
        if (bytes > size - position) {
            throw new CorruptSegmentException(path, position);
        }
        if (position - chunkAt + bytes <= chunk.limit()) {
            return;
        }
        int wanted = Math.min(size - position, Math.max(CHUNK, bytes));
        if (chunk.capacity() < wanted || chunk.capacity() > 2 * Math.max(CHUNK, wanted)) {
            chunk = ByteBuffer.allocate(wanted);
        }
        chunk.clear().limit(wanted);
        chunkAt = position;
        while (chunk.hasRemaining()) {
            if (file.file().read(chunk, (long) chunkAt + chunk.position()) < 0) {
                throw new CorruptSegmentException(path, position);
            }
        }
        chunk.flip();
    }

    /** Releases the file. A second call does nothing: the segment still has its own reference. */
    void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        chunk = ByteBuffer.allocate(0);
        file.release();
    }
}
