package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.batch.Sequences;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.clean.ProducerTail;
import io.odradek.log.segment.AbortedTransaction;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent producers of one partition: their epochs, sequence numbers and open transactions (KIP-98). Pure: the
 * state depends only on the batches applied to it. Confined to its log.
 */
final class ProducerStateTable {

    /** Shared and immutable while it is empty; {@link #put} replaces it. */
    private Map<Long, ProducerEntry> entries = Collections.emptyMap();

    /** Null while there are none, as in most logs. */
    private @Nullable UndecidedTransactions transactions;

    private @Nullable ProducerEntry latest;

    /** No marker came after this offset. */
    private long lastMarker = -1;

    private void put(ProducerEntry entry) {
        if (entries.isEmpty()) {
            entries = new HashMap<>(2);
        }
        entries.put(entry.producerId(), entry);
    }

    private UndecidedTransactions transactions() {
        if (transactions == null) {
            transactions = new UndecidedTransactions();
        }
        return transactions;
    }

    private @Nullable ProducerEntry find(long producerId) {
        ProducerEntry cached = latest;
        if (cached != null && cached.producerId() == producerId) {
            return cached;
        }
        ProducerEntry found = entries.get(producerId);
        if (found != null) {
            latest = found;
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
            latest = entry;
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
        ProducerEntry entry = entries.get(id);
        if (entry == null) {
            entry = new ProducerEntry(id, batch.producerEpoch());
            put(entry);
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
        entries.values().removeIf(e -> e.knownSince() >= end);
        entries.values().forEach(e -> e.rollBack(end));
        if (transactions != null) {
            transactions.removeOpenFrom(end);
        }
        latest = null;
        return true;
    }

    boolean canRollBack(long end) {
        return lastMarker < end && entries.values().stream().allMatch(e -> e.knownSince() >= end || e.canRollBack(end));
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
        for (ProducerEntry entry : entries.values()) {
            if (entry.lastOffset() < 0) {
                entry.lastMarker(lastMarker);
            }
        }
    }

    /** Expires producers that have been inactive for {@code expirationMs}, unless they have an open transaction. */
    void expire(long nowMs, long expirationMs, ToLongFunction<ProducerEntry> lastActiveMs) {
        removeIf(e -> e.transactionStart() < 0 && nowMs - lastActiveMs.applyAsLong(e) >= expirationMs);
    }

    /** Leaves the open transactions of the removed producers to the caller. */
    void removeIf(Predicate<ProducerEntry> expired) {
        entries.values().removeIf(expired);
        if (entries.isEmpty()) {
            entries = Collections.emptyMap();
        }
        latest = null;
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
        entries.forEach((id, entry) ->
                last.put(id, new ProducerTail.Last(entry.epoch(), entry.lastOffset(), entry.lastMarker())));
        return new ProducerTail(last);
    }

    Collection<ProducerEntry> entries() {
        return Collections.unmodifiableCollection(entries.values());
    }

    int size() {
        return entries.size();
    }

    void clear() {
        entries = Collections.emptyMap();
        transactions = null;
        latest = null;
        lastMarker = -1;
    }
}
