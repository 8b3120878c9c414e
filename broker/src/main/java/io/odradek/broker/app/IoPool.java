package io.odradek.broker.app;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads for disk work. They are never interrupted: that would close the files they use. */
final class IoPool {
    /** Work that waits; a shard that finds the queue full does its own work, and so slows down. */
    private static final int MAX_QUEUED_TASKS = 10_000;

    private IoPool() {}

    static ThreadPoolExecutor of(int threads) {
        return named("odradek-io-", threads);
    }

    static ThreadPoolExecutor named(String prefix, int threads) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                30,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_QUEUED_TASKS),
                task -> Thread.ofPlatform()
                        .name(prefix + number.incrementAndGet())
                        .daemon(true)
                        .unstarted(task),
                new ThreadPoolExecutor.CallerRunsPolicy());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Threads that are too many end once they have nothing to do. */
    static void resize(ThreadPoolExecutor pool, int threads) {
        if (threads > pool.getMaximumPoolSize()) {
            pool.setMaximumPoolSize(threads);
            pool.setCorePoolSize(threads);
        } else {
            pool.setCorePoolSize(threads);
            pool.setMaximumPoolSize(threads);
        }
    }
}
