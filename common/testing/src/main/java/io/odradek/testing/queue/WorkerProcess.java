package io.odradek.testing.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The queue's end of a {@link TestWorker}. Confined to its lane. */
final class WorkerProcess implements AutoCloseable {
    private final Job.Suite suite;
    private final Path directory = Files.createTempDirectory("odradek-worker");
    private final Path address = directory.resolve("socket");
    private final Path output = directory.resolve("output");
    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Process process;
    private @Nullable SocketChannel socket;

    /** @param java the JVM's command line, up to the main class */
    WorkerProcess(Job.Suite suite, ProcessBuilder java) throws IOException {
        this.suite = suite;
        listener.bind(UnixDomainSocketAddress.of(address));
        java.command().add(TestWorker.class.getName());
        java.command().add(address.toString());
        process = java.directory(suite.module().toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
        // Ends the wait for a worker that dies before it connects.
        var _ = process.onExit().thenRun(this::closeListener);
    }

    Process process() {
        return process;
    }

    boolean canRun(Job job) {
        return job.group().equals(suite) && process.isAlive();
    }

    /** Runs a class, and moves what it printed to its log. Empty if the worker died. */
    Optional<Outcome> run(Job.TestClass job) throws IOException {
        Optional<String> answer = ask(String.join("\t", job.className(), job.methods(), job.tags()));
        Files.copy(output, job.log(), StandardCopyOption.REPLACE_EXISTING);
        Files.write(output, new byte[0]);
        return answer.map(Outcome::parse);
    }

    private Optional<String> ask(String request) {
        try {
            if (socket == null) {
                socket = listener.accept();
            }
            new PrintWriter(Channels.newWriter(socket, UTF_8), true).println(request);
            return Optional.ofNullable(new BufferedReader(Channels.newReader(socket, UTF_8)).readLine());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private void closeListener() {
        try {
            listener.close();
        } catch (IOException _) {
            // It is unusable either way.
        }
    }

    /** Lets the worker run its shutdown hooks, and kills it if they hang. */
    @Override
    public void close() throws IOException {
        if (socket != null) {
            socket.close();
        }
        var _ = process.onExit()
                .completeOnTimeout(process, 30, TimeUnit.SECONDS)
                .join();
        Lane.kill(process.toHandle());
        Files.delete(address);
        Files.delete(output);
        Files.delete(directory);
    }
}
