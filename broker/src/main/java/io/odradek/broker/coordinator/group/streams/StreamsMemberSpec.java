package io.odradek.broker.coordinator.group.streams;

import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A member as the assignor sees it.
 *
 * @param process members of one process share their state on disk
 * @param previousTarget its last target
 * @param stored tasks of which it says that it has some state
 * @param warm tasks that it need not warm up before it takes them
 */
record StreamsMemberSpec(
        String id,
        String process,
        Map<String, String> tags,
        TaskAssignment previousTarget,
        Set<Task> stored,
        Predicate<Task> warm) {}
