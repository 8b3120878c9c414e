package io.odradek.controller.image.quota;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What clients have taken of their quotas. Thread-safe. */
public final class Accounts {
    /** Above it, accounts of those are forgotten who have taken nothing lately. */
    private static final int KEPT_MAX = 10_000;

    private final int windows;
    private final long windowNanos;
    private final Map<Owner, Account> all = new ConcurrentHashMap<>();

    private record Owner(Quota quota, Limits.Holder holder) {}

    /**
     * @param windows over which rates are measured
     * @param windowNanos length of one
     */
    public Accounts(int windows, long windowNanos) {
        this.windows = windows;
        this.windowNanos = windowNanos;
    }

    /** What may be taken at once by who took nothing lately. */
    public long atOnce(Limits.Limit limit) {
        return (long) (limit.perSecond() * Math.max(1, windows - 1) * windowNanos / 1e9);
    }

    /** Takes {@code amount}, and returns how long to wait for the next, in nanoseconds. */
    public long take(Quota quota, Limits.Limit limit, double amount, long nowNanos) {
        if (all.size() >= KEPT_MAX) {
            all.values().removeIf(account -> account.isNew(nowNanos));
        }
        Owner owner = new Owner(quota, limit.holder());
        @Nullable Account account = all.get(owner);
        if (account == null) {
            account = all.size() < KEPT_MAX
                    ? all.computeIfAbsent(owner, _ -> begun(quota, nowNanos))
                    : begun(quota, nowNanos);
        }
        return account.take(amount, limit.perSecond(), nowNanos);
    }

    private Account begun(Quota quota, long nowNanos) {
        return switch (quota) {
            case PRODUCED, CONSUMED, WORK -> new Windows(windows, windowNanos, nowNanos);
            case MUTATIONS, CONNECTIONS -> new TokenBucket(windows * windowNanos, nowNanos);
        };
    }
}
