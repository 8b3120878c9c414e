package io.odradek.common.objectstore.runtime;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.RetryingReads;
import io.odradek.common.objectstore.StoreRetries;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The store of a command, which unlike a broker cannot come back later: each request waits out an outage or throttling
 * of a minute, and so can take longer than the request timeout. It closes the store that it wraps. Thread-safe.
 */
public final class RetryingStore extends RetryingReads {
    private static final long OUTAGE_SECONDS = 60;
    private static final long FIRST_DELAY_MS = 100;
    private static final long DELAY_MAX_MS = 5_000;

    private final ObjectStore store;
    private final StoreRetries retries;

    /**
     * @param witnessOf see {@link RetryingReads}
     * @param notices gets a line for the user, at most once a minute
     */
    public RetryingStore(ObjectStore store, UnaryOperator<String> witnessOf, Consumer<String> notices) {
        this(store, witnessOf, retries(notices));
    }

    private RetryingStore(ObjectStore store, UnaryOperator<String> witnessOf, StoreRetries retries) {
        super(store, retries, witnessOf);
        this.store = store;
        this.retries = retries;
    }

    private static StoreRetries retries(Consumer<String> notices) {
        var nextNoticeNanos = new AtomicLong(System.nanoTime());
        return new StoreRetries(
                RetryingStore::schedule,
                System::nanoTime,
                RetryingStore::delayNanos,
                SECONDS.toNanos(OUTAGE_SECONDS),
                failure -> onRetry(failure, nextNoticeNanos, notices));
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

    private static void onRetry(ObjectStoreException failure, AtomicLong nextNoticeNanos, Consumer<String> notices) {
        long now = System.nanoTime();
        long due = nextNoticeNanos.get();
        if (!failure.isDamage()
                && now - due >= 0
                && nextNoticeNanos.compareAndSet(due, now + SECONDS.toNanos(OUTAGE_SECONDS))) {
            notices.accept("Retrying for up to %d s: %s".formatted(OUTAGE_SECONDS, failure.getMessage()));
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
