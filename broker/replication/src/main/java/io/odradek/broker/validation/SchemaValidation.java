package io.odradek.broker.validation;

import io.odradek.broker.net.RateLimitedLogger;
import io.odradek.common.schemas.validation.RecordValidator;
import io.odradek.log.shard.Shard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** What the event loops share for schema validation: the threads, the memory budget and the registry. Thread-safe. */
public final class SchemaValidation {
    private final Shard control;
    private final ValidationLimits limits;
    private final LongSupplier clock;
    private final FairScheduler scheduler;
    private final RegistryCatchUp registry;
    private final RateLimitedLogger warnings = new RateLimitedLogger(LoggerFactory.getLogger(SchemaValidation.class));
    private final AtomicLong retainedBytes = new AtomicLong();

    /**
     * @param pool has {@link ValidationLimits#threads} threads, which do nothing else
     * @param clock measures time slices, in nanoseconds
     * @param validator starts the registry when it is first called, without blocking
     */
    public SchemaValidation(
            Shard control,
            Executor pool,
            ValidationLimits limits,
            LongSupplier clock,
            Supplier<CompletableFuture<RecordValidator>> validator) {
        this.control = control;
        this.limits = limits;
        this.clock = clock;
        this.scheduler = new FairScheduler(pool, limits.threads(), clock);
        this.registry = new RegistryCatchUp(control, validator);
    }

    FairScheduler scheduler() {
        return scheduler;
    }

    long nanoTime() {
        return clock.getAsLong();
    }

    int decompressedBytesMax() {
        return limits.decompressedBytesMax();
    }

    RateLimitedLogger warnings() {
        return warnings;
    }

    /** Null until the registry has been read once. */
    @Nullable
    RecordValidator validator() {
        return registry.loaded();
    }

    /** See {@link RegistryCatchUp#await}. The callback runs on {@code loop}. */
    void catchUp(Shard loop, Consumer<@Nullable String> callback) {
        control.execute(() -> registry.await(failure -> loop.execute(() -> callback.accept(failure))));
    }

    /** Charges a buffer that outlives a time slice. If this returns false, the buffer must be dropped. */
    boolean tryRetain(int bytes) {
        if (retainedBytes.addAndGet(bytes) > limits.retainedBytesMax()) {
            release(bytes);
            return false;
        }
        return true;
    }

    void release(int bytes) {
        retainedBytes.addAndGet(-bytes);
    }

    public long retainedBytes() {
        return retainedBytes.get();
    }

    /**
     * The resources of one broker's schema validation.
     *
     * @param threads at least 2, because one topic never gets all of them
     * @param decompressedBytesMax the limit for one batch; each thread decompresses one at a time
     * @param retainedBytesMax the limit for the copies of all batches that no thread is working on
     */
    public record ValidationLimits(int threads, int decompressedBytesMax, long retainedBytesMax) {
        private static final long HEAP_BYTES_PER_THREAD = 512L << 20;

        /** Decompression and recompression briefly hold up to three copies, so these buffers stay below half of the heap. */
        public static ValidationLimits of(int processors, long heapBytes) {
            int threads = (int) Math.max(2, Math.min(processors / 2, heapBytes / HEAP_BYTES_PER_THREAD));
            return new ValidationLimits(
                    threads, (int) Math.min(Integer.MAX_VALUE, heapBytes / 8 / threads), heapBytes / 16);
        }
    }
}
