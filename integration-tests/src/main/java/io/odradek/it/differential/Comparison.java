package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Runs one request sequence on both servers and compares their responses step by step, until it ends or their states
 * may have diverged.
 */
final class Comparison {
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final Pattern READ_ONLY =
            Pattern.compile(".*Describe.*|List.*|Fetch|OffsetFetch|OffsetForLeaderEpoch|FindCoordinator|Heartbeat");

    private static final Pattern SHOWS_STATE =
            Pattern.compile("(?i).*(errorCode|closed|epoch|generationId|baseOffset|acquired|assignment|tasks).*");

    /** A difference that is not accepted, with the steps up to it and their requests and responses. */
    record Finding(String signature, List<Step> steps, String transcript) {}

    private final List<Exchange> history = new ArrayList<>();
    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private final Set<String> accepted = new TreeSet<>();
    private List<Step> done = List.of();
    private boolean diverged;

    private Comparison() {}

    static Comparison run(Servers servers, List<Step> steps) {
        var comparison = new Comparison();
        String prefix = "run%06d-".formatted(RUNS.incrementAndGet());
        try (var apache = new Session(servers.apache(), prefix);
                var odradek = new Session(servers.odradek(), prefix)) {
            comparison.run(steps, apache, odradek);
        }
        return comparison;
    }

    private void run(List<Step> steps, Session apache, Session odradek) {
        var apacheClients = new SequenceClients(apache);
        var odradekClients = new SequenceClients(odradek);
        while (!diverged && done.size() < steps.size()) {
            done = steps.subList(0, done.size() + 1);
            Optional<String> apacheFailure = apacheClients.run(done.getLast(), done.size() == steps.size());
            Optional<String> odradekFailure = odradekClients.run(done.getLast(), done.size() == steps.size());
            List<Exchange> expected = apache.drain();
            List<Exchange> actual = odradek.drain();
            int same = 0;
            while (!diverged
                    && same < Math.min(expected.size(), actual.size())
                    && expected.get(same).api() == actual.get(same).api()) {
                compare(expected.get(same), actual.get(same));
                same++;
            }
            if (!diverged
                    && (apacheFailure.isPresent()
                            || odradekFailure.isPresent()
                            || same < Math.max(expected.size(), actual.size()))) {
                diverged = true;
                if (same < expected.size()) {
                    history.add(expected.get(same));
                }
                classify(
                        List.of(new Difference(
                                done.getLast().operation().name(),
                                apacheFailure.orElse(next(expected, same)),
                                odradekFailure.orElse(next(actual, same)),
                                struct(),
                                struct())),
                        struct("exchanges", actual.subList(same, actual.size())));
            }
        }
    }

    private static String next(List<Exchange> exchanges, int index) {
        return index < exchanges.size() ? exchanges.get(index).api().name : "done";
    }

    private void compare(Exchange apache, Exchange odradek) {
        history.add(apache);
        classify(Difference.between(apache.api().name, apache.response(), odradek.response()), odradek.response());
    }

    private void classify(List<Difference> differences, Struct odradek) {
        List<Difference> unexpected = new ArrayList<>();
        for (Difference difference : differences) {
            var rule = AcceptedDifferences.find(new DifferenceContext(difference, history));
            rule.ifPresentOrElse(it -> accepted.add(it.name()), () -> unexpected.add(difference));
            if (rule.isPresent() && rule.get().diverges()) {
                diverged = true;
                return;
            }
        }
        for (Difference difference : unexpected) {
            diverged |= !READ_ONLY.matcher(difference.path()).lookingAt()
                    && SHOWS_STATE.matcher(difference.path()).matches();
            report(
                    difference.signature(),
                    "  Odradek: %s%n  %s: Apache %s, Odradek %s%n"
                            .formatted(odradek, difference.path(), difference.apache(), difference.odradek()));
        }
    }

    private void report(String signature, String detail) {
        findings.computeIfAbsent(
                signature,
                _ -> new Finding(
                        signature,
                        done,
                        history.stream()
                                        .map(it -> "%s v%d %s%n  Apache:  %s%n"
                                                .formatted(it.api().name, it.version(), it.request(), it.response()))
                                        .collect(Collectors.joining())
                                + detail));
    }

    /** The findings by signature. */
    Map<String, Finding> findings() {
        return findings;
    }

    /** The names of the accepted differences that occurred. */
    Set<String> accepted() {
        return accepted;
    }

    List<ApiKeys> compared() {
        return history.stream().map(Exchange::api).toList();
    }

    boolean diverged() {
        return diverged;
    }
}
