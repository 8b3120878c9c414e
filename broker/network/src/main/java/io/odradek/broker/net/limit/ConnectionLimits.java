package io.odradek.broker.net.limit;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts open connections and enforces their limits. The per-IP and per-listener limits are strict; a connection above
 * the broker's {@code max.connections} becomes an overflow connection. Thread-safe.
 */
public final class ConnectionLimits {
    /** For the JVM's own files, overflow connections, and the connections to other nodes. */
    private static final int RESERVED_FILES = 512;

    private final Map<InetAddress, Integer> perAddress = new HashMap<>();
    private Map<InetAddress, Integer> overrides = Map.of();
    private final Map<String, Integer> perListener = new HashMap<>();
    private final Map<String, Integer> listenerLimits = new HashMap<>();
    private int maxConnections;
    private int maxPerAddress;
    private int total;
    private long openFiles = Long.MAX_VALUE;

    public ConnectionLimits(int maxConnections, int maxPerAddress) {
        this.maxConnections = maxConnections;
        this.maxPerAddress = maxPerAddress;
    }

    /** Applies to new connections only. */
    public synchronized void update(int newMaxConnections, int newMaxPerAddress) {
        maxConnections = newMaxConnections;
        maxPerAddress = newMaxPerAddress;
    }

    /** Lowers {@code max.connections} so that the logs keep their half of this many file descriptors. */
    public synchronized void setOpenFiles(long limit) {
        openFiles = limit;
    }

    /** Sets the per-IP overrides, for new connections only. */
    public synchronized void setOverrides(Map<InetAddress, Integer> limits) {
        overrides = Map.copyOf(limits);
    }

    public synchronized void limitListener(String listener, int limit) {
        listenerLimits.put(listener, limit);
    }

    /**
     * Returns a description of the per-IP or per-listener limit that another connection would exceed. If the result is
     * empty, the connection is counted until {@link #closed}.
     */
    public synchronized String tryOpen(InetAddress address, String listener) {
        int listenerLimit = listenerLimits.getOrDefault(listener, Integer.MAX_VALUE);
        if (perListener.getOrDefault(listener, 0) >= listenerLimit) {
            return "max.connections=" + listenerLimit + " of this listener has been reached";
        }
        @Nullable Integer override = overrides.get(address);
        if (!rejectsEveryAddress()
                && perAddress.getOrDefault(address, 0) >= (override == null ? maxPerAddress : override)) {
            return (override == null
                            ? "max.connections.per.ip=" + maxPerAddress
                            : "max.connections.per.ip.overrides=" + address.getHostAddress() + ":" + override)
                    + " has been reached for this address";
        }
        perListener.merge(listener, 1, Integer::sum);
        perAddress.merge(address, 1, Integer::sum);
        return "";
    }

    public synchronized void closed(InetAddress address, String listener) {
        perListener.merge(listener, -1, Integer::sum);
        perAddress.computeIfPresent(address, (_, n) -> n == 1 ? null : n - 1);
    }

    /**
     * Returns a description of the broker's limit if it has been reached. If the result is empty, the caller holds a
     * slot until {@link #releaseSlot}.
     */
    public synchronized String tryTakeSlot() {
        if (total >= maxConnections) {
            return "max.connections=" + maxConnections + " has been reached";
        }
        if (total >= Math.max(openFiles / 2 - RESERVED_FILES, openFiles / 8)) {
            return "the %d connections that ulimit -n %d allows have been reached".formatted(total, openFiles);
        }
        if (rejectsEveryAddress()) {
            return "max.connections.per.ip=0 has been reached for this address";
        }
        total++;
        return "";
    }

    /**
     * Validation now rejects such a limit, but an earlier release may have stored it. It keeps that release's meaning,
     * so that brokers still replicate and an administrator can remove it.
     */
    private boolean rejectsEveryAddress() {
        return maxPerAddress == 0 && overrides.isEmpty();
    }

    public synchronized void releaseSlot() {
        total--;
    }
}
