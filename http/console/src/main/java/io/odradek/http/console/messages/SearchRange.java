package io.odradek.http.console.messages;

import io.odradek.http.console.http.ConsoleErrors;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An offset range of one partition; {@code to} is exclusive. The browser holds the ranges that remain to be read, so
 * the node keeps no search state. Pure.
 */
record SearchRange(int partition, long from, long to) {
    /** An upper bound beyond the end of any log. */
    static final long OPEN = 999_999_999_999_999_999L;

    private static final Pattern FORM = Pattern.compile("(\\d{1,9}):(\\d{1,18})-(\\d{0,18})");

    boolean isEmpty() {
        return from >= to;
    }

    SearchRange within(long start, long end) {
        return new SearchRange(partition, Math.max(from, start), Math.min(to, end));
    }

    /** The smallest range that covers both. */
    SearchRange union(SearchRange other) {
        return new SearchRange(partition, Math.min(from, other.from), Math.max(to, other.to));
    }

    static String write(Collection<SearchRange> spans) {
        return spans.stream()
                .map(s -> s.partition + ":" + s.from + "-" + (s.to == OPEN ? "" : s.to))
                .collect(Collectors.joining(","));
    }

    static List<SearchRange> parse(String text) {
        Map<Integer, SearchRange> spans = new LinkedHashMap<>();
        for (String part : text.split(",")) {
            Matcher m = FORM.matcher(part);
            if (!m.matches()) {
                throw ConsoleErrors.invalid(
                        "'spans' must be partition:from-to, separated by commas: start the search again.");
            }
            int partition = Integer.parseInt(m.group(1));
            spans.put(
                    partition,
                    new SearchRange(
                            partition,
                            Long.parseLong(m.group(2)),
                            m.group(3).isEmpty() ? OPEN : Long.parseLong(m.group(3))));
        }
        return List.copyOf(spans.values());
    }
}
