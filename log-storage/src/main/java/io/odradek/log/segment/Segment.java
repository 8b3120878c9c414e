package io.odradek.log.segment;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.Disk;
import io.odradek.log.io.Invariants;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.SharedFile;
import io.odradek.log.tail.LogFile;
import io.odradek.log.tail.WriteQueue;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One log segment: a file of record batches with its indexes. Confined to its log's event loop.
 * {@link SegmentLoader} opens existing segments.
 *
 * <p>An append has two steps: {@link #write} adds the bytes to the file or its tail, and {@link #index} makes them part of the
 * segment. A failed write changes nothing, except that it may leave bytes after {@link #sizeInBytes}, which
 * {@link #truncateToValidSize} removes. An unused segment holds no open file.
 */
public final class Segment {

    private WriteQueue writes;
    private final Path directory;
    private final long baseOffset;
    private final String suffix;
    private final int indexIntervalBytes;

    // These are created on demand and dropped with the file handles: a broker may have 100,000 idle segments.
    private @Nullable Path path;
    private @Nullable RecentBatches recent;
    private @Nullable SegmentIndexes indexes;
    private @Nullable LogFile file;

    /** Valid while {@link #indexes} is null. */
    private IndexSizes indexSizes = IndexSizes.EMPTY;

    private int size;
    private long nextOffset;
    private long maxTimestamp = BatchFormat.NO_TIMESTAMP;
    private long offsetOfMaxTimestamp;
    private long firstTimestamp = BatchFormat.NO_TIMESTAMP;

    /** Whether {@link #firstTimestamp} has been determined; it may be absent. */
    private boolean firstIsKnown;

    /** No batch so far has readable records, so the next one that does is the first. */
    private boolean firstIsPending;

    private int bytesSinceIndexEntry;

    private Segment(
            WriteQueue writes, Path directory, long baseOffset, int indexIntervalBytes, boolean existing, String suffix)
            throws IOException {
        this.writes = writes;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.indexIntervalBytes = indexIntervalBytes;
        this.suffix = suffix;
        this.nextOffset = baseOffset;
        this.offsetOfMaxTimestamp = baseOffset;
        this.indexes = existing ? SegmentIndexes.existing(writes, directory, baseOffset) : null;
    }

    /** Creates the segment's log file; the directory is not synced. */
    public static Segment create(WriteQueue writes, Path directory, long baseOffset, int indexIntervalBytes)
            throws IOException {
        return create(writes, directory, baseOffset, indexIntervalBytes, "");
    }

    /** Creates a segment with {@code suffix} appended to every file name. */
    public static Segment create(
            WriteQueue writes, Path directory, long baseOffset, int indexIntervalBytes, String suffix)
            throws IOException {
        Segment segment = new Segment(writes, directory, baseOffset, indexIntervalBytes, false, suffix);
        return segment.openOrClose(() -> {
            LogFile file = LogFile.open(writes, segment.path(), Disk.Mode.CREATE);
            segment.file = file;
            file.create();
            segment.offsetIndex().entries().truncate(0);
            segment.timeIndex().entries().truncate(0);
        });
    }

    /** I/O that initializes a segment and may fail at any point. */
    interface OpenAction {
        void run() throws IOException;
    }

    /** Runs the initialization, and closes all files if it fails. */
    Segment openOrClose(OpenAction action) throws IOException {
        try {
            action.run();
            return this;
        } catch (IOException | RuntimeException e) {
            try {
                closeHandles();
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    // ------------------------------------------------------------------ for SegmentLoader

    /** Opens the indexes of an existing segment. The segment is empty until the caller has loaded it. */
    static Segment existing(WriteQueue writes, Path directory, long baseOffset, int indexIntervalBytes)
            throws IOException {
        return new Segment(writes, directory, baseOffset, indexIntervalBytes, true, "");
    }

    private SegmentIndexes indexes() {
        if (indexes == null) {
            indexes = SegmentIndexes.unopened(writes, directory, baseOffset, suffix, indexSizes);
        }
        return indexes;
    }

    OffsetIndex offsetIndex() {
        return indexes().offsets;
    }

    TimeIndex timeIndex() {
        return indexes().times;
    }

    void setEnd(int position, long offset) {
        size = position;
        nextOffset = offset;
    }

    /** Sets the position from which the distance to the next index entry is counted. */
    void setLastIndexedPosition(int position) {
        bytesSinceIndexEntry = size - position;
    }

    void clearRecentBatches() {
        recent = null;
    }

    /** Hands a segment that was loaded on another thread to its log. */
    void handOver(WriteQueue ofLog) throws IOException {
        closeHandles();
        Invariants.check(indexes == null, "a loaded segment has unwritten index entries");
        writes = ofLog;
    }

    // ------------------------------------------------------------------ state

    public long baseOffset() {
        return baseOffset;
    }

    public long nextOffset() {
        return nextOffset;
    }

    /** Whether the indexes can store this offset, which they do as 31 bits above the base offset. */
    public boolean canHold(long offset) {
        return offset - baseOffset <= Integer.MAX_VALUE;
    }

    public int sizeInBytes() {
        return size;
    }

    /** The log file's real length, which may exceed {@link #sizeInBytes} before recovery. */
    public int fileSize() throws IOException {
        long bytes = log().size();
        if (bytes > Integer.MAX_VALUE) {
            throw new IOException(path() + " has " + bytes + " bytes; a segment has at most 2 GiB");
        }
        return (int) bytes;
    }

    public long maxTimestamp() {
        return maxTimestamp;
    }

    /** The last offset of the first batch that has {@link #maxTimestamp}. */
    public long offsetOfMaxTimestamp() {
        return offsetOfMaxTimestamp;
    }

    /** The file's modification time, if the disk records it. This blocks, and does not wait for queued writes. */
    public OptionalLong writtenMs() throws IOException {
        return writes.disk().writtenMs(path());
    }

    /** Whether another entry could make an index larger than that. */
    public boolean hasFullIndex(int bytesMax) {
        return indexBytes() > bytesMax - TimeIndex.ENTRY_BYTES;
    }

    /** Returns the size of the larger of the two indexes. */
    public int indexBytes() {
        return Math.max(
                offsetIndex().count() * OffsetIndex.ENTRY_BYTES, timeIndex().count() * TimeIndex.ENTRY_BYTES);
    }

    /** The largest timestamp of the first batch that has records, or -1. */
    public long firstTimestamp() throws IOException {
        if (!firstIsKnown && !firstIsPending && size > 0) {
            HeaderScan scan = headersFrom(0);
            while (!firstIsKnown && scan.next()) {
                firstIsKnown = scan.header().recordCount() > 0;
                firstTimestamp = firstIsKnown ? scan.header().maxTimestamp() : firstTimestamp;
            }
            firstIsPending = !firstIsKnown;
        }
        return firstTimestamp;
    }

    public Path path() {
        Path known = path;
        if (known == null) {
            known = SegmentFiles.of(directory, baseOffset, SegmentFiles.LOG + suffix);
            path = known;
        }
        return known;
    }

    /** The log file, for a task that first drains the log's queue. The caller does not own it. */
    public SharedFile sharedFile() throws IOException {
        return log().opened();
    }

    /** The log file; the caller does not own it. */
    public LogFile log() throws IOException {
        if (file == null) {
            file = LogFile.open(writes, path(), Disk.Mode.READ_WRITE);
        }
        return file;
    }

    /** Writes the buffered index entries, and returns the files that must be fsynced to make the segment durable. */
    public List<SharedFile> filesForCheckpoint() throws IOException {
        var _ = sharedFile();
        return sealedFiles().stream().map(LogFile::shared).toList();
    }

    /** Makes the segment and its indexes durable, before any later change of the log's files. */
    public void sync() throws IOException {
        for (LogFile each : sealedFiles()) {
            each.syncInOrder();
        }
    }

    /** The sizes of the indexes, in the order of {@link #filesForCheckpoint}. */
    public int[] indexFileBytes() {
        return indexes().files().stream().mapToInt(IndexFile::bytes).toArray();
    }

    /** Skips the queued writes of a segment that is being deleted. */
    public void discard() {
        if (file != null) {
            file.discard();
        }
        indexes().files().forEach(IndexFile::discard);
    }

    private List<LogFile> sealedFiles() throws IOException {
        sealIndexes();
        List<LogFile> files = new ArrayList<>(List.of(
                log(), offsetIndex().entries().open(), timeIndex().entries().open()));
        TransactionIndex aborted = indexes().aborted;
        if (aborted != null) {
            files.addAll(aborted.seal());
        }
        return files;
    }

    /** Returns the transaction index, which the first call loads. */
    public TransactionIndex aborted() throws IOException {
        TransactionIndex known = indexes().aborted;
        if (known == null) {
            known = TransactionIndex.existing(writes, directory, baseOffset);
            indexes().aborted = known;
        }
        return known;
    }

    /** Empties the transaction index, to rebuild it. */
    public void clearAborted() throws IOException {
        aborted().truncateTo(Long.MIN_VALUE);
    }

    // ------------------------------------------------------------------ appending

    /**
     * Opens the files and drains full index buffers in advance, so that {@link #write} cannot run out of file
     * descriptors and {@link #index} needs no I/O.
     */
    public void prepareAppend() throws IOException {
        log();
        writeIfFull(offsetIndex().entries());
        writeIfFull(timeIndex().entries());
        aborted().prepareAppend();
    }

    private static void writeIfFull(IndexFile index) throws IOException {
        if (index.isTailFull()) {

            index.writeTail();
        }
    }

    /** Records an aborted transaction whose marker was just passed to {@link #index}. Performs no I/O. */
    public void aborted(AbortedTransaction transaction) {
        TransactionIndex aborted = indexes().aborted;
        Invariants.check(aborted != null, "prepareAppend must be called first: " + path());
        if (aborted != null) {
            aborted.add(transaction);
        }
    }

    /** Writes the remaining bytes of {@code batches} at the end of the file, without changing the segment's state. */
    public void write(ByteBuffer batches) throws IOException {
        log().append(batches, size, nextOffset);
    }

    /** After a failed {@link #write}: removes what it may have left behind. */
    public void truncateToValidSize() throws IOException {
        log().truncate(size);
    }

    /** Adds the batch that is in the file at {@link #sizeInBytes} to the segment and its indexes. */
    public void index(RecordBatchView batch) {
        Invariants.check(
                batch.baseOffset() >= nextOffset,
                "a batch's offsets are below the segment's end",
                batch.baseOffset(),
                nextOffset);
        Invariants.check(
                canHold(batch.lastOffset()), "an offset does not fit its segment", batch.lastOffset(), baseOffset);
        int position = size;
        if (recent == null) {
            recent = new RecentBatches();
        }
        recent.add(batch.baseOffset(), position);
        updateBounds(batch);
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            offsetIndex().append(batch.lastOffset(), position);
            timeIndex().maybeAppend(maxTimestamp, offsetOfMaxTimestamp);
            bytesSinceIndexEntry = 0;
        }
        bytesSinceIndexEntry += batch.sizeInBytes();
    }

    void updateBounds(RecordBatchView batch) {
        // An empty batch left by compaction has no record with a timestamp.
        long timestamp = batch.recordCount() == 0 ? BatchFormat.NO_TIMESTAMP : batch.maxTimestamp();
        if (size == 0 || firstIsPending) {
            firstTimestamp = timestamp;
            firstIsKnown = batch.recordCount() > 0;
            firstIsPending = !firstIsKnown;
        }
        if (timestamp > maxTimestamp) {
            maxTimestamp = timestamp;
            offsetOfMaxTimestamp = batch.lastOffset();
        }
        size += batch.sizeInBytes();
        nextOffset = batch.nextOffset();
    }

    /** Completes the time index and writes the buffered index entries, without an fsync. */
    public void sealIndexes() throws IOException {

        timeIndex().maybeAppend(maxTimestamp, offsetOfMaxTimestamp);
        offsetIndex().entries().writeTail();
        timeIndex().entries().writeTail();
        TransactionIndex aborted = indexes().aborted;
        if (aborted != null) {
            var _ = aborted.seal();
        }
    }

    void loadMaxTimestamp() {
        if (timeIndex().count() > 0) {
            maxTimestamp = timeIndex().lastTimestamp();
            offsetOfMaxTimestamp = timeIndex().lastOffset();
        }
    }

    // ------------------------------------------------------------------ reading

    /** The position of the first batch whose last offset is at least {@code offset}, or the end. */
    public int positionOf(long offset) throws IOException {
        if (offset >= nextOffset) {
            return size;
        }
        int known = recent == null ? -1 : recent.positionOf(offset);
        if (known >= 0) {
            return known;
        }
        int entry = offsetIndex().entryFor(offset);
        HeaderScan scan = headersFrom(entry < 0 ? 0 : offsetIndex().position(entry));
        long lastAtLeast = entry < 0 ? baseOffset : offsetIndex().offset(entry);
        long baseAtLeast = baseOffset;
        while (scan.next()) {
            // No checksum covers a base offset. One that became smaller would hide its batch from readers.
            if (scan.header().baseOffset() < baseAtLeast || scan.header().lastOffset() < lastAtLeast) {
                throw new CorruptSegmentException(path(), scan.position());
            }
            baseAtLeast = scan.header().nextOffset();
            if (scan.header().lastOffset() >= offset) {
                return (int) scan.position();
            }
        }
        requireEnd(scan);
        return size;
    }

    /** The last batch boundary at or before {@code position}, itself at or after {@code start}. */
    public int boundaryAtMost(int start, int position) throws IOException {
        if (position >= size) {
            return size;
        }
        int from = Math.max(start, offsetIndex().positionAtMost(position));
        HeaderScan scan = headersFrom(from);
        int boundary = from;
        while (scan.next() && scan.nextPosition() <= position) {
            boundary = (int) scan.nextPosition();
        }
        return boundary;
    }

    /**
     * Returns the base offset of the batch at a boundary before the segment's end, or {@code fallback} if there is
     * none.
     */
    public long offsetAt(int position, long fallback) throws IOException {
        long known = recent == null ? -1 : recent.offsetAt(position);
        if (known >= 0) {
            return known;
        }
        HeaderScan scan = headersFrom(position);
        return scan.next() ? scan.header().baseOffset() : fallback;
    }

    /** A scan of the headers from a batch boundary to the segment's end. */
    public HeaderScan headersFrom(int position) throws IOException {
        return new HeaderScan(log().readable(position), position, size);
    }

    /** The transaction marker in the control batch at {@code position}, if it is one. */
    public Optional<TransactionMarker> readMarker(long position) throws IOException {
        return TransactionMarker.find(readBatch(position));
    }

    /** A copy of the batch at {@code position}, which a scan has found there. */
    public RecordBatchView readBatch(long position) throws IOException {
        ByteBuffer header = readFully(position, BatchFormat.RECORDS);
        int batchBytes = new RecordBatchView().wrap(header, 0).sizeInBytes();
        if (batchBytes < BatchFormat.RECORDS || batchBytes > size - position) {
            throw new CorruptSegmentException(path(), position);
        }
        return new RecordBatchView().wrap(readFully(position, batchBytes), 0);
    }

    private ByteBuffer readFully(long position, int bytes) throws IOException {
        NonBlockingReader.beforeRead(log().readable(position), position, bytes);
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        while (buffer.hasRemaining()) {
            if (log().read(buffer, position + buffer.position()) < 0) {
                throw new CorruptSegmentException(path(), position);
            }
        }
        return buffer.flip();
    }

    /** Headers from the first batch that may reach {@code timestamp}, and does not end before {@code offset}. */
    public HeaderScan headersReaching(long timestamp, long offset) throws IOException {
        return headersFrom(positionOf(Math.max(offset, timeIndex().offsetFor(timestamp))));
    }

    /** Throws if a scan stopped before the end of the segment, which means that the file is corrupt. */
    private void requireEnd(HeaderScan scan) throws IOException {
        if (scan.nextPosition() != size) {
            throw new CorruptSegmentException(path(), scan.nextPosition());
        }
    }

    // ------------------------------------------------------------------ truncation

    /**
     * Drops every batch whose last offset is at least {@code offset}, with their index entries. Not
     * synced. Returns the new end offset.
     */
    public long truncateTo(long offset) throws IOException {
        int keepBytes = positionOf(offset);
        recent = null;
        log().truncate(keepBytes);
        offsetIndex().truncate(offsetIndex().entriesBelow(keepBytes));
        int kept = offsetIndex().count();
        long trusted = keepBytes == 0 ? baseOffset : offset;
        timeIndex().truncate(timeIndex().entriesBelow(trusted));
        aborted().truncateTo(trusted);
        size = 0;
        nextOffset = baseOffset;
        maxTimestamp = BatchFormat.NO_TIMESTAMP;
        offsetOfMaxTimestamp = baseOffset;
        firstTimestamp = BatchFormat.NO_TIMESTAMP;
        firstIsKnown = false;
        firstIsPending = false;
        loadMaxTimestamp();
        int start = kept == 0 ? 0 : offsetIndex().position(kept - 1);
        size = start;
        HeaderScan scan = new HeaderScan(log(), start, keepBytes);
        while (scan.next()) {
            updateBounds(scan.header());
        }
        if (size != keepBytes) {
            throw new CorruptSegmentException(path(), size);
        }
        bytesSinceIndexEntry = size - start;
        return nextOffset;
    }

    /** Reads what {@link #truncateTo} will read, and returns the end offset after it. */
    public long previewTruncation(long offset) throws IOException {
        int keepBytes = positionOf(offset);
        int kept = offsetIndex().entriesBelow(keepBytes);
        var _ = timeIndex().entriesBelow(keepBytes == 0 ? baseOffset : offset);
        var _ = aborted().entriesBelow(offset);
        HeaderScan first = headersFrom(0);
        boolean found = false;
        while (!found && first.next()) {
            found = first.header().recordCount() > 0;
        }
        long end = baseOffset;
        HeaderScan last = headersFrom(kept == 0 ? 0 : offsetIndex().position(kept - 1));
        while (last.next() && last.position() < keepBytes) {
            end = last.header().nextOffset();
        }
        return end;
    }

    // ------------------------------------------------------------------ closing

    /** Closes the file handles and drops the caches. They are restored on demand. */
    public void closeHandles() throws IOException {
        SharedFile shared = file == null ? null : file.shared();
        SegmentIndexes open = indexes;
        file = null;
        path = null;
        recent = null;
        if (open != null && !open.hasBufferedEntries()) {
            indexSizes = open.sizes();
            indexes = null;
        }
        // A failure to close one file must not leave the others open.
        try (Closeable _ = open == null ? null : open::closeHandles) {
            if (shared != null) {
                shared.release();
            }
        }
    }

    @Override
    public String toString() {
        return path() + " [" + baseOffset + ", " + nextOffset + ")";
    }
}
