package io.odradek.tools.web.client;

import io.odradek.tools.web.http.Refusal;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * Opens a user's clients at the first request and closes them when that user has stopped looking. With the last one its own
 * thread ends. Thread-safe by its monitor.
 */
public final class Visits implements AutoCloseable {
    /** Also the number of requests at once: so there is always an idle visit to make room. */
    public static final int AT_ONCE = 6;

    /** Keeps a visit open until it is closed as often as it was handed out. */
    public final class Lease implements AutoCloseable {
        private final Visit visit;
        private int holders;
        private long usedNanos;

        private Lease(Visit visit) {
            this.visit = visit;
        }

        public Visit visit() {
            return visit;
        }

        @Override
        public void close() {
            synchronized (Visits.this) {
                holders--;
                usedNanos = System.nanoTime();
            }
        }
    }

    private final Duration idle;
    private final Semaphore sampling = new Semaphore(1, true);
    private final Map<Map<String, String>, Lease> open = new HashMap<>();
    private boolean sweeping;
    private boolean closed;

    public Visits(Duration idle) {
        this.idle = idle;
    }

    public synchronized Lease lease(Map<String, String> client) {
        if (closed) {
            throw new Refusal(503, "This node is stopping: use another node's console.");
        }
        if (!open.containsKey(client) && open.size() >= AT_ONCE) {
            end(open.values().stream()
                    .filter(l -> l.holders == 0)
                    .min(Comparator.comparingLong(l -> l.usedNanos))
                    .orElseThrow(Refusal::busy));
        }
        Lease lease = open.computeIfAbsent(client, _ -> new Lease(new Visit(client, sampling)));
        lease.holders++;
        if (!sweeping) {
            sweeping = true;
            Thread.ofVirtual().name("console-sweep").start(this::sweep);
        }
        return lease;
    }

    private synchronized void sweep() {
        try {
            while (!open.isEmpty()) {
                wait(idle.toMillis() / 4 + 1);
                open.values().stream()
                        .filter(l -> l.holders == 0 && System.nanoTime() - l.usedNanos >= idle.toNanos())
                        .toList()
                        .forEach(this::end);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            sweeping = false;
        }
    }

    private void end(Lease lease) {
        open.values().remove(lease);
        lease.visit.close();
    }

    @Override
    public synchronized void close() {
        closed = true;
        List.copyOf(open.values()).forEach(this::end);
        notifyAll();
    }
}
