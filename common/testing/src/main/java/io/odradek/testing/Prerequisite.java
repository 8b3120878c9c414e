package io.odradek.testing;

import org.junit.jupiter.api.Assumptions;

/**
 * A program that a test needs and that {@code .ci/run} installs. Without it the test is skipped; with
 * {@code -Dodradek.prerequisites.required=true}, as in CI, it fails.
 */
public final class Prerequisite {
    private static final String REQUIRED = "odradek.prerequisites.required";

    private Prerequisite() {}

    /** @param problem what is missing, and how to install it */
    public static void require(boolean present, String problem) {
        if (!present) {
            missing(problem);
        }
    }

    /** Never returns; the type parameter lets it stand for any value. */
    @SuppressWarnings("TypeParameterUnusedInFormals")
    public static <V> V missing(String problem) {
        if (Boolean.getBoolean(REQUIRED)) {
            throw new AssertionError("A prerequisite is missing: " + problem);
        }
        return Assumptions.abort(problem);
    }
}
