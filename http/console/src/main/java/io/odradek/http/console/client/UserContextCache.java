package io.odradek.http.console.client;

import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.server.HttpError;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * Opens a console user's Kafka clients at the first request, and closes them when that user has been idle. Its sweeper
 * thread exits with the last open context. Caffeine would evict, and so close, a context that is in use. Thread-safe: synchronized.
 */
public final class UserContextCache implements AutoCloseable {
    /** Also the limit on concurrent requests, so there is always an idle context to evict. */
    public static final int MAX_OPEN = 6;

    /** A reference-counted handle that keeps a context open until every holder has closed it. */
    public final class Lease implements AutoCloseable {
        private final UserContext context;
        private int refCount;
        private long usedNanos;

        private Lease(UserContext context) {
            this.context = context;
        }

        public UserContext context() {
            return context;
        }

        @Override
        public void close() {
            synchronized (UserContextCache.this) {
                refCount--;
                usedNanos = System.nanoTime();
            }
        }
    }

    private final Duration idleTimeout;
    private final Semaphore sampling = new Semaphore(1, true);
    private final Map<Map<String, String>, Lease> open = new HashMap<>();
    private boolean sweeping;
    private boolean closed;

    public UserContextCache(Duration idleTimeout) {
        this.idleTimeout = idleTimeout;
    }

    public synchronized Lease lease(Map<String, String> client) {
        if (closed) {
            throw new HttpError(503, "This node is shutting down: use another node's console.");
        }
        if (!open.containsKey(client) && open.size() >= MAX_OPEN) {
            evict(open.values().stream()
                    .filter(l -> l.refCount == 0)
                    .min(Comparator.comparingLong(l -> l.usedNanos))
                    .orElseThrow(ConsoleErrors::busy));
        }
        Lease lease = open.computeIfAbsent(client, _ -> new Lease(new UserContext(client, sampling)));
        lease.refCount++;
        if (!sweeping) {
            sweeping = true;
            Thread.ofVirtual().name("console-sweep").start(this::sweep);
        }
        return lease;
    }

    private synchronized void sweep() {
        try {
            while (!open.isEmpty()) {
                wait(idleTimeout.toMillis() / 4 + 1);
                open.values().stream()
                        .filter(l -> l.refCount == 0 && System.nanoTime() - l.usedNanos >= idleTimeout.toNanos())
                        .toList()
                        .forEach(this::evict);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            sweeping = false;
        }
    }

    private void evict(Lease lease) {
        open.values().remove(lease);
        lease.context.close();
    }

    @Override
    public synchronized void close() {
        closed = true;
        List.copyOf(open.values()).forEach(this::evict);
        notifyAll();
    }
}
