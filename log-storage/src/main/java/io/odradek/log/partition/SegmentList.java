package io.odradek.log.partition;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.DeliveryScan;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.Invariants;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log's segments by base offset. The last one is active; the others are opened when somebody
 * needs them. Confined to its log.
 */
final class SegmentList {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentList.class);

    /** Where a segment begins, and the segment once it was opened. */
    private static final class Entry {
        final long baseOffset;

        @Nullable
        Segment segment;

        CleanPlan.@Nullable Sealed summary;

        @Nullable
        AbortedSummary aborts;

        @Nullable
        DeliveryScan deliveries;

        // Whether an I/O thread has read what opening reads, and what it met. Each holds for one opening.
        volatile boolean prefetched;
        volatile @Nullable IOException prefetchFailure;

        /** Whether the offset and time indexes match their checksums; null until they were compared. */
        volatile @Nullable Boolean indexesValid = true;

        Entry(long baseOffset, @Nullable Segment segment) {
            this.baseOffset = baseOffset;
            this.segment = segment;
        }
    }

    private final Disk disk;
    private final Path directory;
    private final List<Entry> entries = new ArrayList<>();
    private long endOfUnopened;

    SegmentList(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    int count() {
        return entries.size();
    }

    long baseOffset(int i) {
        return entries.get(i).baseOffset;
    }

    /** Where the segment's offsets end; beyond the last one is the log's end. */
    long endOffset(int i) {
        if (i + 1 < entries.size()) {
            return entries.get(i + 1).baseOffset;
        }
        return end();
    }

    /**
     * Where the log ends. It can be asked while the last segment is not open: during recovery, and for
     * good where a truncation failed half-way.
     */
    long end() {
        @Nullable Segment last = entries.isEmpty() ? null : entries.getLast().segment;
        return last == null ? endOfUnopened : last.nextOffset();
    }

    /** Where the last segment ends while it is known by name only. */
    void endOfUnopened(long offset) {
        endOfUnopened = offset;
    }

    Segment active() {
        Segment active = entries.getLast().segment;
        if (active == null) {
            throw new IllegalStateException("the active segment is always open");
        }
        return active;
    }

    /** Opens a sealed segment if need be. */
    Segment get(int i, int indexIntervalBytes) throws IOException {
        Entry entry = entries.get(i);
        Segment segment = entry.segment;
        if (segment == null) {
            awaitFiles(entry);
            rebuildIfCorrupt(entry, indexIntervalBytes);
            segment = NonBlockingReader.allowBlocking(
                    () -> Segment.openSealed(disk, directory, entry.baseOffset, endOffset(i), indexIntervalBytes));
            entry.segment = segment;
        }
        return segment;
    }

    /** Reads both indexes once in a process, at the segment's first use instead of at the start. */
    private boolean hasValidIndexes(Entry entry) throws IOException {
        Boolean valid = entry.indexesValid;
        if (valid == null) {
            valid = SegmentChecksums.read(disk, directory, entry.baseOffset).matchesLookupIndexes();
            entry.indexesValid = valid;
        }
        return valid;
    }

    private void rebuildIfCorrupt(Entry entry, int indexIntervalBytes) throws IOException {
        if (!hasValidIndexes(entry)) {
            entry.indexesValid = NonBlockingReader.allowBlocking(() -> {
                rebuild(entry.baseOffset, indexIntervalBytes);
                return true;
            });
        }
    }

    private void rebuild(long baseOffset, int indexIntervalBytes) throws IOException {
        LOG.warn("{}: rebuilding the corrupt indexes of segment {}", directory, baseOffset);
        Segment.rebuildIndexes(disk, directory, baseOffset, indexIntervalBytes);
        SegmentChecksums.rewrite(disk, directory, baseOffset);
    }

    /** The last segment's indexes were just rebuilt. */
    void trustIndexesOfLast() {
        entries.getLast().indexesValid = true;
    }

    /** Puts an impatient reader off until an I/O thread has brought the segment's files. */
    private void awaitFiles(Entry entry) throws IOException {
        if (!entry.prefetched) {
            NonBlockingReader.defer(() -> prefetch(entry));
        }
        @Nullable IOException failure = entry.prefetchFailure;
        entry.prefetched = false;
        entry.prefetchFailure = null;
        if (failure != null) {
            throw failure;
        }
    }

    /** On an I/O thread. */
    private void prefetch(Entry entry) {
        try {
            Segment.prefetch(disk, directory, entry.baseOffset);
            var _ = hasValidIndexes(entry);
        } catch (IOException e) {
            entry.prefetchFailure = e;
        }
        entry.prefetched = true;
    }

    /** What is known of a segment's aborted transactions without opening it; null where that is nothing. */
    @Nullable
    AbortedSummary aborts(int i) throws IOException {
        Entry entry = entries.get(i);
        if (entry.aborts == null
                && entry.segment == null
                && !disk.exists(SegmentFiles.of(directory, entry.baseOffset, SegmentFiles.TRANSACTION_INDEX))) {
            entry.aborts = AbortedSummary.NONE;
        }
        return entry.aborts;
    }

    /** A reader has seen all aborted transactions of a segment. The active one may get more. */
    void cacheAborted(int i, AbortedSummary aborts) {
        Entry entry = entries.get(i);
        if (i + 1 < entries.size() && entry.aborts == null) {
            entry.aborts = aborts;
            NonBlockingReader.noteProgress();
        }
    }

    /** The scan of a segment's {@code delivery.time} headers, which keeps its result. */
    DeliveryScan deliveries(int i) {
        Entry entry = entries.get(i);
        if (entry.deliveries == null) {
            entry.deliveries = new DeliveryScan(disk, SegmentFiles.of(directory, entry.baseOffset, SegmentFiles.LOG));
        }
        return entry.deliveries;
    }

    /** The active segment has lost its tail. */
    void truncated() {
        entries.getLast().deliveries = null;
    }

    /** The bytes of all batches. Opens the segments that were not looked at yet. */
    long sizeInBytes(int indexIntervalBytes) throws IOException {
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += sizeInBytes(i, indexIntervalBytes);
        }
        return bytes;
    }

    /** Of one segment, which is not left open for it. */
    long sizeInBytes(int i, int indexIntervalBytes) throws IOException {
        return i + 1 < entries.size() ? sealed(i, indexIntervalBytes).bytes() : active().sizeInBytes();
    }

    /** Of one segment, which is not left open for it. */
    long maxTimestamp(int i, int indexIntervalBytes) throws IOException {
        return i + 1 < entries.size() ? sealed(i, indexIntervalBytes).maxTimestamp() : active().maxTimestamp();
    }

    /** What is known of a segment that takes no more; looked up once, and remembered. */
    CleanPlan.Sealed sealed(int i, int indexIntervalBytes) throws IOException {
        Entry entry = entries.get(i);
        CleanPlan.@Nullable Sealed known = entry.summary;
        if (known == null) {
            boolean open = entry.segment != null;
            known = summarize(i, get(i, indexIntervalBytes));
            entry.summary = known;
            NonBlockingReader.noteProgress();
            if (!open) {
                closeEntry(entry);
                entry.segment = null;
            }
        }
        return known;
    }

    private CleanPlan.Sealed summarize(int i, Segment segment) {
        return new CleanPlan.Sealed(
                baseOffset(i), endOffset(i), segment.sizeInBytes(), segment.indexBytes(), segment.maxTimestamp());
    }

    /**
     * The place of exactly these neighbours in the list, or -1 when they are not there any more.
     */
    int find(List<Long> baseOffsets, long endOffset) {
        int first = floor(baseOffsets.getFirst());
        if (first < 0 || first + baseOffsets.size() >= entries.size()) {
            return -1;
        }
        for (int i = 0; i < baseOffsets.size(); i++) {
            if (entries.get(first + i).baseOffset != baseOffsets.get(i)) {
                return -1;
            }
        }
        return entries.get(first + baseOffsets.size()).baseOffset == endOffset ? first : -1;
    }

    /**
     * Puts the segment that now has the name of the first in the place of {@code count} segments;
     * returns those of them that were open, closed.
     */
    List<Segment> replace(int first, int count) throws IOException {
        List<Segment> removed = new ArrayList<>();
        List<Entry> old = entries.subList(first, first + count);
        for (Entry entry : old) {
            closeEntry(entry);
            if (entry.segment != null) {
                removed.add(entry.segment);
            }
        }
        long baseOffset = old.getFirst().baseOffset;
        old.clear();
        entries.add(first, new Entry(baseOffset, null));
        return removed;
    }

    /** The segment that would hold {@code offset}, or -1 if it lies before the first. */
    int floor(long offset) {
        int low = -1;
        int high = entries.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (entries.get(middle).baseOffset <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Adds a sealed segment by name only. */
    void addUnopened(long baseOffset) {
        check(baseOffset);
        entries.add(new Entry(baseOffset, null));
        entries.getLast().indexesValid = null;
    }

    void add(Segment segment) {
        check(segment.baseOffset());
        entries.add(new Entry(segment.baseOffset(), segment));
    }

    private void check(long baseOffset) {
        Invariants.check(
                entries.isEmpty() || entries.getLast().baseOffset < baseOffset,
                "segments are out of order",
                entries.isEmpty() ? -1 : entries.getLast().baseOffset,
                baseOffset);
    }

    /**
     * Takes the oldest segment out of the list; returns its base offset.
     *
     * @param open gets it if it is to be closed
     */
    long removeFirst(List<Segment> open) {
        Entry entry = entries.removeFirst();
        if (entry.segment != null) {
            open.add(entry.segment);
        }
        return entry.baseOffset;
    }

    /** Takes the newest segment out of the list, closing it; returns its base offset. */
    long removeLast() throws IOException {
        Entry last = entries.removeLast();
        endOfUnopened = last.baseOffset;
        return closeEntry(last);
    }

    private static long closeEntry(Entry entry) throws IOException {
        if (entry.segment != null) {
            entry.segment.closeHandles();
        }
        return entry.baseOffset;
    }

    /** Reopens what is now the last segment as the active one, when it was only known by name. */
    void activate(int indexIntervalBytes, long endOffset) throws IOException {
        Entry entry = entries.getLast();
        entry.summary = null;
        entry.aborts = null;
        if (entry.segment == null) {
            rebuildIfCorrupt(entry, indexIntervalBytes);
            entry.segment = Segment.openSealed(disk, directory, entry.baseOffset, endOffset, indexIntervalBytes);
        }
    }

    /** Closes the handles of every segment; they come back when needed. */
    void closeHandles() throws IOException {
        for (Entry entry : entries) {
            if (entry.segment != null) {
                entry.segment.closeHandles();
            }
        }
    }

    /** Gives up sealed segments' handles, and what is kept in memory of them but their facts. */
    void releaseSealed(List<Segment> except) throws IOException {
        for (int i = 0; i + 1 < entries.size(); i++) {
            Entry entry = entries.get(i);
            Segment segment = entry.segment;
            if (segment != null && !except.contains(segment)) {
                entry.summary = summarize(i, segment);
                segment.closeHandles();
                entry.segment = null;
            }
        }
    }
}
