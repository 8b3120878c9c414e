package io.odradek.sim.tier;

import io.odradek.controller.image.ClusterImage;
import io.odradek.log.remote.RemoteKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the PUTs that took effect more than {@code remote.log.delete.grace.ms} after their keys had become garbage. Only
 * these may be left in the bucket, because no sweep or purge has to wait for them.
 */
final class LateWrites {
    /** When each generation and leader epoch of a remote log first appeared. */
    private record Timeline(NavigableMap<Long, Long> generations, NavigableMap<Long, Long> leaderEpochs) {}

    private final long graceMs;
    private final Map<String, Timeline> timelines = new HashMap<>();
    private final Map<String, Long> purgeStartMs = new HashMap<>();
    private final Set<String> tooLate = new HashSet<>();
    private long offset = -1;

    /** @param graceMs the shortest true time that a broker's clock can show as the grace time */
    LateWrites(long graceMs) {
        this.graceMs = graceMs;
    }

    void onMetadata(ClusterImage image, long nowMs) {
        if (image.offset() <= offset) {
            return;
        }
        offset = image.offset();
        image.tiering().purgeTasks().keySet().forEach(directory -> purgeStartMs.putIfAbsent(directory, nowMs));
        image.tiering()
                .heads()
                .forEach((topicId, heads) -> heads.forEach((index, head) -> {
                    Timeline timeline = timelines.computeIfAbsent(
                            head.directory(), _ -> new Timeline(new TreeMap<>(), new TreeMap<>()));
                    timeline.generations.putIfAbsent(head.generation(), nowMs);
                    image.partition(topicId, index)
                            .ifPresent(partition ->
                                    timeline.leaderEpochs.putIfAbsent((long) partition.leaderEpoch(), nowMs));
                }));
    }

    void onStored(String name, long nowMs) {
        RemoteKey.parse(name)
                .filter(key -> garbageSinceMs(key) <= nowMs - graceMs)
                .ifPresent(_ -> tooLate.add(name));
    }

    private long garbageSinceMs(RemoteKey key) {
        long sinceMs = Long.MAX_VALUE;
        for (var purge : purgeStartMs.entrySet()) {
            if (key.directory().startsWith(purge.getKey())) {
                sinceMs = Math.min(sinceMs, purge.getValue());
            }
        }
        Timeline timeline = timelines.get(key.directory());
        // A purge takes everything, however long it has been garbage.
        if (timeline == null || sinceMs < Long.MAX_VALUE) {
            return sinceMs;
        }
        return Math.min(
                reachedMs(timeline.generations, key.generation()),
                reachedMs(timeline.leaderEpochs, key.leaderEpoch() + 1L));
    }

    private static long reachedMs(NavigableMap<Long, Long> times, long value) {
        var first = times.ceilingEntry(value);
        return first == null ? Long.MAX_VALUE : first.getValue();
    }

    boolean cameTooLate(String key) {
        return tooLate.contains(key);
    }
}
