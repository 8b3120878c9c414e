package io.odradek.sim.check;

import io.odradek.sim.client.GroupEvent;
import io.odradek.sim.client.GroupEvent.Owns;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a partition has at most one owner in a group, as the members see it. In the classic protocol this holds
 * within a generation, because a member may learn of a rebalance late. In the consumer protocol it holds at all times,
 * until the owner revokes the partition or its session expires by its own clock; a response from a deposed coordinator
 * does not extend the session.
 */
public final class OneOwner implements ClusterChecker {
    private record Assignment(String group, int generation, SimPartition at) {}

    private record Holder(int member, int epoch, long untilNanos) {}

    private final Map<Assignment, Integer> assignments = new HashMap<>();
    private final Map<String, Map<SimPartition, Holder>> holders = new HashMap<>();
    private final CurrentCoordinators coordinators = new CurrentCoordinators();

    @Override
    public void poll(List<SimHost> hosts) {
        coordinators.poll(hosts);
    }

    @Override
    public void onGroupEvent(GroupEvent event) {
        if (event instanceof Owns owns) {
            switch (owns.protocol()) {
                case CLASSIC -> inGeneration(owns);
                case CONSUMER -> inTime(owns);
            }
        }
    }

    private void inGeneration(Owns owns) {
        for (SimPartition at : owns.partitions()) {
            Assignment place = new Assignment(owns.group(), owns.epoch(), at);
            Integer other = assignments.putIfAbsent(place, owns.member());
            if (other != null && other != owns.member()) {
                throw new Violation(
                        OneOwner.class,
                        "in generation %d of group %s, members %d and %d were both assigned %s"
                                .formatted(owns.epoch(), owns.group(), other, owns.member(), at));
            }
        }
    }

    private void inTime(Owns owns) {
        Map<SimPartition, Holder> group = holders.computeIfAbsent(owns.group(), _ -> new HashMap<>());
        if (owns.broker() >= 0 && !owns.partitions().isEmpty() && owns.broker() != coordinators.of(owns.group())) {
            group.entrySet()
                    .removeIf(held -> held.getValue().member == owns.member()
                            && !owns.partitions().contains(held.getKey()));
            return;
        }
        group.values().removeIf(holder -> holder.member == owns.member());
        if (owns.untilNanos() <= owns.atNanos()) {
            return;
        }
        for (SimPartition at : owns.partitions()) {
            @Nullable Holder other = group.put(at, new Holder(owns.member(), owns.epoch(), owns.untilNanos()));
            if (other != null && other.untilNanos > owns.atNanos()) {
                throw new Violation(
                        OneOwner.class,
                        ("member %d of group %s was assigned %s in epoch %d, but member %d has owned it"
                                        + " since epoch %d and its session lasts another %d ms")
                                .formatted(
                                        owns.member(),
                                        owns.group(),
                                        at,
                                        owns.epoch(),
                                        other.member,
                                        other.epoch,
                                        (other.untilNanos - owns.atNanos()) / 1_000_000));
            }
        }
    }
}
