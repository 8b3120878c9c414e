package io.odradek.broker.net;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts connections. The limits of an address and of a listener have no exceptions; a connection above the broker's {@code
 * max.connections} becomes a {@link OverflowConnection}. Thread-safe.
 */
final class ConnectionLimits {
    private final Map<InetAddress, Integer> perAddress = new HashMap<>();
    private Map<InetAddress, Integer> overrides = Map.of();
    private final Map<String, Integer> perListener = new HashMap<>();
    private final Map<String, Integer> listenerLimits = new HashMap<>();
    private int maxConnections;
    private int maxPerAddress;
    private int total;

    ConnectionLimits(int maxConnections, int maxPerAddress) {
        this.maxConnections = maxConnections;
        this.maxPerAddress = maxPerAddress;
    }

    /** For connections from now on. */
    synchronized void update(int newMaxConnections, int newMaxPerAddress) {
        maxConnections = newMaxConnections;
        maxPerAddress = newMaxPerAddress;
    }

    /** Addresses with a limit of their own, from now on. */
    synchronized void setOverrides(Map<InetAddress, Integer> limits) {
        overrides = Map.copyOf(limits);
    }

    synchronized void limitListener(String listener, int limit) {
        listenerLimits.put(listener, limit);
    }

    /** The limit of the address or listener that one more connection would break; empty: it is counted until {@link #closed}. */
    synchronized String tryOpen(InetAddress address, String listener) {
        int listenerLimit = listenerLimits.getOrDefault(listener, Integer.MAX_VALUE);
        if (perListener.getOrDefault(listener, 0) >= listenerLimit) {
            return "max.connections=" + listenerLimit + " of its listener are open already";
        }
        @Nullable Integer override = overrides.get(address);
        if (!rejectsEveryAddress() && perAddress.getOrDefault(address, 0) >= (override == null ? maxPerAddress : override)) {
            return (override == null
                            ? "max.connections.per.ip=" + maxPerAddress
                            : "max.connections.per.ip.overrides=" + address.getHostAddress() + ":" + override)
                    + " are open from its address already";
        }
        perListener.merge(listener, 1, Integer::sum);
        perAddress.merge(address, 1, Integer::sum);
        return "";
    }

    synchronized void closed(InetAddress address, String listener) {
        perListener.merge(listener, -1, Integer::sum);
        perAddress.computeIfPresent(address, (_, n) -> n == 1 ? null : n - 1);
    }

    /** The broker's limit, if it is reached; empty: the caller has a slot until {@link #releaseSlot}. */
    synchronized String tryTakeSlot() {
        if (total >= maxConnections) {
            return "max.connections=" + maxConnections + " are open already";
        }
        if (rejectsEveryAddress()) {
            return "max.connections.per.ip=0 are open from its address already";
        }
        total++;
        return "";
    }

    /**
     * Such a limit is refused now, but an earlier release may have stored it. It keeps that release's meaning, so that brokers still
     * replicate and an administrator can remove it.
     */
    private boolean rejectsEveryAddress() {
        return maxPerAddress == 0 && overrides.isEmpty();
    }

    synchronized void releaseSlot() {
        total--;
    }
}
