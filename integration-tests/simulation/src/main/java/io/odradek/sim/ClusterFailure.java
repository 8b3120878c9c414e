package io.odradek.sim;

import org.jspecify.annotations.Nullable;

/** Reports a failed simulation run: the violated property, the seed, and the command that replays it. */
public final class ClusterFailure extends RuntimeException {
    private final String property;

    ClusterFailure(long seed, String property, String detail, String trace, @Nullable Throwable cause) {
        this(seed, "--replay", property, detail, trace, cause);
    }

    /**
     * @param replay the command-line options that replay the seed
     */
    ClusterFailure(long seed, String replay, String property, String detail, String trace, @Nullable Throwable cause) {
        super("""
                %s violated with seed %d: %s
                Replay: integration-tests/simulate %s %d
                Preceding events:
                %s\
                """.formatted(property, seed, detail, replay, seed, trace), cause);
        this.property = property;
    }

    /** The simple class name of the checker that found the violation. */
    public String property() {
        return property;
    }
}
