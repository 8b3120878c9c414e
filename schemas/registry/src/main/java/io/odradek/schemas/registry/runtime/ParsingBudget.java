package io.odradek.schemas.registry.runtime;

import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Bounds the heap and the CPU that requests use for schemas. The limits on bodies do not, because a short request can
 * refer to megabytes of stored text. Thread-safe, by semaphores. Reserve memory before a processor, never after.
 */
public final class ParsingBudget {
    private final Semaphore processors;
    private final Semaphore chars;
    private final int requestCharsMax;
    private final long timeoutMs;

    /** @param charsMax the texts and references that all requests may hold in parsed form */
    public ParsingBudget(long charsMax, long timeoutMs) {
        // Virtual threads are not preempted, and the node's health checks and probes need a carrier thread too.
        this.processors = new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);
        int total = Math.clamp(charsMax, 1, Integer.MAX_VALUE);
        // Not fair, so that small requests pass a large one that waits.
        this.chars = new Semaphore(total);
        this.requestCharsMax = total - total / 4;
        this.timeoutMs = timeoutMs;
    }

    /** Runs an action that holds this much text in parsed form. One that exceeds the budget runs beside small ones only. */
    public <T> T withMemory(long parsedChars, Supplier<T> action) {
        return holding(chars, Math.clamp(parsedChars, 0, requestCharsMax), action);
    }

    /** Runs a computation, which must not wait for the log. */
    public <T> T withProcessor(Supplier<T> computation) {
        return holding(processors, 1, computation);
    }

    private <T> T holding(Semaphore semaphore, int permits, Supplier<T> action) {
        try {
            if (!semaphore.tryAcquire(permits, timeoutMs, TimeUnit.MILLISECONDS)) {
                throw new RegistryException(
                        RegistryError.TIMEOUT, "The registry is busy with the schemas of other requests; retry later");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RegistryException(RegistryError.STORE_ERROR, "The request was interrupted");
        }
        try {
            return action.get();
        } finally {
            semaphore.release(permits);
        }
    }
}
