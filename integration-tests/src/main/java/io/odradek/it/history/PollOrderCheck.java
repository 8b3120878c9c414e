package io.odradek.it.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a consumer receives consecutive offsets unless it seeks or is reassigned: a lower offset is a
 * non-monotonic poll, and a higher one is a skip. Transaction markers occupy offsets that no consumer receives, so in
 * transactional partitions only a skipped record counts.
 */
final class PollOrderCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (ReaderHistory reader : history.readers()) {
            Map<Partition, Observation> previous = new HashMap<>();
            for (ReaderEvent event : reader.events()) {
                switch (event) {
                    case ReaderEvent.PositionReset reset -> previous.remove(reset.partition());
                    case ReaderEvent.Poll poll -> check(history, observations, reader, poll, previous, found);
                }
            }
        }
        history.last()
                .values()
                .forEach(poll -> check(
                        history,
                        observations,
                        new ReaderHistory("the end", ReaderHistory.Isolation.READ_COMMITTED),
                        poll,
                        new HashMap<>(),
                        found));
        return found;
    }

    private static void check(
            History history,
            Observations observations,
            ReaderHistory reader,
            ReaderEvent.Poll poll,
            Map<Partition, Observation> previous,
            List<Anomaly> found) {
        for (int i = 0; i < poll.offsets().length; i++) {
            var current = new Observation(
                    "polled by " + reader.name(),
                    poll.values()[i],
                    poll.partition(),
                    poll.offsets()[i],
                    poll.atNanos());
            Observation before = previous.put(poll.partition(), current);
            if (before == null) {
                continue;
            }
            if (current.offset() <= before.offset()) {
                found.add(new Anomaly(
                        Anomaly.Kind.NON_MONOTONIC_POLL,
                        poll.partition(),
                        "a reader went back without a seek or reassignment",
                        List.of(before, current)));
            } else if (skips(history, observations, before.offset(), current)) {
                found.add(new Anomaly(
                        Anomaly.Kind.POLL_SKIP,
                        poll.partition(),
                        "a reader that had no seek or reassignment skipped " + (current.offset() - before.offset() - 1)
                                + " offsets",
                        List.of(before, current)));
            }
        }
    }

    private static boolean skips(History history, Observations observations, long before, Observation current) {
        if (current.offset() == before + 1) {
            return false;
        }
        boolean markers = history.writers().stream()
                .filter(w -> w.partition().equals(current.partition()))
                .anyMatch(w -> w.count() > 0 && w.transaction(0) != Transaction.NONE);
        if (!markers) {
            return true;
        }
        for (long offset = before + 1; offset < current.offset(); offset++) {
            long value = observations.value(current.partition(), offset);
            if (value >= 0 && history.isWritten(value) && !IsolationCheck.aborted(history, value)) {
                return true;
            }
        }
        return false;
    }
}
