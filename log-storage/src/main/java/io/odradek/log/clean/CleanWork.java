package io.odradek.log.clean;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Performs the I/O of one compaction in bounded chunks. It is passed back and forth between the log's event loop, which
 * chooses the next step, and the I/O threads, which run it; only one thread uses it at a time.
 */
public final class CleanWork {

    /** The approximate number of bytes read per step, so that no step occupies an I/O thread for long. */
    public static final long PIECE_BYTES = 1 << 20;

    private final Disk disk;
    private final Path directory;
    private final int indexIntervalBytes;
    private final KeyScan keys;
    private final ProducerTail producers;
    private final CleanRules rules;
    private final long nowMs;
    private SurvivingAborts aborts = new SurvivingAborts();
    private @Nullable CompactionSourceReader source;
    private boolean scanEnded;
    private @Nullable BatchCleaner cleaner;
    private @Nullable SegmentGroupCopy group;
    private boolean groupDone;
    private boolean groupChanged;
    private volatile boolean cancelled;

    /**
     * @param producers the last known batch of each of the log's producers
     */
    public CleanWork(
            Disk disk,
            Path directory,
            int indexIntervalBytes,
            KeyScan keys,
            ProducerTail producers,
            CleanRules rules,
            long nowMs) {
        this.disk = disk;
        this.directory = directory;
        this.indexIntervalBytes = indexIntervalBytes;
        this.keys = keys;
        this.producers = producers;
        this.rules = rules;
        this.nowMs = nowMs;
    }

    /** Makes a running step end early. Thread-safe. */
    public void cancel() {
        cancelled = true;
    }

    // ------------------------------------------------------------------ keys

    public boolean needsSource() {
        return source == null;
    }

    /** Returns whether the remaining segments need not be scanned. */
    public boolean scanEnded() {
        return scanEnded;
    }

    /** Called after the last source. Returns whether another pass over all sources is needed. */
    public boolean scanAgain() {
        scanEnded = false;
        boolean again = keys.startNextPass();
        if (again) {
            producers.clear();
        }
        return again;
    }

    public void scan(SourceFile file) {
        source = new CompactionSourceReader(file);
    }

    /** Scans one chunk of the source, and returns the number of bytes read. */
    public long runScan() throws IOException {
        CompactionSourceReader reader = source;
        if (reader == null) {
            return 0;
        }
        long from = reader.position();
        while (!reader.atEnd() && !scanEnded && !cancelled && reader.position() - from < PIECE_BYTES) {
            RecordBatchView batch = reader.next();
            scanEnded = !keys.add(batch);
            if (!scanEnded && batch.baseOffset() < keys.to()) {
                producers.add(batch);
            }
        }
        if (reader.atEnd() || scanEnded) {
            source = null;
            reader.close();
        }
        return reader.position() - from;
    }

    /** Returns the end of the compacted range; final once the key scan has finished. */
    public long to() {
        return keys.to();
    }

    // ------------------------------------------------------------------ copies

    /** Starts the compacted copy with the given base offset. */
    public void copy(long baseOffset, List<SourceFile> sources) {
        BatchCleaner cleaning = cleaner;
        if (cleaning == null) {
            cleaning = new BatchCleaner(keys, producers, rules.deleteRetentionMs(), nowMs);
            cleaner = cleaning;
        }
        List<CompactionSourceReader> readers = new ArrayList<>();
        for (SourceFile file : sources) {
            readers.add(new CompactionSourceReader(file));
        }
        group = new SegmentGroupCopy(
                readers, cleaning, () -> new SegmentCopy(disk, directory, baseOffset, indexIntervalBytes, aborts));
        groupDone = false;
        groupChanged = false;
    }

    /** Keeps the producer's first marker from {@code offset} on. Call it after {@link #copy}, for offsets of that copy. */
    public void keepMarker(long producerId, long offset) {
        Objects.requireNonNull(cleaner).keepMarker(producerId, offset);
    }

    /**
     * Returns the offset of the last tombstone or marker that was retained only because other replicas may need it; -1
     * if none.
     */
    public long lastWithheld() {
        return cleaner == null ? -1 : cleaner.lastWithheld();
    }

    /** Makes the next copy start at the beginning of the log again. */
    public void restartCopies() {
        cleaner = null;
        aborts = new SurvivingAborts();
    }

    /** Copies one chunk. After the last one, fsyncs the copy, or discards it if nothing changed. */
    public long runCopy() throws IOException {
        SegmentGroupCopy copying = group;
        if (copying == null || cancelled) {
            return 0;
        }
        long read = copying.run(PIECE_BYTES);
        if (copying.isDone()) {
            groupChanged = copying.isChanged();
            if (groupChanged) {
                copying.finish();
                copying.close();
            } else {
                copying.discard();
            }
            group = null;
            groupDone = true;
        }
        return read;
    }

    public boolean isGroupDone() {
        return groupDone;
    }

    /** Signals that the caller has handled the finished copy. */
    public void taken() {
        groupDone = false;
    }

    public boolean isGroupChanged() {
        return groupChanged;
    }

    /** Deletes a finished or partial copy. */
    public long discard(long baseOffset) throws IOException {
        SegmentCopy.delete(disk, directory, baseOffset);
        return 0;
    }

    /** Releases all files. */
    public void close() throws IOException {
        CompactionSourceReader reader = source;
        source = null;
        if (reader != null) {
            reader.close();
        }
        SegmentGroupCopy copying = group;
        group = null;
        if (copying != null) {
            copying.close();
        }
    }

    public long recordsRemoved() {
        return cleaner == null ? 0 : cleaner.recordsRemoved();
    }

    public long unreadable() {
        return cleaner == null ? 0 : cleaner.unreadable();
    }
}
