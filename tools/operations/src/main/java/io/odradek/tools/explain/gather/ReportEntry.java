package io.odradek.tools.explain.gather;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;

/**
 * One entry of a broker's report: a config named {@code KIND/NUMBER} whose value holds URL-encoded fields. A missing
 * field reads as empty or 0.
 */
record ReportEntry(String kind, Map<String, String> fields) {

    /** The entries by kind, in the broker's order. */
    static Map<String, List<ReportEntry>> parse(Config report) {
        return report.entries().stream()
                .sorted(Comparator.comparingInt((ConfigEntry one) -> one.name().length())
                        .thenComparing(ConfigEntry::name))
                .map(ReportEntry::parse)
                .collect(Collectors.groupingBy(ReportEntry::kind));
    }

    private static ReportEntry parse(ConfigEntry entry) {
        Map<String, String> fields = new HashMap<>();
        for (String pair : Objects.requireNonNullElse(entry.value(), "").split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                fields.put(
                        pair.substring(0, equals),
                        URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8));
            }
        }
        int slash = entry.name().indexOf('/');
        return new ReportEntry(slash < 0 ? "" : entry.name().substring(0, slash), fields);
    }

    String text(String name) {
        return fields.getOrDefault(name, "");
    }

    long number(String name) {
        return text(name).isEmpty() ? 0 : Long.parseLong(text(name));
    }

    boolean flag(String name) {
        return Boolean.parseBoolean(text(name));
    }

    /** @param unknown the result for a constant that a later release has added */
    <E extends Enum<E>> E constant(String name, E unknown) {
        return Stream.of(unknown.getDeclaringClass().getEnumConstants())
                .filter(one -> one.name().equals(text(name)))
                .findAny()
                .orElse(unknown);
    }

    TopicPartition partition() {
        return new TopicPartition(text("topic"), (int) number("partition"));
    }
}
