package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.Json;
import io.odradek.tools.explain.Finding;
import io.odradek.tools.explain.Severity;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The parsed result of one {@code kafka-explain.sh --json} call. */
record ExplainResult(int status, List<Finding> findings, long tookMs) {

    static ExplainResult of(int status, String printed, long tookMs) {
        assertTrue(printed.startsWith("{"), printed);
        return new ExplainResult(
                status,
                list(Objects.requireNonNull(Json.parse(printed)), "findings").stream()
                        .map(one -> new Finding(
                                Severity.valueOf(
                                        field(one, "severity").toString().toUpperCase(Locale.ROOT)),
                                field(one, "cause").toString(),
                                field(one, "text").toString(),
                                list(one, "next").stream().map(Object::toString).toList()))
                        .toList(),
                tookMs);
    }

    private static Object field(Object object, String name) {
        return Objects.requireNonNull(((Map<?, ?>) object).get(name), name);
    }

    private static List<?> list(Object object, String name) {
        return (List<?>) field(object, name);
    }

    /** The cause codes of warnings and problems. */
    List<String> alarms() {
        return findings.stream()
                .filter(one -> one.severity() != Severity.OK)
                .map(Finding::cause)
                .distinct()
                .toList();
    }
}
