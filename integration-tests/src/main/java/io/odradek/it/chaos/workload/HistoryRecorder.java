package io.odradek.it.chaos.workload;

import io.odradek.it.history.GroupHistory;
import io.odradek.it.history.History;
import io.odradek.it.history.Partition;
import io.odradek.it.history.PartitionCopy;
import io.odradek.it.history.ReaderEvent;
import io.odradek.it.history.ReaderHistory;
import io.odradek.it.history.Transaction;
import io.odradek.it.history.WriterHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the history that all clients record. Thread-safe: every method is synchronized. */
public final class HistoryRecorder {
    private final List<WriterHistory> writers = new ArrayList<>();
    private final List<ReaderHistory> readers = new ArrayList<>();
    private final List<GroupHistory> groups = new ArrayList<>();
    private final Map<Partition, ReaderEvent.Poll> last = new HashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private List<PartitionCopy> copies = List.of();

    synchronized WriterHistory writer(String producer, Partition partition) {
        var writer = new WriterHistory(writers.size(), producer, partition);
        writers.add(writer);
        return writer;
    }

    synchronized ReaderHistory reader(String name, ReaderHistory.Isolation isolation) {
        var reader = new ReaderHistory(name, isolation);
        readers.add(reader);
        return reader;
    }

    /** Registers a new transaction, which counts as aborted until its commit is requested. */
    synchronized int beginTransaction() {
        int id = transactions.size();
        transactions.add(new Transaction(id, Transaction.Outcome.ABORTED, System.nanoTime()));
        return id;
    }

    /** Sets a transaction's outcome. UNKNOWN means that its commit is being requested now. */
    synchronized void setOutcome(int id, Transaction.Outcome outcome) {
        long commitNanos = outcome == Transaction.Outcome.UNKNOWN
                ? System.nanoTime()
                : transactions.get(id).commitNanos();
        transactions.set(id, new Transaction(id, outcome, commitNanos));
    }

    synchronized void copies(List<PartitionCopy> all) {
        copies = all;
    }

    synchronized GroupHistory group(String name) {
        var group = new GroupHistory(name);
        groups.add(group);
        return group;
    }

    synchronized void last(ReaderEvent.Poll poll) {
        last.put(poll.partition(), poll);
    }

    /** Records a client failure that no injected fault can explain. */
    synchronized void addFailure(String what) {
        failures.add(what);
    }

    public synchronized List<String> failures() {
        return List.copyOf(failures);
    }

    public synchronized List<WriterHistory> writers() {
        return List.copyOf(writers);
    }

    /** The history so far; complete once every client has stopped. */
    public synchronized History history() {
        return new History(writers, transactions, readers, groups, last, copies);
    }
}
