package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.explain.ExplainCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code kafka-explain.sh} in this process and records whether each diagnosis is correct. For the results table it
 * runs once, with the default timing. Otherwise it retries until the diagnosis is correct, because a busy machine
 * causes additional genuine findings.
 */
final class DiagnosisChecker {
    private final ProcessCluster cluster;
    private final boolean forTable;
    private final List<CheckResult> results = new ArrayList<>();

    record CheckResult(String situation, List<String> question, ExpectedDiagnosis expected, ExplainResult result) {
        boolean isCorrect() {
            return expected.isMetBy(result);
        }
    }

    DiagnosisChecker(ProcessCluster cluster, boolean forTable) {
        this.cluster = cluster;
        this.forTable = forTable;
    }

    List<CheckResult> results() {
        return List.copyOf(results);
    }

    void check(String situation, ExpectedDiagnosis expected, String... question) {
        checkAt(cluster.bootstrap(), situation, expected, question);
    }

    void checkAt(String bootstrap, String situation, ExpectedDiagnosis expected, String... question) {
        long deadline = System.nanoTime() + ExplainFixture.TIMEOUT.toNanos();
        CheckResult checkResult;
        do {
            checkResult = new CheckResult(situation, List.of(question), expected, call(bootstrap, question));
        } while (!forTable && !checkResult.isCorrect() && System.nanoTime() < deadline);
        results.add(checkResult);
        System.out.printf(
                "%s, %d ms: %s%n",
                checkResult.isCorrect() ? "right" : "WRONG",
                checkResult.result.tookMs(),
                checkResult.isCorrect() ? situation : checkResult);
        assertTrue(forTable || checkResult.isCorrect(), checkResult::toString);
    }

    /** Runs the commands of the last expected finding in a shell, exactly as printed, and returns their output. */
    String runNextSteps() {
        CheckResult last = results.getLast();
        StringBuilder output = new StringBuilder();
        for (String step : last.expected.in(last.result).orElseThrow().next()) {
            if (step.contains(" --bootstrap-server ")) {
                Command.Result result = Command.of("bash", "-c", step).run();
                output.append(step.contains("kafka-explain.sh") && result.status() != 1 ? result.out() : result.ok());
            }
        }
        return output.toString();
    }

    void runNextStepsAndExpect(String part) {
        String output = runNextSteps();
        assertTrue(output.contains(part), output);
    }

    private ExplainResult call(String bootstrap, String... question) {
        List<String> args = new ArrayList<>(List.of("--bootstrap-server", bootstrap, "--json"));
        args.addAll(List.of(question));
        args.addAll(List.of(
                "--scripts-in", cluster.distribution().home().resolve("bin").toString()));
        if (!forTable) {
            args.addAll(List.of("--sample-ms", "500"));
        }
        long startNanos = System.nanoTime();
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        int status = Launcher.run(new ExplainCommand(), out, out, args.toArray(String[]::new));
        return ExplainResult.of(status, printed.toString(), (System.nanoTime() - startNanos) / 1_000_000);
    }
}
