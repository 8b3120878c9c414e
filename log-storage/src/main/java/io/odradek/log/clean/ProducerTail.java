package io.odradek.log.clean;

import io.odradek.log.batch.RecordBatchView;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the last batch of each idempotent producer within the compacted range. That batch is retained, at least as a
 * header, so that a replica built from the compacted log detects duplicates as this one does. Later batches of the
 * producer are no substitute, because a truncation or crash may remove them. Confined to its {@link CleanWork}.
 */
public final class ProducerTail {

    /**
     * A producer's last known position in the whole log.
     *
     * @param lastOffset the last offset of its last batch in this epoch; -1 if only a marker has this epoch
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
     * @param known by producer id; other producers have expired
     */
    public ProducerTail(Map<Long, Last> known) {
        this.known = Map.copyOf(known);
    }

    boolean isKnown(long producerId) {
        return known.containsKey(producerId);
    }

    /** Resets the state for a new scan. */
    void clear() {
        scanned.clear();
        scannedWithMarkers.clear();
    }

    /** Records a scanned batch. */
    void add(RecordBatchView batch) {
        if (isKnown(batch.producerId())) {
            scannedWithMarkers.put(batch.producerId(), batch.lastOffset());
            if (!batch.isControl()) {
                scanned.put(batch.producerId(), batch.lastOffset());
            }
        }
    }

    /**
     * Returns whether this may be the last batch of its producer.
     *
     * @param to the end of the compacted range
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
        // If the scan did not see the producer and it has written since, any of its batches may be the last.
        return scannedLast != null
                ? scannedLast == batch.lastOffset()
                : last.lastOffset == batch.lastOffset() || continues;
    }
}
