package io.odradek.broker.coordinator.group.streams;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The location of each task and its state before a new assignment is computed. */
final class PreviousTaskPlacement {
    private final Map<Task, StreamsMemberSpec> owners = new HashMap<>();
    private final Map<Task, List<StreamsMemberSpec>> copies = new HashMap<>();
    private final Set<Task> warming = new HashSet<>();
    private final Map<String, List<StreamsMemberSpec>> processes = new HashMap<>();

    PreviousTaskPlacement(List<StreamsMemberSpec> members) {
        for (StreamsMemberSpec member : members) {
            processes.computeIfAbsent(member.process(), _ -> new ArrayList<>()).add(member);
            member.previousTarget().in(TaskRole.ACTIVE).forEach(task -> owners.put(task, member));
            member.previousTarget().in(TaskRole.WARMUP).forEach(task -> copy(task, member));
        }
        warming.addAll(copies.keySet());
        members.forEach(member -> member.previousTarget().in(TaskRole.STANDBY).forEach(task -> copy(task, member)));
        for (StreamsMemberSpec member : members) {
            member.stored().stream()
                    .filter(task -> !member.previousTarget().has(task))
                    .forEach(task -> copy(task, member));
        }
    }

    private void copy(Task task, StreamsMemberSpec member) {
        copies.computeIfAbsent(task, _ -> new ArrayList<>()).add(member);
    }

    @Nullable
    StreamsMemberSpec owner(Task task) {
        return owners.get(task);
    }

    /** The other members with state of the task: warm-ups, then standbys, then members with leftover state on disk. */
    List<StreamsMemberSpec> copies(Task task) {
        return copies.getOrDefault(task, List.of());
    }

    /** The owner, then the copies. */
    Stream<StreamsMemberSpec> holders(Task task) {
        return Stream.concat(Stream.ofNullable(owner(task)), copies(task).stream());
    }

    boolean isWarming(Task task) {
        return warming.contains(task);
    }

    /** All members of a member's process. */
    List<StreamsMemberSpec> siblings(StreamsMemberSpec member) {
        return processes.getOrDefault(member.process(), List.of());
    }
}
