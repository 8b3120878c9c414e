package io.odradek.it.matrix;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Reaper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A running client program. It exits when its standard input is closed. Its output is saved in {@code ROLE.out} and
 * {@code ROLE.err} in the client's log directory.
 *
 * <p>Thread-safe: output lines are delivered on a dedicated thread, and the other methods delegate to the process.
 */
final class ClientProcess implements AutoCloseable {
    private static final int LAST_LINES = 25;

    private final String description;
    private final Process process;
    private final Writer input;
    private final Thread reader;
    private final Path errors;

    /**
     * @param command the program and its arguments
     * @param environment additional environment variables
     * @param onLine called with every line of its output
     */
    ClientProcess(
            String role, List<String> command, Map<String, String> environment, Path logs, Consumer<String> onLine) {
        this.description = role;
        this.errors = logs.resolve(role + ".err");
        try {
            Files.createDirectories(logs);
            var builder = new ProcessBuilder(command).redirectError(Redirect.to(errors.toFile()));
            builder.environment().putAll(environment);
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + command, e);
        }
        Reaper.watch(process.pid());
        input = process.outputWriter(StandardCharsets.UTF_8);
        reader = Thread.ofVirtual().start(() -> read(logs.resolve(role + ".out"), onLine));
    }

    private void read(Path copy, Consumer<String> onLine) {
        try (var lines = process.inputReader(StandardCharsets.UTF_8);
                var out = Files.newBufferedWriter(copy)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                out.write(line);
                out.write('\n');
                onLine.accept(line);
            }
        } catch (IOException e) {
            // The process has exited; its exit status reports any failure.
        }
    }

    /** Writes a line to the program's input. Blocks while the program does not read. */
    void sendLine(String line) throws IOException {
        input.write(line);
        input.write('\n');
        input.flush();
    }

    boolean alive() {
        return process.isAlive();
    }

    /** Waits for {@code condition}, and fails early if the program exits first. */
    static void await(
            @Nullable ClientProcess program, String description, Duration deadline, Callable<Boolean> condition) {
        ClientProcess running = running(program);
        Await.until(description, deadline, () -> {
            boolean met = condition.call();
            if (!met && !running.alive()) {
                throw new AssertionError(running.describeExit() + " before: " + description);
            }
            return met;
        });
    }

    static ClientProcess running(@Nullable ClientProcess program) {
        if (program == null) {
            throw new AssertionError("the program was never started");
        }
        return program;
    }

    /** Closes the program's input, which tells it to finish. */
    void endInput() {
        try {
            input.close();
        } catch (IOException e) {
            // The program has already exited; its exit status shows whether that was an error.
        }
    }

    /** Waits for the program to exit, and fails unless its status is 0. */
    void awaitExit(Duration deadline) {
        try {
            if (!process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError(description + " did not exit within " + deadline.toSeconds() + " s");
            }
            reader.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
        Reaper.forget(process.pid());
        if (process.exitValue() != 0) {
            throw new AssertionError(describeExit());
        }
    }

    /** The exit status and the last lines of stderr, which is all the evidence where log files are not kept. */
    String describeExit() {
        List<String> lines = errors().lines().toList();
        int from = Math.max(0, lines.size() - LAST_LINES);
        return description
                + " exited with status "
                + process.exitValue()
                + lines.subList(from, lines.size()).stream()
                        .map(line -> "\n    " + line)
                        .collect(Collectors.joining());
    }

    /** The program's stderr so far. */
    String errors() {
        try {
            return Files.readString(errors, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return description;
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        Reaper.forget(process.pid());
    }
}
