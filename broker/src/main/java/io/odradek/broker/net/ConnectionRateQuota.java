package io.odradek.broker.net;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How fast new connections are accepted (max.connection.creation.rate), over all listeners but the
 * brokers' own. After a quiet second those of a whole second may come at once. Thread-safe.
 */
final class ConnectionRateQuota {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Rate broker = new Rate();
    private final Map<String, Rate> listeners = new HashMap<>();
    private String exemptListener = "";

    /**
     * For connections from now on.
     *
     * @param listener the one without a limit
     */
    synchronized void update(int perSecond, String listener) {
        broker.interval = SECOND / perSecond;
        exemptListener = listener;
    }

    /** A limit for one listener alone, which may be the inter-broker listener. */
    synchronized void limitListener(String listener, int perSecond) {
        listeners.computeIfAbsent(listener, _ -> new Rate()).interval = SECOND / perSecond;
    }

    /** One was accepted at {@code now}; for so long the next should wait. */
    synchronized long accepted(String listener, long now) {
        @Nullable Rate listenerRate = listeners.get(listener);
        return Math.max(listener.equals(exemptListener) ? 0 : broker.accepted(now), listenerRate == null ? 0 : listenerRate.accepted(now));
    }

    private static final class Rate {
        private long interval;
        private long nextFreeNanos = System.nanoTime();

        long accepted(long now) {
            if (interval == 0) {
                return 0;
            }
            long earliest = now - SECOND;
            nextFreeNanos = (nextFreeNanos - earliest < 0 ? earliest : nextFreeNanos) + interval;
            return Math.max(0, nextFreeNanos - now);
        }
    }
}
