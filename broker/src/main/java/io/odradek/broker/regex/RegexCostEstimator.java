package io.odradek.broker.regex;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Bounds what a regular expression costs before it is compiled. The library matches in linear time,
 * but compiles long runs in quadratic time, makes a million instructions of {@code
 * ((a{1000}){1000})}, and goes as deep into the stack as there are groups and choices.
 */
final class RegexCostEstimator {
    /** Of a choice or a group, where a letter costs 1. */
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

    /** Counts what begins here, and returns where it ends. */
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
                    return flags; // No group: a repeat behind it is of what came before.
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

    /** Where the first letter is that is none of these. */
    private int skip(int from, String characters) {
        int i = from;
        while (i < regex.length() && characters.indexOf(regex.charAt(i)) >= 0) {
            i++;
        }
        return i;
    }

    /** Counts letters that stand for themselves, brackets too, and returns where they end. */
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
        // A bracket that comes first stands for itself.
        for (int first = i; i < regex.length() && (i == first || regex.charAt(i) != ']'); ) {
            int named = regex.startsWith("[:", i) ? regex.indexOf(":]", i) : -1;
            i = named > 0 ? named + 2 : i + (regex.charAt(i) == '\\' ? 2 : 1);
        }
        return i;
    }

    /** The larger number between the braces; 1 if there is none. A range is a choice each time. */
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
