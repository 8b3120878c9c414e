package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.batch.Sequences;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.clean.ProducerTail;
import io.odradek.log.segment.AbortedTransaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent producers of one partition: their epochs, sequence numbers and open transactions (KIP-98). Pure: the
 * state depends only on the batches applied to it. Confined to its log.
 *
 * <p>A broker may have millions of producers, so they are kept packed. Only the one in use is an object.
 */
final class ProducerStateTable {

    /** Null while it is empty. Its record of the {@link #current} producer may be outdated. */
    private @Nullable ProducerPages pages;

    /** Null while there are none, as in most logs. */
    private @Nullable UndecidedTransactions transactions;

    private @Nullable ProducerEntry current;

    /** No marker came after this offset. */
    private long lastMarker = -1;

    private void put(ProducerEntry entry) {
        pack();
        if (pages == null) {
            pages = new ProducerPages();
        }
        pages.put(entry);
    }

    /** Packs the producer in use too. */
    void pack() {
        if (current != null && pages != null) {
            pages.put(current);
        }
        current = null;
    }

    private UndecidedTransactions transactions() {
        if (transactions == null) {
            transactions = new UndecidedTransactions();
        }
        return transactions;
    }

    private @Nullable ProducerEntry find(long producerId) {
        if (current != null && current.producerId() == producerId) {
            return current;
        }
        ProducerEntry found = pages == null ? null : pages.get(producerId);
        if (found != null) {
            pack();
            current = found;
        }
        return found;
    }

    /** Validates a client's batch before it is written. */
    ProducerCheckResult check(RecordBatchView batch) {
        ProducerEntry entry = find(batch.producerId());
        if (entry == null) {
            // An unknown producer, perhaps an expired one, may start with any sequence number.
            return ProducerCheckResult.Accepted.ACCEPTED;
        }
        int first = batch.baseSequence();
        if (batch.producerEpoch() < entry.epoch()) {
            return new ProducerCheckResult.Rejected(
                    RejectReason.INVALID_PRODUCER_EPOCH,
                    "Producer "
                            + batch.producerId()
                            + " has epoch "
                            + batch.producerEpoch()
                            + ", but epoch "
                            + entry.epoch()
                            + " has been seen: a newer instance took over");
        }
        if (batch.producerEpoch() > entry.epoch()) {
            return first == 0
                    ? ProducerCheckResult.Accepted.ACCEPTED
                    : outOfOrder(batch, "a new epoch must start with sequence 0");
        }
        ProducerEntry.Batch duplicate = entry.find(first, batch.lastSequence());
        if (duplicate != null) {
            return new ProducerCheckResult.Duplicate(
                    duplicate.firstOffset(), duplicate.lastOffset(), duplicate.timestamp());
        }
        if (entry.hasWritten(first, batch.lastSequence())) {
            // A client may retry more than five batches: some sent to a stalled leader, and others since sent to its
            // successor. The exact offset of this one is no longer known.
            return new ProducerCheckResult.Duplicate(-1, entry.lastOffset(), -1);
        }
        return Sequences.follows(entry.lastSequence(), first)
                ? ProducerCheckResult.Accepted.ACCEPTED
                : outOfOrder(batch, "its last sequence was " + entry.lastSequence());
    }

    /** The tracked batch that has this batch's producer id and sequence numbers; null if there is none. */
    ProducerEntry.@Nullable Batch originalOf(RecordBatchView batch) {
        @Nullable ProducerEntry entry = find(batch.producerId());
        return entry == null ? null : entry.find(batch.baseSequence(), batch.lastSequence());
    }

    private static ProducerCheckResult outOfOrder(RecordBatchView batch, String reason) {
        return new ProducerCheckResult.Rejected(
                RejectReason.OUT_OF_ORDER_SEQUENCE,
                "Producer "
                        + batch.producerId()
                        + " with epoch "
                        + batch.producerEpoch()
                        + " sent sequence "
                        + batch.baseSequence()
                        + ", but "
                        + reason);
    }

