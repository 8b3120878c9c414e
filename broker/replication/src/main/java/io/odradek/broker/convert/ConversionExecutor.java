package io.odradek.broker.convert;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs record conversions on I/O threads and accounts for the memory of their output. Thread-safe. Each queued
 * conversion belongs to an in-flight request, so the socket server's limits bound the queue.
 */
public final class ConversionExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(ConversionExecutor.class);

    /** Maximum size of one down-converted fetch response. */
    public static final int MAX_RESPONSE_BYTES = 16 << 20;

    /** Each conversion may hold a decompressed batch and several copies of it. */
    private static final int MAX_CONCURRENT = 2;

    private static final int GRANT_BYTES_MIN = 64 << 10;

    private final Executor io;
    private final long budget;
    private final AtomicLong used = new AtomicLong();
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int running;

    /**
     * @param budget the bytes of converted records that may wait to be written to sockets
     */
    public ConversionExecutor(Executor io, long budget) {
        this.io = io;
        this.budget = budget;
    }

    /** Queues the conversion to run on an I/O thread. */
    public void run(Runnable conversion) {
        synchronized (waiting) {
            if (running == MAX_CONCURRENT) {
                waiting.add(conversion);
                return;
            }
            running++;
        }
        io.execute(() -> runFrom(conversion));
    }

    private void runFrom(Runnable first) {
        for (@Nullable Runnable next = first; next != null; next = nextOrDone()) {
            try {
                next.run();
            } catch (RuntimeException | Error e) {
                // Catches everything, even linkage errors: the queued conversions must still run.
                LOG.error("A conversion failed; this is a bug.", e);
            }
        }
    }

    private @Nullable Runnable nextOrDone() {
        synchronized (waiting) {
            @Nullable Runnable next = waiting.poll();
            if (next == null) {
                running--;
            }
            return next;
        }
    }

    /**
     * Charges up to {@code requested} bytes and returns the amount. Every caller gets something, but less as the budget
     * is used up, so that a client that does not read its responses cannot block others.
     */
    public int grant(int requested) {
        long share = (budget - used.get()) / 4;
        int granted = (int) Math.min(requested, Math.max(GRANT_BYTES_MIN, share));
        used.addAndGet(granted);
        return granted;
    }

    /** Charges memory that is already allocated. */
    public void charge(int bytes) {
        used.addAndGet(bytes);
    }

    /** Releases bytes that were charged or granted. */
    public void release(int bytes) {
        used.addAndGet(-bytes);
    }

    /** The bytes currently charged. */
    public long used() {
        return used.get();
    }
}
