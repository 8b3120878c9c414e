package io.odradek.log.clean;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.BatchRewrite;
import io.odradek.log.batch.RecordBatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compacts one or more consecutive segments into a single one. Not thread-safe.
 *
 * <p>The last batch is always retained, at least as a header. The copy therefore ends exactly where the next segment
 * begins, and readers and recovery see no gap between segments.
 */
final class SegmentGroupCopy {

    /** Opens the output file, on the thread that writes it. */
    interface Target {
        SegmentCopy open() throws IOException;
    }

    private final List<CompactionSourceReader> sources;
    private final BatchCleaner cleaner;
    private final Target target;
    private @Nullable SegmentCopy copy;
    private int current;
    private boolean changed;

    /** The header of the last removed batch, unless a retained batch has followed it. */
    private @Nullable ByteBuffer lastRemovedHeader;

    private int lastRemovedBytes;

    SegmentGroupCopy(List<CompactionSourceReader> sources, BatchCleaner cleaner, Target target) {
        this.sources = sources;
        this.cleaner = cleaner;
        this.target = target;
        this.changed = sources.size() > 1;
    }

    /** Copies until about {@code bytes} have been read, and returns the actual number. */
    long run(long bytes) throws IOException {
        long read = 0;
        while (read < bytes && !isDone()) {
            CompactionSourceReader source = sources.get(current);
            if (source.atEnd()) {
                current++;
                continue;
            }
            RecordBatchView batch = source.next();
            read += batch.sizeInBytes();
            @Nullable ByteBuffer retained = cleaner.clean(batch);
            changed |= lastRemovedHeader != null;
            if (retained == null) {
                lastRemovedHeader = BatchRewrite.offsetPlaceholder(batch);
                lastRemovedBytes = batch.sizeInBytes();
                continue;
            }
            lastRemovedHeader = null;
            changed |= retained.remaining() != batch.sizeInBytes() || !sameCrc(retained, batch);
            copy().add(retained);
        }
        return read;
    }

    private static boolean sameCrc(ByteBuffer retained, RecordBatchView batch) {
        return retained.getInt(retained.position() + BatchFormat.CRC) == batch.crc();
    }

    boolean isDone() {
        return current == sources.size();
    }

    /** Returns whether the finished copy differs from its sources. */
    boolean isChanged() {
        return changed || (lastRemovedHeader != null && lastRemovedBytes > BatchFormat.RECORDS);
    }

    private SegmentCopy copy() throws IOException {
        SegmentCopy open = copy;
        if (open == null) {
            open = target.open();
            copy = open;
        }
        return open;
    }

    /** Completes and fsyncs the copy. */
    void finish() throws IOException {
        if (lastRemovedHeader != null) {
            copy().add(lastRemovedHeader);
        }
        copy().finish();
    }

    /** Deletes what was written. */
    void discard() throws IOException {
        SegmentCopy open = copy;
        close();
        if (open != null) {
            open.delete();
        }
    }

    void close() throws IOException {
        try {
            if (copy != null) {
                copy.close();
            }
        } finally {
            for (CompactionSourceReader source : sources) {
                source.close();
            }
        }
    }
}
