package io.odradek.log.clean;

import io.odradek.log.batch.BatchRewrite;
import io.odradek.log.batch.Codecs;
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
 * The second pass of compaction, over the log from its start: decides which records of each batch to retain. Not
 * thread-safe.
 *
 * <p>A record is retained unless a later record has the same key, it has no key, or its transaction was aborted. Once
 * the records that a tombstone or transaction marker refers to are gone, it gets a delete horizon (KIP-534) in the
 * batch's base timestamp. The first compaction after that time removes it, provided that no replica still needs it.
 *
 * <p>Committed batches lose their transactional flag. A replica that has compacted past a marker therefore no longer
 * depends on it, and neither does a follower that copies the batch from that replica and the rest from one that has
 * removed the marker.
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

    /** The producers with a retained record since their last marker. */
    private final Set<Long> producersWithRecords = new HashSet<>();

    /** By offset: the producers whose next marker must be retained. */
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

    /** Returns the batch unchanged, a smaller copy, or null if nothing is retained. */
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
        RawRecordCursor records = new RawRecordCursor(batch, Codecs.MAX_DECOMPRESSED_BYTES);
        retained.clear();
        retained.set(0, batch.recordCount());
        return BatchRewrite.retainRecords(batch, records, retained, horizonMs);
    }

    private @Nullable ByteBuffer cleanRecords(RecordBatchView batch) {
        if (transactions.isAborted(batch)) {
            recordsRemoved += batch.recordCount();
            return emptyBatchIfNeeded(batch);
        }
        RawRecordCursor records = new RawRecordCursor(batch, Codecs.MAX_DECOMPRESSED_BYTES);
        // An unreadable batch may hold earlier values of their keys.
        boolean tombstonesDue = unreadable == 0 && batch.hasDeleteHorizon() && batch.deleteHorizonMs() <= nowMs;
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
        // Set the horizon only if this compaction has removed the earlier values of the tombstones' keys.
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

    /** Returns the number of records removed. */
    long recordsRemoved() {
        return recordsRemoved;
    }

    /** Returns the number of batches that could not be decompressed or parsed and were left unchanged. */
    long unreadable() {
        return unreadable;
    }
}
