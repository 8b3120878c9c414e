package io.odradek.it.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Repeats a metadata write at a fixed interval, and records when each write completed and which failed. A write starts
 * at its scheduled time, or as soon as the previous one completes. Thread-safe.
 */
public final class SteadyMetadataWriter implements AutoCloseable {
    private final Write write;
    private final long intervalNanos;
    private final List<Long> completionTimes = Collections.synchronizedList(new ArrayList<>());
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
                completionTimes.add(System.nanoTime());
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
        return completionTimes.size();
    }

    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** The longest time without a completed write between {@code from} and {@code to}, in milliseconds. */
    public long longestGapMs(long from, long to) {
        long longest = 0;
        long last = from;
        for (long at : List.copyOf(completionTimes)) {
            if (at > from && at <= to) {
                longest = Math.max(longest, at - last);
                last = at;
            }
        }
        return TimeUnit.NANOSECONDS.toMillis(Math.max(longest, to - last));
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
