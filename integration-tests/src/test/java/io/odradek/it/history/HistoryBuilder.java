package io.odradek.it.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Builds a history for tests, with one partition, a writer 0, and a clock that ticks with every event. */
final class HistoryBuilder {
    static final Partition P = new Partition("t", 0);

    private final List<WriterHistory> writers = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private final List<ReaderHistory> readers = new ArrayList<>();
    private final List<GroupHistory> groups = new ArrayList<>();
    private final Map<Partition, ReaderEvent.Poll> last = new HashMap<>();
    private final List<PartitionCopy> copies = new ArrayList<>();
    private long clock;

    HistoryBuilder() {
        writer();
    }

    WriterHistory writer() {
        var writer = new WriterHistory(writers.size(), "producer-" + writers.size(), P);
        writers.add(writer);
        return writer;
    }

    /** Writer 0 sends its next records, which are acknowledged at these offsets. */
    HistoryBuilder acknowledged(long... offsets) {
        for (long offset : offsets) {
            int sequence = writers.getFirst().begin(tick());
            writers.getFirst().acknowledged(sequence, offset, tick());
        }
        return this;
    }

    /** Writer 0 sends one more record and gets no response. */
    HistoryBuilder unknown() {
        writers.getFirst().begin(tick());
        return this;
    }

    HistoryBuilder rejected() {
        writers.getFirst().rejected(writers.getFirst().begin(tick()), tick());
        return this;
    }

    /** One more record of writer 0, in a transaction, acknowledged. */
    HistoryBuilder inTransaction(int transaction, long offset) {
        WriterHistory writer = writers.getFirst();
        writer.acknowledged(writer.begin(tick(), transaction), offset, tick());
        return this;
    }

    HistoryBuilder transaction(Transaction.Outcome outcome) {
        transactions.add(new Transaction(transactions.size(), outcome, tick()));
        return this;
    }

    ReaderHistory reader(ReaderHistory.Isolation isolation) {
        var reader = new ReaderHistory("reader-" + readers.size(), isolation);
        readers.add(reader);
        return reader;
    }

    /** A poll of writer 0's records {@code from} to {@code to}, each at the offset that equals its sequence number. */
    ReaderEvent.Poll poll(int from, int to) {
        long[] numbers = LongStream.rangeClosed(from, to).toArray();
        return poll(numbers, numbers);
    }

    ReaderEvent.Poll poll(long[] offsets, long[] values) {
        return new ReaderEvent.Poll(tick(), P, offsets, values);
    }

    ReaderEvent.PositionReset reset() {
        return new ReaderEvent.PositionReset(tick(), P, "sought");
    }

    /**
     * Makes the partition a copy of another one with the offsets {@code originals}. {@code origins} has the source
     * offset of each record.
     */
    HistoryBuilder copyOf(long[] originals, long... origins) {
        var from = new Partition("originals", 0);
        last.put(from, new ReaderEvent.Poll(tick(), from, originals, new long[originals.length]));
        var byValue = new HashMap<Long, Long>();
        for (int i = 0; i < origins.length; i++) {
            byValue.put((long) i, origins[i]);
        }
        copies.clear();
        copies.add(new PartitionCopy(from, P, byValue));
        return this;
    }

    GroupHistory group() {
        var group = new GroupHistory("g");
        groups.add(group);
        return group;
    }

    HistoryBuilder last(int from, int to) {
        last.put(P, poll(from, to));
        return this;
    }

    HistoryBuilder last(long[] offsets, long[] values) {
        last.put(P, poll(offsets, values));
        return this;
    }

    long tick() {
        return ++clock;
    }

    List<Anomaly> anomalies() {
        return HistoryChecker.check(new History(writers, transactions, readers, groups, last, copies));
    }

    List<String> wrongCopies() {
        return anomalies().stream()
                .filter(anomaly -> anomaly.kind() == Anomaly.Kind.WRONG_COPY)
                .map(Anomaly::description)
                .toList();
    }

    List<Anomaly.Kind> kinds() {
        return anomalies().stream().map(Anomaly::kind).distinct().toList();
    }
}
