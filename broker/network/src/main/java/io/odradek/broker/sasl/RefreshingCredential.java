package io.odradek.broker.sasl;

import io.odradek.common.retry.Backoff;
import java.io.IOException;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's own ticket or token, which a background thread replaces before it expires. Thread-safe. */
public final class RefreshingCredential<T> {
    private static final Logger LOG = LoggerFactory.getLogger(RefreshingCredential.class);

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

    /** Blocks for the first credential, retrying for as long as the longest backoff. */
    public RefreshingCredential(Source<T> source, RefreshSchedule schedule, RetryPolicy retries, RandomGenerator random)
            throws IOException {
        this.source = source;
        this.schedule = schedule;
        this.retries = retries;
        this.random = random;
        this.current = first(source, retries);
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
