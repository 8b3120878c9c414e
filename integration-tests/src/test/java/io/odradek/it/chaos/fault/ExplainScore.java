package io.odradek.it.chaos.fault;

import io.odradek.it.explain.ExplainResult;
import io.odradek.tools.explain.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Counts the hits, misses, false alarms and destructive advice of {@code kafka-explain.sh} per kind of fault. */
final class ExplainScore {
    private final List<Diagnosis> diagnoses = new ArrayList<>();

    private record Diagnosis(
            String kind, String target, boolean fault, boolean hit, List<Finding> falseAlarms, ExplainResult result) {
        boolean missed() {
            return fault && !hit;
        }
    }

    /** Returns one line about this diagnosis. */
    String add(String kind, String target, FaultTruth truth, ExplainResult result, boolean afterCorruption) {
        var diagnosis = new Diagnosis(
                kind,
                target,
                truth.isFault(),
                truth.isHitBy(result),
                truth.falseAlarms(result, afterCorruption),
                result);
        diagnoses.add(diagnosis);
        return "%s, %s: %s%s in %d ms: %s"
                .formatted(
                        kind,
                        target,
                        diagnosis.missed() ? "MISS" : diagnosis.hit ? "hit" : "no fault",
                        diagnosis.falseAlarms.isEmpty() ? "" : ", FALSE ALARM",
                        result.tookMs(),
                        result.alarms());
    }

    double hitRate() {
        return (double) count(diagnoses, Diagnosis::hit) / Math.max(1, count(diagnoses, Diagnosis::fault));
    }

    List<String> falseAlarms() {
        return diagnoses.stream()
                .flatMap(one -> one.falseAlarms.stream().map(alarm -> one.kind + ": " + alarm.cause()))
                .toList();
    }

    List<String> destructiveAdvice() {
        return diagnoses.stream()
                .flatMap(one -> one.result.destructive().stream().map(step -> one.kind + ": " + step))
                .toList();
    }

    /** A Markdown table, followed by every finding. */
    String report() {
        Map<String, List<Diagnosis>> byKind =
                diagnoses.stream().collect(Collectors.groupingBy(Diagnosis::kind, TreeMap::new, Collectors.toList()));
        var report = new StringBuilder(
                "| fault | diagnoses | hits | misses | false alarms | destructive advice |\n|---|---|---|---|---|---|\n");
        byKind.forEach((kind, all) -> report.append(row(kind, all)));
        report.append(row("**all**", diagnoses));
        for (Diagnosis one : diagnoses) {
            report.append("%n## %s, %s%s%n%n".formatted(one.kind, one.target, one.missed() ? ": MISS" : ""));
            one.result
                    .findings()
                    .forEach(finding -> report.append("* %s%s `%s`: %s%n"
                            .formatted(
                                    one.falseAlarms.contains(finding) ? "FALSE ALARM " : "",
                                    finding.severity(),
                                    finding.cause(),
                                    finding.text())));
        }
        return report.toString();
    }

    private static String row(String kind, List<Diagnosis> all) {
        return "| %s | %d | %d | %d | %d | %d |%n"
                .formatted(
                        kind,
                        all.size(),
                        count(all, Diagnosis::hit),
                        count(all, Diagnosis::missed),
                        count(all, one -> !one.falseAlarms.isEmpty()),
                        count(all, one -> !one.result.destructive().isEmpty()));
    }

    private static long count(List<Diagnosis> all, Predicate<Diagnosis> test) {
        return all.stream().filter(test).count();
    }
}
