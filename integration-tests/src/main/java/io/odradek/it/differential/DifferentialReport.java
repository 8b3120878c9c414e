package io.odradek.it.differential;

import io.odradek.it.differential.Comparison.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The results of a differential run, grouped by the signature of each difference. Thread-safe: all methods are
 * synchronized.
 */
final class DifferentialReport {
    record Occurrence(long seed, Finding finding) {}

    private final Map<String, List<Occurrence>> found = new TreeMap<>();
    private final Map<String, Occurrence> confirmed = new HashMap<>();
    private final Map<String, Integer> accepted = new TreeMap<>();
    private final Set<ApiKeys> apis = EnumSet.noneOf(ApiKeys.class);
    private int sequences;
    private int endedEarly;
    private long responses;

    synchronized void add(long seed, Comparison comparison) {
        sequences++;
        endedEarly += comparison.diverged() ? 1 : 0;
        responses += comparison.compared().size();
        apis.addAll(comparison.compared());
        comparison.accepted().forEach(name -> accepted.merge(name, 1, Integer::sum));
        comparison.findings().forEach((signature, finding) -> {
            List<Occurrence> same = found.computeIfAbsent(signature, _ -> new ArrayList<>());
            same.add(new Occurrence(seed, finding));
            same.sort(Comparator.comparingInt(it -> it.finding().steps().size()));
        });
    }

    /** For each signature its occurrences, the shortest first. */
    synchronized List<List<Occurrence>> occurrences() {
        return found.values().stream().map(List::copyOf).toList();
    }

    synchronized void confirm(long seed, Finding finding) {
        confirmed.put(finding.signature(), new Occurrence(seed, finding));
    }

    synchronized boolean passed() {
        return confirmed.isEmpty();
    }

    synchronized String summary() {
        return found.values().stream().map(this::headline).collect(Collectors.joining())
                + "Sequences with accepted differences: %s%n".formatted(accepted)
                + "%d sequences (%d ended early), %d responses of %d APIs compared: %d differences, %d more did not recur%n"
                        .formatted(
                                sequences,
                                endedEarly,
                                responses,
                                apis.size(),
                                confirmed.size(),
                                found.size() - confirmed.size());
    }

    synchronized String details() {
        var text = new StringBuilder();
        for (List<Occurrence> same : found.values()) {
            Finding finding = example(same).finding();
            text.append("== ").append(headline(same)).append("Steps (+ is pipelined): ");
            finding.steps().forEach(step -> text.append(step.operation()).append(step.pipelined() ? " + " : "; "));
            text.append('\n').append(finding.transcript()).append('\n');
        }
        return text.toString();
    }

    private Occurrence example(List<Occurrence> same) {
        return confirmed.getOrDefault(same.getFirst().finding().signature(), same.getFirst());
    }

    private String headline(List<Occurrence> same) {
        Occurrence example = example(same);
        String signature = example.finding().signature();
        return "%s %s (%d sequences; seed %d, %d steps)%n"
                .formatted(
                        confirmed.containsKey(signature) ? "DIFFERENT" : "unconfirmed",
                        signature,
                        same.size(),
                        example.seed(),
                        example.finding().steps().size());
    }
}
