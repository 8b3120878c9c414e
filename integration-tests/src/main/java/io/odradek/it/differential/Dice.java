package io.odradek.it.differential;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A seeded source of random choices. Each step has its own, so that removing a step leaves the choices of the others
 * unchanged.
 */
final class Dice {
    private final SplittableRandom random;

    Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    long seed() {
        return random.nextLong();
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int times) {
        return below(times) == 0;
    }

    boolean rarely() {
        return oneIn(12);
    }

    <T> T among(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    @SafeVarargs
    final <T> T oneOf(T... choices) {
        return choices[below(choices.length)];
    }

    @SafeVarargs
    final <T> T mostly(T usual, T... rare) {
        return rarely() ? rare[below(rare.length)] : usual;
    }

    /** For a timeout or size field: rarely 0, 1 or the largest value. */
    int orExtreme(int usual) {
        return mostly(usual, 0, 1, Integer.MAX_VALUE);
    }

    /** One or two distinct values. */
    <T> List<T> some(Supplier<T> draw) {
        return Stream.generate(draw).limit(oneOf(1, 1, 2)).distinct().toList();
    }

    int version(ApiKeys api) {
        return version(api.oldestVersion(), api.latestVersion(false));
    }

    int version(int oldest, int newest) {
        return oneIn(2) ? newest : oldest + below(newest - oldest + 1);
    }
}
