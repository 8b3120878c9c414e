package io.odradek.http.console.pages;

import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.server.HttpError;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The editable text of one topic's reassignment: a line such as {@code 0: 1, 2, 3} for each partition. Pure. */
final class ReplicaPlan {
    static final int MAX_PARTITIONS = 5_000;
    private static final Pattern LINE = Pattern.compile("(\\d{1,9})\\s*+[:=]\\s*+\\[?([^\\]]*+)]?");
    private static final Pattern BROKERS = Pattern.compile("\\d{1,9}(?:[,\\s]++\\d{1,9}){0,999}+[,\\s]*+");

    private ReplicaPlan() {}

    static String format(Map<Integer, List<Integer>> replicas) {
        return replicas.entrySet().stream()
                .map(e -> e.getKey() + ": "
                        + e.getValue().stream().map(String::valueOf).collect(Collectors.joining(", ")))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the replicas by partition. */
    static SortedMap<Integer, List<Integer>> parse(String text) {
        List<String> lines =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        requireSize(lines.size());
        SortedMap<Integer, List<Integer>> plan = new TreeMap<>();
        for (String line : lines) {
            Matcher m = LINE.matcher(line);
            if (!m.matches()) {
                throw ConsoleErrors.invalid(
                        "Each line must be a partition and its brokers, as in '0: 1, 2, 3', which '%.40s' is not."
                                .formatted(line));
            }
            if (plan.put(Integer.valueOf(m.group(1)), brokers(m.group(2).strip())) != null) {
                throw ConsoleErrors.invalid("The plan has two lines for partition %s.".formatted(m.group(1)));
            }
        }
        return plan;
    }

    /** Parses distinct broker ids, in order. */
    static List<Integer> brokers(String text) {
        if (!BROKERS.matcher(text).matches()) {
            throw ConsoleErrors.invalid(
                    "Brokers must be ids separated by commas, as in '1, 2, 3', which '%.40s' is not.".formatted(text));
        }
        List<Integer> ids =
                Stream.of(text.split("[,\\s]+")).map(Integer::valueOf).toList();
        if (Set.copyOf(ids).size() < ids.size()) {
            throw ConsoleErrors.invalid("'%.40s' names a broker twice.".formatted(text));
        }
        return ids;
    }

    static void requireSize(int partitions) {
        if (partitions > MAX_PARTITIONS) {
            throw new HttpError(
                    413,
                    "The console reassigns at most %d partitions at a time, not %d: use kafka-reassign-partitions.sh."
                            .formatted(MAX_PARTITIONS, partitions));
        }
    }
}
