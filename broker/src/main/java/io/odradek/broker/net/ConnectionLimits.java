package io.odradek.broker.net;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts connections against max.connections and max.connections.per.ip; those above are {@link
 * Guest}s. Thread-safe.
 */
final class ConnectionLimits {
    private final Map<InetAddress, Integer> perAddress = new ConcurrentHashMap<>();
    private Map<InetAddress, Integer> exceptions = Map.of();
    private final Map<String, Integer> perListener = new HashMap<>();
    private final Map<String, Integer> listenerLimits = new HashMap<>();
    private int most;
    private int mostPerAddress;
    private int total;

    ConnectionLimits(int most, int mostPerAddress) {
        this.most = most;
        this.mostPerAddress = mostPerAddress;
    }

    /** For connections from now on. */
    synchronized void change(int newMost, int newMostPerAddress) {
        most = newMost;
        mostPerAddress = newMostPerAddress;
    }

    /** Addresses with a limit of their own, from now on. */
    synchronized void except(Map<InetAddress, Integer> limits) {
        exceptions = Map.copyOf(limits);
    }

    synchronized void limitListener(String listener, int limit) {
        listenerLimits.put(listener, limit);
    }

    /** Which limit one more connection from {@code address} would break; empty: it is counted. */
    synchronized String tryOpen(InetAddress address, String listener) {
        int same = perAddress.getOrDefault(address, 0);
        if (total >= most) {
            return "max.connections=" + most + " are open already";
        }
        int ofListener = listenerLimits.getOrDefault(listener, Integer.MAX_VALUE);
        if (perListener.getOrDefault(listener, 0) >= ofListener) {
            return "max.connections=" + ofListener + " of its listener are open already";
        }
        @Nullable Integer own = exceptions.get(address);
        if (same >= (own == null ? mostPerAddress : own)) {
            return (own == null
                            ? "max.connections.per.ip=" + mostPerAddress
                            : "max.connections.per.ip.overrides=" + address.getHostAddress() + ":" + own)
                    + " are open from its address already";
        }
        total++;
        perListener.merge(listener, 1, Integer::sum);
        perAddress.put(address, same + 1);
        return "";
    }

    synchronized void closed(InetAddress address, String listener) {
        total--;
        perListener.merge(listener, -1, Integer::sum);
        perAddress.computeIfPresent(address, (_, n) -> n == 1 ? null : n - 1);
    }

    synchronized int open() {
        return total;
    }
}