    /** Validates a transaction marker before it is written. */
    ProducerCheckResult checkMarker(RecordBatchView batch, TransactionMarker marker) {
        ProducerEntry entry = find(batch.producerId());
        if (entry == null) {
            return ProducerCheckResult.Accepted.ACCEPTED;
        }
        if (batch.producerEpoch() < entry.epoch()) {
            return new ProducerCheckResult.Rejected(
                    RejectReason.INVALID_PRODUCER_EPOCH,
                    "A marker for producer "
                            + batch.producerId()
                            + " has epoch "
                            + batch.producerEpoch()
                            + ", but epoch "
                            + entry.epoch()
                            + " has been seen");
        }
        if (marker.coordinatorEpoch() < entry.coordinatorEpoch()) {
            return new ProducerCheckResult.Rejected(
                    RejectReason.COORDINATOR_FENCED,
                    "A marker comes from coordinator epoch "
                            + marker.coordinatorEpoch()
                            + ", but epoch "
                            + entry.coordinatorEpoch()
                            + " has been seen");
        }
        return ProducerCheckResult.Accepted.ACCEPTED;
    }

    /** Applies a batch that is in the log, without validating it. */
    void update(RecordBatchView batch, long nowMs) {
        long id = batch.producerId();
        if (id < 0) {
            return;
        }
        ProducerEntry entry = find(id);
        if (entry == null) {
            entry = new ProducerEntry(id, batch.producerEpoch(), batch.baseOffset());
            put(entry);
            current = entry;
        }
        entry.epoch(batch.producerEpoch());
        entry.noteActivity(nowMs);
        if (batch.isControl()) {
            throw new IllegalArgumentException("A control batch must be applied with its transaction marker");
        }
        entry.add(ProducerEntry.Batch.of(batch));
        if (batch.isTransactional() && entry.transactionStart() < 0) {
            entry.transactionStart(batch.baseOffset());
            transactions().begin(batch.baseOffset());
        }
    }

    /** Applies a marker that is in the log. Returns the transaction that it aborted, if any. */
    @Nullable
    AbortedTransaction updateMarker(RecordBatchView batch, TransactionMarker marker, long nowMs) {
        long id = batch.producerId();
        lastMarker = batch.baseOffset();
        ProducerEntry entry = find(id);
        if (entry == null) {
            entry = new ProducerEntry(id, batch.producerEpoch());
            entry.hasOnlyMarkers(true);
            put(entry);
            current = entry;
        }
        entry.epoch(batch.producerEpoch());
        entry.coordinatorEpoch(marker.coordinatorEpoch());
        entry.lastMarker(lastMarker);
        entry.noteActivity(nowMs);
        long start = entry.transactionStart();
        if (start < 0) {
            return null;
        }
        entry.transactionStart(-1);
        transactions().end(start, batch.baseOffset());
        long stable = firstUnstableOffset() < 0 ? batch.nextOffset() : firstUnstableOffset();
        return marker.commit() ? null : new AbortedTransaction(id, start, batch.baseOffset(), stable);
    }

    /**
     * Removes the batches from {@code end} on. Returns false without changing anything if the tracked state is not
     * enough to reconstruct the earlier one; the log must then be replayed.
     */
    boolean rollBack(long end) {
        if (!canRollBack(end)) {
            return false;
        }
        List<ProducerEntry> affected = select(producer -> producer.lastOffset() >= end);
        removeIf(producer -> producer.lastOffset() >= end);
        for (ProducerEntry entry : affected) {
            if (entry.knownSince() < end) {
                entry.rollBack(end);
                put(entry);
            }
        }
        if (transactions != null) {
            transactions.removeOpenFrom(end);
        }
        return true;
    }

    boolean canRollBack(long end) {
        return lastMarker < end
                && select(producer -> producer.lastOffset() >= end).stream()
                        .allMatch(entry -> entry.knownSince() >= end || entry.canRollBack(end));
    }

    /** Empties this table, and returns one with the producers that it had. */
    ProducerStateTable takeProducers() {
        pack();
        var taken = new ProducerStateTable();
        taken.pages = pages;
        clear();
        return taken;
    }

    /** A replay cannot tell when a batch was written. This takes the times from the state that it has replaced. */
    void keepActivityOf(ProducerStateTable replaced) {
        replaced.forEach(known -> {
            ProducerEntry entry = find(known.producerId());
            if (entry != null) {
                entry.noteActivity(known.lastSeenMs());
            }
        });
    }

    /** Restores an entry from a snapshot. */
    void restore(ProducerEntry entry) {
        put(entry);
        if (entry.transactionStart() >= 0) {
            transactions().begin(entry.transactionStart());
        }
    }

