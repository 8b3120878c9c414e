package io.odradek.broker.replica;

import io.odradek.broker.replica.disk.HungDisks;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the log sizes of one event loop's replicas, a few at a time so that other work is not delayed. A segment
 * that has not been accessed since startup is first loaded by an I/O thread. Confined to its event loop.
 *
 * @param <T> the result for each replica
 */
public final class ReplicaSizeScanner<T> {
    /** The size of a log that cannot be read, or whose disk hangs. */
    public static final long UNKNOWN = -1;

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaSizeScanner.class);
    private static final int LOGS_PER_STEP = 16;

    /** Measures a log, or part of it. It is called again after a page-cache miss. */
    public interface Measure {
        long bytesOf(PartitionAccess replica) throws LogException;
    }

    private final Shard shard;
    private final HungDisks disks;
    private final Measure measure;
    private final ShardReplicas shardReplicas;
    private final BiFunction<PartitionAccess, Long, T> mapper;
    private final ArrayDeque<PartitionKey> remaining = new ArrayDeque<>();
    private final NonBlockingReader reader = new NonBlockingReader();
    private final List<T> results = new ArrayList<>();
    private final CompletableFuture<List<T>> done = new CompletableFuture<>();

    private ReplicaSizeScanner(
            Shard shard,
            HungDisks disks,
            ShardReplicas shardReplicas,
            Measure measure,
            BiFunction<PartitionAccess, Long, T> mapper) {
        this.measure = measure;
        this.shard = shard;
        this.disks = disks;
        this.shardReplicas = shardReplicas;
        this.mapper = mapper;
    }

    /**
     * Measures the replicas of all event loops. May be called from any thread.
     *
     * @param mapper maps each selected replica and its size in bytes to a result, on the replica's event loop
     */
    public static <T> CompletableFuture<List<T>> of(
            ReplicaManager replicas, Predicate<PartitionAccess> filter, BiFunction<PartitionAccess, Long, T> mapper) {
        return of(replicas, filter, replica -> replica.log().sizeInBytes(), mapper);
    }

    /** Like the other overload, for something else than the size of the whole local log. */
    public static <T> CompletableFuture<List<T>> of(
            ReplicaManager replicas,
            Predicate<PartitionAccess> filter,
            Measure measure,
            BiFunction<PartitionAccess, Long, T> mapper) {
        CompletableFuture<List<T>> all = CompletableFuture.completedFuture(List.of());
        for (int i = 0; i < replicas.shards().count(); i++) {
            var sizes = new ReplicaSizeScanner<>(
                    replicas.shards().shard(i), replicas.io(), replicas.replicas(i), measure, mapper);
            sizes.submit(() -> sizes.begin(filter));
            all = all.thenCombine(
                    sizes.done,
                    (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
        }
        return all;
    }

    private void submit(Runnable step) {
        var _ = CompletableFuture.runAsync(step, shard::execute).whenComplete((_, failure) -> {
            if (failure != null) {
                done.completeExceptionally(failure);
            }
        });
    }

    private void begin(Predicate<PartitionAccess> filter) {
        for (PartitionAccess replica : shardReplicas.all()) {
            if (filter.test(replica)) {
                remaining.add(replica.key());
            }
        }
        measureNext();
    }

    private void measureNext() {
        for (int i = 0; i < LOGS_PER_STEP; i++) {
            @Nullable PartitionKey key = remaining.poll();
            if (key == null) {
                done.complete(results);
                return;
            }
            @Nullable PartitionAccess replica = shardReplicas.access(key);
            if (replica == null) {
                continue;
            }
            try {
                results.add(mapper.apply(replica, size(replica)));
            } catch (PageCacheMissException miss) {
                remaining.addFirst(key);
                var resume = new CompletableFuture<Void>();
                var _ = resume.thenRun(() -> submit(this::measureNext));
                Shard.Timer watch = disks.whenHung(shard, replica.log(), () -> resume.complete(null));
                shardReplicas.prefetch(miss, () -> {
                    watch.cancel();
                    resume.complete(null);
                });
                return;
            }
        }
        submit(this::measureNext);
    }

    private long size(PartitionAccess replica) throws PageCacheMissException {
        try {
            return disks.isHung(replica.log()) ? UNKNOWN : reader.tryRead(() -> measure.bytesOf(replica));
        } catch (LogException e) {
            LOG.debug(
                    "Failed to read the size of {}-{}.",
                    replica.topic(),
                    replica.key().partition(),
                    e);
            return UNKNOWN;
        }
    }
}
