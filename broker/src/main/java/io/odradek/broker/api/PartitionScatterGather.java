package io.odradek.broker.api;

import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.io.PageCacheMissException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Questions about partitions that live on several shards: each shard is asked once for all of its
 * own, and the last to answer completes the whole. Filled on one shard, then thread-safe: a place is
 * written by one shard only, and the count publishes it.
 *
 * @param <R> the answer about one partition
 */
final class PartitionScatterGather<R> {
    private record Lookup<R>(int index, PartitionKey key, PartitionQuery<R> query) {}

    /** Given the replica, or null if it is not here. Asked again once what was cold is brought. */
    interface PartitionQuery<R> {
        R of(@Nullable PartitionAccess replica) throws PageCacheMissException;
    }

    private final ReplicaManager replicas;
    private final PartitionShards shards;
    private final List<List<Lookup<R>>> byShard;
    private final List<@Nullable R> results = new ArrayList<>();

    PartitionScatterGather(ReplicaManager replicas) {
        this.replicas = replicas;
        this.shards = replicas.shards();
        this.byShard = new ArrayList<>(shards.count());
        for (int i = 0; i < shards.count(); i++) {
            byShard.add(new ArrayList<>(0));
        }
    }

    /**
     * Asks on the partition's shard.
     *
     * @param unknown the answer if {@code topic} has no such partition
     */
    void add(Optional<TopicImage> topic, int partition, R unknown, PartitionQuery<R> query) {
        if (topic.isEmpty()
                || partition < 0
                || partition >= topic.get().partitions().size()) {
            results.add(unknown);
            return;
        }
        PartitionKey key = new PartitionKey(topic.get().id(), partition);
        byShard.get(shards.indexOf(key.topicId(), partition)).add(new Lookup<>(results.size(), key, query));
        results.add(null);
    }

    /** The answers by the topics of the request, whose partitions were asked in order. */
    static <T, R, A> List<A> byTopic(
            List<T> topics, ToIntFunction<T> partitions, List<R> results, BiFunction<T, List<R>, A> topicResult) {
        List<A> all = new ArrayList<>(topics.size());
        int at = 0;
        for (T topic : topics) {
            int end = at + partitions.applyAsInt(topic);
            all.add(topicResult.apply(topic, List.copyOf(results.subList(at, end))));
            at = end;
        }
        return all;
    }

    /** Asks all; {@code callback} gets the answers in the order of the questions, on any shard. */
    void run(Consumer<List<R>> callback) {
        @Nullable Object[] slots = results.toArray();
        int shardCount = 0;
        for (List<Lookup<R>> lookups : byShard) {
            shardCount += lookups.isEmpty() ? 0 : 1;
        }
        AtomicInteger remaining = new AtomicInteger(shardCount);
        if (shardCount == 0) {
            complete(slots, callback);
            return;
        }
        for (int i = 0; i < byShard.size(); i++) {
            List<Lookup<R>> lookups = byShard.get(i);
            if (lookups.isEmpty()) {
                continue;
            }
            ShardReplicas shardReplicas = replicas.replicas(i);
            Runnable task = () -> runFrom(0, lookups, shardReplicas, slots, () -> {
                if (remaining.decrementAndGet() == 0) {
                    complete(slots, callback);
                }
            });
            if (shards.shard(i).inShard()) {
                task.run();
            } else {
                shards.shard(i).execute(task);
            }
        }
    }

    private void runFrom(
            int first, List<Lookup<R>> lookups, ShardReplicas shardReplicas, @Nullable Object[] slots, Runnable onDone) {
        for (int i = first; i < lookups.size(); i++) {
            Lookup<R> lookup = lookups.get(i);
            try {
                slots[lookup.index] = lookup.query.of(shardReplicas.access(lookup.key));
            } catch (PageCacheMissException miss) {
                int retryIndex = i;
                shardReplicas.prefetch(miss, () -> runFrom(retryIndex, lookups, shardReplicas, slots, onDone));
                return;
            }
        }
        onDone.run();
    }

    @SuppressWarnings("unchecked") // Every place holds an R by now.
    private static <R> void complete(@Nullable Object[] slots, Consumer<List<R>> callback) {
        List<R> all = new ArrayList<>(slots.length);
        for (@Nullable Object result : slots) {
            if (result == null) {
                throw new IllegalStateException("a partition was not answered for");
            }
            all.add((R) result);
        }
        callback.accept(all);
    }
}
