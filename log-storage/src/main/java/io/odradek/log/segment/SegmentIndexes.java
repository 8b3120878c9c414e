package io.odradek.log.segment;

import io.odradek.log.tail.WriteQueue;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The three indexes of a segment that is in use. An unused segment keeps only their {@link IndexSizes}. Not thread-safe. */
final class SegmentIndexes {
    final OffsetIndex offsets;
    final TimeIndex times;

    /** Loaded lazily. */
    @Nullable
    TransactionIndex aborted;

    private SegmentIndexes(OffsetIndex offsets, TimeIndex times) {
        this.offsets = offsets;
        this.times = times;
    }

    /** Performs no I/O. */
    static SegmentIndexes unopened(
            WriteQueue writes, Path directory, long baseOffset, String suffix, IndexSizes sizes) {
        var indexes = new SegmentIndexes(
                OffsetIndex.unopened(writes, directory, baseOffset, suffix, sizes.offsetEntries()),
                TimeIndex.unopened(writes, directory, baseOffset, suffix, sizes));
        if (sizes.abortedEntries() != IndexSizes.NOT_LOADED) {
            indexes.aborted = TransactionIndex.unopened(writes, directory, baseOffset, suffix, sizes.abortedEntries());
        }
        return indexes;
    }

    /** Opens the offset and time indexes of an existing segment. */
    static SegmentIndexes existing(WriteQueue writes, Path directory, long baseOffset) throws IOException {
        OffsetIndex offsets = OffsetIndex.existing(writes, directory, baseOffset);
        try {
            return new SegmentIndexes(offsets, TimeIndex.existing(writes, directory, baseOffset));
        } catch (IOException e) {
            offsets.entries().closeHandle();
            throw e;
        }
    }

    /** Whether some entries are only in memory, so that {@link #sizes} does not describe the files. */
    boolean hasBufferedEntries() {
        return offsets.entries().hasTail() || times.entries().hasTail() || (aborted != null && aborted.hasTail());
    }

    IndexSizes sizes() {
        return new IndexSizes(
                offsets.count(),
                times.count(),
                aborted == null ? IndexSizes.NOT_LOADED : aborted.count(),
                times.lastTimestamp(),
                times.lastOffset());
    }

    /** The offset index, the time index, and the transaction index if it is loaded. */
    List<IndexFile> files() {
        return aborted == null
                ? List.of(offsets.entries(), times.entries())
                : List.of(offsets.entries(), times.entries(), aborted.entries());
    }

    /** A failure to close one file does not leave the others open. */
    void closeHandles() throws IOException {
        try (Closeable _ = aborted == null ? null : aborted::closeHandle;
                Closeable _ = times.entries()::closeHandle) {
            offsets.entries().closeHandle();
        }
    }
}
