package io.odradek.broker.http;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * Gives each HTTP exchange a thread of its own, where it waits for what its client has yet to send
 * or take. When too many wait for the same, the first of them gives way: the interrupt closes its
 * connection. So nobody is held up by others who stop half-way. Thread-safe: one lock guards the
 * queues.
 */
final class HttpRequestExecutor implements Executor {
    private static final int MAX_PER_PHASE = 64;

    private final ThreadFactory threads;

    /** Those whose request is not all there. */
    private final ArrayDeque<Thread> reading = new ArrayDeque<>();

    private final ArrayDeque<Thread> responding = new ArrayDeque<>();

    /**
     * @param threads whose interruption closes the socket they wait for, as any of Java's does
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

    /** The request of this thread's exchange is all there. */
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

    /** Ends every exchange. */
    synchronized void close() {
        reading.forEach(Thread::interrupt);
        responding.forEach(Thread::interrupt);
    }
}
