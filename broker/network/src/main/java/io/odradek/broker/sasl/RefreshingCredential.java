package io.odradek.broker.sasl;

import io.odradek.common.retry.Backoff;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A ticket or token that is replaced before it expires, by {@link #refreshForever} or {@link #refreshIfDue}. Thread-safe. */
public final class RefreshingCredential<T> {
    private static final Logger LOG = LoggerFactory.getLogger(RefreshingCredential.class);

    /** How long {@link #refreshIfDue} waits for a new credential while the current one is valid. */
    private static final long REFRESH_WAIT_MS = 1_000;

    /** How long it remembers a failure. */
    private static final long REFRESH_BACKOFF_MS = 1_000;

    /** @param expiresAtMs in epoch milliseconds */
    public record Expiring<T>(T value, long expiresAtMs) {}

    public interface Source<T> {
        /** Blocks. */
        Expiring<T> fetch() throws IOException;

        /** Replaces a credential that {@link #fetch} returned. */
        default Expiring<T> refresh() throws IOException {
            return fetch();
        }

        /** What is fetched, for messages. */
        String name();
    }

    /** The delay after a failure, which doubles from {@code firstMs} to {@code maxMs}. */
    public record RetryPolicy(long firstMs, long maxMs) {}

    private final Source<T> source;
    private final RefreshSchedule schedule;
    private final RetryPolicy retries;
    private final RandomGenerator random;
    private volatile Expiring<T> current;

    /** For {@link #refreshIfDue}: when the next refresh is due, in epoch milliseconds, and the latest one. */
    private volatile long dueAtMs;

    private CompletableFuture<Boolean> refresh = CompletableFuture.completedFuture(true);

    /** Blocks for the first credential, retrying for as long as the longest backoff. */
    public RefreshingCredential(Source<T> source, RefreshSchedule schedule, RetryPolicy retries, RandomGenerator random)
            throws IOException {
        this.source = source;
        this.schedule = schedule;
        this.retries = retries;
        this.random = random;
        this.current = first(source, retries);
        this.dueAtMs = System.currentTimeMillis() + delayMs();
    }

    private static <T> Expiring<T> first(Source<T> source, RetryPolicy retries) throws IOException {
        long startMs = System.nanoTime() / 1_000_000;
        Backoff backoff = Backoff.exponential(retries.firstMs, retries.maxMs);
        while (true) {
            try {
                return source.fetch();
            } catch (RejectedCredentialsException e) {
                throw e;
            } catch (IOException e) {
                long delayMs = backoff.next();
                if (System.nanoTime() / 1_000_000 - startMs + delayMs >= retries.maxMs || !sleep(delayMs)) {
                    throw e;
                }
            }
        }
    }

    T current() {
        return current.value;
    }

    /** Refreshes until the thread is interrupted. After a failure the previous credential stays in use. */
    public void refreshForever() {
        Backoff backoff = Backoff.exponential(
                Math.max(RefreshSchedule.FLOOR_MS, retries.firstMs), Math.max(RefreshSchedule.FLOOR_MS, retries.maxMs));
        long backoffMs = 0;
        while (sleep(backoffMs > 0 ? backoffMs : delayMs())) {
            try {
                current = source.refresh();
                backoff.reset();
                backoffMs = 0;
            } catch (IOException | RuntimeException e) {
                if (backoffMs == 0 && !Thread.currentThread().isInterrupted()) {
                    LOG.warn("Failed to refresh {}; retrying: {}", source.name(), AuthFailureMessages.describe(e));
                }
                backoffMs = backoff.next();
            }
        }
    }

    /**
     * Completes, on any thread, when the credential can be used. At most one refresh runs at a time. Its failure fails the
     * future only if the current credential has expired.
     *
     * @param blocking runs the refresh
     */
    public synchronized CompletableFuture<Boolean> refreshIfDue(Executor blocking) {
        long nowMs = System.currentTimeMillis();
        if (refresh.isDone() && nowMs >= dueAtMs) {
            refresh = CompletableFuture.supplyAsync(this::refreshOnce, blocking);
        }
        return nowMs >= current.expiresAtMs
                ? refresh.copy()
                : refresh.exceptionally(_ -> true).completeOnTimeout(true, REFRESH_WAIT_MS, TimeUnit.MILLISECONDS);
    }

    private boolean refreshOnce() {
        try {
            current = source.refresh();
            dueAtMs = System.currentTimeMillis() + delayMs();
            return true;
        } catch (IOException | RuntimeException e) {
            dueAtMs = System.currentTimeMillis() + REFRESH_BACKOFF_MS;
            throw new UncheckedIOException(
                    "failed to refresh " + source.name(), new IOException(AuthFailureMessages.describe(e)));
        }
    }

    private long delayMs() {
        return schedule.delayMs(current.expiresAtMs - System.currentTimeMillis(), random.nextDouble());
    }

    private static boolean sleep(long ms) {
        try {
            Thread.sleep(ms);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** A failure that a starting node does not retry. */
    static final class RejectedCredentialsException extends IOException {
        private static final long serialVersionUID = 1;

        RejectedCredentialsException(String message) {
            super(message);
        }
    }
}
