package io.odradek.broker.api.share;

import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.share.SharePartitionManager;
import io.odradek.broker.share.ShareStateClient;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs an admin operation on the share coordinators of many partitions, retrying while a coordinator is moving or
 * loading. Thread-safe.
 */
record ShareStateAdminClient(SharePartitionManager sharePartitions) {
    private static final long BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Set<ErrorCode> RETRIABLE = EnumSet.of(
            ErrorCode.COORDINATOR_NOT_AVAILABLE, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, ErrorCode.NOT_COORDINATOR);

    interface Operation<R> {
        void run(ShareStateClient states, SharePartitionKey key, Consumer<R> callback);
    }

    /**
     * @param done called on any event loop
     */
    <R> void forEachPartition(
            Collection<SharePartitionKey> keys,
            Operation<R> operation,
            Function<R, ErrorCode> error,
            Consumer<Map<SharePartitionKey, R>> done) {
        Set<SharePartitionKey> all = new LinkedHashSet<>(keys);
        Map<SharePartitionKey, R> results = new HashMap<>();
        if (all.isEmpty()) {
            done.accept(results);
            return;
        }
        sharePartitions.withStateClient((states, shard) -> {
            long deadline = shard.nanoTime() + TIMEOUT_NANOS;
            for (SharePartitionKey key : all) {
                withRetries(shard, deadline, callback -> operation.run(states, key, callback), error, (R result) -> {
                    results.put(key, result);
                    if (results.size() == all.size()) {
                        done.accept(results);
                    }
                });
            }
        });
    }

    private static <R> void withRetries(
            Shard shard,
            long deadline,
            Consumer<Consumer<R>> attempt,
            Function<R, ErrorCode> error,
            Consumer<R> callback) {
        attempt.accept(result -> {
            if (RETRIABLE.contains(error.apply(result)) && shard.nanoTime() - deadline < 0) {
                Shard.Timer _ =
                        shard.schedule(() -> withRetries(shard, deadline, attempt, error, callback), BACKOFF_NANOS);
            } else {
                callback.accept(result);
            }
        });
    }
}
