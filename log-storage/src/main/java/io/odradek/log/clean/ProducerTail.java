package io.odradek.log.clean;

import io.odradek.log.batch.RecordBatchView;
import java.util.HashMap;
import java.util.Map;

/**
 * The last batch of each idempotent producer below the end of what is compacted: it stays, if only
 * as a header, so that a replica made of the compacted log answers duplicates as this one does.
 * Later batches of the producer do not make up for it: a truncation or a crash may take them.
 * Confined to its {@link CleanWork}.
 */
public final class ProducerTail {

    /**
     * Where the log last heard of a producer, anywhere.
     *
     * @param lastOffset of its last batch in that epoch; -1 when only a marker told of the epoch
     * @param lastMarker no marker that changed its epoch comes after this offset
     */
    public record Last(short epoch, long lastOffset, long lastMarker) {
        public Last(short epoch, long lastOffset) {
            this(epoch, lastOffset, -1);
        }
    }

    private final Map<Long, Last> known;
    private final Map<Long, Long> scanned = new HashMap<>();
    private final Map<Long, Long> scannedWithMarkers = new HashMap<>();

    /**
     * @param known by producer id; others are forgotten
     */
    public ProducerTail(Map<Long, Last> known) {
        this.known = Map.copyOf(known);
    }

    boolean isKnown(long producerId) {
        return known.containsKey(producerId);
    }

    /** A scan begins. */
    void clear() {
        scanned.clear();
        scannedWithMarkers.clear();
    }

    /** The scan has come to this batch. */
    void add(RecordBatchView batch) {
        if (isKnown(batch.producerId())) {
            scannedWithMarkers.put(batch.producerId(), batch.lastOffset());
            if (!batch.isControl()) {
                scanned.put(batch.producerId(), batch.lastOffset());
            }
        }
    }

    /**
     * Whether this may be the last batch of its producer.
     *
     * @param to the end of what is compacted
     */
    boolean mayBeLastBatch(RecordBatchView batch, long to) {
        Last last = batch.hasProducerId() ? known.get(batch.producerId()) : null;
        if (last == null) {
            return false;
        }
        boolean continues = Math.max(last.lastOffset, last.lastMarker) >= to;
        if (batch.isControl()) {
            // A marker may be all that shows the producer's epoch (KIP-890).
            return (last.lastOffset < 0 && last.epoch == batch.producerEpoch())
                    || (continues
                            && scannedWithMarkers.getOrDefault(batch.producerId(), batch.lastOffset())
                                    == batch.lastOffset());
        }
        Long scannedLast = scanned.get(batch.producerId());
        // One that was not met in the scan and has gone on since may have ended with any.
        return scannedLast != null
                ? scannedLast == batch.lastOffset()
                : last.lastOffset == batch.lastOffset() || continues;
    }
}
