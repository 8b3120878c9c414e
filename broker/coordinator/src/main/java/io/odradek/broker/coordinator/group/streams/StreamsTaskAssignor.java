package io.odradek.broker.coordinator.group.streams;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Computes the target assignment of a streams group. A stateful task that would first have to be restored in its new
 * process stays where it can run, while that process warms it up (as in KIP-441).
 */
final class StreamsTaskAssignor {
    static final String NAME = "sticky";

    private final PreviousTaskPlacement previous;
    private final TaskAssignmentConfig config;
    private final TaskAssignmentDraft draft = new TaskAssignmentDraft();

    private StreamsTaskAssignor(List<StreamsMemberSpec> members, TaskAssignmentConfig config) {
        this.previous = new PreviousTaskPlacement(members);
        this.config = config;
    }

    static TaskAssignmentDraft assign(
            List<StreamsMemberSpec> members, List<Task> stateful, List<Task> stateless, TaskAssignmentConfig config) {
        StreamsTaskAssignor assignor = new StreamsTaskAssignor(members, config);
        if (!members.isEmpty()) {
            ActiveTaskBalancer balancer = new ActiveTaskBalancer(members, assignor.previous);
            assignor.moveWhenWarm(balancer.assign(stateful));
            balancer.assign(stateless).forEach((task, member) -> assignor.draft.assign(task, member, TaskRole.ACTIVE));
            new StandbyTaskPlacer(members, assignor.previous, config, assignor.draft).place(stateful);
        }
        return assignor.draft;
    }

    private void moveWhenWarm(SortedMap<Task, StreamsMemberSpec> placements) {
        List<Map.Entry<Task, StreamsMemberSpec>> cold = new ArrayList<>();
        placements.forEach((task, destination) -> {
            Optional<StreamsMemberSpec> interimOwner = interimOwner(task, destination);
            draft.assign(task, interimOwner.orElse(destination), TaskRole.ACTIVE);
            if (interimOwner.isPresent()) {
                cold.add(Map.entry(task, destination));
            }
        });
        cold.stream()
                .sorted(Comparator.comparing(
                        move -> !move.getValue().previousTarget().has(move.getKey())))
                .limit(config.warmups())
                .forEach(move -> draft.assign(move.getKey(), move.getValue(), TaskRole.WARMUP));
    }

    /**
     * The member that runs the task until {@code destination} has caught up: its owner, or a standby if the owner has
     * left.
     */
    private Optional<StreamsMemberSpec> interimOwner(Task task, StreamsMemberSpec destination) {
        boolean ready = destination.warm().test(task)
                || previous.siblings(destination).stream()
                        .anyMatch(
                                it -> it.previousTarget().has(task) && it.warm().test(task));
        if (ready || config.warmups() == 0) {
            return Optional.empty();
        }
        return previous.holders(task)
                .filter(it -> it.previousTarget().runs(task)
                        || it.previousTarget().roles().get(task) == TaskRole.STANDBY)
                .findFirst()
                .filter(it -> !it.process().equals(destination.process()));
    }
}
