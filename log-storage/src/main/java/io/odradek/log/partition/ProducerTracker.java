package io.odradek.log.partition;

import io.odradek.log.batch.RecordBatchView;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Producer state apart from any log: it follows batches by the same rules as a {@link PartitionLog}, and a log can
 * {@linkplain PartitionLog#restartAt restart} with it. Not thread-safe.
 */
public final class ProducerTracker {
    private final ProducerStateTable table;

    /** Knows no producer. */
    public ProducerTracker() {
        this(new ProducerStateTable());
    }

    ProducerTracker(ProducerStateTable table) {
        this.table = table;
    }

    /** The inverse of {@link #encode}; empty if the bytes are corrupt. */
    public static Optional<ProducerTracker> decode(ByteBuffer snapshot) {
        var table = new ProducerStateTable();
        return ProducerSnapshot.decode(snapshot.slice(), table)
                ? Optional.of(new ProducerTracker(table))
                : Optional.empty();
    }

    /** Returns the state in the format of a {@link ProducerSnapshot}. */
    public ByteBuffer encode() {
        return ProducerSnapshot.encode(table);
    }

    /** Applies the next batch of the log. */
    public void apply(RecordBatchView batch, long nowMs) {
        var _ = ProducerReplay.apply(table, batch, nowMs);
    }

    /** Forgets producers without an open transaction that have been inactive for {@code expirationMs}. */
    public void expire(long nowMs, long expirationMs) {
        table.expire(nowMs, expirationMs, PackedProducer::lastSeenMs);
    }

    /** Forgets the least recently active producers beyond {@code count}, unless they have an open transaction. */
    public void limitTo(int count) {
        if (table.size() > count) {
            List<ProducerEntry> entries = table.select(_ -> true);
            replaceEntries(entries.stream()
                    .sorted(Comparator.comparing((ProducerEntry entry) -> entry.transactionStart() >= 0)
                            .thenComparingLong(ProducerEntry::lastSeenMs)
                            .thenComparingLong(ProducerEntry::lastOffset)
                            .reversed())
                    .limit(Math.max(
                            count,
                            entries.stream()
                                    .filter(entry -> entry.transactionStart() >= 0)
                                    .count()))
                    .toList());
        }
    }

    private void replaceEntries(List<ProducerEntry> entries) {
        table.clear();
        entries.forEach(table::restore);
    }

    /** The producers, in the order of their ids. */
    public List<ProducerState> producers() {
        return table.states();
    }
}
