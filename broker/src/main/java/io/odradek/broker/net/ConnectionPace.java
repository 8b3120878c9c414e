package io.odradek.broker.net;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How fast new connections are accepted (max.connection.creation.rate), over all listeners but the
 * brokers' own. After a quiet second those of a whole second may come at once. Thread-safe.
 */
final class ConnectionPace {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Rate broker = new Rate();
    private final Map<String, Rate> listeners = new HashMap<>();
    private String free = "";

    /**
     * For connections from now on.
     *
     * @param listener the one without a limit
     */
    synchronized void change(int perSecond, String listener) {
        broker.interval = SECOND / perSecond;
        free = listener;
    }

    /** A limit for one listener alone, which may be the inter-broker listener. */
    synchronized void limitListener(String listener, int perSecond) {
        listeners.computeIfAbsent(listener, _ -> new Rate()).interval = SECOND / perSecond;
    }

    /** One was accepted at {@code now}; for so long the next should wait. */
    synchronized long accepted(String listener, long now) {
        @Nullable Rate own = listeners.get(listener);
        return Math.max(listener.equals(free) ? 0 : broker.accepted(now), own == null ? 0 : own.accepted(now));
    }

    private static final class Rate {
        private long interval;
        private long paidUntil = System.nanoTime();

        long accepted(long now) {
            if (interval == 0) {
                return 0;
            }
            long earliest = now - SECOND;
            paidUntil = (paidUntil - earliest < 0 ? earliest : paidUntil) + interval;
            return Math.max(0, paidUntil - now);
        }
    }
}
