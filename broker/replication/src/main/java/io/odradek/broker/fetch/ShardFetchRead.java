package io.odradek.broker.fetch;

import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link FetchRound} that one event loop reads. It is passed to that loop and back, repeatedly if reads
 * miss the page cache.
 */
final class ShardFetchRead {
    /**
     * The size for an old client is known only after down-conversion. Until then one batch per partition may exceed the
     * budget, as long as any budget remains.
     */
    private final boolean oldClient;

    /** A full response lists every partition, so offsets are read even after the byte budget is used up. */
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
     * Reads partitions until the budget is used up. Runs on the partitions' event loop.
     *
     * @param responseEmpty whether the response has no records yet, so that one batch may exceed the budget
     * @throws PageCacheMissException on a page-cache miss; the next call resumes with the same partition
     */
    void read(ShardReplicas replicas, int budget, boolean responseEmpty) throws PageCacheMissException {
        while (reads.size() < requests.size()) {
            FetchWatch.ReadRequest request = requests.get(reads.size());
            int remaining = budget - bytes;
            boolean minOneBatch = (responseEmpty && bytes == 0) || (oldClient && remaining > 0);
            // A follower's log is checked for divergence only once, so this must happen even if no records fit.
            if (remaining <= 0
                    && !minOneBatch
                    && !full
                    && request.kind() != FetchWatch.ReadRequest.Kind.FOLLOWER_START) {
                reads.add(null);
                continue;
            }
            PartitionReadResult read = read(replicas, request.limitedTo(Math.max(0, remaining), minOneBatch));
            bytes += read.sizeInBytes();
            reads.add(read);
        }
    }

    /**
     * A consumer's read that needs a hung disk fails, because it would hold up the other partitions of its fetch. A
     * follower's does not: it may be the only way to get the records off that disk.
     */
    private static PartitionReadResult read(ShardReplicas replicas, FetchWatch.ReadRequest request)
            throws PageCacheMissException {
        FetchWatch watch = request.watch();
        try {
            PartitionReadResult read = replicas.read(request);
            if (!read.cold() || watch.isFollower() || !replicas.isOnHungDisk(watch)) {
                return read;
            }
            LogSlices.close(read);
        } catch (PageCacheMissException miss) {
            if (!replicas.isOnHungDisk(watch)) {
                throw miss;
            }
            miss.abandon();
            watch.dropReader();
        }
        return PartitionReadResult.failed(ErrorCode.KAFKA_STORAGE_ERROR, -1, -1);
    }

    /** Runs on the session's event loop. */
    void addResultsTo(FetchRound round) {
        for (int i = 0; i < reads.size(); i++) {
            @Nullable PartitionReadResult read = reads.get(i);
            if (read != null) {
                round.put(indexes.get(i), read);
            }
        }
    }
}
