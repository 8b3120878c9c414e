package io.odradek.broker.coordinator.group.streams;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Places active tasks. Members differ by at most one task, and processes get tasks in proportion to their members.
 * Within those limits a task stays with its owner or moves to where its state is.
 */
final class ActiveTaskBalancer {
    private final List<StreamsMemberSpec> members;
    private final PreviousTaskPlacement previous;
    private final Map<String, Integer> loads = new HashMap<>();
    private final Map<String, Integer> quotas = new HashMap<>();
    private int assignedCount;

    ActiveTaskBalancer(List<StreamsMemberSpec> members, PreviousTaskPlacement previous) {
        this.members = members;
        this.previous = previous;
    }

    /** Adds to the load of earlier calls, so that the first kind of tasks is balanced on its own. */
    SortedMap<Task, StreamsMemberSpec> assign(List<Task> tasks) {
        assignedCount += tasks.size();
        setQuotas(tasks);
        SortedMap<Task, StreamsMemberSpec> placements = new TreeMap<>();
        // An overloaded owner releases the tasks that are cheapest to move, spread over the subtopologies.
        List<Task> ordered = tasks.stream()
                .sorted(Comparator.comparing(previous::isWarming)
                        .thenComparing(task -> !previous.copies(task).isEmpty())
                        .thenComparingInt(Task::partition))
                .toList();
        place(ordered, placements, task -> Stream.ofNullable(previous.owner(task)));
        place(ordered.reversed(), placements, task -> previous.copies(task).stream());
        place(ordered, placements, task -> previous.holders(task).flatMap(it -> previous.siblings(it).stream()));
        PriorityQueue<StreamsMemberSpec> free =
                new PriorityQueue<>(Comparator.comparingInt(this::load).thenComparing(StreamsMemberSpec::id));
        members.stream().filter(this::isBelowQuota).forEach(free::add);
        for (Task task : tasks) {
            if (!placements.containsKey(task)) {
                StreamsMemberSpec member = free.remove();
                give(task, member, placements);
                if (isBelowQuota(member)) {
                    free.add(member);
                }
            }
        }
        return placements;
    }

    /**
     * The remainder is spread over the processes, and within each goes to the members that already have the most tasks.
     */
    private void setQuotas(List<Task> tasks) {
        int even = assignedCount / members.size();
        Map<String, Integer> claims = new HashMap<>(loads);
        tasks.stream()
                .flatMap(task -> Stream.ofNullable(previous.owner(task)))
                .forEach(owner -> claims.merge(owner.id(), 1, Integer::sum));
        Comparator<StreamsMemberSpec> bound = Comparator.comparing(member -> load(member) <= even);
        Comparator<StreamsMemberSpec> byClaim = Comparator.<StreamsMemberSpec>comparingInt(
                        it -> -claims.getOrDefault(it.id(), 0))
                .thenComparing(StreamsMemberSpec::id);
        Map<String, Integer> ranks = new HashMap<>();
        Map<String, Double> shares = new HashMap<>();
        for (StreamsMemberSpec member :
                members.stream().sorted(bound.thenComparing(byClaim)).toList()) {
            double rank = ranks.merge(member.process(), 1, Integer::sum);
            shares.put(member.id(), rank / previous.siblings(member).size());
            quotas.put(member.id(), even);
        }
        members.stream()
                .sorted(bound.thenComparingDouble(it -> shares.getOrDefault(it.id(), 0.0))
                        .thenComparing(byClaim))
                .limit(assignedCount % members.size())
                .forEach(member -> quotas.put(member.id(), even + 1));
    }

    private void place(
            List<Task> tasks,
            Map<Task, StreamsMemberSpec> placements,
            Function<Task, Stream<StreamsMemberSpec>> wanted) {
        for (Task task : tasks) {
            if (!placements.containsKey(task)) {
                wanted.apply(task)
                        .filter(this::isBelowQuota)
                        .findFirst()
                        .ifPresent(member -> give(task, member, placements));
            }
        }
    }

    private void give(Task task, StreamsMemberSpec member, Map<Task, StreamsMemberSpec> placements) {
        placements.put(task, member);
        loads.merge(member.id(), 1, Integer::sum);
    }

    private boolean isBelowQuota(StreamsMemberSpec member) {
        return load(member) < quotas.getOrDefault(member.id(), 0);
    }

    private int load(StreamsMemberSpec member) {
        return loads.getOrDefault(member.id(), 0);
    }
}
