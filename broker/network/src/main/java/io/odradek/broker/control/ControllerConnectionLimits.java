package io.odradek.broker.control;

import io.odradek.broker.net.RateLimitedLogger;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * The connection limits of the controller listener. A connection above one of them is closed. Thread-safe.
 *
 * <p>The broker's listeners follow different rules, and so count separately: they keep overflow slots above
 * {@code max.connections} and at a per-IP limit of 0, and they delay connections above the creation rate.
 */
public final class ControllerConnectionLimits {
    private static final RateLimitedLogger LOG =
            new RateLimitedLogger(LoggerFactory.getLogger(ControllerConnectionLimits.class));

    private final int totalMax;
    private final int perAddressMax;
    private final Map<InetAddress, Integer> overrides;
    private final int perSecondMax;
    private final Map<InetAddress, Integer> open = new HashMap<>();
    private int total;
    private long secondStartNanos = System.nanoTime();
    private int inThisSecond;

    /** {@link Integer#MAX_VALUE} is no limit. */
    public ControllerConnectionLimits(
            int totalMax, int perAddressMax, Map<InetAddress, Integer> overrides, int perSecondMax) {
        this.totalMax = totalMax;
        this.perAddressMax = perAddressMax;
        this.overrides = Map.copyOf(overrides);
        this.perSecondMax = perSecondMax;
    }

    /** Counts a new connection, unless it exceeds a limit. */
    synchronized boolean tryAdd(InetAddress address) {
        long now = System.nanoTime();
        if (now - secondStartNanos >= TimeUnit.SECONDS.toNanos(1)) {
            secondStartNanos = now;
            inThisSecond = 0;
        }
        if (open.getOrDefault(address, 0) >= overrides.getOrDefault(address, perAddressMax)) {
            return reject(address, "max.connections.per.ip" + (overrides.containsKey(address) ? ".overrides" : ""));
        }
        if (total >= totalMax) {
            return reject(address, "max.connections");
        }
        if (inThisSecond >= perSecondMax) {
            return reject(address, "max.connection.creation.rate");
        }
        inThisSecond++;
        total++;
        open.merge(address, 1, Integer::sum);
        return true;
    }

    synchronized void remove(InetAddress address) {
        total--;
        open.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
    }

    private static boolean reject(InetAddress address, String key) {
        LOG.log(
                "Rejected a connection from {} at the controller listener: {} is reached.",
                address.getHostAddress(),
                key);
        return false;
    }
}
