package io.odradek.iceberg.runtime;

import io.odradek.common.text.TerminalText;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs blocking work on other threads, and its continuation on the worker's. The callers bound the number of jobs. */
final class Jobs implements AutoCloseable {
    private final ExecutorService threads;
    private final BlockingQueue<Runnable> results;

    /** @param results the worker runs what arrives there */
    Jobs(String name, int threadCount, BlockingQueue<Runnable> results) {
        this.threads = Executors.newFixedThreadPool(
                threadCount, Thread.ofPlatform().name(name + "-", 0).daemon().factory());
        this.results = results;
    }

    <T> void run(Supplier<T> job, Consumer<T> onSuccess, Consumer<Throwable> onFailure) {
        threads.execute(() -> {
            try {
                T result = job.get();
                results.add(() -> onSuccess.accept(result));
            } catch (RuntimeException | LinkageError | StackOverflowError e) {
                results.add(() -> onFailure.accept(e));
            }
        });
    }

    /** Any thread may call it. */
    void onWorker(Runnable task) {
        results.add(task);
    }

    /** One line, with the root cause if the message lacks it. */
    static String describe(Throwable failure) {
        String message =
                failure.getMessage() == null || failure instanceof Error ? failure.toString() : failure.getMessage();
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String cause = Objects.requireNonNullElse(root.getMessage(), root.toString());
        String text = TerminalText.printable(message.contains(cause) ? message : message + " (" + cause + ")");
        return text.length() > 900 ? text.substring(0, 900) + "..." : text;
    }

    @Override
    public void close() {
        var _ = threads.shutdownNow();
    }
}
