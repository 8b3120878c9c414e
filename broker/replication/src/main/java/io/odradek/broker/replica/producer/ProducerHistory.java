package io.odradek.broker.replica.producer;

import static io.odradek.broker.replica.producer.ProducerEvictor.PROTECTED_MS;

import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.partition.PartitionLog;
import java.util.function.ToLongFunction;

/**
 * Tells a log's history from its recent writes. A replica that copies a log meets every producer that ever wrote to it, and
 * could evict none if all counted as active now. Record timestamps cannot decide, because producers set them. So the leader
 * tells a follower that catches up where the history ends. An instance belongs to the leader, and is confined to its event loop.
 */
public final class ProducerHistory {
    /** Finding the end visits every producer. An earlier result stays true within a leader epoch. */
    private static final long REFRESH_MS = 30_000;

    private int leaderEpoch = -1;
    private long foundMs;
    private long endOffset;

    /** The offset below which no batch is needed to recognize the retries of a recent producer. */
    public long endOffset(PartitionReplica leader, PartitionLog log, long nowMs) {
        if (leader.leaderEpoch() != leaderEpoch || Math.abs(nowMs - foundMs) >= REFRESH_MS) {
            leaderEpoch = leader.leaderEpoch();
            foundMs = nowMs;
            endOffset = Math.min(leader.highWatermark(), log.firstOffsetOfProducersSince(nowMs - PROTECTED_MS));
        }
        return endOffset;
    }

    /**
     * When the producer of a copied batch counts as having been active: now, or just long enough ago to be evictable.
     *
     * @param endOffset the leader's {@link #endOffset}; -1 if unknown
     * @param mirrored whether the batches are another cluster's, which reveals nothing about their age but their timestamps
     */
    public static ToLongFunction<RecordBatchView> writtenMs(long endOffset, boolean mirrored, long nowMs) {
        long idleMs = nowMs - PROTECTED_MS;
        return batch -> batch.lastOffset() < endOffset
                        || (mirrored && batch.maxTimestamp() >= 0 && batch.maxTimestamp() <= idleMs)
                ? idleMs
                : nowMs;
    }
}
