package io.odradek.broker.replica.producer;

import io.odradek.broker.limit.AllocationKind;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.partition.PartitionLog;
import java.nio.ByteBuffer;

/** Charges one replica's producer state to {@code producer.state.max.bytes}. Confined to the replica's event loop. */
public final class ProducerLimit {
    /** One producer id in one replica, with five remembered batches. */
    static final long PRODUCER_BYTES = 320;

    /** A partition with fewer producers may use the reserve, so that a leak in one topic does not block the others. */
    static final int FEW_PRODUCERS = 100;

    private final HeapBudget budget;
    private final PartitionLog log;
    private int charged;
    private int sweepAt;
    private boolean closed;

    public ProducerLimit(HeapBudget budget, PartitionLog log) {
        this.budget = budget;
        this.log = log;
        update();
    }

    /** Call when the log may have gained or lost producers. */
    public void update() {
        int count = closed ? 0 : log.producerCount();
        if (count != charged) {
            budget.charge(PRODUCER_BYTES * (count - charged));
            charged = count;
        }
    }

    /** Whether the leader may append {@code records}. Only a producer id that is new to the partition is rejected. */
    public boolean admits(ByteBuffer records) {
        if (budget.allows(charged < FEW_PRODUCERS ? AllocationKind.GROWTH : AllocationKind.NEW, PRODUCER_BYTES)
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
