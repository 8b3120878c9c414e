package io.odradek.wire;

import io.odradek.testing.Seeds;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Chooses the random seed of a test run, and prints it so that a failure can be reproduced. */
public final class TestSeeds {
    private TestSeeds() {}

    /** {@code -Dodradek.seed=...}, or the first seed of the run. */
    public static long choose(Class<?> test) {
        long seed = Seeds.first();
        System.out.printf("Replay with ./test wire %s -Dodradek.seed=%d%n", test.getSimpleName(), seed);
        return seed;
    }

    /** Random numbers that depend on nothing but the seed and the case. */
    public static RandomGenerator random(long seed, String message, int version, int round) {
        long mixed = seed * 31 + message.hashCode();
        return RandomGeneratorFactory.of("L64X128MixRandom").create(mixed * 1_000_003 + version * 1009L + round);
    }
}
