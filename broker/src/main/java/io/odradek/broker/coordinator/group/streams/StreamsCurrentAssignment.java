package io.odradek.broker.coordinator.group.streams;

import java.util.Map;
import java.util.stream.Stream;

/**
 * What a member has now, on the way to its target.
 *
 * @param revoking what it has been told to give up, and has not said yet that it did
 * @param awaitsRelease whether others still have some of its target
 * @param assignmentEpochs the epoch in which it got each active task, assigned or revoking (KIP-1251)
 */
record StreamsCurrentAssignment(
        int epoch,
        int previousEpoch,
        TaskAssignment assigned,
        TaskAssignment revoking,
        boolean awaitsRelease,
        Map<Task, Integer> assignmentEpochs) {
    static final int JOIN_EPOCH = 0;
    static final int LEAVE_EPOCH = -1;
    static final int LEAVE_STATIC_EPOCH = -2;
    static final StreamsCurrentAssignment EMPTY = new StreamsCurrentAssignment(JOIN_EPOCH, JOIN_EPOCH, TaskAssignment.NONE, TaskAssignment.NONE, false, Map.of());

    /** Of a static member that restarts: what it was to give up is free, the rest is kept for it. */
    StreamsCurrentAssignment leaveTemporarily() {
        return new StreamsCurrentAssignment(LEAVE_STATIC_EPOCH, epoch, assigned, TaskAssignment.NONE, awaitsRelease, Map.of());
    }

    /** Of a member that joins again: it has no tasks and waits for its target. */
    StreamsCurrentAssignment rejoined() {
        return epoch == LEAVE_STATIC_EPOCH
                ? EMPTY
                : new StreamsCurrentAssignment(epoch, previousEpoch, TaskAssignment.NONE, TaskAssignment.NONE, true, Map.of());
    }

    boolean isReconciledTo(int targetEpoch) {
        return epoch == targetEpoch && !awaitsRelease && revoking.isEmpty();
    }

    boolean runs(Task task) {
        return assigned.runs(task) || revoking.runs(task);
    }

    Stream<Task> tasks() {
        return Stream.concat(assigned.tasks().stream(), revoking.tasks().stream());
    }

    /** Whether a member that owns these has nothing that is not its own. */
    boolean covers(TaskAssignment owned) {
        return owned.roles().entrySet().stream()
                .allMatch(it ->
                        assigned.covers(it.getKey(), it.getValue()) || revoking.covers(it.getKey(), it.getValue()));
    }
}
