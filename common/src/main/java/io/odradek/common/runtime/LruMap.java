package io.odradek.common.runtime;

import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** A bounded map that evicts the least recently used entry. Thread-safe: each operation holds the lock briefly. */
public final class LruMap<K, V> {
    private final LinkedHashMap<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final int sizeMax;

    public LruMap(int sizeMax) {
        this.sizeMax = sizeMax;
    }

    public synchronized @Nullable V get(K key) {
        return entries.get(key);
    }

    public synchronized void put(K key, V value) {
        entries.put(key, value);
        if (entries.size() > sizeMax) {
            entries.pollFirstEntry();
        }
    }

    public synchronized void remove(K key) {
        entries.remove(key);
    }
}
