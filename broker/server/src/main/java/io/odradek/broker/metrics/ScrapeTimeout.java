package io.odradek.broker.metrics;

import io.odradek.common.runtime.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bounds how long a scrape waits for one metric source, so that a hung component does not hide the other metrics. */
final class ScrapeTimeout {
    private static final Logger LOG = LoggerFactory.getLogger(ScrapeTimeout.class);
    private static final long TIMEOUT_MS = 2_000;

    private ScrapeTimeout() {}

    static <T> T await(CompletableFuture<T> future, T fallback) {
        return await(future, TIMEOUT_MS, fallback);
    }

    /** Returns all results or none, because a partial sum would be mistaken for the total. */
    static <T> Optional<List<T>> awaitAll(List<CompletableFuture<T>> futures) {
        return await(Futures.all(futures).thenApply(Optional::of), Optional.empty());
    }

    static <T> T await(CompletableFuture<T> future, long timeoutMs, T fallback) {
        try {
            return future.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.debug("A metric source did not respond within {} ms", timeoutMs);
            return fallback;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return fallback;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
