package io.odradek.it.history;

import io.odradek.it.history.Transaction.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Everything that the clients sent and received during a run.
 *
 * @param writers indexed by id
 * @param transactions indexed by id; one with an unknown outcome counts as committed if any of its records is in
 *     the final read
 * @param last the complete content of each partition, read after its last write was acknowledged or had failed
 */
public record History(
        List<WriterHistory> writers,
        List<Transaction> transactions,
        List<ReaderHistory> readers,
        List<GroupHistory> groups,
        Map<Partition, ReaderEvent.Poll> last,
        List<PartitionCopy> copies) {
    public History {
        writers = List.copyOf(writers);
        transactions = decided(transactions, writers, last);
        readers = List.copyOf(readers);
        groups = List.copyOf(groups);
        last = Map.copyOf(last);
        copies = List.copyOf(copies);
    }

    private static List<Transaction> decided(
            List<Transaction> transactions, List<WriterHistory> writers, Map<Partition, ReaderEvent.Poll> last) {
        var present = new HashSet<Integer>();
        for (ReaderEvent.Poll poll : last.values()) {
            for (long value : poll.values()) {
                if (isWritten(writers, value)) {
                    present.add(writers.get(RecordId.writer(value)).transaction(RecordId.sequence(value)));
                }
            }
        }
        return transactions.stream()
                .map(t -> t.outcome() == Outcome.UNKNOWN
                        ? new Transaction(
                                t.id(), present.contains(t.id()) ? Outcome.COMMITTED : Outcome.ABORTED, t.commitNanos())
                        : t)
                .toList();
    }

    /** Every partition that has a writer. */
    public Set<Partition> partitions() {
        var all = new TreeSet<Partition>();
        writers.forEach(w -> all.add(w.partition()));
        return all;
    }

    /** Whether some writer can have sent {@code value}. */
    public boolean isWritten(long value) {
        return isWritten(writers, value);
    }

    private static boolean isWritten(List<WriterHistory> writers, long value) {
        return value >= 0
                && RecordId.writer(value) < writers.size()
                && RecordId.sequence(value)
                        < writers.get(RecordId.writer(value)).count();
    }

    public WriterHistory writer(long value) {
        return writers.get(RecordId.writer(value));
    }
}
