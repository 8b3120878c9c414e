package io.odradek.testing;

/**
 * The share of its cases that a randomized test runs: {@code -Dodradek.effort=FACTOR}. The default is 0.1, CI runs with
 * 1, and the soak with more.
 */
public final class Effort {
    private static final String PROPERTY = "odradek.effort";
    private static final double FACTOR = parse(System.getProperty(PROPERTY, "0.1"));

    private Effort() {}

    /** The number of cases to run, given the number that CI runs; at least 1. */
    public static int scale(int fullCount) {
        return scale(fullCount, FACTOR);
    }

    /** Whether tests run at least as many cases as in CI. */
    public static boolean isFull() {
        return FACTOR >= 1;
    }

    static int scale(int fullCount, double factor) {
        // The tolerance keeps 30 * 0.1 at 3.
        return Math.max(1, (int) Math.ceil(fullCount * factor - 1e-9));
    }

    static double parse(String text) {
        if (!text.matches("\\d*\\.?\\d+") || Double.parseDouble(text) == 0) {
            throw new IllegalArgumentException(PROPERTY + " must be a positive number such as 0.1 or 1, not " + text);
        }
        return Double.parseDouble(text);
    }
}
