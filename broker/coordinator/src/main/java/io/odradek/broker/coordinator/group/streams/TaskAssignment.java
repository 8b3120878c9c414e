package io.odradek.broker.coordinator.group.streams;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tasks of one streams group member, each with its role. */
record TaskAssignment(SortedMap<Task, TaskRole> roles) {
    static final TaskAssignment NONE = new TaskAssignment(new TreeMap<>());

    TaskAssignment {
        roles = Collections.unmodifiableSortedMap(new TreeMap<>(roles));
    }

    /** Reads the active, standby and warm-up lists, whose element type differs in each message. */
    static <T> TaskAssignment read(
            List<T> active,
            List<T> standby,
            List<T> warmup,
            Function<T, String> subtopology,
            Function<T, List<Integer>> partitions) {
        SortedMap<Task, TaskRole> roles = new TreeMap<>();
        BiConsumer<List<T>, TaskRole> add = (list, role) -> {
            for (T ids : list) {
                partitions.apply(ids).forEach(p -> roles.putIfAbsent(new Task(subtopology.apply(ids), p), role));
            }
        };
        add.accept(active, TaskRole.ACTIVE);
        add.accept(standby, TaskRole.STANDBY);
        add.accept(warmup, TaskRole.WARMUP);
        return new TaskAssignment(roles);
    }

    /** Builds one of those lists: an entry for each subtopology, with its partitions. */
    <T> List<T> write(TaskRole role, BiFunction<String, List<Integer>, T> entry) {
        Map<String, List<Integer>> bySubtopology = new LinkedHashMap<>();
        in(role).forEach(task -> bySubtopology
                .computeIfAbsent(task.subtopology(), _ -> new ArrayList<>())
                .add(task.partition()));
        return bySubtopology.entrySet().stream()
                .map(it -> entry.apply(it.getKey(), List.copyOf(it.getValue())))
                .toList();
    }

    Stream<Task> in(TaskRole role) {
        return roles.entrySet().stream().filter(it -> it.getValue() == role).map(Map.Entry::getKey);
    }

    Set<Task> tasks() {
        return roles.keySet();
    }

    boolean has(Task task) {
        return roles.containsKey(task);
    }

    boolean runs(Task task) {
        return roles.get(task) == TaskRole.ACTIVE;
    }

    /** Whether it has the task in that role; a standby and a warm-up are the same to a client. */
    boolean covers(Task task, TaskRole role) {
        return role == TaskRole.ACTIVE ? runs(task) : has(task);
    }

    boolean isEmpty() {
        return roles.isEmpty();
    }
}
