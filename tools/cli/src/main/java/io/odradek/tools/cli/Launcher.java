package io.odradek.tools.cli;

import io.odradek.log.io.NativeFolder;
import io.odradek.tools.logging.DeduplicatingLogProvider;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.MismatchedEndpointTypeException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Runs a command: parses its arguments, calls it, and turns any exception into one line on standard error and exit
 * status 1, as Apache Kafka's commands do.
 */
public final class Launcher {

    private static final int FAILED = 1;

    /** The admin client's message when it reached no broker before its timeout. */
    private static final String NO_BROKER_REACHABLE = "Timed out waiting for a node assignment";

    /** The admin client's message when its bootstrap server is a controller. */
    private static final String NO_METADATA_API = "does not support METADATA";

    private Launcher() {}

    /** Runs the command and exits the JVM with its status. */
    @SuppressWarnings("SystemExitOutsideMain") // This is the whole body of every command's main method.
    public static void runAndExit(Callable<Integer> command, String... args) {
        DeduplicatingLogProvider.install();
        chooseCodecDirectory();
        int status = FAILED;
        try {
            status = run(command, writer(System.out), writer(System.err), args);
        } catch (Error e) {
            // If it ended only this thread, the command's other threads would keep the JVM running.
            System.err.print("This command is exiting because of a fatal error: ");
            e.printStackTrace(System.err);
        }
        System.out.flush();
        System.exit(status);
    }

    /** Snappy and Zstandard load native libraries, which fails if /tmp is mounted noexec. */
    private static void chooseCodecDirectory() {
        NativeFolder.choose(Stream.of("kafka.logs.dir", "user.home")
                .map(System::getProperty)
                .filter(directory -> directory != null && !directory.isEmpty())
                .map(Path::of)
                .toList());
    }

    /** Runs {@code command} and returns its exit status. */
    public static int run(Callable<Integer> command, PrintWriter out, PrintWriter err, String... args) {
        CommandLine line = new CommandLine(command)
                .setOut(out)
                .setErr(err)
                .setExpandAtFiles(false)
                .setUsageHelpAutoWidth(true)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(Launcher::printUsageError)
                .setExecutionExceptionHandler((e, at, parsed) -> {
                    at.getErr().println(errorMessage(e, usesControllers(parsed)));
                    return FAILED;
                });
        return line.execute(translateBrokerList(line.getCommandSpec(), args));
    }

    /** Translates the legacy --broker-list to --bootstrap-server, except in commands where it takes broker ids. */
    private static String[] translateBrokerList(CommandSpec command, String... args) {
        String old = "--broker-list";
        String replacement = "--bootstrap-server";
        if (command.findOption(old) != null || command.findOption(replacement) == null) {
            return args;
        }
        return Arrays.stream(args)
                .map(arg ->
                        arg.equals(old) || arg.startsWith(old + "=") ? replacement + arg.substring(old.length()) : arg)
                .toArray(String[]::new);
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(stream, true, StandardCharsets.UTF_8);
    }

    /** Reports an invalid command line with the messages of Apache Kafka's commands. */
    private static int printUsageError(CommandLine.ParameterException e, String[] args) {
        CommandLine line = e.getCommandLine();
        line.getErr().println(message(e));
        line.getErr()
                .printf("%s --help lists the options.%n", line.getCommandSpec().qualifiedName());
        return FAILED;
    }

    private static String message(CommandLine.ParameterException e) {
        return switch (e) {
            case CommandLine.UnmatchedArgumentException unmatched -> unmatched(unmatched);
            case CommandLine.MissingParameterException missing -> missing(missing);
            case CommandLine.OverwrittenOptionException repeated ->
                "Found multiple arguments for option %s, but you asked for only one"
                        .formatted(name(repeated.getOverwritten()));
            default -> conversion(e);
        };
    }

