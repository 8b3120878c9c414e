package io.odradek.it.cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A process that runs one node after another, because a short-lived node spends most of its CPU time on loading and
 * compiling code. It has the JVM options of {@code kafka-server-start.sh}, and {@code ReusableJvmMain} as its main class.
 * The idle JVMs are guarded by the class's monitor; an instance is confined to the thread of its node.
 */
final class ReusableJvm {
    /** The requests and replies of the JVM, each a line. A start is two lines: the configuration file and the log file. */
    enum Message {
        SERVING,
        STOP,
        ABORT,
        IDLE
    }

    /** The class path of the main class. Only the build's test JVMs have it, and programs such as chaos do not. */
    private static final @Nullable String CLASSES = System.getProperty("it.reusableJvm");

    private static final int IDLE_MAX = 8;
    private static final AtomicInteger COUNT = new AtomicInteger();

    /** The most recently used first. */
    private static final Deque<ReusableJvm> idle = new ArrayDeque<>();

    private final Map<String, String> environment;
    private final Process process;

    private ReusableJvm(Distribution dist, Map<String, String> environment, Path config) throws IOException {
        this.environment = environment;
        Path home = Files.createDirectories(
                ProcessCluster.clearedHome("jvm-%d-lane-%d".formatted(COUNT.incrementAndGet(), Fork.INDEX)));
        List<String> options = JavaLaunch.argumentsOf(Command.script(dist, "kafka-server-start.sh", config.toString())
                .environment(environment)
                .environment(Map.of("LOG_DIR", home.toString())));
        int classPath = options.indexOf("-cp") + 1;
        var line = new ArrayList<>(List.of(Command.currentJava()));
        // Standard output carries the replies. Without the optimizing compiler, the default code cache has only 48 MB.
        line.addAll(List.of("-XX:+DisplayVMOutputToStderr", "-XX:ReservedCodeCacheSize=160m"));
        line.addAll(options.subList(0, classPath));
        line.addAll(List.of(options.get(classPath) + ":" + CLASSES, ReusableJvm.class.getName() + "Main"));
        var builder = new ProcessBuilder(line).directory(home.toFile()).redirectError(Redirect.INHERIT);
        builder.environment().putAll(environment);
        process = builder.start();
        Reaper.watch(process.pid());
    }

    static boolean canRun(Distribution dist) {
        return CLASSES != null && dist.isOdradekUnderTest() && System.getProperty("it.dist") == null;
    }

    /** Starts a node in an idle JVM that has this environment, or in a new one. */
    static ReusableJvm start(Distribution dist, Map<String, String> environment, Path config, Path log)
            throws IOException {
        ReusableJvm jvm = takeIdle(environment);
        if (jvm == null) {
            jvm = new ReusableJvm(dist, environment, config);
        }
        Files.writeString(log, "", CREATE, APPEND);
        jvm.send(config + "\n" + log);
        return jvm;
    }

    private static synchronized @Nullable ReusableJvm takeIdle(Map<String, String> environment) {
        ReusableJvm found = idle.stream()
                .filter(jvm -> jvm.environment.equals(environment) && jvm.process.isAlive())
                .findFirst()
                .orElse(null);
        idle.remove(found);
        return found;
    }

    private static synchronized void putIdle(ReusableJvm jvm) {
        idle.addFirst(jvm);
        if (idle.size() > IDLE_MAX) {
            Process oldest = idle.removeLast().process;
            Reaper.forget(oldest.pid());
            oldest.destroyForcibly();
        }
    }

    Process process() {
        return process;
    }

    /** Whether the node's start has returned. Clients can be served a moment earlier. */
    boolean takesRequest() throws IOException {
        return process.inputReader().ready();
    }

    /** Sends STOP or ABORT. Returns false if the node has exited or does not serve yet; only a signal ends it then. */
    boolean requestEnd(Message how) {
        try {
            if (takesRequest() && Message.SERVING.name().equals(reply())) {
                send(how.name());
                return true;
            }
            return false;
        } catch (IOException _) {
            return false;
        }
    }

    /** Waits for the requested end. Returns true if the JVM is idle, and false if it has exited or is late. */
    boolean awaitIdle(Duration deadline) {
        String reply = CompletableFuture.supplyAsync(this::reply, Command.OWN_THREAD)
                .completeOnTimeout("", deadline.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (!reply.equals(Message.IDLE.name())) {
            return false;
        }
        putIdle(this);
        return true;
    }

    private void send(String lines) throws IOException {
        process.outputWriter().append(lines).append('\n').flush();
    }

    /** Empty if the JVM has exited. */
    private String reply() {
        try {
            return Objects.requireNonNullElse(process.inputReader().readLine(), "");
        } catch (IOException _) {
            return "";
        }
    }
}
