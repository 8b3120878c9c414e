package io.odradek.broker.coordinator.group.streams;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Places the standby replicas of stateful tasks: never two copies in one process, in processes with different tags if
 * possible, and on a member that already has the state unless it has reached its quota.
 */
final class StandbyTaskPlacer {
    private final List<StreamsMemberSpec> members;
    private final PreviousTaskPlacement previous;
    private final TaskAssignmentConfig config;
    private final TaskAssignmentDraft draft;
    private final Map<String, Integer> ofMember = new HashMap<>();
    private final Map<Task, Integer> ofTask = new HashMap<>();

    StandbyTaskPlacer(
            List<StreamsMemberSpec> members,
            PreviousTaskPlacement previous,
            TaskAssignmentConfig config,
            TaskAssignmentDraft draft) {
        this.members = members;
        this.previous = previous;
        this.config = config;
        this.draft = draft;
    }

    void place(List<Task> tasks) {
        long processes =
                members.stream().map(StreamsMemberSpec::process).distinct().count();
        int copies = (int) Math.min(config.standbys(), processes - 1);
        int quota = Math.ceilDiv(copies * tasks.size(), members.size());
        fill(
                tasks,
                copies,
                task -> previous.holders(task)
                        .filter(it -> ofMember.getOrDefault(it.id(), 0) < quota)
                        .filter(it -> mayHave(it, task) && sharesFewestTags(it, task))
                        .findFirst());
        fill(
                tasks,
                copies,
                task -> members.stream()
                        .filter(it -> mayHave(it, task))
                        .min(Comparator.<StreamsMemberSpec>comparingInt(it -> sharedTags(it, task))
                                .thenComparingInt(draft::load)));
    }

    private void fill(List<Task> tasks, int copies, Function<Task, Optional<StreamsMemberSpec>> next) {
        for (Task task : tasks) {
            while (ofTask.getOrDefault(task, 0) < copies) {
                Optional<StreamsMemberSpec> member = next.apply(task);
                if (member.isEmpty()) {
                    break;
                }
                draft.assign(task, member.get(), TaskRole.STANDBY);
                ofTask.merge(task, 1, Integer::sum);
                ofMember.merge(member.get().id(), 1, Integer::sum);
            }
        }
    }

    private boolean mayHave(StreamsMemberSpec member, Task task) {
        return draft.holders(task).stream().noneMatch(it -> it.process().equals(member.process()));
    }

    private boolean sharesFewestTags(StreamsMemberSpec member, Task task) {
        int shared = sharedTags(member, task);
        return shared == 0 || members.stream().noneMatch(it -> mayHave(it, task) && sharedTags(it, task) < shared);
    }

    private int sharedTags(StreamsMemberSpec member, Task task) {
        int shared = 0;
        for (String tag : config.tags()) {
            for (StreamsMemberSpec holder : draft.holders(task)) {
                if (Objects.equals(holder.tags().get(tag), member.tags().get(tag))) {
                    shared++;
                }
            }
        }
        return shared;
    }
}
