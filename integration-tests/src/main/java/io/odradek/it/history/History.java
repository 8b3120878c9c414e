package io.odradek.it.history;

import io.odradek.it.history.Transaction.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * All that clients did and were told.
 *
 * @param writers at the index of their ids
 * @param transactions at the index of their ids; one of unknown outcome was committed if a record of
 *     it is there at the end
 * @param last what each partition held from its first offset to its end, read after the last write
 *     to it was answered or given up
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

    /** Every partition somebody wrote to. */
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
                && RecordId.sequence(value) < writers.get(RecordId.writer(value)).count();
    }

    public WriterHistory writer(long value) {
        return writers.get(RecordId.writer(value));
    }
}
