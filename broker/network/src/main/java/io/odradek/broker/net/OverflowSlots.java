package io.odradek.broker.net;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;

/**
 * Slots for connections above {@code max.connections}, so that clients who exhaust that limit cannot lock out brokers
 * or the administrator who could raise it. Thread-safe: one lock guards the queues.
 *
 * <p>Each {@link ClientKind} has its own slots; when they are full, the oldest connection of that kind is evicted. So
 * unidentified connections never displace an administrator or a broker.
 */
final class OverflowSlots {
    /** The kind of client, as identified by its requests. */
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

    /** Gives {@code connection} a slot of the given kind, evicting the oldest connection if necessary. */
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

    /** Returns false if {@code connection} was already evicted. */
    boolean release(OverflowConnection connection, ClientKind kind) {
        synchronized (connections) {
            return of(kind).remove(connection);
        }
    }
}
