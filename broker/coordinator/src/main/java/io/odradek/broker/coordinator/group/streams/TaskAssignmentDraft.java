package io.odradek.broker.coordinator.group.streams;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The target assignment of all members of a streams group while it is being computed. */
final class TaskAssignmentDraft {
    private final Map<String, SortedMap<Task, TaskRole>> byMember = new HashMap<>();
    private final Map<Task, List<StreamsMemberSpec>> byTask = new HashMap<>();

    void assign(Task task, StreamsMemberSpec member, TaskRole role) {
        byMember.computeIfAbsent(member.id(), _ -> new TreeMap<>()).put(task, role);
        byTask.computeIfAbsent(task, _ -> new ArrayList<>()).add(member);
    }

    /** The members that have the task so far, in any role. */
    List<StreamsMemberSpec> holders(Task task) {
        return byTask.getOrDefault(task, List.of());
    }

    int load(StreamsMemberSpec member) {
        return byMember.getOrDefault(member.id(), Collections.emptySortedMap()).size();
    }

    TaskAssignment of(String memberId) {
        return new TaskAssignment(byMember.getOrDefault(memberId, Collections.emptySortedMap()));
    }
}
