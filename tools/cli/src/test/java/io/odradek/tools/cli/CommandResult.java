package io.odradek.tools.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;

/** The exit status and output of a command that was run in-process, as its script would run it. */
public record CommandResult(int status, String out, String err) {

    public static CommandResult run(Callable<Integer> command, String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = Launcher.run(command, new PrintWriter(out, true), new PrintWriter(err, true), args);
        return new CommandResult(status, out.toString(), err.toString());
    }

    /** The first line of standard error. */
    public String firstErrorLine() {
        return err.lines().findFirst().orElse("");
    }
}
