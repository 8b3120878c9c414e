package io.odradek.broker.fetch;

import io.odradek.broker.replica.partition.PartitionReadResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One reading of all partitions of a session that have news. Confined to the session's shard. */
final class FetchRound {
    private final List<FetchSessionPartition> partitions;
    private final @Nullable PartitionReadResult[] reads;
    private int bytes;

    /** Shards that have not answered yet. */
    int pendingShards;

    FetchRound(List<FetchSessionPartition> partitions) {
        this.partitions = partitions;
        this.reads = new @Nullable PartitionReadResult[partitions.size()];
    }

    int size() {
        return partitions.size();
    }

    FetchSessionPartition partition(int index) {
        return partitions.get(index);
    }

    /** Null when it was not looked at, because there was no room left. */
    @Nullable
    PartitionReadResult read(int index) {
        return reads[index];
    }

    void put(int index, PartitionReadResult read) {
        reads[index] = read;
        bytes += read.sizeInBytes();
    }

    int bytes() {
        return bytes;
    }

    /** Gives the slice back unsent. */
    void drop(int index) {
        @Nullable PartitionReadResult read = reads[index];
        if (read != null) {
            LogSlices.close(read);
            reads[index] = null;
        }
    }
}
