package io.odradek.broker.metrics;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How long a scrape waits for an answer: who watches wants to hear of the rest, above all when a part hangs. */
final class Patience {
    private static final Logger LOG = LoggerFactory.getLogger(Patience.class);
    private static final long MS = 2_000;

    private Patience() {}

    static <T> T await(CompletableFuture<T> answer, T otherwise) {
        return await(answer, MS, otherwise);
    }

    /** All the answers, or none: a part of a sum would look like the whole. */
    static <T> Optional<List<T>> all(List<CompletableFuture<T>> answers) {
        return await(
                CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                        .thenApply(_ -> Optional.of(
                                answers.stream().map(CompletableFuture::join).toList())),
                Optional.empty());
    }

    static <T> T await(CompletableFuture<T> answer, long ms, T otherwise) {
        try {
            return answer.get(ms, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.debug("A part of the metrics took more than {} ms.", ms);
            return otherwise;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return otherwise;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
