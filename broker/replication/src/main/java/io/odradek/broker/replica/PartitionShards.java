package io.odradek.broker.replica;

import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.UUID;

/** Maps each partition to the event loop that owns it. Immutable. */
public record PartitionShards(List<Shard> shards) {
    public PartitionShards {
        shards = List.copyOf(shards);
    }

    public int count() {
        return shards.size();
    }

    public Shard shard(int index) {
        return shards.get(index);
    }

    /** The result for a partition never changes while the process runs. */
    public int indexOf(UUID topicId, int partition) {
        int hash = topicId.hashCode() * 31 + partition;
        return Math.floorMod(hash ^ (hash >>> 16), shards.size());
    }

    @SuppressWarnings("ReferenceEquality") // Each event loop has exactly one instance.
    public int indexOf(Shard shard) {
        for (int i = 0; i < shards.size(); i++) {
            if (shards.get(i) == shard) {
                return i;
            }
        }
        return 0;
    }
}
