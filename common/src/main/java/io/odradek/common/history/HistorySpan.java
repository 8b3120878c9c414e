package io.odradek.common.history;

/**
 * A range of one stream in which no event is missing. Whatever lies between two spans is a gap, so expired, dropped and
 * corrupt data is noticed without having been recorded. Positions are metadata offsets in the metadata stream, and
 * event counts in the others.
 *
 * @param after the position before the span; equal to {@code last} if the span is empty
 * @param last the last position in the span
 * @param sinceMs the time from which the stream is complete
 * @param untilMs the time of the last position
 * @param cause why events before the span are missing, if that was known when it was written
 */
public record HistorySpan(long after, long last, long sinceMs, long untilMs, GapCause cause) {
    /** The ordinals are stored and sent: add new causes at the end. */
    public enum GapCause {
        /** The span continued its predecessor. */
        NONE,
        /** The stream was empty. */
        BEGINNING,
        /** The queue overflowed, or a write failed. */
        DROPPED,
        UNCLEAN_SHUTDOWN,
        /** The node caught up from a metadata snapshot. */
        SNAPSHOT
    }

    public static HistorySpan empty(long position, long timeMs, GapCause cause) {
        return new HistorySpan(position, position, timeMs, timeMs, cause);
    }

    /** The empty span at the end of this one. */
    public HistorySpan end() {
        return new HistorySpan(last, last, Math.max(sinceMs, untilMs), untilMs, GapCause.NONE);
    }

    /** This span, extended to {@code position}. */
    public HistorySpan extendedTo(long position, long timeMs) {
        return new HistorySpan(after, position, Math.min(sinceMs, timeMs), Math.max(untilMs, timeMs), cause);
    }

    public boolean isContinuedBy(HistorySpan next) {
        return next.after == last && next.cause == GapCause.NONE;
    }
}
