package io.odradek.testing;

import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The seeds of randomized tests. They count up from {@code -Dodradek.firstSeed}, by default 1, so that a build does not
 * fail by chance. {@code -Dodradek.seed} replays one seed.
 */
public final class Seeds {
    private Seeds() {}

    public static long first() {
        return replayed().orElse(Long.parseLong(System.getProperty("odradek.firstSeed", "1")));
    }

    public static OptionalLong replayed() {
        String seed = System.getProperty("odradek.seed");
        return seed == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(seed));
    }

    /** The replayed seed alone, or the {@link Effort}'s share of the {@code fullCount} seeds that CI runs. */
    public static LongStream stream(int fullCount) {
        return LongStream.range(first(), first() + (replayed().isPresent() ? 1 : Effort.scale(fullCount)));
    }
}
