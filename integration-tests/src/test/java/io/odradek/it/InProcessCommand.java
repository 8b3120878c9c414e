package io.odradek.it;

import io.odradek.it.cluster.Command;
import io.odradek.tools.cli.Launcher;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.Callable;

/** Runs one of our commands in the test's JVM, for tests that run too many to start a JVM for each. */
final class InProcessCommand {
    private InProcessCommand() {}

    static Command.Result run(Callable<Integer> command, List<String> args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = Launcher.run(
                command, new PrintWriter(out, true), new PrintWriter(err, true), args.toArray(String[]::new));
        return new Command.Result(
                command.getClass().getSimpleName() + " " + args, status, out.toString(), err.toString());
    }
}
