package io.odradek.broker.logging;

import io.odradek.common.history.HistoryEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts the events of one kind and cause that have no line of their own. Bounded; confined to the logging thread. */
final class EventSummary {
    private static final int LISTED_MAX = 5;

    private final HistoryEvent first;
    private final Tally subjects = new Tally();
    private final Tally changes = new Tally();
    private long count;

    /** The first few distinct values with their counts. */
    private static final class Tally {
        private final Map<String, Long> counts = new LinkedHashMap<>();
        private long others;

        void add(String value) {
            if (counts.size() < LISTED_MAX || counts.containsKey(value)) {
                counts.merge(value, 1L, Long::sum);
            } else {
                others++;
            }
        }

        String describe() {
            return counts.entrySet().stream()
                            .map(entry -> LogText.oneLine(entry.getKey(), 100) + " (" + entry.getValue() + ")")
                            .collect(Collectors.joining(", "))
                    + (others == 0 ? "" : ", others (" + others + ")");
        }
    }

    EventSummary(HistoryEvent first) {
        this.first = first;
    }

    void add(HistoryEvent event) {
        count++;
        subjects.add(event.subject().name());
        if (event.leaderEpoch() >= 0 && !event.oldValue().isEmpty()) {
            changes.add(event.oldValue() + " to " + event.newValue());
        }
    }

    HistoryEvent first() {
        return first;
    }

    long count() {
        return count;
    }

    String message() {
        String type = first.subject().type().label();
        return count + " more " + first.kind() + (count == 1 ? " event" : " events")
                + (first.subject().name().isEmpty() ? "" : " of " + type + " " + subjects.describe())
                + (changes.counts.isEmpty() ? "" : ": " + changes.describe())
                + (first.cause().isEmpty() ? "" : "; cause: " + LogText.oneLine(first.cause(), 100))
                + "; see kafka-explain.sh --history";
    }
}
