package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.message.StreamsGroupHeartbeatRequest.TaskOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The changelog offsets that a member reports for its tasks, which show when a warm-up has caught up. In memory only:
 * members report them again to a new coordinator.
 */
final class TaskRestoreProgress {
    /** The lowest lag that a warm-up has reached, and when. */
    private record LowestLag(long lag, long sinceMs) {}

    /** The offset of a warm-up with unknown lag when it last advanced at the speed of a restoration. */
    private record Position(long offset, long sinceMs) {}

    /** How often a member reports while the lag of a warm-up is unknown. */
    static final int PROBE_INTERVAL_MS = 1_000;

    private static final int IDLE_MS = 5 * PROBE_INTERVAL_MS;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Map<Task, LowestLag> warmups = new HashMap<>();
    private final Map<Task, Position> positions = new HashMap<>();
    private final Set<Task> stalled = new HashSet<>();
    private SortedMap<Task, Long> offsets = new TreeMap<>();
    private SortedMap<Task, Long> ends = new TreeMap<>();
    private boolean reportsOffsets;

    /** Either is null if it has not changed. */
    void update(@Nullable List<TaskOffset> newOffsets, @Nullable List<TaskOffset> newEnds) {
        if (newOffsets != null) {
            offsets = byTask(newOffsets);
            reportsOffsets = true;
        }
        if (newEnds != null) {
            ends = byTask(newEnds);
        }
    }

    private static SortedMap<Task, Long> byTask(List<TaskOffset> reported) {
        SortedMap<Task, Long> offsets = new TreeMap<>();
        reported.stream()
                .limit(TaskLayout.TASKS_MAX)
                .forEach(it -> offsets.put(new Task(it.subtopologyId(), it.partition()), it.offset()));
        return offsets;
    }

    /**
     * Marks a warm-up as stalled if its lag has not fallen for {@code stallTimeoutMs}; it is then no longer awaited.
     */
    void detectStalls(TaskAssignment target, long nowMs, long stallTimeoutMs, long recoveryLag) {
        Set<Task> warming = target.in(TaskRole.WARMUP).collect(Collectors.toSet());
        warmups.keySet().retainAll(warming);
        positions.keySet().retainAll(warming);
        stalled.clear();
        for (Task task : warming) {
            if (hasStoppedRestoring(task, nowMs, recoveryLag)) {
                stalled.add(task);
            }
            LowestLag lowest = warmups.get(task);
            if (lowest == null || lag(task) < lowest.lag()) {
                warmups.put(task, new LowestLag(lag(task), nowMs));
            } else if (nowMs - lowest.sinceMs() >= stallTimeoutMs) {
                stalled.add(task);
            }
        }
    }

    /**
     * Kafka Streams learns a changelog's end offset from the records that it restores. It reports none for a task with a
     * changelog that is empty or was restored before, so there only the task's own offset shows when it has caught up.
     */
    private boolean hasStoppedRestoring(Task task, long nowMs, long recoveryLag) {
        if (lag(task) != UNKNOWN || !(offsets.containsKey(task) || ends.containsKey(task))) {
            positions.remove(task);
            return false;
        }
        Position last = positions.get(task);
        if (last == null || offset(task) - last.offset() > recoveryLag) {
            positions.put(task, new Position(offset(task), nowMs));
            return false;
        }
        return nowMs - last.sinceMs() >= IDLE_MS;
    }

    boolean hasWarmupWithUnknownLag(TaskAssignment target) {
        return target.in(TaskRole.WARMUP).anyMatch(task -> lag(task) == UNKNOWN);
    }

    boolean isWarm(Task task, long recoveryLag) {
        return lag(task) <= recoveryLag || stalled.contains(task);
    }

    private long lag(Task task) {

        long end = ends.getOrDefault(task, UNKNOWN);
        return end == UNKNOWN || end < 0 ? UNKNOWN : end - offset(task);
    }

    private long offset(Task task) {
        return Math.max(offsets.getOrDefault(task, 0L), 0);
    }

    /** Whether the member reports offsets. Older clients never do, so their warm-ups would never be seen to finish. */
    boolean reportsOffsets() {
        return reportsOffsets;
    }

    SortedMap<Task, Long> offsets() {
        return offsets;
    }

    SortedMap<Task, Long> ends() {
        return ends;
    }
}
