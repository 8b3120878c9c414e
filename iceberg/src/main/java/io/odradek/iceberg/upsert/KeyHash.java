package io.odradek.iceberg.upsert;

import java.util.concurrent.ThreadLocalRandom;
import net.jpountz.xxhash.XXHash64;
import net.jpountz.xxhash.XXHashFactory;

/** The two parts of a key's hash. They differ between processes, and are never stored. */
final class KeyHash {
    private static final XXHash64 HASH = XXHashFactory.safeInstance().hash64();
    private static final long HIGH_SEED = ThreadLocalRandom.current().nextLong();
    private static final long LOW_SEED = ThreadLocalRandom.current().nextLong();

    private KeyHash() {}

    static long high(byte[] key) {
        return HASH.hash(key, 0, key.length, HIGH_SEED);
    }

    static int low(byte[] key) {
        return (int) HASH.hash(key, 0, key.length, LOW_SEED);
    }
}
