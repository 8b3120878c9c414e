package io.odradek.log.clean;

import io.odradek.log.batch.Codecs;
import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RawRecordCursor;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The first pass of compaction, over the dirty part of the log: records the latest offset of every key in the offset
 * map. If the range contains transactions, it is scanned twice, first to find the aborted ones. Not thread-safe.
 */
public final class KeyScan {

    private enum Pass {
        /** Assumes that there are no transactions. */
        OPTIMISTIC,
        /** Finds the aborted transactions. */
        FIND_ABORTED,
        /** Collects the keys, skipping aborted records. */
        SKIP_ABORTED
    }

    private final OffsetMap map;
    private final TransactionScan transactions = new TransactionScan();
    private final long from;
    private final long plannedTo;
    private final CompactionLimits limits;
    private long to;
    private Pass pass = Pass.OPTIMISTIC;
    private boolean sawTransaction;
    private boolean undecided;
    private long heldUntilMs;

    /**
     * @param map must be empty
     */
    public KeyScan(CleanPlan.Clean plan, OffsetMap map) {
        this(plan, map, new CompactionLimits(0, plan.to(), Long.MAX_VALUE, DeliveryRules.IMMEDIATE, 0, 0));
    }

    public KeyScan(CleanPlan.Clean plan, OffsetMap map, CompactionLimits limits) {
        this.limits = limits;
        this.map = map;
        this.from = plan.from();
        this.plannedTo = plan.to();
        this.to = plan.to();
    }

    /** A single pass, for a caller that keeps {@link #transactions} up to date. */
    static KeyScan withKnownAborts(CleanPlan.Clean plan, OffsetMap map, CompactionLimits limits) {
        var scan = new KeyScan(plan, map, limits);
        scan.pass = Pass.SKIP_ABORTED;
        return scan;
    }

    /** Processes the next batch. Returns false if the rest need not be scanned. */
    boolean add(RecordBatchView batch) {
        if (batch.lastOffset() < from) {
            return true;
        }
        if (batch.baseOffset() >= scanEnd()) {
            return false;
        }
        return switch (pass) {
            case OPTIMISTIC -> {
                sawTransaction = batch.isTransactional() || batch.isControl();
                yield !sawTransaction && addKeys(batch);
            }
            case FIND_ABORTED -> {
                if (batch.isControl() || batch.baseOffset() < to) {
                    transactions.add(batch, batch.isControl() ? marker(batch) : null);
                }
                yield true;
            }
            case SKIP_ABORTED -> batch.isControl() || transactions.isAborted(batch) || addKeys(batch);
        };
    }

    /**
     * Returns the offset at which the current pass ends. A transaction's marker may be far beyond the compacted range.
     */
    public long scanEnd() {
        if (pass == Pass.FIND_ABORTED && transactions.anyOpen()) {
            return Math.max(to, limits.markersBelow());
        }
        return heldUntilMs > 0 ? plannedTo : to;
    }

    private static @Nullable TransactionMarker marker(RecordBatchView batch) {
        return TransactionMarker.find(batch).orElse(null);
    }

    private boolean addKeys(RecordBatchView batch) {
        try {
            RawRecordCursor records = new RawRecordCursor(batch, Codecs.MAX_DECOMPRESSED_BYTES);
            long headerMs = DeliveryHeader.NONE;
            // Parse the whole batch first: a malformed batch is left unchanged, and the earlier values of its keys must
            // be retained too.
            while (records.next()) {
                headerMs = Math.max(headerMs, records.deliveryTimeMs());
            }
            long cleanableAtMs = limits.cleanableAtMs(batch.maxTimestamp(), headerMs);
            if (cleanableAtMs > limits.nowMs() || heldUntilMs > 0) {
                // The scan continues to the latest due time, so that the log is not rewritten for each record that
                // comes due.
                heldUntilMs = Math.max(heldUntilMs, cleanableAtMs);
                to = Math.clamp(batch.baseOffset(), from, to);
                return true;
            }
            records.rewind();
            while (records.next()) {
                @Nullable ByteBuffer key = records.key();
                long offset = records.offset();
                if (key == null || offset < from) {
                    continue;
                }
                if (offset >= to) {
                    return false;
                }
                if (!map.put(key, offset)) {
                    to = offset;
                    return false;
                }
            }
        } catch (MalformedRecordException e) {
            if (e.isForWantOfCodec()) {
                throw e; // A process with the codec could compact it, but a batch skipped now would stay forever.
            }
            return true;
        }
        return true;
    }

    /** Called at the end of a pass. Returns true if another pass from the start is needed. */
    boolean startNextPass() {
        return switch (pass) {
            case OPTIMISTIC -> {
                if (sawTransaction) {
                    map.clear();
                    to = plannedTo;
                    heldUntilMs = 0;
                    pass = Pass.FIND_ABORTED;
                }
                yield sawTransaction;
            }
            case FIND_ABORTED -> {
                to = Math.max(from, Math.min(to, transactions.decidedBelow()));
                undecided = to == from;
                pass = Pass.SKIP_ABORTED;
                yield true;
            }
            case SKIP_ABORTED -> false;
        };
    }

    /** Whether nothing can be compacted until another marker is committed and flushed. */
    public boolean awaitsMarker() {
        return undecided;
    }

    /** When the delayed records that ended this compaction early are all due; 0 if there were none. */
    public long heldUntilMs() {
        return heldUntilMs;
    }

    CompactionLimits limits() {
        return limits;
    }

    OffsetMap map() {
        return map;
    }

    TransactionScan transactions() {
        return transactions;
    }

    /** Returns the offset below which all keys are in the map. Records from there on are retained. */
    long to() {
        return to;
    }

    long from() {
        return from;
    }
}
