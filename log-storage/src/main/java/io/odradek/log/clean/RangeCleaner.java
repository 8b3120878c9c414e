package io.odradek.log.clean;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.BatchRewrite;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One compaction of a log that comes in ranges of batches, each with the aborted transactions that overlap it. Every
 * other transaction must be committed. First {@link #scan} the dirty ranges, then {@link #clean} all ranges from the
 * start of the log, in offset order. Not thread-safe.
 */
public final class RangeCleaner {

    /**
     * What remains of a range.
     *
     * @param batches a copy, so that the source can be released
     * @param placeholder if the last batch was removed, an empty one with its offsets. Without it, a consumer would
     *     never reach the end of a log that ends here
     * @param changed whether the batches and the placeholder differ from the source
     */
    public record Cleaned(ByteBuffer batches, @Nullable ByteBuffer placeholder, boolean changed) {}

    private final KeyScan keys;
    private final ProducerTail producers;
    private final long deleteRetentionMs;
    private @Nullable BatchCleaner cleaner;

    /** @param map must be empty */
    public RangeCleaner(
            CleanPlan.Clean plan,
            OffsetMap map,
            CompactionLimits limits,
            ProducerTail producers,
            long deleteRetentionMs) {
        this.keys = KeyScan.withKnownAborts(plan, map, limits);
        this.producers = producers;
        this.deleteRetentionMs = deleteRetentionMs;
    }

    /** Collects the keys of the next dirty range. Returns false if the rest need not be scanned. */
    public boolean scan(List<ByteBuffer> range, List<AbortedTransaction> aborted) {
        keys.transactions().replaceAborted(aborted);
        for (ByteBuffer batches : range) {
            var cursor = new BatchCursor(batches.duplicate());
            while (cursor.next()) {
                RecordBatchView batch = cursor.view();
                if (!keys.add(batch)) {
                    return false;
                }
                if (batch.baseOffset() < keys.to()) {
                    producers.add(batch);
                }
            }
        }
        return true;
    }

    /** The end of the compacted offsets; final once the scan has ended. */
    public long to() {
        return keys.to();
    }

    /** See {@link KeyScan#heldUntilMs}. */
    public long heldUntilMs() {
        return keys.heldUntilMs();
    }

    /** Compacts the next range. */
    public Cleaned clean(List<ByteBuffer> range, List<AbortedTransaction> aborted) {
        if (cleaner == null) {
            cleaner = new BatchCleaner(
                    keys, producers, deleteRetentionMs, keys.limits().nowMs());
        }
        keys.transactions().replaceAborted(aborted);
        List<ByteBuffer> retained = new ArrayList<>();
        @Nullable ByteBuffer placeholder = null;
        boolean changed = false;
        for (ByteBuffer batches : range) {
            var cursor = new BatchCursor(batches.duplicate());
            while (cursor.next()) {
                RecordBatchView batch = cursor.view();
                @Nullable ByteBuffer kept = cleaner.clean(batch);
                changed |= placeholder != null;
                if (kept == null) {
                    placeholder = BatchRewrite.offsetPlaceholder(batch);
                    changed |= batch.sizeInBytes() > BatchFormat.RECORDS;
                } else {
                    placeholder = null;
                    changed |= !kept.equals(batch.slice());
                    retained.add(kept);
                }
            }
        }
        ByteBuffer copy = ByteBuffer.allocate(
                retained.stream().mapToInt(ByteBuffer::remaining).reduce(0, Math::addExact));
        retained.forEach(copy::put);
        return new Cleaned(copy.flip(), placeholder, changed);
    }

    /** The offset of the last tombstone or marker that was retained only for other replicas; -1 if none. */
    public long lastWithheld() {
        return cleaner == null ? -1 : cleaner.lastWithheld();
    }

    public long recordsRemoved() {
        return cleaner == null ? 0 : cleaner.recordsRemoved();
    }

    /** The number of batches that could not be decompressed or parsed and were left unchanged. */
    public long unreadable() {
        return cleaner == null ? 0 : cleaner.unreadable();
    }
}
