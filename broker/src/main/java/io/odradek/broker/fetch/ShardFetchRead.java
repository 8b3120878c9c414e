package io.odradek.broker.fetch;

import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.partition.FetchWatch;
import io.odradek.broker.replica.partition.PartitionReadResult;
import io.odradek.log.io.PageCacheMissException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of a {@link FetchRound} that one shard reads: goes there and comes back, again and again where the disk is needed. */
final class ShardFetchRead {
    /**
     * What an old client has room for is told when its records are converted: until then one batch
     * of each partition may exceed the budget, as long as there is any left.
     */
    private final boolean oldClient;

    /** The answer names every partition: offsets are read even where there is no room for more. */
    private final boolean full;

    private final List<Integer> indexes = new ArrayList<>();
    private final List<FetchWatch.ReadRequest> requests = new ArrayList<>();
    private final List<@Nullable PartitionReadResult> reads = new ArrayList<>();
    private int bytes;

    ShardFetchRead(PendingFetch call) {
        this.oldClient = call.needsDownConversion();
        this.full = call.full();
    }

    void add(int index, FetchWatch.ReadRequest request) {
        indexes.add(index);
        requests.add(request);
    }

    /**
     * On the partitions' shard: reads on until the budget is used up.
     *
     * @param responseEmpty whether nothing was found elsewhere, so that one batch may exceed the
     *     budget
     * @throws PageCacheMissException after which it goes on with the same partition
     */
    void read(ShardReplicas replicas, int budget, boolean responseEmpty) throws PageCacheMissException {
        while (reads.size() < requests.size()) {
            FetchWatch.ReadRequest request = requests.get(reads.size());
            int remaining = budget - bytes;
            boolean minOneBatch = (responseEmpty && bytes == 0) || (oldClient && remaining > 0);
            // A follower's log is compared once, with or without room for records.
            if (remaining <= 0 && !minOneBatch && !full && request.kind() != FetchWatch.ReadRequest.Kind.FOLLOWER_START) {
                reads.add(null);
                continue;
            }
            PartitionReadResult read = replicas.read(request.limitedTo(Math.max(0, remaining), minOneBatch));
            bytes += read.sizeInBytes();
            reads.add(read);
        }
    }

    /** Back on the session's shard. */
    void addResultsTo(FetchRound round) {
        for (int i = 0; i < reads.size(); i++) {
            @Nullable PartitionReadResult read = reads.get(i);
            if (read != null) {
                round.put(indexes.get(i), read);
            }
        }
    }
}
