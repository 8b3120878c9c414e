package io.odradek.broker.convert;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs conversions on I/O threads and counts the memory of what they make. Thread-safe. Who waits
 * here is a request in flight, and those are bounded by the port.
 */
public final class ConversionExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(ConversionExecutor.class);

    /** Most bytes of one answer to an old client. */
    public static final int MAX_RESPONSE_BYTES = 16 << 20;

    /** Each may hold what a batch unpacks to, and the copies that takes. */
    private static final int MAX_CONCURRENT = 2;

    private static final int GRANT_BYTES_MIN = 64 << 10;

    private final Executor io;
    private final long budget;
    private final AtomicLong used = new AtomicLong();
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int running;

    /**
     * @param budget bytes of converted records that may wait for sockets to take them
     */
    public ConversionExecutor(Executor io, long budget) {
        this.io = io;
        this.budget = budget;
    }

    /** Runs it on an I/O thread, in its turn. */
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
                // Whatever it is, even classes that do not load: those who wait must have their
                // turn.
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
     * Charges up to {@code requested} bytes; returns how many. Whoever asks is given something, but
     * ever less as the budget is used up: nobody waits for a client that does not read.
     */
    public int grant(int requested) {
        long share = (budget - used.get()) / 4;
        int granted = (int) Math.min(requested, Math.max(GRANT_BYTES_MIN, share));
        used.addAndGet(granted);
        return granted;
    }

    /** Charges what is there already. */
    public void charge(int bytes) {
        used.addAndGet(bytes);
    }

    /** Gives back what was charged or granted. */
    public void release(int bytes) {
        used.addAndGet(-bytes);
    }

    /** Bytes that are charged. */
    public long used() {
        return used.get();
    }
}
