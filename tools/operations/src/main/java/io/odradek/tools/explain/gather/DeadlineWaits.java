package io.odradek.tools.explain.gather;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.errors.InterruptException;

/**
 * Blocking waits with a deadline. An interrupt ends them with the client library's unchecked
 * {@code InterruptException}.
 */
final class DeadlineWaits {

    private DeadlineWaits() {}

    /** Returns when the future completes, successfully or not, or at the deadline. */
    static void until(Future<?> future, long deadlineNanos) {
        try {
            future.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | java.util.concurrent.TimeoutException e) {
            // The caller reads the future's state.
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    static void sleepUntil(long atMs) {
        until(new CompletableFuture<>(), TimeUnit.MILLISECONDS.toNanos(atMs));
    }

    /** Runs blocking work for all keys in parallel; a key whose work fails or times out has no entry. */
    static <K, V> Map<K, V> inParallel(Collection<K> keys, Duration timeout, Function<K, Callable<V>> work) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Map<K, FutureTask<V>> tasks = new HashMap<>();
        keys.forEach(key -> tasks.put(key, new FutureTask<>(work.apply(key))));
        tasks.values().forEach(Thread::startVirtualThread);
        Map<K, V> done = new HashMap<>();
        try {
            tasks.forEach((key, task) -> {
                until(task, deadline);
                if (task.state() == Future.State.SUCCESS) {
                    done.put(key, task.resultNow());
                }
            });
        } finally {
            tasks.values().forEach(task -> task.cancel(true));
        }
        return done;
    }
}
