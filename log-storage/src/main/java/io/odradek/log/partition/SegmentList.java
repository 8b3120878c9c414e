package io.odradek.log.partition;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.DeliveryScan;
import io.odradek.log.io.Disk;
import io.odradek.log.io.Invariants;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.partition.LogReader.AbortedSummary;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.segment.SegmentLoader;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log's segments, ordered by base offset. The last one is active; the others are opened on demand. Confined to its
 * log.
 */
final class SegmentList {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentList.class);

    /** A segment's base offset, and the segment once it is open. */
    private static final class Entry {
        final long baseOffset;

        @Nullable
        Segment segment;

        CleanPlan.@Nullable Sealed summary;

        @Nullable
        AbortedSummary aborts;

        @Nullable
        DeliveryScan deliveries;

        /** Set while the segment is being loaded. */
        volatile @Nullable Load load;

        /** The queue may still have to give its files their names. */
        boolean swapped;

        /** The time of the last append if that was deferred, or else -1. */
        long appendedMs = -1;

        /** The file's modification time, once an I/O thread has read it. */
        volatile @Nullable OptionalLong writtenMs;

        /** Whether the offset and time indexes are known to match their checksums. */
        volatile boolean indexesValid = true;

        Entry(long baseOffset, @Nullable Segment segment) {
            this.baseOffset = baseOffset;
            this.segment = segment;
        }
    }

    /** The result of loading a sealed segment. */
    private static final class Load {
        volatile @Nullable Segment segment;
        volatile @Nullable IOException failure;

        boolean isDone() {
            return segment != null || failure != null;
        }
    }

    private final WriteQueue writes;
    private final Path directory;
    private final List<Entry> entries = new ArrayList<>(1);
    private long endOfUnopened;

    private boolean keepsLoaded;

    SegmentList(WriteQueue writes, Path directory) {
        this.writes = writes;
        this.directory = directory;
    }

    int count() {
        return entries.size();
    }

    long baseOffset(int i) {
        return entries.get(i).baseOffset;
    }

    /** Returns the segment's exclusive end offset; for the last segment, the log end offset. */
    long endOffset(int i) {
        if (i + 1 < entries.size()) {
            return entries.get(i + 1).baseOffset;
        }
        return end();
    }

    /**
     * Returns the log end offset. Also works while the last segment is not open: during recovery, and after a
     * truncation that failed halfway.
     */
    long end() {
        @Nullable Segment last = entries.isEmpty() ? null : entries.getLast().segment;
        return last == null ? endOfUnopened : last.nextOffset();
    }

    /** Sets the end offset of the last segment while it is not open. */
    void endOfUnopened(long offset) {
        endOfUnopened = offset;
    }

    Segment active() {
        Segment active = entries.getLast().segment;
        if (active == null) {
            throw new IllegalStateException("The active segment is not open");
        }
        return active;
    }

    /** Loads a sealed segment if need be; for a non-blocking read, on an I/O thread. */
    Segment get(int i, int indexIntervalBytes) throws IOException {
        Entry entry = entries.get(i);
        if (entry.segment != null) {
            return entry.segment;
        }
        Load load = Objects.requireNonNullElseGet(entry.load, Load::new);
        entry.load = load;
        if (!load.isDone()) {
            long end = endOffset(i);
            Runnable task = () -> load(entry, load, end, indexIntervalBytes);
            // Otherwise a walk over many segments would use up its retries, and open the rest on the event loop.
            NonBlockingReader.noteReached(entry.baseOffset);
            NonBlockingReader.defer(directory, task);
            task.run();
        }
        entry.load = null;
        Segment segment = load.segment;
        if (segment == null) {
            throw Objects.requireNonNull(load.failure);
        }
        entry.segment = segment;
        entry.swapped = false;
        return segment;
    }

    /** On any thread. No queued change runs meanwhile, and the log cancels the load before it submits one for this segment. */
    private void load(Entry entry, Load load, long end, int indexIntervalBytes) {
        try {
            if (entry.swapped) {
                writes.drain();
            }
            writes.runExclusively(() -> {
                if (load.equals(entry.load) && !load.isDone()) {
                    rebuildIfCorrupt(entry, indexIntervalBytes);
                    load.segment =
                            SegmentLoader.openSealed(writes, directory, entry.baseOffset, end, indexIntervalBytes);
                }
            });
        } catch (IOException e) {
            load.failure = e;
        }
    }

    /** Verifies both indexes once per process, at the segment's first use instead of at startup. */
    private void rebuildIfCorrupt(Entry entry, int indexIntervalBytes) throws IOException {
        Disk disk = writes.disk();
        if (!entry.indexesValid
                && !SegmentChecksums.read(disk, directory, entry.baseOffset).matchesLookupIndexes()) {
            LOG.warn("{}: rebuilding the corrupt indexes of segment {}", directory, entry.baseOffset);
            SegmentLoader.rebuildIndexes(disk, directory, entry.baseOffset, indexIntervalBytes);
            SegmentChecksums.rewrite(disk, directory, entry.baseOffset);
        }
        entry.indexesValid = true;
    }

    /** The last segment's indexes were just rebuilt. */
    void trustIndexesOfLast() {
        entries.getLast().indexesValid = true;
    }

    /** A segment's modification time; empty if the disk does not record it. */
    OptionalLong writtenMs(int i) throws IOException {
        Entry entry = entries.get(i);
        Path path = SegmentFiles.of(directory, entry.baseOffset, SegmentFiles.LOG);
        if (entry.appendedMs >= 0) {
            return OptionalLong.of(entry.appendedMs);
        }
        if (entry.writtenMs == null) {
            NonBlockingReader.deferOnce(path, List.of(), () -> {
                OptionalWrites.unlessFull(writes::drain);
                entry.writtenMs = modifiedMs(path);
            });
        }
        OptionalLong known = entry.writtenMs;
        return known != null && writes.defers() ? known : modifiedMs(path);
    }

    private OptionalLong modifiedMs(Path path) throws IOException {
        return writes.disk().exists(path) ? writes.disk().writtenMs(path) : OptionalLong.empty();
    }

    /** Records were appended to the active segment. */
    void appended(long nowMs) {
        entries.getLast().appendedMs = writes.defers() ? nowMs : -1;
    }

    /** Returns the cached summary of a segment's aborted transactions without opening it; null if there is none. */
    @Nullable
    AbortedSummary aborts(int i) {
        return entries.get(i).aborts;
    }

    /**
     * Caches the summary after a read has seen all aborted transactions of a sealed segment. The active one may still
     * get more.
     */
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
            entry.deliveries = new DeliveryScan(writes, SegmentFiles.of(directory, entry.baseOffset, SegmentFiles.LOG));
        }
        return entry.deliveries;
    }

    /** Called after the active segment was truncated. */
    void truncated() {
        entries.getLast().deliveries = null;
    }

    /** Returns the total size of all segments. Opens those whose size is not known yet. */
    long sizeInBytes(int indexIntervalBytes) throws IOException {
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += sizeInBytes(i, indexIntervalBytes);
        }
        return bytes;
    }

    /** Returns the size of one segment, without leaving it open. */
    long sizeInBytes(int i, int indexIntervalBytes) throws IOException {
        return i + 1 < entries.size() ? sealed(i, indexIntervalBytes).bytes() : active().sizeInBytes();
    }

    /** Returns the maximum timestamp of one segment, without leaving it open. */
    long maxTimestamp(int i, int indexIntervalBytes) throws IOException {
        return i + 1 < entries.size() ? sealed(i, indexIntervalBytes).maxTimestamp() : active().maxTimestamp();
    }

    /** Returns the summary of a sealed segment, which is computed once and cached. */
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

    /** Returns the index of exactly this run of consecutive segments, or -1 if it no longer exists. */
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
     * Replaces {@code count} segments with the compacted one, which has the first one's name. Closes and returns those
     * that were open.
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
        entries.get(first).swapped = true;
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

    /** Adds a sealed segment without opening it. */
    void addUnopened(long baseOffset, boolean mayHaveAborts) {
        check(baseOffset);
        entries.add(new Entry(baseOffset, null));
        entries.getLast().indexesValid = false;
        entries.getLast().aborts = mayHaveAborts ? null : AbortedSummary.NONE;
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
     * Removes the oldest segment from the list, and returns its base offset.
     *
     * @param open receives the segment if it has to be closed
     */
    long removeFirst(List<Segment> open) {
        Entry entry = entries.removeFirst();
        entry.load = null;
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
        entry.load = null;
        if (entry.segment != null) {
            entry.segment.closeHandles();
        }
        return entry.baseOffset;
    }

    /** Makes the last segment the active one, opening it if necessary. */
    void activate(int indexIntervalBytes) throws IOException {
        Entry entry = entries.getLast();
        entry.summary = null;
        entry.aborts = null;
        var _ = get(entries.size() - 1, indexIntervalBytes);
    }

    /** Whether this is one of the log's sealed segments, and open. */
    boolean isSealed(Segment segment) {
        int i = floor(segment.baseOffset());
        return i >= 0 && i + 1 < entries.size() && segment.equals(entries.get(i).segment);
    }

    /** Closes the file handles of every segment. They are reopened on demand. */
    void closeHandles() throws IOException {
        for (Entry entry : entries) {
            if (entry.segment != null) {
                entry.segment.closeHandles();
            }
        }
    }

    /** For a non-blocking read that needs many segments at once, and would start over after each {@link #releaseSealed}. */
    void keepLoaded(boolean keep) {
        keepsLoaded = keep;
    }

    /** Closes the sealed segments, and if it {@code unloads} them, drops their in-memory state, except for the cached summary. */
    void releaseSealed(List<Segment> except, boolean unloads) throws IOException {
        for (int i = 0; i + 1 < entries.size(); i++) {
            Entry entry = entries.get(i);
            Segment segment = entry.segment;
            if (segment != null && !except.contains(segment)) {
                entry.summary = summarize(i, segment);
                if (segment.aborted().count() == 0) {
                    entry.aborts = AbortedSummary.NONE;
                }
                segment.closeHandles();
                entry.segment = unloads && !keepsLoaded ? null : segment;
            }
        }
    }
}
