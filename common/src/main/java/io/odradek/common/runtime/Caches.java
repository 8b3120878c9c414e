package io.odradek.common.runtime;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.function.ToLongFunction;

/** Creates caches that evict on the caller's thread, so that they need no thread, and their bounds hold when a call returns. */
public final class Caches {
    private Caches() {}

    public static <K, V> Cache<K, V> ofSize(long sizeMax) {
        return Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumSize(sizeMax)
                .build();
    }

    /** A value counts as at most half of the bound, so that a record's key and value schemas fit whatever they weigh. */
    public static <K, V> Cache<K, V> ofWeight(long weightMax, ToLongFunction<V> weigher) {
        int heaviest = Math.clamp(weightMax / 2, 1, Integer.MAX_VALUE);
        return Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(weightMax)
                .weigher((K _, V value) -> Math.clamp(weigher.applyAsLong(value), 1, heaviest))
                .build();
    }
}
