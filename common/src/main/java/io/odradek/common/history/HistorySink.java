package io.odradek.common.history;

import java.util.List;
import java.util.function.Supplier;

/**
 * Receives a node's events. Thread-safe; no method blocks, throws or does I/O. A sink that cannot keep up drops events
 * and records the gap.
 */
public interface HistorySink {
    /** Discards everything. */
    HistorySink NONE = new HistorySink() {
        @Override
        public void record(HistoryEvent event) {}

        @Override
        public void recordMetadata(MetadataChange change) {}

        @Override
        public void recordMetadataSnapshot(long offset) {}
    };

    /**
     * A committed metadata batch.
     *
     * @param previousOffset the offset of the image that the batch was applied to; -1 for the empty image
     * @param timeMs the batch's timestamp
     * @param recordCount the number of metadata records, as a measure of the memory that {@code events} retains
     * @param events derives the events, later and on another thread; it may use only immutable data
     */
    record MetadataChange(
            long previousOffset, long offset, long timeMs, int recordCount, Supplier<List<HistoryEvent>> events) {}

    /** Records something that happened on this node, such as a rebalance or a segment deletion. */
    void record(HistoryEvent event);

    /** Call for every batch in order, even if it has no events or is replayed after a restart. */
    void recordMetadata(MetadataChange change);

    /** Call when a snapshot has replaced the metadata up to {@code offset}. */
    void recordMetadataSnapshot(long offset);
}
