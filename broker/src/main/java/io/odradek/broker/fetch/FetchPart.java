package io.odradek.broker.fetch;

import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.partition.FetchWatch;
import io.odradek.broker.replica.partition.PartitionRead;
import io.odradek.log.io.ColdRead;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of a {@link FetchRound} that one shard reads: goes there and comes back, again and again where the disk is needed. */
final class FetchPart {
    /**
     * What an old client has room for is told when its records are converted: until then one batch
     * of each partition may exceed the budget, as long as there is any left.
     */
    private final boolean oldClient;

    /** The answer names every partition: offsets are read even where there is no room for more. */
    private final boolean full;

    private final List<Integer> indexes = new ArrayList<>();
    private final List<FetchWatch.Order> orders = new ArrayList<>();
    private final List<@Nullable PartitionRead> reads = new ArrayList<>();
    private int bytes;

    FetchPart(FetchCall call) {
        this.oldClient = call.old();
        this.full = call.full();
    }

    void add(int index, FetchWatch.Order order) {
        indexes.add(index);
        orders.add(order);
    }

    /**
     * On the partitions' shard: reads on until the budget is used up.
     *
     * @param nothingYet whether nothing was found elsewhere, so that one batch may exceed the
     *     budget
     * @throws ColdRead after which it goes on with the same partition
     */
    void read(ShardReplicas replicas, int budget, boolean nothingYet) throws ColdRead {
        while (reads.size() < orders.size()) {
            FetchWatch.Order order = orders.get(reads.size());
            int left = budget - bytes;
            boolean anyway = (nothingYet && bytes == 0) || (oldClient && left > 0);
            // A follower's log is compared once, with or without room for records.
            if (left <= 0 && !anyway && !full && order.kind() != FetchWatch.Order.Kind.FOLLOWER_START) {
                reads.add(null);
                continue;
            }
            PartitionRead read = replicas.read(order.within(Math.max(0, left), anyway));
            bytes += read.sizeInBytes();
            reads.add(read);
        }
    }

    /** Back on the session's shard. */
    void into(FetchRound round) {
        for (int i = 0; i < reads.size(); i++) {
            @Nullable PartitionRead read = reads.get(i);
            if (read != null) {
                round.put(indexes.get(i), read);
            }
        }
    }
}
