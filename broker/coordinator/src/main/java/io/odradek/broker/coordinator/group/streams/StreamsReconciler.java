package io.odradek.broker.coordinator.group.streams;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes a member's next step towards its target assignment, as in KIP-848: it first revokes tasks, and only then
 * gets the target epoch and the tasks that other members have released. A task that only changes its role stays with
 * the member throughout, so that its state is not closed.
 */
final class StreamsReconciler {
    private StreamsReconciler() {}

    /**
     * @param owned the tasks that the member reports; null if it reports none
     * @param free whether the other members have released a task for that role
     */
    static StreamsCurrentAssignment next(
            StreamsCurrentAssignment current,
            TaskAssignment target,
            int targetEpoch,
            @Nullable TaskAssignment owned,
            BiPredicate<Task, TaskRole> free) {
        if (current.isReconciledTo(targetEpoch) || mayOwnAny(owned, current.revoking())) {
            return current;
        }
        SortedMap<Task, TaskRole> kept = new TreeMap<>();
        SortedMap<Task, TaskRole> revoked = new TreeMap<>();
        current.assigned().roles().forEach((task, role) -> {
            TaskRole wanted = target.roles().get(task);
            if (wanted == null || (role == TaskRole.ACTIVE && wanted != TaskRole.ACTIVE)) {
                revoked.put(task, role);
            }
            if (wanted != null) {
                kept.put(task, wanted == TaskRole.ACTIVE ? role : wanted);
            }
        });
        TaskAssignment revoking = new TaskAssignment(revoked);
        if (mayOwnAny(owned, revoking)) {
            Map<Task, Integer> since = since(current, current.assigned(), current.epoch());
            return new StreamsCurrentAssignment(
                    current.epoch(), current.previousEpoch(), new TaskAssignment(kept), revoking, false, since);
        }
        target.roles().forEach((task, role) -> {
            if (kept.get(task) != role && free.test(task, role)) {
                kept.put(task, role);
            }
        });
        TaskAssignment assigned = new TaskAssignment(kept);
        int previous = targetEpoch == current.epoch() ? current.previousEpoch() : current.epoch();
        return new StreamsCurrentAssignment(
                targetEpoch,
                previous,
                assigned,
                TaskAssignment.NONE,
                !assigned.equals(target),
                since(current, assigned, targetEpoch));
    }

    private static boolean mayOwnAny(@Nullable TaskAssignment owned, TaskAssignment some) {
        return some.roles().entrySet().stream()
                .anyMatch(it -> owned == null || owned.covers(it.getKey(), it.getValue()));
    }

    private static Map<Task, Integer> since(StreamsCurrentAssignment current, TaskAssignment assigned, int epoch) {
        return assigned.in(TaskRole.ACTIVE)
                .collect(Collectors.toUnmodifiableMap(
                        task -> task,
                        task -> current.assigned().runs(task)
                                ? current.assignmentEpochs().getOrDefault(task, epoch)
                                : epoch));
    }
}
