package io.odradek.broker.share.rules;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.coordinator.share.OffsetSpanMap;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Checks a share partition's unfinished records against the log again after their {@link RecordVisibility} has changed.
 * Locks and delivery counts are retained meanwhile. Pure; confined to its share partition.
 */
final class VisibilityRescan {
    private static final long NONE = Long.MAX_VALUE;

    private final LongUnaryOperator nextUnfinished;

    /** Ranges that have no visible records but contain unfinished ones. */
    private final OffsetSpanMap<Boolean> hidden = new OffsetSpanMap<>();

    private long position = NONE;

    /** @param nextUnfinished the first unfinished offset from a given one on, or {@link Long#MAX_VALUE} */
    VisibilityRescan(LongUnaryOperator nextUnfinished) {
        this.nextUnfinished = nextUnfinished;
    }

    void restart() {
        position = nextUnfinished.applyAsLong(0);
    }

    boolean isRunning() {
        return position != NONE;
    }

    /** Nothing is delivered from this offset on; {@link Long#MAX_VALUE} when all records are checked. */
    long position() {
        return position;
    }

    /** Applies a scan of the log from {@link #position} on, and returns the ranges that it shows to be hidden. */
    List<OffsetSpan<Boolean>> advance(ReadAheadResult scan) {
        long from = position;
        for (OffsetSpan<Long> visible : scan.records()) {
            hideBelow(visible.first());
            skipTo(visible.last() + 1);
        }
        hideBelow(scan.next());
        skipTo(scan.next());
        return from < scan.next() ? hidden.within(from, scan.next() - 1) : List.of();
    }

    private void hideBelow(long offset) {
        if (position < offset) {
            hidden.put(position, offset - 1, true);
        }
    }

    private void skipTo(long offset) {
        if (position < offset) {
            position = nextUnfinished.applyAsLong(offset);
        }
    }

    List<OffsetSpan<Boolean>> hiddenWithin(long first, long last) {
        return hidden.isEmpty() ? List.of() : hidden.within(first, last);
    }

    /** The records below {@code offset} are finished or deleted. */
    void forgetBelow(long offset) {
        hidden.removeBelow(offset);
        skipTo(offset);
    }
}
