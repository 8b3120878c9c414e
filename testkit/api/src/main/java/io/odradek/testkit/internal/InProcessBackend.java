package io.odradek.testkit.internal;

import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Runs a cluster in this JVM, behind the {@link NodeClassLoader}. Each call runs on a thread of its own, because an
 * interrupt during file I/O closes the file for all its users. Calls are bounded in time, ignore interrupts, and preserve
 * the caller's interrupt status. Thread-safe.
 */
public final class InProcessBackend implements AutoCloseable {
    private static final String HOST_CLASS = "io.odradek.testkit.node.ClusterHost";

    private final UnaryOperator<Map<String, String>> host;

    /** @param log receives the nodes' log lines, on any thread */
    public InProcessBackend(Consumer<String> log) {
        host = isolated("open", () -> newHost(log));
    }

    /**
     * Runs the command under the key {@code command}.
     *
     * @throws IllegalArgumentException if the user made a mistake
     * @throws IllegalStateException for any other failure
     */
    public Map<String, String> call(Map<String, String> request) {
        return isolated(request.getOrDefault("command", "call"), () -> host.apply(request));
    }

    @Override
    public void close() {
        isolated("close", () -> {
            ((AutoCloseable) host).close();
            return host;
        });
    }

    @SuppressWarnings("unchecked") // Only JDK types cross the class loaders.
    private static UnaryOperator<Map<String, String>> newHost(Consumer<String> log)
            throws ReflectiveOperationException {
        return (UnaryOperator<Map<String, String>>) NodeClassLoader.shared()
                .loadClass(HOST_CLASS)
                .getConstructor(Consumer.class)
                .newInstance(log);
    }

    private static <T> T isolated(String command, Callable<T> task) {
        var result = new CompletableFuture<T>();
        Thread thread = Daemons.start(command, () -> {
            try {
                Thread.currentThread().setContextClassLoader(NodeClassLoader.shared());
                result.complete(task.call());
            } catch (InvocationTargetException e) {
                result.completeExceptionally(new CompletionException(e.getCause()));
            } catch (Throwable e) {
                result.completeExceptionally(new CompletionException(e));
            }
        });
        if (!Uninterruptibly.join(Uninterruptibly.CALL_TIMEOUT, thread)) {
            throw new IllegalStateException("The cluster did not finish '" + command + "' within "
                    + Uninterruptibly.CALL_TIMEOUT.toSeconds() + " s");
        }
        try {
            return result.join();
        } catch (CompletionException e) {
            // A new exception, so that its stack trace shows the caller.
            Throwable cause = e.getCause();
            if (cause instanceof IllegalArgumentException) {
                throw new IllegalArgumentException(cause.getMessage(), cause);
            }
            throw new IllegalStateException(
                    cause instanceof IllegalStateException ? cause.getMessage() : "'" + command + "' failed: " + cause,
                    cause);
        }
    }
}
