package io.odradek.common.runtime;

import io.odradek.log.shard.Shard;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An event loop without sockets, whose thread starts with the first task. Thread-safe. Drops tasks once it is closed. */
public final class ExecutorShard implements Shard, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExecutorShard.class);

    private final ScheduledThreadPoolExecutor executor;
    private volatile @Nullable Thread thread;

    public ExecutorShard(String name) {
        executor = new ScheduledThreadPoolExecutor(
                1, task -> newThread(name, task), new ThreadPoolExecutor.DiscardPolicy());
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    private Thread newThread(String name, Runnable task) {
        Thread created = Thread.ofPlatform().name(name).daemon(true).unstarted(task);
        thread = created;
        return created;
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(() -> runLoggingFailure(task));
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        Future<?> scheduled = executor.schedule(() -> runLoggingFailure(task), delayNanos, TimeUnit.NANOSECONDS);
        return () -> scheduled.cancel(false);
    }

    /** Otherwise an exception would stay in the task's future, which is never checked. */
    @SuppressWarnings("CatchingUnchecked") // Every failure must be logged, especially an Error.
    private static void runLoggingFailure(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            LOG.error("A task failed; this is a bug.", e);
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long wallClockMs() {
        return System.currentTimeMillis();
    }

    @Override
    public boolean inShard() {
        return Thread.currentThread().equals(thread);
    }

    /** Runs the tasks that are due, and waits up to 5 s for the thread to exit. */
    public void drain() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.warn("{} did not stop within 5 s", thread);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
