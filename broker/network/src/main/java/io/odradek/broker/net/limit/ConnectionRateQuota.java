package io.odradek.broker.net.limit;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Enforces {@code max.connection.creation.rate}, broker-wide (except for the inter-broker listener) and per listener.
 * After an idle second, a burst of one second's quota is allowed. Thread-safe.
 */
public final class ConnectionRateQuota {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Rate broker = new Rate();
    private final Map<String, Rate> listeners = new HashMap<>();
    private String exemptListener = "";

    /**
     * Sets the broker-wide rate.
     *
     * @param listener the listener that is exempt from it
     */
    public synchronized void update(int perSecond, String listener) {
        broker.interval = SECOND / perSecond;
        exemptListener = listener;
    }

    /** Sets the rate of one listener, which may be the inter-broker listener. */
    public synchronized void limitListener(String listener, int perSecond) {
        listeners.computeIfAbsent(listener, _ -> new Rate()).interval = SECOND / perSecond;
    }

    /** Records a connection accepted at {@code now} and returns the nanoseconds to wait before accepting the next. */
    public synchronized long accepted(String listener, long now) {
        @Nullable Rate listenerRate = listeners.get(listener);
        return Math.max(
                listener.equals(exemptListener) ? 0 : broker.accepted(now),
                listenerRate == null ? 0 : listenerRate.accepted(now));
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
