package io.odradek.broker.replica;

import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.UUID;

/** Maps each partition to the event loop that owns it. Immutable. */
public record PartitionShards(List<Shard> shards) {
    private static final int LAPS_PER_ROTATION = 3;

    public PartitionShards {
        shards = List.copyOf(shards);
    }

    public int count() {
        return shards.size();
    }

    public Shard shard(int index) {
        return shards.get(index);
    }

    /**
     * The result for a partition never changes while the process runs, and is the same on all brokers with as many event
     * loops.
     *
     * <p>Leaders are placed round-robin, so each of 8 brokers leads every eighth partition of a topic, and a plain modulo
     * would put all of those on 2 of 16 loops. The mapping is therefore rotated by one loop after every three laps,
     * which keeps it even for three brokers.
     */
    public int indexOf(UUID topicId, int partition) {
        int hash = topicId.hashCode() * 31 + partition;
        int rotation = partition / (LAPS_PER_ROTATION * shards.size());
        return Math.floorMod((long) (hash ^ (hash >>> 16)) + rotation, shards.size());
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
