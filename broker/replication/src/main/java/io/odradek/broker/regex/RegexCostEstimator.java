package io.odradek.broker.regex;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Bounds the cost of a regular expression before it is compiled. RE2/J matches in linear time, but compiles long
 * literal runs in quadratic time, expands {@code ((a{1000}){1000})} to a million instructions, and recurses once for
 * each group and alternative.
 */
final class RegexCostEstimator {
    /** The cost of an alternative or a group; a literal character costs 1. */
    private static final int FORK = 10;

    private static final int MAX_COST = 10_000;
    private static final int MAX_RUN = 2_000;
    private static final int MAX_DEPTH = 100;

    private final String regex;
    private final Deque<Long> open = new ArrayDeque<>();
    private long cost;
    private long last;
    private long run;

    private RegexCostEstimator(String regex) {
        this.regex = regex;
    }

    static boolean isWithinLimits(String regex) {
        return regex.length() <= MAX_COST && new RegexCostEstimator(regex).isWithinLimits();
    }

    private boolean isWithinLimits() {
        for (int i = 0; i < regex.length(); i++) {
            i = consume(i);
            if (cost > MAX_COST || run > MAX_RUN || open.size() > MAX_DEPTH) {
                return false;
            }
        }
        return true;
    }

    /** Adds the cost of the token at {@code i}, and returns the index of its last character. */
    private int consume(int i) {
        switch (regex.charAt(i)) {
            case '\\' -> {
                if (regex.startsWith("\\Q", i)) {
                    return quoted(i + 2);
                }
                atom();
                return i + 1;
            }
            case '[' -> {
                atom();
                return endOfClass(i);
            }
            case '(' -> {
                int flags = skip(i + 1, "?imsU-");
                if (regex.startsWith("(?", i) && regex.startsWith(")", flags)) {
                    return flags; // Only flags, not a group: a following repeat applies to the preceding token.
                }
                open.push(cost);
                cost = FORK;
                run = 0;
            }
            case ')' -> {
                last = cost + FORK;
                cost = last + (open.isEmpty() ? 0 : open.pop());
                run = 0;
            }
            case '|', '?', '*', '+' -> {
                cost += FORK;
                last += FORK;
                run = 0;
            }
            case '{' -> {
                int end = skip(i + 1, "0123456789,");
                long repeats = repeats(i) - 1;
                cost = Math.min(MAX_COST + 1, cost + last * repeats);
                last *= repeats + 1;
                run += repeats;
                return regex.startsWith("}", end) ? end : i;
            }
            default -> atom();
        }
        return i;
    }

    /** The index of the first character that is not in {@code characters}. */
    private int skip(int from, String characters) {
        int i = from;
        while (i < regex.length() && characters.indexOf(regex.charAt(i)) >= 0) {
            i++;
        }
        return i;
    }

    /** Counts the characters of a quoted section as literals, including brackets, and returns where it ends. */
    private int quoted(int from) {
        int i = from;
        for (; i < regex.length() && !regex.startsWith("\\E", i); i++) {
            atom();
        }
        return i + 1;
    }

    private void atom() {
        last = 1;
        cost++;
        run++;
    }

    private int endOfClass(int begin) {
        int i = begin + 1;
        if (i < regex.length() && regex.charAt(i) == '^') {
            i++;
        }
        // A leading closing bracket is a literal.
        for (int first = i; i < regex.length() && (i == first || regex.charAt(i) != ']'); ) {
            int named = regex.startsWith("[:", i) ? regex.indexOf(":]", i) : -1;
            i = named > 0 ? named + 2 : i + (regex.charAt(i) == '\\' ? 2 : 1);
        }
        return i;
    }

    /** The larger number between the braces; 1 if there is none. A range adds an alternative to each repeat. */
    private long repeats(int begin) {
        long max = 1;
        long number = 0;
        for (int i = begin + 1; i < regex.length(); i++) {
            char c = regex.charAt(i);
            if (c >= '0' && c <= '9') {
                number = Math.min(MAX_COST + 1, number * 10 + (c - '0'));
            } else {
                max = Math.max(max, number);
                number = 0;
                if (c == ',') {
                    last += FORK;
                } else {
                    break;
                }
            }
        }
        return max;
    }
}
