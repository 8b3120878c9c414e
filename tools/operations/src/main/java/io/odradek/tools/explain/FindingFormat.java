package io.odradek.tools.explain;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats counts, sizes, durations and lists for the text of findings. Pure. */
final class FindingFormat {
    private static final int MAX_LISTED = 3;
    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

    private FindingFormat() {}

    static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    /** Lists the first few items and counts the rest. */
    static String abbreviated(Collection<?> all) {
        String first = all(all.stream().limit(MAX_LISTED).toList());
        return all.size() > MAX_LISTED
                ? String.format(Locale.ROOT, "%s and %,d more", first, all.size() - MAX_LISTED)
                : first;
    }

    static String all(Collection<?> all) {
        return all.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** "broker 1", "brokers 1, 2". */
    static String ids(String noun, Collection<Integer> ids) {
        return noun + (ids.size() == 1 ? " " : "s ") + all(ids.stream().sorted().toList());
    }

    /** Lists user topics before internal ones, because operators recognize them more easily. */
    static String partitions(Collection<?> partitions) {
        List<String> names = partitions.stream()
                .map(String::valueOf)
                .sorted(Comparator.comparing(name -> name.startsWith("__")))
                .toList();
        return names.size() == 1
                ? names.getFirst()
                : count(names.size(), "partition") + " (" + abbreviated(names) + ")";
    }

    static String bytes(long bytes) {
        if (bytes < 1024) {
            return count(bytes, "byte");
        }
        int power = (63 - Long.numberOfLeadingZeros(bytes)) / 10;
        return String.format(Locale.ROOT, "%.1f %s", bytes / Math.pow(1024, power), UNITS.get(power - 1));
    }

    static String time(long ms) {
        if (ms < 2_000) {
            return ms + " ms";
        }
        Duration time = Duration.ofMillis(ms);
        if (time.toMinutes() < 2) {
            return time.toSeconds() + " s";
        }
        if (time.toHours() < 2) {
            return time.toMinutes() + " min";
        }
        return time.toDays() < 2 ? time.toHours() + " h" : count(time.toDays(), "day");
    }

    /** Ends an exception's message with exactly one full stop. */
    static String withFullStop(String message) {
        return message.endsWith(".") || message.endsWith("?") ? message : message + ".";
    }
}
