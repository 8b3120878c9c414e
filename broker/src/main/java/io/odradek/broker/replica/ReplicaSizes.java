package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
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
 * Measures the logs of one shard between its other work: a few logs at a time. A segment that nobody has looked at since the
 * start is brought by an I/O thread. Confined to the shard.
 *
 * @param <T> what is told of each
 */
public final class ReplicaSizes<T> {
    /** The size of a log that cannot be read. */
    public static final long UNKNOWN = -1;

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaSizes.class);
    private static final int AT_ONCE = 16;

    private final Shard shard;
    private final ShardReplicas part;
    private final BiFunction<PartitionAccess, Long, T> told;
    private final ArrayDeque<PartitionKey> left = new ArrayDeque<>();
    private final Impatience reader = new Impatience();
    private final List<T> found = new ArrayList<>();
    private final CompletableFuture<List<T>> done = new CompletableFuture<>();

    private ReplicaSizes(Shard shard, ShardReplicas part, BiFunction<PartitionAccess, Long, T> told) {
        this.shard = shard;
        this.part = part;
        this.told = told;
    }

    /**
     * Of all shards. From any thread.
     *
     * @param told gets each wanted replica with its bytes, on its shard
     */
    public static <T> CompletableFuture<List<T>> of(
            ReplicaService replicas, Predicate<PartitionAccess> wanted, BiFunction<PartitionAccess, Long, T> told) {
        CompletableFuture<List<T>> all = CompletableFuture.completedFuture(List.of());
        for (int i = 0; i < replicas.shards().count(); i++) {
            var sizes = new ReplicaSizes<>(replicas.shards().shard(i), replicas.replicas(i), told);
            sizes.later(() -> sizes.begin(wanted));
            all = all.thenCombine(
                    sizes.done,
                    (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
        }
        return all;
    }

    private void later(Runnable step) {
        var _ = CompletableFuture.runAsync(step, shard::execute).whenComplete((_, failure) -> {
            if (failure != null) {
                done.completeExceptionally(failure);
            }
        });
    }

    private void begin(Predicate<PartitionAccess> wanted) {
        for (PartitionAccess replica : part.all()) {
            if (wanted.test(replica)) {
                left.add(replica.key());
            }
        }
        goOn();
    }

    private void goOn() {
        for (int i = 0; i < AT_ONCE; i++) {
            @Nullable PartitionKey key = left.poll();
            if (key == null) {
                done.complete(found);
                return;
            }
            @Nullable PartitionAccess replica = part.access(key);
            if (replica == null) {
                continue;
            }
            try {
                found.add(told.apply(replica, size(replica)));
            } catch (ColdRead cold) {
                left.addFirst(key);
                part.bring(cold, () -> later(this::goOn));
                return;
            }
        }
        later(this::goOn);
    }

    private long size(PartitionAccess replica) throws ColdRead {
        try {
            return reader.look(replica.log()::sizeInBytes);
        } catch (LogException e) {
            LOG.debug(
                    "The size of {}-{} cannot be told.",
                    replica.topic(),
                    replica.key().partition(),
                    e);
            return UNKNOWN;
        }
    }
}
