package io.odradek.http.console.http;

import io.odradek.http.server.RequestTarget;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The parameters of an HTTP query string or form. An empty value counts as absent. Pure. */
public final class RequestParams {
    private static final int MAX_FIELDS = 32;
    private static final int MAX_NAME_CHARS = 4096;

    private final Map<String, List<String>> fields;

    public RequestParams(String encoded) {
        if (encoded.chars().filter(c -> c == '&').count() >= MAX_FIELDS) {
            throw ConsoleErrors.invalid("A request may have %d fields at most.".formatted(MAX_FIELDS));
        }
        fields = RequestTarget.query(encoded);
    }

    /** The value exactly as sent; whitespace is significant in keys, passwords and group ids. */
    public String exact(String field) {
        return fields.getOrDefault(field, List.of("")).getLast();
    }

    /** The value without surrounding whitespace or byte order marks, which pasting can add. */
    public String text(String field) {
        return exact(field).replace("\uFEFF", "").strip();
    }

    public boolean has(String field) {
        return !text(field).isEmpty();
    }

    /** A required value, exactly as sent. */
    public String name(String field) {
        String name = exact(field);
        if (name.isEmpty() || name.length() > MAX_NAME_CHARS) {
            throw ConsoleErrors.invalid(
                    "'%s' is required, and may have at most %d characters.".formatted(field, MAX_NAME_CHARS));
        }
        return name;
    }

    public boolean flag(String field) {
        return text(field).equalsIgnoreCase("true");
    }

    /** Accepts commas as thousands separators, as the pages display them. */
    public long number(String field, long min, long max) {
        String text = text(field);
        if (text.matches("[-+]?(\\d{1,19}|\\d{1,3}(,\\d{3}){1,6})")) {
            var number = new BigInteger(text.replace(",", ""));
            if (number.bitLength() < Long.SIZE && number.longValue() >= min && number.longValue() <= max) {
                return number.longValue();
            }
        }
        String range = (min == Long.MIN_VALUE ? "" : " from " + min) + (max == Long.MAX_VALUE ? "" : " to " + max);
        throw ConsoleErrors.invalid("'%s' must be a whole number%s, not '%.40s'.".formatted(field, range, text));
    }

    /** A partition number, node id or page number. */
    public int index(String field) {
        return (int) number(field, 0, Integer.MAX_VALUE);
    }

    public <E extends Enum<E>> E choice(String field, Class<E> type) {
        String word = text(field).replace('-', '_');
        List<E> known = Stream.of(type.getEnumConstants())
                // Exclude Kafka's wildcard and unknown constants: ANY would delete many ACLs instead of one.
                .filter(e -> !Set.of("UNKNOWN", "ANY", "MATCH").contains(e.name()))
                .toList();
        return known.stream()
                .filter(e -> e.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() ->
                        ConsoleErrors.invalid("'%s' must be one of %s, not '%.40s'.".formatted(field, known, word)));
    }

    /** Parses lines of {@code name=value}, in order. */
    public List<Map.Entry<String, String>> pairs(String field) {
        List<Map.Entry<String, String>> pairs = new ArrayList<>();
        text(field).lines().filter(line -> !line.isBlank()).forEach(line -> {
            String[] parts = line.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw ConsoleErrors.invalid(
                        "Each line of '%s' must be name=value, which '%.40s' is not.".formatted(field, line));
            }
            pairs.add(Map.entry(parts[0].strip(), parts[1].strip()));
        });
        return pairs;
    }
}
