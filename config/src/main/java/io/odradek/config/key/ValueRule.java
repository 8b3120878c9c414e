package io.odradek.config.key;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates, parses and formats the values of a config.
 *
 * @param range the valid values, as the continuation of "it must be"
 * @param reader parses a value, or throws an {@link IllegalArgumentException} whose message is a sentence that
 *     states the rule
 * @param writer formats a value canonically, in a form that {@code reader} accepts
 */
public record ValueRule<T>(String range, Function<String, ? extends T> reader, Function<? super T, String> writer) {
    private static final Pattern THROTTLED = Pattern.compile("\\d{1,9}:\\d{1,9}");

    public static ValueRule<Integer> integer(long min, long max) {
        ValueRule<Long> wide = integer64(min, max);
        return new ValueRule<>(
                wide.range, text -> Math.toIntExact(wide.reader.apply(text)), value -> Integer.toString(value));
    }

    public static ValueRule<Long> integer64(long min, long max) {
        String range = "a whole number" + bounds(min, max);
        return new ValueRule<>(
                range,
                text -> {
                    long value;
                    try {
                        value = Long.parseLong(text);
                    } catch (NumberFormatException e) {
                        throw mustBe(range);
                    }
                    if (value > max) {
                        throw mustBe(max + " at most");
                    } else if (value < min) {
                        throw mustBe(range);
                    }
                    return value;
                },
                value -> Long.toString(value));
    }

    private static String bounds(long min, long max) {
        if (max < Integer.MAX_VALUE) {
            return " from " + min + " to " + max;
        }
        return min == Long.MIN_VALUE ? "" : ", " + min + " or more";
    }

    static ValueRule<Double> decimal(double min, double max) {
        String range = "a number " + (max == Double.MAX_VALUE ? min + " or more" : min + " to " + max);
        return new ValueRule<>(
                range,
                text -> {
                    try {
                        double value = Double.parseDouble(text);
                        if (value >= min && value <= max) {
                            return value;
                        }
                    } catch (NumberFormatException e) {
                        // Reported below, like a number out of range.
                    }
                    throw mustBe(range);
                },
                value -> Double.toString(value));
    }

    public static ValueRule<Boolean> bool() {
        return oneOf("true", "false").then(text -> text.equals("true"));
    }

    public static ValueRule<String> text() {
        return new ValueRule<>("text", text -> text, value -> value);
    }

    /** Text that is empty, or that {@code parser} accepts. */
    public static ValueRule<String> emptyOr(String range, Consumer<String> parser) {
        return new ValueRule<>(
                range + ", or nothing",
                text -> {
                    if (!text.isEmpty()) {
                        parser.accept(text);
                    }
                    return text;
                },
                value -> value);
    }

    /** Case-insensitive. */
    public static ValueRule<String> oneOf(String... values) {
        String range = Arrays.stream(values)
                .map(value -> value.isEmpty() ? "nothing" : value)
                .collect(Collectors.joining(values.length == 2 ? " or " : ", "));
        return oneOf(values.length > 2 ? "one of " + range : range, List.of(values));
    }

    private static ValueRule<String> oneOf(String range, List<String> values) {
        return new ValueRule<>(
                range,
                text -> values.stream()
                        .filter(text::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> mustBe(range)),
                value -> value);
    }

    /** Comma-separated, optionally in brackets. Elements are trimmed, and empty ones are dropped. */
    public static <E> ValueRule<List<E>> list(String range, Function<String, ? extends E> item) {
        return new ValueRule<>(range, text -> parts(text).stream().<E>map(item).toList(), ValueRule::join);
    }

    public static ValueRule<List<String>> list() {
        return list("a list", part -> part);
    }

    /** Duplicates are dropped. */
    public static ValueRule<List<String>> someOf(String... values) {
        String range = "a list of " + String.join(", ", values);
        ValueRule<List<String>> some = list(range, oneOf(range, List.of(values)).reader);
        return new ValueRule<>(
                range, text -> some.reader.apply(text).stream().distinct().toList(), some.writer);
    }

    /** Replicas as {@code partition:broker}. */
    public static ValueRule<List<String>> throttledReplicas() {
        String range = "* or a list of partition:broker";
        return list(range, part -> {
            if (part.equals("*") || THROTTLED.matcher(part).matches()) {
                return part;
            }
            throw mustBe(range);
        });
    }

    /** This rule, extended by one special value that it would otherwise reject. */
    public ValueRule<T> or(T special) {
        String text = writer.apply(special);
        String wider = range + ", or " + text;
        return new ValueRule<>(
                wider,
                input -> {
                    if (input.equals(text)) {
                        return special;
                    }
                    try {
                        return reader.apply(input);
                    } catch (IllegalArgumentException e) {
                        throw mustBe(wider);
                    }
                },
                writer);
    }

    /** Also accepts integers from {@code lowest} up to {@code floor}, and reads them as {@code floor}. */
    ValueRule<T> roundingUp(long lowest, long floor) {
        ValueRule<Long> below = integer64(lowest, floor);
        String which = lowest < 0 ? "less" : lowest == floor - 1 ? "" + lowest : lowest + " to " + (floor - 1);
        return new ValueRule<>(
                "%s (%s counts as %d)".formatted(range, which, floor),
                text -> reader.apply(below.accepts(text) ? Long.toString(floor) : text),
                writer);
    }

    private boolean accepts(String text) {
        try {
            var _ = reader.apply(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Maps the parsed value to another type, which is formatted by its {@code toString}. */
    public <R> ValueRule<R> then(Function<? super T, ? extends R> next) {
        return new ValueRule<>(range, text -> next.apply(reader.apply(text)), String::valueOf);
    }

    /** Splits a list, optionally in brackets, into its elements. */
    public static List<String> parts(String text) {
        String list = ConfigText.trim(text);
        boolean brackets = list.startsWith("[") && list.endsWith("]");
        return Stream.of((brackets ? list.substring(1, list.length() - 1) : list).split(","))
                .map(ConfigText::trim)
                .filter(s -> !s.isEmpty())
                .toList();
    }

    /** The inverse of {@link #parts}. */
    public static String join(List<?> parts) {
        return parts.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static IllegalArgumentException mustBe(String range) {
        return new IllegalArgumentException("it must be " + range + ".");
    }
}
