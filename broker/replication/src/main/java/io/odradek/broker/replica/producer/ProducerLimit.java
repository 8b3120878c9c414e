package io.odradek.broker.replica.producer;

import static io.odradek.broker.replica.producer.ProducerEvictor.PRODUCER_BYTES;
import static io.odradek.broker.replica.producer.ProducerEvictor.PROTECTED_MS;

import io.odradek.broker.limit.AllocationKind;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.partition.PartitionLog;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Charges one replica's producer state to {@code producer.state.max.bytes}, and decides whether it may gain a producer id. The
 * largest holders are refused first, so that a leak in one topic does not block the others. Confined to the replica's event loop.
 */
public final class ProducerLimit implements ProducerEvictor.Producers {
    /** A partition with fewer producers may use the whole reserve. */
    private static final int FEW_PRODUCERS = 100;

    /** A partition with more than this fraction (1/n) of the broker's state may use none of the reserve, and any other half. */
    private static final int LARGE_DIVISOR = 16;

    /** Snapshots, compaction and uploads unpack all producers of a partition. Its copies of one take up to this much. */
    private static final int UNPACKED_BYTES = 640;

    /** However low the limit is, that many do no harm. */
    private static final int PER_PARTITION_MIN = 10_000;

    private static final long SWEEP_INTERVAL_MS = 1_000;

    private final ProducerEvictor evictor;
    private final PartitionLog log;
    private final LongSupplier highWatermark;
    private long chargedBytes;
    private long sweptMs;
    private boolean closed;

    public ProducerLimit(ProducerEvictor evictor, PartitionLog log, LongSupplier highWatermark) {
        this.evictor = evictor;
        this.highWatermark = highWatermark;
        this.log = log;
        update();
    }

    /** Call when the log may have gained or lost producers. */
    public void update() {
        long bytes = closed ? 0 : Math.max(log.producerHeapBytes(), PRODUCER_BYTES * log.producerCount());
        long growth = bytes - chargedBytes;
        if (growth != 0) {
            chargedBytes = bytes;
            evictor.budget().charge(growth);
            if (growth > 0) {
                evictor.onGrowth();
                sweepIfCrowded();
            }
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
        sweepIfCrowded();
        if ((!isCrowded() && (!evictor.isStuck() || hasRoom())) || records.remaining() < BatchFormat.RECORDS) {
            return true;
        }
        RecordBatchView batch = new RecordBatchView().wrap(records, records.position());
        return batch.magic() != BatchFormat.CURRENT_MAGIC
                || !batch.hasProducerId()
                || log.producer(batch.producerId()) != null;
    }

    private boolean hasRoom() {
        HeapBudget budget = evictor.budget();
        if (log.producerCount() < FEW_PRODUCERS) {
            return budget.allows(AllocationKind.GROWTH, PRODUCER_BYTES);
        }
        return chargedBytes > budget.usedBytes() / LARGE_DIVISOR
                ? budget.allows(AllocationKind.NEW, PRODUCER_BYTES)
                : budget.freeBytes(AllocationKind.GROWTH) > -budget.freeBytes(AllocationKind.NEW);
    }

    /** Whether the log has as many producers as one partition may. */
    private boolean isCrowded() {
        return log.producerCount()
                >= Math.max(PER_PARTITION_MIN, evictor.budget().limitBytes() / UNPACKED_BYTES);
    }

    private void sweepIfCrowded() {
        if (isCrowded()) {
            long nowMs = evictor.nowMs();
            if (Math.abs(nowMs - sweptMs) >= SWEEP_INTERVAL_MS) {
                sweptMs = nowMs;
                evictor.logEviction(evict(nowMs - PROTECTED_MS));
            }
        }
    }

    public void close() {
        closed = true;
        update();
    }
}
