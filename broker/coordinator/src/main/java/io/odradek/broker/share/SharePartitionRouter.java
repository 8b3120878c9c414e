package io.odradek.broker.share;

import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.function.Consumer;

/** Runs tasks on the event loop that owns a share partition. Immutable. */
record SharePartitionRouter(PartitionShards shards, List<ShardSharePartitions> parts) {
    int indexOf(PartitionKey partition) {
        return shards.indexOf(partition.topicId(), partition.partition());
    }

    void on(PartitionKey partition, Consumer<ShardSharePartitions> work) {
        on(indexOf(partition), work);
    }

    void on(int index, Consumer<ShardSharePartitions> work) {
        run(shards.shard(index), () -> work.accept(parts.get(index)));
    }

    static void run(Shard shard, Runnable task) {
        if (shard.inShard()) {
            task.run();
        } else {
            shard.execute(task);
        }
    }
}
