package io.odradek.tools.cli;

import io.odradek.common.id.KafkaUuid;
import java.io.PrintWriter;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The base class of all commands; {@link #call} returns the exit status. Inheritance is how picocli gives every command
 * the same {@code --help} and {@code --version}.
 */
@Command(versionProvider = Version.class)
@SuppressWarnings("UnusedVariable") // picocli reads the fields by reflection.
public abstract class Tool implements Callable<Integer> {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    @Option(names = "--version", versionHelp = true, description = "Show the version.")
    private boolean version;

    @Spec
    @SuppressWarnings("NullAway.Init") // Injected before call().
    private CommandSpec spec;

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Whether the option, named without its dashes, is on the command line. */
    protected final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption("--" + option);
    }

    /** The command line as it was given. */
    protected final List<String> arguments() {
        return spec.commandLine().getParseResult().originalArgs();
    }

    /** Creates a usage error, which is printed with a pointer to {@code --help}. */
    protected final CommandLine.ParameterException usage(String message) {
        return new CommandLine.ParameterException(spec.commandLine(), message);
    }

    /** Throws a usage error with {@code message} unless {@code condition}. */
    protected final void require(boolean condition, String message) {
        if (!condition) {
            throw usage(message);
        }
    }

    /** Parses the topic id that was given to {@code option}, or throws a usage error. */
    protected final UUID topicId(String option, String text) {
        try {
            return KafkaUuid.parse(text.strip());
        } catch (IllegalArgumentException e) {
            throw usage("%s needs a topic id of 22 characters, and not '%s'".formatted(option, text));
        }
    }
}
