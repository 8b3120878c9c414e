package io.odradek.common.http;

import java.net.InetAddress;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Limits failed logins at all of a node's HTTP ports together, with token buckets: one for each address, and one for each user at an address. There is none for
 * a user as such or for all clients, so one address cannot lock out another. An attempt counts from its start, so
 * parallel attempts gain nothing. Thread-safe: synchronized.
 */
public final class LoginThrottle {
    public static final Limit PER_USER = new Limit(10, 3_000_000_000L);
    public static final Limit PER_ADDRESS = new Limit(100, 500_000_000L);

    private static final int MAX_BUCKETS = 20_000;

    /** A client can usually choose any IPv6 address in a /64. */
    private static final int NETWORK_BYTES = 8;

    /** @param intervalNanos the time in which one more failure is allowed */
    public record Limit(int burst, long intervalNanos) {}

    private record UserAtAddress(String network, int userHash) {}

    private final Buckets<String> addresses = new Buckets<>(PER_ADDRESS);
    private final Buckets<UserAtAddress> users = new Buckets<>(PER_USER);
    private final LongSupplier nanoClock;

    public LoginThrottle(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Whether even the user's cached password must be refused. Otherwise a guess could be tested against the cache
     * without any limit.
     *
     * @param user empty for a token or a certificate, which cannot be guessed
     */
    public synchronized boolean isBlocked(InetAddress address, String user) {
        return !user.isEmpty() && users.isEmpty(key(address, user));
    }

    /** Counts an attempt as failed, until {@link #refund}. Returns false if its credentials must not be checked. */
    public synchronized boolean tryAttempt(InetAddress address, String user) {
        if (isBlocked(address, user)) {
            return false;
        }
        // Also counted if the address is at its limit, because the client learns that this password is not cached.
        if (!user.isEmpty()) {
            users.take(key(address, user), 1);
        }
        if (addresses.isEmpty(network(address))) {
            return false;
        }
        addresses.take(network(address), 1);
        return true;
    }

    public synchronized void refund(InetAddress address, String user) {
        addresses.take(network(address), -1);
        if (!user.isEmpty()) {
            users.take(key(address, user), -1);
        }
    }

    private static UserAtAddress key(InetAddress address, String user) {
        return new UserAtAddress(network(address), user.hashCode());
    }

    private static String network(InetAddress address) {
        byte[] bytes = address.getAddress();
        return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, NETWORK_BYTES));
    }

    /** A bucket is the time at which it will be full again. */
    private final class Buckets<K> {
        private final Limit limit;

        /** Evicts the least recently used. Caffeine prefers frequent keys, and would forget a guesser that is new. */
        private final SequencedMap<K, Long> fullAtNanos = new LinkedHashMap<>(16, 0.75f, true);

        Buckets(Limit limit) {
            this.limit = limit;
        }

        boolean isEmpty(K key) {
            return debtNanos(key) > (limit.burst - 1) * limit.intervalNanos;
        }

        void take(K key, int tokens) {
            fullAtNanos.put(key, nanoClock.getAsLong() + debtNanos(key) + tokens * limit.intervalNanos);
            if (fullAtNanos.size() > MAX_BUCKETS) {
                fullAtNanos.pollFirstEntry();
            }
        }

        private long debtNanos(K key) {
            Long fullAt = fullAtNanos.get(key);
            return fullAt == null ? 0 : Math.max(0, fullAt - nanoClock.getAsLong());
        }
    }
}
