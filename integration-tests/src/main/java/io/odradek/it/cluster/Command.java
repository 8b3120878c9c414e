package io.odradek.it.cluster;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command to completion, with arguments and standard input, and captures its exit status and output.
 */
public final class Command {
    /** For blocking reads. On two cores the common pool has one thread, which a test may occupy. */
    static final Executor OWN_THREAD = task -> Thread.ofPlatform().daemon().start(task);

    private final List<String> line;
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable File directory;
    private String input = "";
    private Duration deadline = Duration.ofSeconds(60);
    private @Nullable Supplier<JavaLaunch> inProcess;

    private Command(List<String> line) {
        this.line = line;
    }

    /** The exit status and output of a finished command. */
    public record Result(String command, int status, String out, String err) {
        /** Returns stdout if the exit status is 0; otherwise throws an error with the complete output. */
        public String ok() {
            if (status != 0) {
                throw new AssertionError("command failed: " + this);
            }
            return out;
        }

        public String all() {
            return out + err;
        }

        @Override
        public String toString() {
            return command + "\nexit status " + status + "\n" + out + err;
        }
    }

    public static Command of(String program, String... args) {
        var line = new ArrayList<String>();
        line.add(program);
        line.addAll(List.of(args));
        return new Command(line);
    }

    /** Runs a script from a distribution's {@code bin} directory. */
    public static Command script(Distribution dist, String name, String... args) {
        return of(dist.script(name).toString(), args).environment(dist.environment());
    }

    /**
     * Runs a tool's {@link #script}, but the tool itself in this JVM, with the class path and arguments that the script
     * chose. That saves a second of CPU time. The tool still gets a JVM of its own if the call has an environment, or the
     * distribution is not the Odradek under test.
     */
    public static Command tool(Distribution dist, String script, String... args) {
        Command command = script(dist, script, args);
        if (dist.isOdradekUnderTest()) {
            command.inProcess = () -> JavaLaunch.parse(JavaLaunch.argumentsOf(script(dist, script, args)));
        }
        return command;
    }

    /** Runs one of Apache Kafka's tools, such as {@code TopicCommand}, {@link #isolated}. */
    public static Command apacheTool(String simpleName, String... args) {
        String jars = System.getProperty("it.kafkaTools", "kafka-tools/target/libs") + "/*";
        return isolated(List.of(jars), "org.apache.kafka.tools." + simpleName, args);
    }

    /** Like {@link #java}, but in a class loader of this JVM unless the call has an environment. It must not use SASL. */
    public static Command isolated(List<String> classPath, String mainClass, String... args) {
        Command command = java(classPath, mainClass, args);
        command.inProcess = () -> JavaLaunch.parse(command.line);
        return command;
    }

    /**
     * Runs a main class with the tests' own Java executable. If the class path has only jars, the first run creates a
     * CDS archive that halves the startup time of later runs.
     */
    public static Command java(List<String> classPath, String mainClass, String... args) {
        var line = new ArrayList<String>();
        // JVM options for a program that runs for a second or two.
        line.addAll(List.of(currentJava(), "-Xmx512m"));
        line.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        String classes = String.join(":", classPath);
        if (classPath.stream().allMatch(part -> part.endsWith(".jar") || part.endsWith("/*"))) {
            Path archive = Path.of("target/classes-%08x-%d.jsa".formatted(classes.hashCode(), Fork.INDEX));
            line.addAll(List.of("-XX:+AutoCreateSharedArchive", "-XX:SharedArchiveFile=" + archive.toAbsolutePath()));
            line.addAll(List.of("-Xlog:disable", "-Xlog:all=error:stderr"));
        }
        line.addAll(List.of("-cp", classes, mainClass));
        line.addAll(List.of(args));
        return new Command(line);
    }

    public Command environment(Map<String, String> more) {
        environment.putAll(more);
        return this;
    }

    /** Sets the working directory. */
    public Command in(Path path) {
        directory = path.toFile();
        return this;
    }

    public Command input(String text) {
        input = text;
        return this;
    }

    public Command within(Duration limit) {
        deadline = limit;
        return this;
    }

    public Result run() {
        String shown = String.join(" ", line);
        try {
            if (inProcess != null && environment.isEmpty() && directory == null) {
                return ToolProcess.run(inProcess.get(), shown, input, deadline);
            }
            var builder = new ProcessBuilder(line).directory(directory);
            builder.environment().putAll(environment);
            Process process = builder.start();
            Reaper.watch(process.pid());
            try {
                var out = CompletableFuture.supplyAsync(() -> text(process.getInputStream()), OWN_THREAD);
                var err = CompletableFuture.supplyAsync(() -> text(process.getErrorStream()), OWN_THREAD);
                feed(process);
                if (!process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
                    process.destroyForcibly().waitFor();
                    throw stillRunning(deadline, shown, out.join() + err.join());
                }
                return new Result(shown, process.exitValue(), out.join(), err.join());
            } finally {
                process.destroyForcibly();
                Reaper.forget(process.pid());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + shown, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted: " + shown, e);
        }
    }

    static AssertionError stillRunning(Duration deadline, String shown, String output) {
        return new AssertionError("still running after " + deadline + ": " + shown + "\n" + output);
    }

    /** Ignores a broken pipe: a command that exits before reading all its input is judged by its exit status. */
    private void feed(Process process) {
        try (var in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("Broken pipe")
                    && !String.valueOf(e.getMessage()).contains("Stream closed")) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static String text(InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "(output lost: " + e + ")";
        }
    }

    public static String currentJava() {
        return ProcessHandle.current().info().command().orElse("java");
    }
}
