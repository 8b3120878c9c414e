package io.odradek.broker.net;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;

/**
 * Connections above {@code max.connections}, so that clients who
 * fill it never shut out brokers or the administrator who could change it. Thread-safe: one
 * lock guards the queues.
 *
 * <p>Each {@link ClientKind} has its own places, and where they are full the one that has held its place
 * for longest gives way: no number of strangers costs an administrator or a broker the place it
 * has.
 */
final class OverflowSlots {
    /** What a connection's requests have shown of who it is. */
    enum ClientKind {
        UNIDENTIFIED(256),
        ADMINISTRATOR(64),
        BROKER(1024);

        private final int maxSlots;

        ClientKind(int maxSlots) {
            this.maxSlots = maxSlots;
        }
    }

    private final Map<ClientKind, ArrayDeque<OverflowConnection>> connections = new EnumMap<>(ClientKind.class);

    OverflowSlots() {
        for (ClientKind kind : ClientKind.values()) {
            connections.put(kind, new ArrayDeque<>());
        }
    }

    private ArrayDeque<OverflowConnection> of(ClientKind kind) {
        return java.util.Objects.requireNonNull(connections.get(kind));
    }

    /** Gives {@code connection} a place among {@code kind}, whatever that costs the oldest there. */
    void acquire(OverflowConnection connection, ClientKind kind) {
        OverflowConnection oldest = null;
        synchronized (connections) {
            ArrayDeque<OverflowConnection> queue = of(kind);
            if (queue.size() >= kind.maxSlots) {
                oldest = queue.poll();
            }
            queue.add(connection);
        }
        if (oldest != null) {
            oldest.evict();
        }
    }

    /** False when {@code connection} had to give way before. */
    boolean release(OverflowConnection connection, ClientKind kind) {
        synchronized (connections) {
            return of(kind).remove(connection);
        }
    }
}
