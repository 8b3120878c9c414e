package io.odradek.tools.log;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A {@code .log} file opened for reading, possibly while a node writes it. Not thread-safe. */
record SegmentFile(DiskFile file) implements AutoCloseable {

    /** Larger than a topic's largest batch, but only a fraction of the command's heap. */
    static final int BATCH_BYTES_MAX = 64 << 20;

    long size() throws IOException {
        return file.size();
    }

    HeaderScan headers(long start, long end) {
        return new HeaderScan(file, start, end);
    }

    /** The header of the batch at that position, if there is one. */
    Optional<RecordBatchView> headerAt(long position) throws IOException {
        HeaderScan scan = headers(position, size());
        return position >= 0 && scan.next() ? Optional.of(scan.header()) : Optional.empty();
    }

    /** Whether a batch's CRC is valid. Uses little memory, whatever the batch's size. */
    boolean isCrcValid(long position, long end) throws IOException {
        return new SegmentVerifier(file, position, end, 0, Long.MAX_VALUE).next();
    }

    /** Reads a whole batch into memory. */
    RecordBatchView batch(long position, long end) throws IOException {
        if (end - position > BATCH_BYTES_MAX) {
            throw new IOException("the batch at position %d has %d bytes, too many to show its records"
                    .formatted(position, end - position));
        }
        ByteBuffer bytes = ByteBuffer.allocate((int) (end - position));
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new IOException("the file was truncated while it was read");
            }
        }
        return new RecordBatchView().wrap(bytes.flip(), 0);
    }

    /** The magic byte at a position that holds no v2 batch; -1 if too few bytes remain. */
    int formatAt(long position) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(BatchFormat.MAGIC_END);
        while (start.hasRemaining()) {
            if (file.read(start, position + start.position()) < 0) {
                return -1;
            }
        }
        return start.get(BatchFormat.MAGIC);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
