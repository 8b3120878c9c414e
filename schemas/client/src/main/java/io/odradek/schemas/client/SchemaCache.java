package io.odradek.schemas.client;

import com.github.benmanes.caffeine.cache.Cache;
import io.odradek.common.runtime.Caches;
import io.odradek.common.schemas.client.SchemaClientException;
import io.odradek.common.schemas.client.SchemaClientException.Kind;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches lookups, including the failed ones. Values expire, so that a revoked permission takes effect, but an expired value is still used
 * while the registry is unavailable. Thread-safe; loading holds no lock.
 */
final class SchemaCache<K, V> {
    static final long VALUE_TTL_MS = 60_000;
    static final long FAILURE_TTL_MS = 5_000;
    static final int ENTRIES_MAX = 1000;

    private record Entry<T>(T result, long expiresMs) {}

    private final LongSupplier clockMs;
    private final Cache<K, Entry<V>> values;

    /** Separate, so that a run of unknown ids does not evict the schemas. */
    private final Cache<K, Entry<SchemaClientException>> failures = Caches.ofSize(ENTRIES_MAX);

    SchemaCache(int weightMax, ToIntFunction<V> weigher, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.values = Caches.ofWeight(
                weightMax, entry -> Math.max(weightMax / ENTRIES_MAX, weigher.applyAsInt(entry.result)));
    }

    /** @param loader null to use only what is cached, however old */
    V get(K key, @Nullable Supplier<V> loader) {
        Entry<V> value = values.getIfPresent(key);
        if (value != null) {
            return loader == null || clockMs.getAsLong() < value.expiresMs ? value.result : load(key, loader, value);
        }
        Entry<SchemaClientException> failure = failures.getIfPresent(key);
        if (failure != null && (loader == null || clockMs.getAsLong() < failure.expiresMs)) {
            throw failure.result;
        }
        if (loader == null) {
            throw new SchemaClientException(Kind.UNAVAILABLE, "no time was left to look it up");
        }
        return load(key, loader, null);
    }

    private V load(K key, Supplier<V> loader, @Nullable Entry<V> expired) {
        V value;
        try {
            value = loader.get();
        } catch (SchemaClientException e) {
            if (e.kind() != Kind.UNAVAILABLE || expired == null) {
                values.invalidate(key);
                failures.put(key, new Entry<>(e, clockMs.getAsLong() + FAILURE_TTL_MS));
                throw e;
            }
            value = expired.result;
        }
        failures.invalidate(key);
        values.put(key, new Entry<>(value, clockMs.getAsLong() + VALUE_TTL_MS));
        return value;
    }

    void forgetFailures() {
        failures.invalidateAll();
    }
}
