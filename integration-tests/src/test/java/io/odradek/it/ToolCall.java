package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command.Result;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs one of our commands on a thread of the test process, which avoids starting a JVM. */
public final class ToolCall {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final String[] line;
    private final FutureTask<Integer> status;

    public ToolCall(Tool tool, ProcessCluster cluster, String... args) {
        line = Stream.concat(Stream.of("--bootstrap-server", cluster.bootstrap()), Stream.of(args))
                .toArray(String[]::new);
        status = new FutureTask<>(
                () -> Launcher.run(tool, new PrintWriter(out, true), new PrintWriter(err, true), line));
        Thread.ofPlatform().daemon().start(status);
    }

    public boolean isDone() {
        return status.isDone();
    }

    /** Waits for the command to finish. */
    public Result result() throws Exception {
        return new Result(String.join(" ", line), status.get(5, TimeUnit.MINUTES), out.toString(), err.toString());
    }

    /** Waits for the command to fail, and asserts that its error message contains all of {@code parts}. */
    public void fails(String... parts) throws Exception {
        Result result = result();
        assertTrue(result.status() == 1 && Stream.of(parts).allMatch(result.err()::contains), result::toString);
    }
}
