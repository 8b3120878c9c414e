package io.odradek.it.explain;

import io.odradek.it.cluster.ProcessCluster;
import io.odradek.tools.explain.Finding;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a report of each scenario with its diagnosis and whether that was correct. */
final class SituationTable {

    private SituationTable() {}

    static String of(List<DiagnosisChecker.CheckResult> verdicts, ProcessCluster cluster) {
        double[] seconds = verdicts.stream()
                .mapToDouble(one -> one.result().tookMs() / 1000.0)
                .sorted()
                .toArray();
        String rows = verdicts.stream()
                .map(SituationTable::row)
                .collect(Collectors.joining())
                .replace(cluster.distribution().home() + "/bin/", "")
                .replace(String.valueOf(cluster.node(1).config().dir().getParent()), "…")
                .replaceAll("--bootstrap-server [\\d.:]+", "…");
        return String.format(
                        Locale.ROOT,
                        """
            # Test scenarios for kafka-explain.sh

            `integration-tests/explain-situations` generates this page. It creates each scenario on three nodes that run as processes, with Apache Kafka's Java
            clients, and runs `kafka-explain.sh` once, with its default timing. Disk faults are injected below the broker's storage code, and
            backlogs are written with timestamps ten minutes in the past. Rows marked *Control* have no fault; rows marked *Plan* ask about a planned action.

            A diagnosis is correct if it has the expected cause, detail, next step and exit status, and no warning, problem or destructive command beyond those expected. The
            expectations are model-labelled, and the rules were developed against these scenarios: this is a regression test, not a blind trial.

            **%d of %d diagnoses are correct.** The median took %.1f s and the slowest %.1f s, in a running JVM, on %d cores at a load average
            of %.0f. `…` stands for `--bootstrap-server` and its value, or for a directory.

            | scenario | question | diagnosis | next step | other findings | result |
            |---|---|---|---|---|---|
            """,
                        verdicts.stream()
                                .filter(DiagnosisChecker.CheckResult::isCorrect)
                                .count(),
                        verdicts.size(),
                        seconds[seconds.length / 2],
                        seconds[seconds.length - 1],
                        Runtime.getRuntime().availableProcessors(),
                        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage())
                + rows;
    }

    private static String row(DiagnosisChecker.CheckResult checkResult) {
        Optional<Finding> shown = checkResult
                .expected()
                .in(checkResult.result())
                .or(() -> checkResult.result().findings().stream().findFirst());
        return Stream.of(
                        checkResult.situation(),
                        checkResult.question().isEmpty()
                                ? "the cluster"
                                : "`" + String.join(" ", checkResult.question()) + "`",
                        shown.map(one -> "`" + one.cause() + "`: " + one.text()).orElse("No finding."),
                        shown.stream()
                                .flatMap(one -> one.next().stream())
                                .map(step -> step.contains("/bin/kafka-") ? "`" + step + "`" : step)
                                .collect(Collectors.joining(" ")),
                        checkResult.result().alarms().stream()
                                .filter(cause ->
                                        !cause.equals(shown.orElseThrow().cause()))
                                .collect(Collectors.joining(", ")),
                        checkResult.isCorrect() ? "correct" : "**wrong**")
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
