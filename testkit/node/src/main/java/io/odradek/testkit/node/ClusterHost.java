package io.odradek.testkit.node;

import io.odradek.testkit.node.config.Arguments;
import io.odradek.testkit.node.config.ClusterSpec;
import io.odradek.testkit.node.log.ClusterLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One test cluster, controlled through maps of strings, so that only JDK types cross the kit's class loader.
 * The key {@code command} names the operation; {@link Commands} lists them, and {@link ClusterSpec} has
 * the arguments of {@code start}.
 *
 * <p>A user's mistake is an {@link IllegalArgumentException}, and any other failure an {@link IllegalStateException}.
 * Calls wait for a bounded time and ignore interrupts. Thread-safe.
 */
public final class ClusterHost implements UnaryOperator<Map<String, String>>, AutoCloseable {
    private final ClusterLog log;
    private final NodeThreads threads;

    // These three are changed only under this object's lock.
    private boolean startRequested;
    private @Nullable Cluster cluster;
    private volatile @Nullable CompletableFuture<Boolean> closing;

    private volatile @Nullable Commands commands;

    /** @param log receives the nodes' log lines one at a time, on their threads, until {@link #close} returns */
    public ClusterHost(Consumer<String> log) {
        this.log = new ClusterLog(log);
        this.threads = NodeThreads.ofCluster(this.log);
    }

    @Override
    public Map<String, String> apply(Map<String, String> request) {
        Arguments arguments = new Arguments(Map.copyOf(request));
        String command = arguments.text("command");
        if (command.equals("start")) {
            return start(arguments);
        }
        CompletableFuture<Map<String, String>> result;
        synchronized (this) {
            checkNotClosed();
            @Nullable Commands started = commands;
            if (started == null) {
                throw new IllegalStateException("The cluster has not been started.");
            }
            result = threads.submit(() -> started.run(command, arguments));
        }
        return Failures.join(result);
    }

    private Map<String, String> start(Arguments arguments) {
        CompletableFuture<Map<String, String>> result;
        synchronized (this) {
            checkNotClosed();
            if (startRequested) {
                throw new IllegalStateException("The cluster has already been started.");
            }
            startRequested = true;
            SharedThreads.onClusterOpened();
            result = threads.submit(() -> startCluster(arguments));
        }
        try {
            return Failures.join(result);
        } catch (RuntimeException e) {
            try {
                close();
            } catch (RuntimeException another) {
                e.addSuppressed(another);
            }
            throw e;
        }
    }

    private Map<String, String> startCluster(Arguments arguments) {
        ClassPreloader.start(threads, () -> closing != null);
        arguments.find("log.level").ifPresent(log::setLevel);
        ClusterSpec spec = ClusterSpec.parse(arguments);
        Cluster created;
        synchronized (this) {
            checkNotClosed();
            created = Cluster.create(spec, threads);
            cluster = created;
        }
        Commands starting = new Commands(created);
        Map<String, String> result = starting.start();
        synchronized (this) {
            checkNotClosed();
            commands = starting;
        }
        return result;
    }

    private void checkNotClosed() {
        if (closing != null) {
            throw new IllegalStateException("The cluster is closed.");
        }
    }

    /**
     * Stops the nodes and deletes their data. Returns when their threads have exited. Idempotent.
     *
     * @throws IllegalStateException if a thread or a file remains
     */
    @Override
    public void close() {
        CompletableFuture<Boolean> done;
        boolean first;
        boolean opened;
        synchronized (this) {
            first = closing == null;
            opened = startRequested;
            if (closing == null) {
                @Nullable Cluster open = cluster;
                closing = open == null ? CompletableFuture.completedFuture(true) : threads.submit(() -> close(open));
                // A closed host may stay referenced from a test's fields, and must not retain the nodes.
                cluster = null;
                commands = null;
            }
            done = closing;
        }
        done.exceptionally(_ -> false).join();
        List<String> alive = threads.awaitExit();
        log.close();
        if (first && opened) {
            SharedThreads.onClusterClosed(threads.getParent());
        }
        if (first) {
            Failures.join(done);
            if (!alive.isEmpty()) {
                throw new IllegalStateException("The cluster is closed, but these threads have not exited: " + alive);
            }
        }
    }

    private static boolean close(Cluster open) {
        try {
            open.close();
            return true;
        } catch (IOException e) {
            throw new IllegalStateException("Failed to delete the cluster's directory: " + e, e);
        }
    }
}
