package io.odradek.it.chaos.work;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.InterruptException;

/**
 * How clients end. Without a cluster each of their calls takes its full time limit, a minute for a single record; so whoever waits
 * for them can be interrupted, and passes that on.
 */
final class ClientShutdown {
    private static final Duration BETWEEN_INTERRUPTS = Duration.ofMillis(50);

    private ClientShutdown() {}

    /** Runs {@code shutdown}; returns false if it took longer than {@code timeout}, and was interrupted until it was over. */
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
            throw new IllegalStateException("the clients could not be ended", e.getCause());
        }
        return inTime;
    }

    /** Waits until a client's thread, which was told to stop, has ended. */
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

    /** Gives up the records that have no answer after {@code timeout}, or at an interrupt. */
    static void close(Producer<?, ?> producer, Duration timeout) {
        try {
            producer.close(timeout);
        } catch (InterruptException closedByForce) {
            // It has set the thread's flag again.
        }
    }
}
