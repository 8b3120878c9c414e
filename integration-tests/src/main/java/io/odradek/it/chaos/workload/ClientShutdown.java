package io.odradek.it.chaos.workload;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.InterruptException;

/**
 * Shuts down clients within a deadline. Without a cluster each client call takes its full timeout, up to a minute for a
 * single record. A thread that waits for clients can therefore be interrupted, and forwards the interrupt to them.
 */
final class ClientShutdown {
    private static final Duration BETWEEN_INTERRUPTS = Duration.ofMillis(50);

    private ClientShutdown() {}

    /**
     * Runs {@code shutdown}. Returns false if it took longer than {@code timeout}, in which case it was interrupted
     * repeatedly until it finished.
     */
    static boolean end(Runnable shutdown, Duration timeout) throws InterruptedException {
        var task = new FutureTask<>(shutdown, true);
        Thread thread = Thread.ofPlatform().daemon(true).name("ending").start(task);
        boolean inTime = thread.join(timeout);
        while (!thread.join(BETWEEN_INTERRUPTS)) {
            thread.interrupt();
        }
        try {
            task.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("failed to shut down the clients", e.getCause());
        }
        return inTime;
    }

    /** Waits for a client thread that was told to stop. */
    static void join(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
                thread.interrupt();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the producer, and abandons unacknowledged records after {@code timeout} or on an interrupt. */
    static void close(Producer<?, ?> producer, Duration timeout) {
        try {
            producer.close(timeout);
        } catch (InterruptException closedByForce) {
            // The exception has already restored the thread's interrupt flag.
        }
    }
}
