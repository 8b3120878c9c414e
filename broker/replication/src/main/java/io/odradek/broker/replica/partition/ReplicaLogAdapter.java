package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.ReplicaLog;
import io.odradek.log.partition.PartitionLog;

/**
 * Adapts a {@link PartitionLog} to the {@link ReplicaLog} that the replication rules use. A leader epoch counts only
 * from its first record: an epoch without records would make two equal logs appear to diverge.
 */
public record ReplicaLogAdapter(PartitionLog log) implements ReplicaLog {
    @Override
    public long logStartOffset() {
        return log.logStartOffset();
    }

    @Override
    public long logEndOffset() {
        return log.logEndOffset();
    }

    @Override
    public long flushedOffset() {
        return log.flushedOffset();
    }

    @Override
    public long writtenOffset() {
        return log.writtenOffset();
    }

    @Override
    public int latestEpoch() {
        long end = log.logEndOffset();
        return end > log.logStartOffset() ? log.epochAt(end - 1) : -1;
    }

    @Override
    public EpochEnd endOffsetForEpoch(int epoch) {
        int latest = latestEpoch();
        if (epoch >= latest) {
            return new EpochEnd(latest, log.logEndOffset());
        }
        var end = log.endOffsetForEpoch(epoch);
        return new EpochEnd(end.epoch(), end.endOffset());
    }
}
