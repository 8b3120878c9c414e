package io.odradek.broker.http;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * Runs each HTTP exchange on its own thread, which blocks while the client sends the request or reads the response. If
 * too many threads are in the same phase, the oldest is interrupted, which closes its connection, so stalled clients
 * cannot block others. Thread-safe: one lock guards the queues.
 */
final class HttpRequestExecutor implements Executor {
    private static final int MAX_PER_PHASE = 64;

    private final ThreadFactory threads;

    /** Threads whose request has not been fully received. */
    private final ArrayDeque<Thread> reading = new ArrayDeque<>();

    private final ArrayDeque<Thread> responding = new ArrayDeque<>();

    /**
     * @param threads must create threads on which an interrupt closes the socket they are blocked on, as all of
     *     the JDK's do
     */
    HttpRequestExecutor(ThreadFactory threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable exchange) {
        Thread thread = threads.newThread(() -> {
            try {
                exchange.run();
            } finally {
                leave(Thread.currentThread());
            }
        });
        enter(thread, reading);
        thread.start();
    }

    /** Called when the request of the current thread's exchange has been received. */
    void requestReceived() {
        Thread self = Thread.currentThread();
        leave(self);
        enter(self, responding);
    }

    private synchronized void enter(Thread thread, ArrayDeque<Thread> queue) {
        if (queue.size() >= MAX_PER_PHASE) {
            queue.remove().interrupt();
        }
        queue.add(thread);
    }

    private synchronized void leave(Thread thread) {
        if (!reading.remove(thread)) {
            responding.remove(thread);
        }
    }

    /** Aborts all exchanges. */
    synchronized void close() {
        reading.forEach(Thread::interrupt);
        responding.forEach(Thread::interrupt);
    }
}
