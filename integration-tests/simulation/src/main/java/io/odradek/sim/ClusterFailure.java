package io.odradek.sim;

import org.jspecify.annotations.Nullable;

/** A run that found something: what, under which seed, and how to see it again. */
public final class ClusterFailure extends RuntimeException {
    private final String property;

    ClusterFailure(long seed, String property, String detail, String trace, @Nullable Throwable cause) {
        this(seed, "--replay", property, detail, trace, cause);
    }

    /**
     * @param replay options that have the seed run again
     */
    ClusterFailure(long seed, String replay, String property, String detail, String trace, @Nullable Throwable cause) {
        super("""
                %s does not hold under seed %d: %s
                Replay: integration-tests/simulate %s %d
                Before that:
                %s\
                """.formatted(property, seed, detail, replay, seed, trace), cause);
        this.property = property;
    }

    /** The simple name of the checker that found it. */
    public String property() {
        return property;
    }
}
