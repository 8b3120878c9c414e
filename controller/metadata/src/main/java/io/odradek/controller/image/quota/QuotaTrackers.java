package io.odradek.controller.image.quota;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Tracks quota usage and computes throttle times, with one tracker per quota type and client entity. Thread-safe. */
public final class QuotaTrackers {
    /** At this size, the trackers of idle clients are evicted. */
    private static final int MAX_TRACKERS = 10_000;

    private final int windows;
    private final long windowNanos;
    private final Map<TrackerKey, QuotaTracker> trackers = new ConcurrentHashMap<>();

    private record TrackerKey(QuotaType quota, ClientQuotaLimits.ClientEntity entity) {}

    /**
     * @param windows the number of sample windows
     * @param windowNanos the length of each
     */
    public QuotaTrackers(int windows, long windowNanos) {
        this.windows = windows;
        this.windowNanos = windowNanos;
    }

    /** The amount that an idle client can use in one burst. */
    public long burstSize(ClientQuotaLimits.QuotaLimit quotaLimit) {
        return (long) (quotaLimit.perSecond() * Math.max(1, windows - 1) * windowNanos / 1e9);
    }

    /** Records {@code amount} and returns the throttle time in nanoseconds. */
    public long record(QuotaType quota, ClientQuotaLimits.QuotaLimit quotaLimit, double amount, long nowNanos) {
        if (trackers.size() >= MAX_TRACKERS) {
            trackers.values().removeIf(account -> account.isIdle(nowNanos));
        }
        TrackerKey key = new TrackerKey(quota, quotaLimit.sharedBy());
        @Nullable QuotaTracker quotaTracker = trackers.get(key);
        if (quotaTracker == null) {
            quotaTracker = trackers.size() < MAX_TRACKERS
                    ? trackers.computeIfAbsent(key, _ -> newTracker(quota, nowNanos))
                    : newTracker(quota, nowNanos);
        }
        return quotaTracker.record(amount, quotaLimit.perSecond(), nowNanos);
    }

    private QuotaTracker newTracker(QuotaType quota, long nowNanos) {
        return switch (quota) {
            case PRODUCED, CONSUMED, WORK -> new SampledRate(windows, windowNanos, nowNanos);
            case MUTATIONS, CONNECTIONS -> new TokenBucket(windows * windowNanos, nowNanos);
        };
    }
}
