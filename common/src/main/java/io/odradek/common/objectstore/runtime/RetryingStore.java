package io.odradek.common.objectstore.runtime;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.StoreRetries;
import io.odradek.common.objectstore.WrappedStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The store of a command, which unlike a broker cannot come back later: each request waits out an outage or throttling
 * of a minute, and so can take longer than the request timeout. It closes the store that it wraps. Thread-safe.
 */
public final class RetryingStore extends WrappedStore {
    private static final long OUTAGE_SECONDS = 60;
    private static final long FIRST_DELAY_MS = 100;
    private static final long DELAY_MAX_MS = 5_000;

    private final ObjectStore store;
    private final Consumer<String> notices;
    private final StoreRetries retries;
    private final AtomicLong nextNoticeNanos = new AtomicLong(System.nanoTime());

    /** @param notices gets a line for the user, at most once a minute */
    public RetryingStore(ObjectStore store, Consumer<String> notices) {
        super(store);
        this.store = store;
        this.notices = notices;
        this.retries = new StoreRetries(
                RetryingStore::schedule,
                System::nanoTime,
                RetryingStore::delayNanos,
                SECONDS.toNanos(OUTAGE_SECONDS),
                this::onRetry);
    }

    @Override
    protected <T> CompletableFuture<T> send(long bytes, Supplier<CompletableFuture<T>> request) {
        return retries.run(request);
    }

    private static void schedule(Runnable task, long delayNanos) {
        if (delayNanos == 0) {
            task.run();
        } else {
            CompletableFuture.delayedExecutor(delayNanos, NANOSECONDS).execute(task);
        }
    }

    /** The jitter keeps parallel requests from returning to a throttling store together. */
    private static long delayNanos(int failures) {
        long nanos = MILLISECONDS.toNanos(Math.min(DELAY_MAX_MS, FIRST_DELAY_MS << Math.min(failures - 1, 10)));
        return ThreadLocalRandom.current().nextLong(nanos / 2, nanos);
    }

    private void onRetry(ObjectStoreException failure) {
        long now = System.nanoTime();
        long due = nextNoticeNanos.get();
        if (failure.kind() == ObjectStoreException.Kind.UNAVAILABLE
                && now - due >= 0
                && nextNoticeNanos.compareAndSet(due, now + SECONDS.toNanos(OUTAGE_SECONDS))) {
            notices.accept("Retrying for up to %d s: %s".formatted(OUTAGE_SECONDS, failure.getMessage()));
        }
    }

    @Override
    public int concurrentReads() {
        return store.concurrentReads();
    }

    @Override
    public void close() {
        store.close();
    }
}
