package io.odradek.broker.replica.producer;

import static io.odradek.broker.replica.producer.ProducerEvictor.PRODUCER_BYTES;

import io.odradek.broker.limit.AllocationKind;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.partition.PartitionLog;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Charges one replica's producer state to {@code producer.state.max.bytes}. Confined to the replica's event loop. */
public final class ProducerLimit implements ProducerEvictor.Producers {
    /** A partition with fewer producers may use the reserve, so that a leak in one topic does not block the others. */
    static final int FEW_PRODUCERS = 100;

    private final HeapBudget budget;
    private final ProducerEvictor evictor;
    private final PartitionLog log;
    private final LongSupplier highWatermark;
    private int charged;
    private int sweepAt;
    private boolean closed;

    public ProducerLimit(ProducerEvictor evictor, PartitionLog log, LongSupplier highWatermark) {
        this.budget = evictor.budget();
        this.evictor = evictor;
        this.highWatermark = highWatermark;
        this.log = log;
        update();
    }

    /** Call when the log may have gained or lost producers. */
    public void update() {
        int count = closed ? 0 : log.producerCount();
        if (count != charged) {
            budget.charge(PRODUCER_BYTES * (count - charged));
            if (count > charged) {
                evictor.onGrowth();
            }
            charged = count;
        }
    }

    @Override
    public void forEachEvictable(LongConsumer lastSeenMs) {
        log.forEachSettledProducer(highWatermark.getAsLong(), lastSeenMs);
    }

    @Override
    public int evict(long seenUpToMs) {
        int before = log.producerCount();
        log.evictSettledProducers(highWatermark.getAsLong(), seenUpToMs);
        update();
        return before - log.producerCount();
    }

    /** Whether the leader may append {@code records}. Only a new producer id is rejected, and only if none can be evicted. */
    public boolean admits(ByteBuffer records) {
        if (!evictor.isStuck()
                || budget.allows(charged < FEW_PRODUCERS ? AllocationKind.GROWTH : AllocationKind.NEW, PRODUCER_BYTES)
                || records.remaining() < BatchFormat.RECORDS) {
            return true;
        }
        RecordBatchView batch = new RecordBatchView().wrap(records, records.position());
        return batch.magic() != BatchFormat.CURRENT_MAGIC
                || !batch.hasProducerId()
                || log.producer(batch.producerId()) != null;
    }

    /**
     * Call after an append to a replica that is catching up. It meets every producer in the log's history as if that were
     * active now, including those that the leader expired long ago. If memory is short, record timestamps decide instead.
     */
    public void catchingUp(long nowMs) {
        update();
        if (charged >= sweepAt && !budget.allows(AllocationKind.NEW, PRODUCER_BYTES)) {
            log.expireProducersByTimestamp(nowMs);
            update();
            sweepAt = charged + charged / 8 + 1;
        }
    }

    public void close() {
        closed = true;
        update();
    }
}
