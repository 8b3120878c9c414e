package io.odradek.common.history;

import org.jspecify.annotations.Nullable;

/**
 * Selects events.
 *
 * @param subject null for all subjects. A broker also selects the events that happened on it or involve it.
 * @param partition restricts a topic's events to this partition and the topic as a whole; -1 for all partitions
 * @param fromMs inclusive
 * @param toMs inclusive
 * @param limit if more events match, the newest are returned; from 1 to {@link #LIMIT_MAX}
 */
public record HistoryQuery(@Nullable HistorySubject subject, int partition, long fromMs, long toMs, int limit) {
    public static final int LIMIT_MAX = 50_000;

    public HistoryQuery {
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new IllegalArgumentException("The limit must be from 1 to %d, not %d".formatted(LIMIT_MAX, limit));
        }
    }

    public HistoryQuery withLimit(int newLimit) {
        return new HistoryQuery(subject, partition, fromMs, toMs, newLimit);
    }

    public boolean matches(HistoryEvent event) {
        return overlaps(event.timeMs(), event.timeMs()) && matchesSubject(event);
    }

    /** Whether the query's time range has an instant in common with the given one. */
    public boolean overlaps(long firstMs, long lastMs) {
        return firstMs <= toMs && lastMs >= fromMs;
    }

    private boolean matchesSubject(HistoryEvent event) {
        if (subject == null) {
            return true;
        }
        if (subject.equals(event.subject())) {
            return partition < 0 || event.partition() < 0 || event.partition() == partition;
        }
        return subject.type() == HistorySubject.Type.BROKER
                && (isSubject(event.node()) || event.brokers().stream().anyMatch(this::isSubject));
    }

    private boolean isSubject(int brokerId) {
        return brokerId >= 0 && HistorySubject.broker(brokerId).equals(subject);
    }
}
