package io.odradek.broker.coordinator.group.streams;

import java.util.Map;
import java.util.stream.Stream;

/**
 * What a member has now, on the way to its target.
 *
 * @param revoking what it has been told to give up, and has not said yet that it did
 * @param waits whether others still have some of its target
 * @param since the epoch in which it got each active task, assigned or revoking (KIP-1251)
 */
record Holding(
        int epoch,
        int previousEpoch,
        Assignment assigned,
        Assignment revoking,
        boolean waits,
        Map<Task, Integer> since) {
    static final int JOINING = 0;
    static final int LEAVING = -1;
    static final int AWAY = -2;
    static final Holding NOTHING = new Holding(JOINING, JOINING, Assignment.NONE, Assignment.NONE, false, Map.of());

    /** Of a static member that restarts: what it was to give up is free, the rest is kept for it. */
    Holding away() {
        return new Holding(AWAY, epoch, assigned, Assignment.NONE, waits, Map.of());
    }

    /** Of a member that joins again: it has no tasks and waits for its target. */
    Holding rejoined() {
        return epoch == AWAY
                ? NOTHING
                : new Holding(epoch, previousEpoch, Assignment.NONE, Assignment.NONE, true, Map.of());
    }

    boolean isSettledAt(int targetEpoch) {
        return epoch == targetEpoch && !waits && revoking.isEmpty();
    }

    boolean runs(Task task) {
        return assigned.runs(task) || revoking.runs(task);
    }

    Stream<Task> tasks() {
        return Stream.concat(assigned.tasks().stream(), revoking.tasks().stream());
    }

    /** Whether a member that owns these has nothing that is not its own. */
    boolean covers(Assignment owned) {
        return owned.roles().entrySet().stream()
                .allMatch(it ->
                        assigned.covers(it.getKey(), it.getValue()) || revoking.covers(it.getKey(), it.getValue()));
    }
}
