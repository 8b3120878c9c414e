package io.odradek.it.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Repeats a metadata write at a fixed interval, and counts the completed writes and records the failed ones. A write starts
 * at its scheduled time, or as soon as the previous one completes. Thread-safe.
 */
public final class SteadyMetadataWriter implements AutoCloseable {
    private final Write write;
    private final long intervalNanos;
    private final AtomicInteger completed = new AtomicInteger();
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());
    private final Thread thread;
    private volatile boolean stopped;

    /** One write; blocks until its response arrives. */
    public interface Write {
        void run(int number) throws Exception;
    }

    public SteadyMetadataWriter(long intervalMs, Write write) {
        this.write = write;
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        this.thread = Thread.ofPlatform().daemon(true).name("steady-writes").start(this::run);
    }

    private void run() {
        long next = System.nanoTime();
        for (int number = 0; !stopped; number++) {
            try {
                write.run(number);
                completed.incrementAndGet();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (Exception e) {
                failures.add("write " + number + ": " + e);
            }
            next = Math.max(next + intervalNanos, System.nanoTime());
            while (!stopped && System.nanoTime() < next) {
                LockSupport.parkNanos(next - System.nanoTime());
            }
        }
    }

    public int count() {
        return completed.get();
    }

    public List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        finish();
    }

    /** Stops after the write in flight. */
    public void finish() {
        stopped = true;
        LockSupport.unpark(thread);
        try {
            thread.join(TimeUnit.SECONDS.toMillis(30));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
