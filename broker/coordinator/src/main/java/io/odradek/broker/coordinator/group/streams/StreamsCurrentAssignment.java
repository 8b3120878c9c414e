package io.odradek.broker.coordinator.group.streams;

import java.util.Map;
import java.util.stream.Stream;

/**
 * The current assignment of a streams group member.
 *
 * @param revoking the tasks whose revocation it has not yet acknowledged
 * @param awaitsRelease whether other members still own part of its target assignment
 * @param assignmentEpochs the epoch at which it got each active task, assigned or revoking (KIP-1251)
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
    static final StreamsCurrentAssignment EMPTY = new StreamsCurrentAssignment(
            JOIN_EPOCH, JOIN_EPOCH, TaskAssignment.NONE, TaskAssignment.NONE, false, Map.of());

    /** For a static member that restarts: tasks pending revocation are released, and the rest are reserved for it. */
    StreamsCurrentAssignment leaveTemporarily() {
        return new StreamsCurrentAssignment(
                LEAVE_STATIC_EPOCH, epoch, assigned, TaskAssignment.NONE, awaitsRelease, Map.of());
    }

    /** For a member that rejoins: it has no tasks and waits for its target assignment. */
    StreamsCurrentAssignment rejoined() {
        return epoch == LEAVE_STATIC_EPOCH
                ? EMPTY
                : new StreamsCurrentAssignment(
                        epoch, previousEpoch, TaskAssignment.NONE, TaskAssignment.NONE, true, Map.of());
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

    /** Whether all of {@code owned} is assigned to this member or pending revocation. */
    boolean covers(TaskAssignment owned) {
        return owned.roles().entrySet().stream()
                .allMatch(it ->
                        assigned.covers(it.getKey(), it.getValue()) || revoking.covers(it.getKey(), it.getValue()));
    }
}
