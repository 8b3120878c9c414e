package io.odradek.it.history;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no consumer reads a rejected record, and that a read_committed consumer reads neither aborted records nor
 * records whose commit was not yet requested.
 */
final class IsolationCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (ReaderHistory reader : history.readers()) {
            boolean committed = reader.isolation() == ReaderHistory.Isolation.READ_COMMITTED;
            for (ReaderEvent event : reader.events()) {
                if (event instanceof ReaderEvent.Poll poll) {
                    check(history, "polled by " + reader.name(), committed, poll, found);
                }
            }
        }
        history.last().values().forEach(p -> check(history, "read at the end", true, p, found));
        return found;
    }

    private static void check(
            History history, String by, boolean committed, ReaderEvent.Poll poll, List<Anomaly> found) {
        for (int i = 0; i < poll.values().length; i++) {
            long value = poll.values()[i];
            if (!history.isWritten(value)) {
                continue;
            }
            var seen = new Observation(by, value, poll.partition(), poll.offsets()[i], poll.atNanos());
            if (history.writer(value).isRejected(RecordId.sequence(value))) {
                found.add(anomaly(Anomaly.Kind.ABORTED_READ, "read although it was rejected", seen));
            } else if (committed && aborted(history, value)) {
                found.add(anomaly(Anomaly.Kind.ABORTED_READ, "read although its transaction was aborted", seen));
            } else if (committed && isBeforeCommit(history, value, poll.atNanos())) {
                found.add(anomaly(Anomaly.Kind.PRECOMMITTED_READ, "read before its commit was requested", seen));
            }
        }
    }

    /** Whether the record was written in a transaction. */
    static boolean isTransactional(History history, long value) {
        return transaction(history, value) != null;
    }

    static boolean aborted(History history, long value) {
        Transaction transaction = transaction(history, value);
        return transaction != null && transaction.outcome() == Transaction.Outcome.ABORTED;
    }

    private static boolean isBeforeCommit(History history, long value, long atNanos) {
        Transaction transaction = transaction(history, value);
        return transaction != null && atNanos < transaction.commitNanos();
    }

    private static @Nullable Transaction transaction(History history, long value) {
        int id = history.writer(value).transaction(RecordId.sequence(value));
        return id == Transaction.NONE ? null : history.transactions().get(id);
    }

    private static Anomaly anomaly(Anomaly.Kind kind, String what, Observation seen) {
        return new Anomaly(kind, seen.partition(), what, List.of(seen));
    }
}
