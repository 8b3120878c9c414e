package io.odradek.log.clean;

import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RawRecordCursor;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The first pass, over what was not compacted yet: notes the latest offset of every key. Where
 * there are transactions it has to go twice, first to learn which were aborted. Confined.
 */
public final class KeyScan {

    /** What one batch may unpack to; a larger one is left as it is. */
    static final int MAX_DECOMPRESSED_BYTES = 256 << 20;

    private enum Pass {
        /** There may be no transactions at all. */
        OPTIMISTIC,
        /** Which were aborted? */
        FIND_ABORTED,
        /** Now it is known. */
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
     * @param map empty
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

    /** Takes the next batch; returns false when the rest need not be looked at. */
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

    /** Where the current pass ends. The marker of a transaction may be far beyond what is compacted. */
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
            RawRecordCursor records = new RawRecordCursor(batch, MAX_DECOMPRESSED_BYTES);
            long headerMs = DeliveryHeader.NONE;
            // Parses all of it first: a malformed batch is left as it is, and so must be the earlier values of its
            // keys.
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
                throw e; // Another process may compact it; what is passed over now stays for good.
            }
            return true;
        }
        return true;
    }

    /** At the end of a pass: true when another one must follow, from the start. */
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

    /** Below it every key was noted. What lies at or above it is not known, and stays. */
    long to() {
        return to;
    }

    long from() {
        return from;
    }
}
