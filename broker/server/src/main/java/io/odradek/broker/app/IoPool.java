package io.odradek.broker.app;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Creates the thread pools for blocking disk I/O. Their threads are never interrupted, because that would close the
 * file channels in use. A queue has no limit of its own, because an event loop could neither wait nor run the task: each
 * belongs to a log or an in-flight request, which are limited.
 */
final class IoPool {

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
                new LinkedBlockingQueue<>(),
                task -> Thread.ofPlatform()
                        .name(prefix + number.incrementAndGet())
                        .daemon(true)
                        .unstarted(task),
                new ThreadPoolExecutor.DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Excess threads exit when they become idle. */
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
