package io.odradek.broker.queue.rules;

import io.odradek.broker.coordinator.share.Span;
import io.odradek.broker.coordinator.share.Spans;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Checks a ledger's unfinished records against the log again after their {@link Visibility} has changed. Locks and delivery
 * counts are kept meanwhile. Pure; confined to its ledger.
 */
final class Rescan {
    private static final long NONE = Long.MAX_VALUE;

    private final LongUnaryOperator nextUnfinished;

    /** Ranges without visible records, in which the ledger has unfinished ones. */
    private final Spans<Boolean> hidden = new Spans<>();

    private long position = NONE;

    /** @param nextUnfinished the first unfinished offset from a given one on, or {@link Long#MAX_VALUE} */
    Rescan(LongUnaryOperator nextUnfinished) {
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

    /** Takes a scan of the log from {@link #position} on, and returns the ranges that it shows to be hidden. */
    List<Span<Boolean>> advance(Survey survey) {
        long from = position;
        for (Span<Long> visible : survey.records()) {
            hideBelow(visible.first());
            skipTo(visible.last() + 1);
        }
        hideBelow(survey.next());
        skipTo(survey.next());
        return from < survey.next() ? hidden.within(from, survey.next() - 1) : List.of();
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

    List<Span<Boolean>> hiddenWithin(long first, long last) {
        return hidden.isEmpty() ? List.of() : hidden.within(first, last);
    }

    /** The records below {@code offset} are finished or deleted. */
    void forgetBelow(long offset) {
        hidden.removeBelow(offset);
        skipTo(offset);
    }
}
