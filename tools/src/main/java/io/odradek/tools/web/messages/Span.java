package io.odradek.tools.web.messages;

import io.odradek.tools.web.http.Refusal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Offsets of a partition, {@code to} excluded. The browser keeps those yet to be read, so the node keeps nothing. Pure. */
record Span(int partition, long from, long to) {
    /** Beyond every log's end. */
    static final long OPEN = 999_999_999_999_999_999L;

    private static final Pattern FORM = Pattern.compile("(\\d{1,9}):(\\d{1,18})-(\\d{0,18})");

    boolean isEmpty() {
        return from >= to;
    }

    Span within(long start, long end) {
        return new Span(partition, Math.max(from, start), Math.min(to, end));
    }

    static String write(Collection<Span> spans) {
        return spans.stream()
                .map(s -> s.partition + ":" + s.from + "-" + (s.to == OPEN ? "" : s.to))
                .collect(Collectors.joining(","));
    }

    static List<Span> parse(String text) {
        Map<Integer, Span> spans = new LinkedHashMap<>();
        for (String part : text.split(",")) {
            Matcher m = FORM.matcher(part);
            if (!m.matches()) {
                throw Refusal.invalid(
                        "'spans' must be partition:from-to, separated by commas: start the search again.");
            }
            int partition = Integer.parseInt(m.group(1));
            spans.put(
                    partition,
                    new Span(
                            partition,
                            Long.parseLong(m.group(2)),
                            m.group(3).isEmpty() ? OPEN : Long.parseLong(m.group(3))));
        }
        return List.copyOf(spans.values());
    }
}
