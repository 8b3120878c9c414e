package io.odradek.broker.coordinator.runtime;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The topics for which each producer has recently committed transactions. A mirror learns from it which topics must be cut
 * together. It is rebuilt from the coordinator's log. Times are epoch milliseconds. Confined to its coordinator.
 */
public final class TransactionTopics {
    public static final long HORIZON_MS = 3_600_000;
    private static final int PRODUCERS_MAX = 10_000;

    /** In the order of their last commits. */
    private final LinkedHashMap<Long, Map<String, Long>> byProducer = new LinkedHashMap<>();

    private long completeSinceMs;

    /**
     * @param completeMs no commit of that many milliseconds is missing
     * @param agesMs by producer id and topic
     */
    public record History(long completeMs, Map<Long, Map<String, Long>> agesMs) {}

    /** @param topics not empty */
    public void onCommit(long producerId, Collection<String> topics, long timeMs) {
        Map<String, Long> times = byProducer.computeIfAbsent(producerId, _ -> HashMap.newHashMap(2));
        topics.forEach(topic -> times.merge(topic, timeMs, Math::max));
        times.values().removeIf(last -> last < timeMs - HORIZON_MS);
        byProducer.putLast(producerId, times);
        while (byProducer.size() > PRODUCERS_MAX
                || lastMs(byProducer.firstEntry().getValue()) < timeMs - HORIZON_MS) {
            onMissingUntil(lastMs(byProducer.pollFirstEntry().getValue()));
        }
    }

    private static long lastMs(Map<String, Long> times) {
        long last = Long.MIN_VALUE;
        for (long time : times.values()) {
            last = Math.max(last, time);
        }
        return last;
    }

    /** Commits up to that time may be unknown. */
    public void onMissingUntil(long timeMs) {
        completeSinceMs = Math.max(completeSinceMs, timeMs);
    }

    public History history(long windowMs, long nowMs) {
        Map<Long, Map<String, Long>> ages = new TreeMap<>();
        byProducer.forEach((producerId, times) -> times.forEach((topic, timeMs) -> {
            if (nowMs - timeMs <= windowMs) {
                ages.computeIfAbsent(producerId, _ -> new TreeMap<>()).put(topic, Math.max(0, nowMs - timeMs));
            }
        }));
        return new History(Math.clamp(nowMs - completeSinceMs, 0, Math.min(windowMs, HORIZON_MS)), ages);
    }
}
