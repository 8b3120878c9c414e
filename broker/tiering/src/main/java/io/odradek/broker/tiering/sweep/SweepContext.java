package io.odradek.broker.tiering.sweep;

import io.odradek.broker.remote.TierCounters;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.tiering.WorkBudget;
import io.odradek.common.objectstore.ObjectStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a broker's sweeps and purges share.
 *
 * @param slots limits how many directories are worked on at a time
 * @param onStoreFailure may be called on any thread
 */
public record SweepContext(
        TierServices services, WorkBudget slots, HeldBackups held, OldestBackup oldest, Runnable onStoreFailure) {

    long graceNanos() {
        return TimeUnit.MILLISECONDS.toNanos(services.settings().deleteGraceMs());
    }

    /** Deletes at most {@link ObjectStore#MAX_KEYS} objects, and counts them. */
    CompletableFuture<Void> delete(@Nullable String topic, List<ObjectStore.Entry> objects) {
        if (objects.isEmpty()) {
            return CompletableFuture.allOf();
        }
        services.counters().add(topic, TierCounters.Counter.DELETE_REQUESTS, objects.size());
        return services.store()
                .delete(objects.stream().map(ObjectStore.Entry::key).toList());
    }

    /** Counts a failed listing or deletion, and returns the backoff. */
    long onFailure(@Nullable String topic, int failures) {
        services.counters().add(topic, TierCounters.Counter.DELETE_ERRORS, 1);
        onStoreFailure.run();
        return services.retryDelayNanos(failures);
    }
}
