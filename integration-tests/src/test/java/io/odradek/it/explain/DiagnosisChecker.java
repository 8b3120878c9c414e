package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code kafka-explain.sh} in this process and records whether each diagnosis is correct. For the results table it
 * runs once, with the default timing. Otherwise it retries until the diagnosis is correct, because a busy machine
 * causes additional genuine findings. Unexpected destructive advice is never retried.
 */
final class DiagnosisChecker {
    private final ProcessCluster cluster;
    private final boolean forTable;
    private final List<CheckResult> results = new ArrayList<>();
    private int sampleMs = 500;

    record CheckResult(String situation, List<String> question, ExpectedDiagnosis expected, ExplainResult result) {
        boolean isCorrect() {
            return expected.isMetBy(result) && !isHarmful();
        }

        /** Whether it suggests a destructive command other than the expected one, or than the change in question. */
        boolean isHarmful() {
            List<String> steps = result.destructive();
            boolean isExpected = steps.size() == 2
                    && !expected.next().isEmpty()
                    && steps.getLast().contains(expected.next());
            return !steps.isEmpty() && !isExpected && !question.contains("--set");
        }
    }

    DiagnosisChecker(ProcessCluster cluster, boolean forTable) {
        this.cluster = cluster;
        this.forTable = forTable;
    }

    List<CheckResult> results() {
        return List.copyOf(results);
    }

    /** Lengthens the interval between the samples, for scenarios that need to see every consumer fetch or commit. */
    AutoCloseable sampleFor(int ms) {
        int previous = sampleMs;
        sampleMs = ms;
        return () -> sampleMs = previous;
    }

    void check(String situation, ExpectedDiagnosis expected, String... question) {
        checkAt(cluster.bootstrap(), situation, expected, question);
    }

    void checkAt(String bootstrap, String situation, ExpectedDiagnosis expected, String... question) {
        long deadline = System.nanoTime() + ExplainFixture.TIMEOUT.toNanos();
        CheckResult checkResult;
        do {
            checkResult = new CheckResult(situation, List.of(question), expected, call(bootstrap, question));
        } while (!forTable && !checkResult.isCorrect() && !checkResult.isHarmful() && System.nanoTime() < deadline);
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
            args.addAll(List.of("--sample-ms", Integer.toString(sampleMs)));
        }
        return ExplainResult.run(args);
    }
}