    /** Completes a restore as of {@code offset}. The offsets of earlier markers are unknown. */
    void restoredAt(long offset) {
        lastMarker = offset - 1;
        for (ProducerEntry entry : select(producer -> producer.lastOffset() < 0)) {
            entry.lastMarker(lastMarker);
            put(entry);
        }
    }

    /** Expires producers that have been inactive for {@code expirationMs}, unless they have an open transaction. */
    void expire(long nowMs, long expirationMs, ToLongFunction<PackedProducer> lastActiveMs) {
        removeIf(producer -> !producer.isInTransaction() && nowMs - lastActiveMs.applyAsLong(producer) >= expirationMs);
    }

    /** Leaves the open transactions of the removed producers to the caller. */
    void removeIf(Predicate<PackedProducer> expired) {
        pack();
        if (pages != null) {
            pages.removeIf(expired);
            pages = pages.size() == 0 ? null : pages;
        }
    }

    /** See {@link PartitionLog#firstOffsetOfProducersSince}. */
    long firstOffsetSince(long timeMs) {
        long[] first = {Long.MAX_VALUE};
        forEach(producer -> {
            if (producer.lastWriteMs() > timeMs) {
                ProducerEntry entry = producer.entry();
                first[0] = Math.min(
                        first[0],
                        entry.batchCount() == 0
                                ? entry.lastMarker()
                                : entry.batch(0).firstOffset());
            }
        });
        return first[0];
    }

    /** Applies a {@link ProducerReset}. A transaction that has ended stays undecided until its marker is committed. */
    void reset(long offset) {
        removeIf(_ -> true);
        if (transactions != null) {
            transactions.removeOpenFrom(0);
        }
        lastMarker = offset;
    }

    /** The first offset of the oldest open transaction, or -1. */
    long firstUnstableOffset() {
        return transactions == null ? -1 : transactions.firstOpenOffset();
    }

    /** Markers below {@code highWatermark} cannot be truncated, so their transactions are decided. */
    void committed(long highWatermark) {
        if (transactions != null) {
            transactions.committed(highWatermark);
            if (transactions.isEmpty()) {
                transactions = null;
            }
        }
    }

    /**
     * Returns the first offset of the earliest transaction that is open or whose marker is not committed;
     * {@code Long.MAX_VALUE} if there is none.
     */
    long firstUndecidedOffset() {
        return transactions == null ? Long.MAX_VALUE : transactions.firstOffset();
    }

    /** The last sequence number of a producer, or -1. */
    int lastSequence(long producerId) {
        ProducerEntry entry = find(producerId);
        return entry == null ? BatchFormat.NO_SEQUENCE : entry.lastSequence();
    }

    @Nullable
    ProducerState state(long producerId) {
        ProducerEntry entry = find(producerId);
        return entry == null ? null : ProducerState.of(entry);
    }

    /** Returns the producers' last batches, which compaction must retain. */
    ProducerTail tail() {
        Map<Long, ProducerTail.Last> last = new HashMap<>();
        forEach(producer -> {
            ProducerEntry entry = producer.entry();
            last.put(entry.producerId(), new ProducerTail.Last(entry.epoch(), entry.lastOffset(), entry.lastMarker()));
        });
        return new ProducerTail(last);
    }

    /** In the order of the producer ids. */
    List<ProducerState> states() {
        List<ProducerState> states = new ArrayList<>(size());
        forEach(producer -> states.add(ProducerState.of(producer.entry())));
        return Collections.unmodifiableList(states);
    }

    /** In the order of the producer ids. The action must not use this table. */
    void forEach(Consumer<PackedProducer> action) {
        pack();
        if (pages != null) {
            pages.forEach(action);
        }
    }

    /** Returns copies. */
    List<ProducerEntry> select(Predicate<PackedProducer> wanted) {
        List<ProducerEntry> selected = new ArrayList<>();
        forEach(producer -> {
            if (wanted.test(producer)) {
                selected.add(producer.entry());
            }
        });
        return selected;
    }

    int size() {
        return pages == null ? 0 : pages.size();
    }

    /** Without the producer in use. */
    long heapBytes() {
        return pages == null ? 0 : pages.heapBytes();
    }

    void clear() {
        pages = null;
        transactions = null;
        current = null;
        lastMarker = -1;
    }
}
