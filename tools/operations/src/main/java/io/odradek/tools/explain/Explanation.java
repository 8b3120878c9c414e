package io.odradek.tools.explain;

import io.odradek.tools.cli.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The result of one diagnosis: the question and its findings, most severe first. Pure. */
public record Explanation(String question, List<Finding> findings) {
    private static final int MAX_PER_CAUSE = 4;

    /** These findings are the answer itself, and are never abbreviated. */
    private static final Set<String> LISTINGS = Set.of("address", "config-value");

    public Explanation {
        findings = List.copyOf(findings);
    }

    /** Sorts the findings, and limits their number per cause. */
    static Explanation of(String question, List<Finding> all) {
        Map<String, List<Finding>> byCause = all.stream()
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .collect(Collectors.groupingBy(
                        one -> one.severity() + one.cause(), LinkedHashMap::new, Collectors.toList()));
        List<Finding> kept = new ArrayList<>();
        for (List<Finding> same : byCause.values()) {
            if (same.size() <= MAX_PER_CAUSE
                    || LISTINGS.contains(same.getFirst().cause())) {
                kept.addAll(same);
            } else {
                kept.addAll(same.subList(0, MAX_PER_CAUSE - 1));
                kept.add(new Finding(
                        same.getFirst().severity(),
                        same.getFirst().cause(),
                        FindingFormat.count(same.size() - MAX_PER_CAUSE + 1, "more finding") + " have this cause.",
                        List.of(
                                same.getFirst().severity() == Severity.OK
                                        ? "Ask about one topic or group."
                                        : "Fix those above and run this again, or ask about one topic or group.")));
            }
        }
        return new Explanation(question, kept);
    }

    public Severity severity() {
        return findings.stream()
                .map(Finding::severity)
                .max(Comparator.naturalOrder())
                .orElse(Severity.OK);
    }

    public String json() {
        return Json.write(document());
    }

    public Document document() {
        return new Document(
                question,
                severity().label(),
                findings.stream()
                        .map(one -> new Entry(
                                one.severity().label(),
                                one.cause(),
                                one.text(),
                                one.next(),
                                one.destructive().stream()
                                        .map(advice -> new Risk(advice.command(), advice.evidence(), advice.loss()))
                                        .toList()))
                        .toList());
    }

    public record Document(String question, String severity, List<Entry> findings) {}

    public record Entry(String severity, String cause, String text, List<String> next, List<Risk> destructive) {}

    public record Risk(String command, String evidence, String loss) {}
}
