package io.odradek.log.clean;

import io.odradek.log.batch.BatchRewrite;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RawRecordCursor;
import io.odradek.log.batch.RecordBatchView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The second pass, over the whole log from its start: says what stays of each batch. Confined.
 *
 * <p>A record stays unless a later one has its key, it has no key, or its transaction was aborted.
 * A tombstone or a transaction marker that has outlived what it was about gets a delete horizon
 * (KIP-534), in the batch's base timestamp, and goes with the first compaction after that time at which no replica needs it.
 *
 * <p>Committed batches lose their transactional flag. So a replica that has compacted past a marker no longer depends on it, and
 * neither does a follower that copies the batch from that replica and the rest from one that has removed the marker.
 */
final class BatchCleaner {

    private final OffsetMap map;
    private final TransactionScan transactions;
    private final long from;
    private final long to;
    private final ProducerTail producers;
    private final long nowMs;
    private final long horizonMs;
    private final CompactionLimits limits;

    /** Producers with a record that stayed since their last marker. */
    private final Set<Long> producersWithRecords = new HashSet<>();

    /** By offset: producers whose next marker stays. */
    private final NavigableMap<Long, List<Long>> pinned = new TreeMap<>();

    private final BitSet retained = new BitSet();
    private long recordsRemoved;
    private long unreadable;
    private long lastWithheld = -1;

    BatchCleaner(KeyScan keys, ProducerTail producers, long deleteRetentionMs, long nowMs) {
        this.map = keys.map();
        this.transactions = keys.transactions();
        this.from = keys.from();
        this.to = keys.to();
        this.producers = producers;
        this.limits = keys.limits();
        this.nowMs = nowMs;
        this.horizonMs = nowMs + Math.min(deleteRetentionMs, Long.MAX_VALUE - nowMs);
    }

    /** What stays of the batch: its own bytes, smaller ones, or null. */
    @Nullable
    ByteBuffer clean(RecordBatchView batch) {
        if (batch.baseOffset() >= to) {
            return batch.slice();
        }
        while (!pinned.isEmpty() && pinned.firstKey() <= batch.baseOffset()) {
            producersWithRecords.addAll(pinned.pollFirstEntry().getValue());
        }
        if (batch.recordCount() == 0) {
            return producers.mayBeLastBatch(batch, to) ? batch.slice() : null;
        }
        try {
            return batch.isControl() ? cleanMarker(batch) : markCommitted(batch, cleanRecords(batch));
        } catch (MalformedRecordException e) {
            if (e.isForWantOfCodec()) {
                throw e;
            }
            unreadable++;
            noteRetainedRecord(batch);
            return batch.isControl() ? batch.slice() : markCommitted(batch, batch.slice());
        }
    }

    /** Only the scanned part is known to be committed. */
    private @Nullable ByteBuffer markCommitted(RecordBatchView batch, @Nullable ByteBuffer retainedBytes) {
        return retainedBytes != null && batch.isTransactional() && from < to && batch.lastOffset() >= from
                ? BatchRewrite.withoutTransactionalFlag(retainedBytes)
                : retainedBytes;
    }

    void keepMarker(long producerId, long offset) {
        pinned.computeIfAbsent(offset, _ -> new ArrayList<>()).add(producerId);
    }

    /** For a tombstone or marker that has expired. */
    private boolean isRemovable(long offset) {
        if (offset >= limits.removableBelow()) {
            lastWithheld = offset;
        }
        return offset < limits.removableBelow();
    }

    long lastWithheld() {
        return lastWithheld;
    }

    private @Nullable ByteBuffer cleanMarker(RecordBatchView batch) {
        boolean needed = producersWithRecords.remove(batch.producerId());
        if (needed || !batch.hasProducerId()) {
            return batch.slice();
        }
        if (batch.hasDeleteHorizon()) {
            boolean due = batch.deleteHorizonMs() <= nowMs && !producers.mayBeLastBatch(batch, to);
            return due && isRemovable(batch.baseOffset()) ? null : batch.slice();
        }
        RawRecordCursor records = new RawRecordCursor(batch, KeyScan.MAX_DECOMPRESSED_BYTES);
        retained.clear();
        retained.set(0, batch.recordCount());
        return BatchRewrite.retainRecords(batch, records, retained, horizonMs);
    }

    private @Nullable ByteBuffer cleanRecords(RecordBatchView batch) {
        if (transactions.isAborted(batch)) {
            recordsRemoved += batch.recordCount();
            return emptyBatchIfNeeded(batch);
        }
        RawRecordCursor records = new RawRecordCursor(batch, KeyScan.MAX_DECOMPRESSED_BYTES);
        boolean tombstonesDue = batch.hasDeleteHorizon() && batch.deleteHorizonMs() <= nowMs;
        boolean tombstones = false;
        int count = 0;
        retained.clear();
        while (records.next()) {
            if (shouldRetain(records, tombstonesDue)) {
                retained.set(records.index());
                count++;
                tombstones |= records.isTombstone();
            }
        }
        recordsRemoved += batch.recordCount() - count;
        if (count == 0) {
            return emptyBatchIfNeeded(batch);
        }
        noteRetainedRecord(batch);
        // Only where this compaction has removed what the tombstones are about.
        boolean horizon =
                tombstones && !batch.hasDeleteHorizon() && batch.lastOffset() >= from && batch.lastOffset() < to;
        if (count == batch.recordCount() && !horizon) {
            return batch.slice();
        }
        return BatchRewrite.retainRecords(batch, records, retained, horizon ? horizonMs : -1);
    }

    private boolean shouldRetain(RawRecordCursor record, boolean tombstonesDue) {
        if (record.offset() >= to) {
            return true;
        }
        @Nullable ByteBuffer key = record.key();
        if (key == null || record.offset() < limits.logStart() || map.latest(key) > record.offset()) {
            return false;
        }
        return !(record.isTombstone() && tombstonesDue && isRemovable(record.offset()));
    }

    private void noteRetainedRecord(RecordBatchView batch) {
        // Known producers only, which bounds the set.
        if (batch.isTransactional() || producers.isKnown(batch.producerId())) {
            producersWithRecords.add(batch.producerId());
        }
    }

    private @Nullable ByteBuffer emptyBatchIfNeeded(RecordBatchView batch) {
        return producers.mayBeLastBatch(batch, to) ? BatchRewrite.emptyBatch(batch) : null;
    }

    /** Records that did not stay. */
    long recordsRemoved() {
        return recordsRemoved;
    }

    /** Batches that do not unpack, and were left as they are. */
    long unreadable() {
        return unreadable;
    }
}
