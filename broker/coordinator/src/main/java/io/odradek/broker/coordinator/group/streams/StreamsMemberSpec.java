package io.odradek.broker.coordinator.group.streams;

import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A streams group member as input to the assignor.
 *
 * @param process members of one process share their state directory
 * @param previousTarget its previous target assignment
 * @param stored the tasks for which it reports local state
 * @param warm the tasks that it can run without a warm-up
 */
record StreamsMemberSpec(
        String id,
        String process,
        Map<String, String> tags,
        TaskAssignment previousTarget,
        Set<Task> stored,
        Predicate<Task> warm) {}
