package io.odradek.log.segment;

import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The sparse time index ({@code .timeindex}). Each entry maps the largest timestamp so far to the last offset of the
 * batch that has it, relative to the segment's base offset; both increase. No record before an entry's offset has a
 * larger timestamp than the entry. Not thread-safe.
 */
final class TimeIndex {

    static final int ENTRY_BYTES = 12;

    private final long baseOffset;
    private final IndexFile entries;
    private long lastTimestamp = -1;
    private long lastOffset = -1;

    private TimeIndex(long baseOffset, IndexFile entries) {
        this.baseOffset = baseOffset;
        this.entries = entries;
    }

    static TimeIndex unopened(WriteQueue writes, Path directory, long baseOffset, String suffix, IndexSizes sizes) {
        Supplier<Path> path = () -> SegmentFiles.of(directory, baseOffset, SegmentFiles.TIME_INDEX + suffix);
        TimeIndex index = new TimeIndex(baseOffset, IndexFile.unopened(writes, path, ENTRY_BYTES, sizes.timeEntries()));
        index.lastTimestamp = sizes.lastTimestamp();
        index.lastOffset = sizes.lastTimestampOffset();
        return index;
    }

    static TimeIndex existing(WriteQueue writes, Path directory, long baseOffset) throws IOException {
        Supplier<Path> path = () -> SegmentFiles.of(directory, baseOffset, SegmentFiles.TIME_INDEX);
        TimeIndex index = new TimeIndex(baseOffset, IndexFile.existing(writes, path, ENTRY_BYTES));
        try {
            index.loadLast();
        } catch (IOException e) {
            index.entries.closeHandle();
            throw e;
        }
        return index;
    }

    IndexFile entries() {
        return entries;
    }

    int count() {
        return entries.count();
    }

    private void loadLast() throws IOException {
        int n = count();
        lastTimestamp = n == 0 ? -1 : timestamp(n - 1);
        lastOffset = n == 0 ? -1 : offset(n - 1);
    }

    /** Adds an entry if it advances the timestamp. Performs no I/O. */
    void maybeAppend(long timestamp, long offset) {
        if (timestamp > lastTimestamp && offset > lastOffset) {
            entries.slot().putLong(timestamp).putInt((int) (offset - baseOffset));
            lastTimestamp = timestamp;
            lastOffset = offset;
        }
    }

    /** The largest timestamp in the index, or -1. */
    long lastTimestamp() {
        return lastTimestamp;
    }

    /** The offset of the last entry; meaningless if the index is empty. */
    long lastOffset() {
        return lastOffset;
    }

    long timestamp(int entry) throws IOException {
        return entries.longAt(entry, 0);
    }

    long offset(int entry) throws IOException {
        return baseOffset + entries.intAt(entry, 8);
    }

    /** An offset at or before the first batch that reaches {@code timestamp}. */
    long offsetFor(long timestamp) throws IOException {
        int earlier = entries.countLeading(entry -> timestamp(entry) < timestamp);
        return earlier == 0 ? baseOffset : offset(earlier - 1);
    }

    /** Returns the number of entries with offsets below {@code offset}. */
    int entriesBelow(long offset) throws IOException {
        int n = count();
        while (n > 0 && offset(n - 1) >= offset) {
            n--;
        }
        return n;
    }

    /**
     * Returns whether timestamps and offsets increase and the offsets are below {@code endOffset}. Reads the whole
     * index.
     */
    boolean isSane(long endOffset) throws IOException {
        long timestamp = -1;
        long offset = -1;
        int n = count();
        for (int i = 0; i < n; i++) {
            long nextTimestamp = timestamp(i);
            int nextOffset = entries.intAt(i, 8);
            if (nextTimestamp <= timestamp || nextOffset <= offset || baseOffset + nextOffset >= endOffset) {
                return false;
            }
            timestamp = nextTimestamp;
            offset = nextOffset;
        }
        return true;
    }

    void truncate(int count) throws IOException {
        entries.truncate(count);
        loadLast();
    }
}
