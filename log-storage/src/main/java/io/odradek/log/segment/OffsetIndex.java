package io.odradek.log.segment;

import io.odradek.log.io.Invariants;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The sparse offset index ({@code .index}). Each entry maps a batch's last offset, relative to the segment's base
 * offset, to the batch's byte position; both increase. Not thread-safe.
 */
final class OffsetIndex {

    static final int ENTRY_BYTES = 8;

    private final long baseOffset;
    private final IndexFile entries;

    private OffsetIndex(long baseOffset, IndexFile entries) {
        this.baseOffset = baseOffset;
        this.entries = entries;
    }

    static OffsetIndex unopened(WriteQueue writes, Path directory, long baseOffset, String suffix, int entries) {
        Supplier<Path> path = () -> SegmentFiles.of(directory, baseOffset, SegmentFiles.OFFSET_INDEX + suffix);
        return new OffsetIndex(baseOffset, IndexFile.unopened(writes, path, ENTRY_BYTES, entries));
    }

    static OffsetIndex existing(WriteQueue writes, Path directory, long baseOffset) throws IOException {
        Supplier<Path> path = () -> SegmentFiles.of(directory, baseOffset, SegmentFiles.OFFSET_INDEX);
        return new OffsetIndex(baseOffset, IndexFile.existing(writes, path, ENTRY_BYTES));
    }

    IndexFile entries() {
        return entries;
    }

    int count() {
        return entries.count();
    }

    void append(long lastOffset, int position) {
        long relative = lastOffset - baseOffset;
        Invariants.check(
                relative >= 0 && relative <= Integer.MAX_VALUE,
                "an offset does not fit the segment's index",
                lastOffset,
                baseOffset);
        entries.slot().putInt((int) relative).putInt(position);
    }

    long offset(int entry) throws IOException {
        return baseOffset + entries.intAt(entry, 0);
    }

    int position(int entry) throws IOException {
        return entries.intAt(entry, 4);
    }

    /** Where to start looking for {@code offset}: the entry of a batch at or before it, or -1. */
    int entryFor(long offset) throws IOException {
        return entries.countLeading(one -> offset(one) <= offset) - 1;
    }

    /** The position of the last indexed batch that starts at or before {@code position}, or 0. */
    int positionAtMost(int position) throws IOException {
        int entry = entriesBelow(position + 1L) - 1;
        return entry < 0 ? 0 : position(entry);
    }

    /** How many entries point below {@code position}. */
    int entriesBelow(long position) throws IOException {
        return entries.countLeading(entry -> position(entry) < position);
    }

    /** Returns whether offsets and positions increase and lie within a log of this size. Reads the whole index. */
    boolean isSane(long logBytes) throws IOException {
        long offset = -1;
        long position = -1;
        int n = count();
        for (int i = 0; i < n; i++) {
            int nextOffset = entries.intAt(i, 0);
            int nextPosition = entries.intAt(i, 4);
            if (nextOffset <= offset || nextPosition <= position || nextPosition >= logBytes) {
                return false;
            }
            offset = nextOffset;
            position = nextPosition;
        }
        return true;
    }

    void truncate(int count) throws IOException {
        entries.truncate(count);
    }
}
