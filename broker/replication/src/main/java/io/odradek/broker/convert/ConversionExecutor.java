package io.odradek.broker.convert;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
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

    /** Of more sources, those that were served longest ago count as new. */
    private static final int SOURCES_MAX = 10_000;

    private record Job(Object source, Runnable conversion, long dueNanos, long sequence) {}

    private final Executor io;
    private final long budget;
    private final LongSupplier clock;
    private final AtomicLong used = new AtomicLong();
    private final PriorityQueue<Job> waiting =
            new PriorityQueue<>(Comparator.comparingLong(Job::dueNanos).thenComparingLong(Job::sequence));

    /** How long each source's recent conversions took, while there is work. */
    private final SequencedMap<Object, Long> costNanos = new LinkedHashMap<>();

    private long submitted;
    private int running;

    /**
     * @param budget the bytes of converted records that may wait to be written to sockets
     * @param clock in nanoseconds; any thread calls it
     */
    public ConversionExecutor(Executor io, long budget, LongSupplier clock) {
        this.io = io;
        this.budget = budget;
        this.clock = clock;
    }

    /**
     * Queues the conversion to run on an I/O thread. It is due after twice the time that the queue would take if all conversions cost
     * as much as the recent ones of its source. Cheap and new sources therefore overtake expensive ones, but not for ever.
     *
     * @param source equal for conversions that are likely to cost the same
     */
    public void run(Object source, Runnable conversion) {
        Job job;
        synchronized (waiting) {
            long dueNanos = clock.getAsLong() + costNanos.getOrDefault(source, 0L) * waiting.size() * 2;
            job = new Job(source, conversion, dueNanos, submitted++);
            if (running == MAX_CONCURRENT) {
                waiting.add(job);
                return;
            }
            running++;
        }
        io.execute(() -> runFrom(job));
    }

    private void runFrom(Job first) {
        for (@Nullable Job job = first; job != null; ) {
            long startNanos = clock.getAsLong();
            try {
                job.conversion().run();
            } catch (RuntimeException | Error e) {
                // Catches everything, even linkage errors: the queued conversions must still run.
                LOG.error("A conversion failed; this is a bug.", e);
            }
            job = nextAfter(job, clock.getAsLong() - startNanos);
        }
    }

    private @Nullable Job nextAfter(Job done, long tookNanos) {
        synchronized (waiting) {
            costNanos.putLast(done.source(), (costNanos.getOrDefault(done.source(), tookNanos) + tookNanos) / 2);
            if (costNanos.size() > SOURCES_MAX) {
                costNanos.pollFirstEntry();
            }
            @Nullable Job next = waiting.poll();
            if (next == null && --running == 0) {
                costNanos.clear();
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
