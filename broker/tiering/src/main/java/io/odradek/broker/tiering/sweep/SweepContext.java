package io.odradek.broker.tiering.sweep;

import io.odradek.broker.remote.TierCounters;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.tiering.WorkBudget;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import java.util.List;
import java.util.Optional;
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

    /**
     * Deletes at most {@link ObjectStore#MAX_KEYS} objects, and counts them. A legal hold or a lease can protect a single
     * object, so a refusal is a result, after which the caller goes on with the others.
     */
    CompletableFuture<Optional<ObjectStoreException>> delete(@Nullable String topic, List<ObjectStore.Entry> objects) {
        if (objects.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        services.counters().add(topic, TierCounters.Counter.DELETE_REQUESTS, objects.size());
        return services.store()
                .delete(objects.stream().map(ObjectStore.Entry::key).toList())
                .handle((_, failure) -> {
                    if (failure == null) {
                        return Optional.empty();
                    }
                    ObjectStoreException cause = ObjectStoreException.of(failure);
                    if (cause.kind() != ObjectStoreException.Kind.MISCONFIGURED) {
                        throw cause;
                    }
                    return Optional.of(cause);
                });
    }

    /** Counts a failed listing or deletion, and returns the backoff. */
    long onFailure(@Nullable String topic, int failures) {
        services.counters().add(topic, TierCounters.Counter.DELETE_ERRORS, 1);
        onStoreFailure.run();
        return services.retryDelayNanos(failures);
    }
}
