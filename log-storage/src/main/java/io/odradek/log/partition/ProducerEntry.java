package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.Sequences;
import io.odradek.log.batch.TimestampType;

/** The state of one producer in a log: its epoch and its last five batches. Not thread-safe. */
final class ProducerEntry {

    static final int BATCHES = 5;

    /** Sequence numbers wrap, so their order is ambiguous over longer distances. */
    private static final int RUN_MAX = 1 << 29;

    /**
     * One remembered batch.
     *
     * @param fingerprint see {@link #fingerprint}; 0 if the batch is from a snapshot, which has none
     */
    record Batch(int lastSequence, long lastOffset, int offsetDelta, long timestamp, int fingerprint) {
        Batch(int lastSequence, long lastOffset, int offsetDelta, long timestamp) {
            this(lastSequence, lastOffset, offsetDelta, timestamp, 0);
        }

        static Batch of(RecordBatchView batch) {
            return new Batch(
                    batch.lastSequence(),
                    batch.lastOffset(),
                    batch.lastOffsetDelta(),
                    batch.maxTimestamp(),
                    fingerprint(batch));
        }

        /** What a retry has in common with the original. An append time changes the checksum. */
        static int fingerprint(RecordBatchView batch) {
            return hasAppendTime(batch) ? 31 * Long.hashCode(batch.baseTimestamp()) + batch.sizeInBytes() : batch.crc();
        }

        private static boolean hasAppendTime(RecordBatchView batch) {
            return batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        }

        long firstOffset() {
            return lastOffset - offsetDelta;
        }

        int firstSequence() {
            return Sequences.minus(lastSequence, offsetDelta);
        }
    }

    private final long producerId;
    private final long knownSince;
    private final Batch[] batches = new Batch[BATCHES];
    private short epoch;
    private int count;

    /** The log has every sequence number from this one to the last. */
    private int runStart;

    private int coordinatorEpoch = -1;
    private long transactionStart = -1;
    private long lastSeenMs;
    private long lastMarker = -1;
    private boolean hasOnlyMarkers;

    /** For a producer that may have written earlier batches that are not tracked. */
    ProducerEntry(long producerId, short epoch) {
        this(producerId, epoch, -1);
    }

    /** For a producer that was unknown before offset {@code knownSince}. */
    ProducerEntry(long producerId, short epoch, long knownSince) {
        this.producerId = producerId;
        this.knownSince = knownSince;
        this.epoch = epoch;
    }

    long producerId() {
        return producerId;
    }

    /** The offset of its first batch, or -1 if it may have written before. */
    long knownSince() {
        return knownSince;
    }

    short epoch() {
        return epoch;
    }

    int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    /** The first offset of the open transaction, or -1. */
    long transactionStart() {
        return transactionStart;
    }

    /** Whether the producer is known never to have written records to this log. */
    boolean hasOnlyMarkers() {
        return hasOnlyMarkers;
    }

    void hasOnlyMarkers(boolean only) {
        hasOnlyMarkers = only;
    }

    int runStart() {
        return runStart;
    }

    void runStart(int sequence) {
        runStart = sequence;
    }

    long lastSeenMs() {
        return lastSeenMs;
    }

    int lastSequence() {
        return count == 0 ? BatchFormat.NO_SEQUENCE : batches[count - 1].lastSequence;
    }

    long lastOffset() {
        return count == 0 ? -1 : batches[count - 1].lastOffset;
    }

    /** The timestamp of its last batch; when it was last seen if that is unknown. */
    long lastTimestamp() {
        return count == 0 || batches[count - 1].timestamp < 0 ? lastSeenMs : batches[count - 1].timestamp;
    }

    int lastOffsetDelta() {
        return count == 0 ? 0 : batches[count - 1].offsetDelta;
    }

    int batchCount() {
        return count;
    }

    /** A tracked batch; 0 is the oldest. */
    Batch batch(int index) {
        return batches[index];
    }

    /** Restores a tracked batch. */
    void batch(int index, Batch batch) {
        batches[index] = batch;
        count = Math.max(count, index + 1);
    }

    /** Returns the tracked batch with exactly these sequence numbers; null if there is none. */
    @org.jspecify.annotations.Nullable
    Batch find(int firstSequence, int lastSequence) {
        for (int i = 0; i < count; i++) {
            if (batches[i].lastSequence == lastSequence && batches[i].firstSequence() == firstSequence) {
                return batches[i];
            }
        }
        return null;
    }

    void epoch(short newEpoch) {
        if (newEpoch != epoch) {
            epoch = newEpoch;
            count = 0;
        }
    }

    /**
     * Returns whether this sequence range is in the log, even if its batch is no longer tracked, because there has been
     * no gap since {@link #runStart}.
     */
    boolean hasWritten(int firstSequence, int lastSequence) {
        return count > 0 && Sequences.isUpTo(lastSequence(), lastSequence) && Sequences.isUpTo(firstSequence, runStart);
    }

    void add(Batch batch) {
        hasOnlyMarkers = false;
        if (count > 0 && Sequences.isUpTo(lastSequence(), batch.firstSequence())) {
            // A leader that had expired the producer let it restart its sequence, so earlier sequence numbers will be
            // reused.
            count = 0;
        }
        if (count == 0) {
            runStart = batch.firstSequence();
        } else if (Sequences.minus(batch.lastSequence, runStart) > RUN_MAX) {
            runStart = Sequences.minus(batch.lastSequence, RUN_MAX);
        }
        if (count == BATCHES) {
            System.arraycopy(batches, 1, batches, 0, BATCHES - 1);
            count--;
        }
        batches[count++] = batch;
    }

    /** Whether {@link #rollBack} leaves a batch, so that the last one is known. */
    boolean canRollBack(long end) {
        return count == 0 || batches[0].lastOffset < end;
    }

    /** Removes the state from offset {@code end} on. */
    void rollBack(long end) {
        while (count > 0 && batches[count - 1].lastOffset >= end) {
            count--;
        }
        if (transactionStart >= end) {
            transactionStart = -1;
        }
    }

    /** None of its markers comes after this offset. */
    long lastMarker() {
        return lastMarker;
    }

    void lastMarker(long offset) {
        lastMarker = offset;
    }

    void noteActivity(long nowMs) {
        lastSeenMs = Math.max(lastSeenMs, nowMs);
    }

    void transactionStart(long offset) {
        transactionStart = offset;
    }

    void coordinatorEpoch(int newEpoch) {
        coordinatorEpoch = newEpoch;
    }
}
