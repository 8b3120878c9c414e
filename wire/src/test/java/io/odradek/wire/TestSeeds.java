package io.odradek.wire;

import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Chooses the random seed of a test run, and prints it so that a failure can be reproduced. */
public final class TestSeeds {
    private static final String PROPERTY = "odradek.seed";

    private TestSeeds() {}

    /** {@code -Dodradek.seed=...}, or the first seed of the run. */
    public static long choose(Class<?> test) {
        long seed = Long.getLong(PROPERTY, Long.getLong("odradek.firstSeed", 1));
        System.out.println(test.getSimpleName()
                + ": seed "
                + seed
                + "; reproduce with: ./test wire "
                + test.getSimpleName()
                + " -D"
                + PROPERTY
                + "="
                + seed);
        return seed;
    }

    /** Random numbers that depend on nothing but the seed and the case. */
    public static RandomGenerator random(long seed, String message, int version, int round) {
        long mixed = seed * 31 + message.hashCode();
        return RandomGeneratorFactory.of("L64X128MixRandom").create(mixed * 1_000_003 + version * 1009L + round);
    }
}