    private static String unmatched(CommandLine.UnmatchedArgumentException e) {
        String first = e.getUnmatched().getFirst();
        if (!first.startsWith("-")) {
            return "'%s' is not an option, and an argument was not expected here".formatted(first);
        }
        String name = first.replaceFirst("^-+", "").replaceFirst("=.*", "");
        return name + " is not a recognized option" + RetiredOptions.advice(name);
    }

    private static String missing(CommandLine.MissingParameterException e) {
        List<ArgSpec> missing = e.getMissing();
        boolean lacksItsValue = missing.stream().anyMatch(arg -> arg.isOption() && !isAbsent(arg, e));
        if (lacksItsValue) {
            return "Option " + name(missing.getFirst()) + " requires an argument";
        }
        return missing.stream()
                .map(arg -> "Missing required argument \"[" + name(arg) + "]\"")
                .collect(Collectors.joining(System.lineSeparator()));
    }

    /** Whether the option was not given at all, rather than given without its value. */
    private static boolean isAbsent(ArgSpec arg, CommandLine.MissingParameterException e) {
        return arg.required() && String.valueOf(e.getMessage()).startsWith("Missing required");
    }

    private static String conversion(CommandLine.ParameterException e) {
        ArgSpec arg = e.getArgSpec();
        if (arg == null) {
            return String.valueOf(e.getMessage());
        }
        String message = String.valueOf(e.getMessage());
        if (message.startsWith("Expected parameter")) {
            return "Option " + name(arg) + " requires an argument";
        }
        return "Cannot parse argument '%s' of option %s".formatted(e.getValue(), name(arg));
    }

    private static String name(ArgSpec arg) {
        return arg instanceof OptionSpec option ? option.longestName().replaceFirst("^-+", "") : arg.paramLabel();
    }

    /** Unwraps the exceptions that client libraries put around the real cause. */
    public static Throwable cause(Throwable e) {
        Throwable at = e;
        while (at.getCause() != null
                && (at instanceof ExecutionException
                        || at instanceof CompletionException
                        || at.getCause() instanceof ConfigException)) {
            at = at.getCause();
        }
        return at;
    }

    /** A one-line message for the {@link #cause}. */
    public static String errorMessage(Throwable e) {
        return errorMessage(e, false);
    }

    private static String errorMessage(Throwable e, boolean usesControllers) {
        Throwable cause = cause(e);
        if (CauseChain.isClientWrapper(cause) || cause instanceof SslAuthenticationException) {
            return CauseChain.describe(cause);
        }
        String message = cause.getMessage();
        if (message == null || message.isBlank()) {
            return cause.getClass().getName();
        }
        return switch (cause) {
            case TimeoutException _
            when message.startsWith(NO_BROKER_REACHABLE) ->
                message
                        + (usesControllers
                                ? ": no active controller responded; check the --bootstrap-controller address and the"
                                        + " security settings, and that a majority of the controllers is running"
                                : ": no broker responded; check the --bootstrap-server address, and that a"
                                        + " broker is running there");
            case UnsupportedVersionException _
            when message.contains(NO_METADATA_API) ->
                message + ": the --bootstrap-server address is a controller's; use a broker's address";
            case MismatchedEndpointTypeException _
            when usesControllers -> "The --bootstrap-controller address is a broker's; use --bootstrap-server for it";
            default -> message;
        };
    }

    private static boolean usesControllers(CommandLine.@Nullable ParseResult parsed) {
        return parsed != null
                && (parsed.hasMatchedOption("--bootstrap-controller") || usesControllers(parsed.subcommand()));
    }

    /** Suggests replacements for options that Apache Kafka has removed. */
    static final class RetiredOptions {

        private static final Map<String, String> ADVICE = Map.of(
                "zookeeper", "there is no ZooKeeper any more, use --bootstrap-server host:port",
                "broker-list", "use --bootstrap-server host:port",
                "whitelist", "use --include",
                "new-consumer", "it is the only consumer, so omit the option");

        private RetiredOptions() {}

        /** A clause to append to the error message; empty if there is no suggestion. */
        static String advice(String option) {
            String advice = ADVICE.get(option);
            return advice == null ? "" : "; " + advice;
        }
    }
}
