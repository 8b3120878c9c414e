package io.odradek.controller.image.quota;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks quota usage and computes throttle times, with one tracker per quota type and client entity. While those have used up their
 * memory, further entities share a fixed number of trackers, which may throttle them early but never late. Thread-safe.
 */
public final class QuotaTrackers {
    private static final int HEAP_DIVISOR = 32;

    /** Without its samples and names. */
    private static final int TRACKER_BYTES = 224;

    /** For each quota type and configured rate. */
    private static final int SHARED_TRACKERS = 1_024;

    private final int windows;
    private final long windowNanos;
    private final long bytesMax;
    private final Map<TrackerKey, QuotaTracker> trackers = new ConcurrentHashMap<>();
    private final Map<SharedKey, QuotaTracker> shared = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong sweptPeriod = new AtomicLong(Long.MIN_VALUE);

    private record TrackerKey(QuotaType quota, ClientQuotaLimits.ClientEntity entity) {}

    private record SharedKey(QuotaType quota, double perSecond, int slot) {}

    /**
     * @param windows the number of sample windows
     * @param windowNanos the length of each
     */
    public QuotaTrackers(int windows, long windowNanos) {
        this(windows, windowNanos, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    QuotaTrackers(int windows, long windowNanos, long bytesMax) {
        this.windows = windows;
        this.windowNanos = windowNanos;
        this.bytesMax = bytesMax;
    }

    /** The amount that an idle client can use in one burst. */
    public long burstSize(ClientQuotaLimits.QuotaLimit quotaLimit) {
        return (long) (quotaLimit.perSecond() * Math.max(1, windows - 1) * windowNanos / 1e9);
    }

    /** Records {@code amount} and returns the throttle time in nanoseconds. */
    public long record(QuotaType quota, ClientQuotaLimits.QuotaLimit quotaLimit, double amount, long nowNanos) {
        TrackerKey key = new TrackerKey(quota, quotaLimit.sharedBy());
        @Nullable QuotaTracker known = trackers.get(key);
        QuotaTracker tracker = known == null ? assign(key, quotaLimit.perSecond(), nowNanos) : known;
        return tracker.record(amount, quotaLimit.perSecond(), nowNanos);
    }

    private QuotaTracker assign(TrackerKey key, double perSecond, long nowNanos) {
        evictIdle(nowNanos);
        if (bytes.get() + sizeOf(key) > bytesMax) {
            var slot = new SharedKey(key.quota, perSecond, Math.floorMod(key.entity.hashCode(), SHARED_TRACKERS));
            return shared.computeIfAbsent(slot, _ -> newTracker(key.quota, nowNanos));
        }
        return trackers.computeIfAbsent(key, _ -> {
            bytes.addAndGet(sizeOf(key));
            return newTracker(key.quota, nowNanos);
        });
    }

    /** Visits all trackers, so it runs at most once in the time that they take to become idle. */
    private void evictIdle(long nowNanos) {
        long period = Math.floorDiv(nowNanos, windowNanos) / windows;
        if (sweptPeriod.getAndAccumulate(period, Math::max) >= period) {
            return;
        }
        shared.values().removeIf(tracker -> tracker.isIdle(nowNanos));
        trackers.forEach((key, tracker) -> {
            if (tracker.isIdle(nowNanos) && trackers.remove(key, tracker)) {
                bytes.addAndGet(-sizeOf(key));
            }
        });
    }

    private long sizeOf(TrackerKey key) {
        long characters = Objects.toString(key.entity.user(), "").length()
                + (long) Objects.toString(key.entity.client(), "").length();
        return TRACKER_BYTES + (long) Double.BYTES * windows + Character.BYTES * characters;
    }

    private QuotaTracker newTracker(QuotaType quota, long nowNanos) {
        return switch (quota) {
            case PRODUCED, CONSUMED, WORK -> new SampledRate(windows, windowNanos, nowNanos);
            case MUTATIONS, CONNECTIONS -> new TokenBucket(windows * windowNanos, nowNanos);
        };
    }
}
