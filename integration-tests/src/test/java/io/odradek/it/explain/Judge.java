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
 * Calls the command in this process, and keeps the verdicts. For the table it asks once, with the default timing.
 * Otherwise it asks until the answer is right, for a busy machine adds true findings of its own.
 */
final class Judge {
    private final ProcessCluster cluster;
    private final boolean forTable;
    private final List<Verdict> verdicts = new ArrayList<>();

    record Verdict(String situation, List<String> question, Expected expected, Answer answer) {
        boolean isRight() {
            return expected.isMetBy(answer);
        }
    }

    Judge(ProcessCluster cluster, boolean forTable) {
        this.cluster = cluster;
        this.forTable = forTable;
    }

    List<Verdict> verdicts() {
        return List.copyOf(verdicts);
    }

    void ask(String situation, Expected expected, String... question) {
        askAt(cluster.bootstrap(), situation, expected, question);
    }

    void askAt(String bootstrap, String situation, Expected expected, String... question) {
        long deadline = System.nanoTime() + Stage.SOON.toNanos();
        Verdict verdict;
        do {
            verdict = new Verdict(situation, List.of(question), expected, call(bootstrap, question));
        } while (!forTable && !verdict.isRight() && System.nanoTime() < deadline);
        verdicts.add(verdict);
        System.out.printf(
                "%s, %d ms: %s%n",
                verdict.isRight() ? "right" : "WRONG",
                verdict.answer.tookMs(),
                verdict.isRight() ? situation : verdict);
        assertTrue(forTable || verdict.isRight(), verdict::toString);
    }

    /** Gives the commands of the last expected finding to a shell, as printed; returns their output. */
    String follow() {
        Verdict last = verdicts.getLast();
        StringBuilder output = new StringBuilder();
        for (String step : last.expected.in(last.answer).orElseThrow().next()) {
            if (step.contains(" --bootstrap-server ")) {
                Command.Result result = Command.of("bash", "-c", step).run();
                output.append(step.contains("kafka-explain.sh") && result.status() != 1 ? result.out() : result.ok());
            }
        }
        return output.toString();
    }

    void followAndSee(String part) {
        String output = follow();
        assertTrue(output.contains(part), output);
    }

    private Answer call(String bootstrap, String... question) {
        List<String> args = new ArrayList<>(List.of("--bootstrap-server", bootstrap, "--json"));
        args.addAll(List.of(question));
        args.addAll(List.of(
                "--scripts-in", cluster.distribution().home().resolve("bin").toString()));
        if (!forTable) {
            args.addAll(List.of("--sample-ms", "500"));
        }
        long began = System.nanoTime();
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        int status = Launcher.run(new ExplainCommand(), out, out, args.toArray(String[]::new));
        return Answer.of(status, printed.toString(), (System.nanoTime() - began) / 1_000_000);
    }
}
