package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.ChaosNode;
import io.odradek.it.chaos.fault.DiskFaults.DiskCondition;
import io.odradek.it.chaos.fault.DiskFaults.ImpairedDisk;
import io.odradek.it.chaos.fault.DiskFaults.ReplacedDisk;
import io.odradek.it.chaos.fault.DiskFaults.RestoredDisk;
import io.odradek.it.chaos.fault.NetworkFaults.CutLinks;
import io.odradek.it.chaos.fault.NetworkFaults.IsolatedNode;
import io.odradek.it.chaos.fault.NetworkFaults.Link;
import io.odradek.it.chaos.fault.PartitionFaults.LeadersMoved;
import io.odradek.it.chaos.fault.PartitionFaults.ReplicasMoved;
import io.odradek.it.chaos.fault.ProcessFaults.Frozen;
import io.odradek.it.chaos.fault.ProcessFaults.StopMode;
import io.odradek.it.chaos.fault.ProcessFaults.StoppedNode;
import io.odradek.it.chaos.fault.ProcessFaults.StoppedNodes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Turns a planned fault into a concrete one by choosing its target. */
record FaultFactory(FaultTargets targets, Admin admin, List<TopicPartition> partitions) {
    /** Returns empty if no node is a suitable target now. */
    Optional<Fault> choose(FaultPlan.PlannedFault planned) {
        var random = new Random(planned.seed());
        return switch (planned.kind()) {
            case KILL -> targets.any(random).map(m -> stopped(m, StopMode.KILLED));
            case KILL_LEADER -> targets.leader().map(m -> stopped(m, StopMode.KILLED));
            case KILL_CONTROLLER -> targets.controller().map(m -> stopped(m, StopMode.KILLED));
            case TERMINATE -> targets.any(random).map(m -> stopped(m, StopMode.TERMINATED));
            case FREEZE -> targets.any(random).map(this::frozen);
            case FREEZE_LEADER -> targets.leader().map(this::frozen);
            case FREEZE_CONTROLLER -> targets.controller().map(this::frozen);
            case KILL_ALL -> ifAllNodesFree(new StoppedNodes(targets, "all", targets.all(), StopMode.KILLED, random));
            case TERMINATE_ALL ->
                ifAllNodesFree(new StoppedNodes(targets, "all", targets.all(), StopMode.TERMINATED, random));
            case FREEZE_ALL -> ifAllNodesFree(new Frozen(targets, targets.all()));
            case MOVE_LEADERS -> Optional.of(new LeadersMoved(admin, partitions, targets.racks(), random));
            case REASSIGN -> Optional.of(new ReplicasMoved(admin, partitions, targets.racks(), random));
            case CUT_ONE_WAY -> targets.any(random).map(m -> link(m, other(m, random), random.nextBoolean()));
            case CUT_BOTH_WAYS -> targets.any(random).map(m -> bothWays(m, other(m, random)));
            case ISOLATE -> targets.any(random).map(m -> isolated(m, false));
            case ISOLATE_LEADER -> targets.leader().map(m -> isolated(m, false));
            case ISOLATE_FROM_ALL -> targets.any(random).map(m -> isolated(m, true));
            case FILL_DISK -> targets.any(random).map(m -> impairedDisk(m, DiskCondition.FULL));
            case STICK_DISK -> targets.any(random).map(m -> impairedDisk(m, DiskCondition.STUCK));
            case SLOW_DISK -> targets.any(random).map(m -> impairedDisk(m, DiskCondition.SLOW));
            case EXCHANGE_DISK ->
                targets.redundantNode(targets.all(), random).flatMap(m -> ifAllNodesFree(new ReplacedDisk(targets, m)));
            case DAMAGE_FILE ->
                targets.redundantNode(targets.environment().brokers(), random)
                        .flatMap(m -> ifAllNodesFree(new FileCorruptionFault(targets, m, partitions, random)));
            case BLOCK_FOLLOWERS -> targets.leader().map(m -> new NetworkFaults.KafkaPortBlocked(targets, m));
            case KILL_ALL_LOSE_ONE ->
                targets.any(random).flatMap(m -> ifAllNodesFree(new ProcessFaults.LostInPowerFailure(targets, m)));
            case SET_BACK_DISK ->
                targets.redundantNode(targets.all(), random).flatMap(m -> ifAllNodesFree(new RestoredDisk(targets, m)));
            case KILL_RACK -> {
                List<ChaosNode> rack = shuffledRacks(random).getFirst();
                yield ifAllNodesFree(new StoppedNodes(targets, nameOf(rack), rack, StopMode.KILLED, random));
            }
            case ISOLATE_RACK -> {
                List<ChaosNode> rack = shuffledRacks(random).getFirst();
                yield cut(nameOf(rack), rack, allBut(rack));
            }
            case CUT_RACKS -> {
                List<List<ChaosNode>> racks = shuffledRacks(random);
                yield cut(nameOf(racks.get(0)) + " and " + nameOf(racks.get(1)), racks.get(0), racks.get(1));
            }
            case CUT_CONTROLLERS -> {
                List<ChaosNode> brokers = targets.environment().brokers();
                yield cut("all", allBut(brokers), brokers);
            }
        };
    }

    private List<List<ChaosNode>> shuffledRacks(Random random) {
        var racks = new ArrayList<>(targets.racks());
        Collections.shuffle(racks, random);
        return racks;
    }

    private static String nameOf(List<ChaosNode> rack) {
        return "rack " + rack.getFirst().rack();
    }

    private List<ChaosNode> allBut(List<ChaosNode> nodes) {
        return targets.all().stream().filter(node -> !nodes.contains(node)).toList();
    }

    private Optional<Fault> cut(String target, List<ChaosNode> side, List<ChaosNode> otherSide) {
        return ifAllNodesFree(new CutLinks(targets, side.getFirst(), target, between(side, otherSide)));
    }

    private static List<Link> between(List<ChaosNode> side, List<ChaosNode> otherSide) {
        return side.stream()
                .flatMap(a ->
                        otherSide.stream().flatMap(b -> Stream.of(new Link(a.id(), b.id()), new Link(b.id(), a.id()))))
                .toList();
    }

    private Optional<Fault> ifAllNodesFree(Fault fault) {
        return targets.all().stream().allMatch(targets::isFree) ? Optional.of(fault) : Optional.empty();
    }

    private Fault stopped(ChaosNode node, StopMode how) {
        return new StoppedNode(targets, node, how);
    }

    private Fault frozen(ChaosNode node) {
        return new Frozen(targets, List.of(node));
    }

    private Fault impairedDisk(ChaosNode node, DiskCondition how) {
        return new ImpairedDisk(targets, node, how);
    }

    private ChaosNode other(ChaosNode node, Random random) {
        var others = targets.all().stream().filter(m -> m.id() != node.id()).toList();
        return others.get(random.nextInt(others.size()));
    }

    private Fault link(ChaosNode node, ChaosNode other, boolean outwards) {
        int from = outwards ? node.id() : other.id();
        int to = outwards ? other.id() : node.id();
        return new CutLinks(targets, node, "from node %d to node %d".formatted(from, to), List.of(new Link(from, to)));
    }

    private Fault bothWays(ChaosNode node, ChaosNode other) {
        return new CutLinks(
                targets,
                node,
                "between nodes %d and %d".formatted(node.id(), other.id()),
                between(List.of(node), List.of(other)));
    }

    private Fault isolated(ChaosNode node, boolean fromClients) {
        return new IsolatedNode(targets, node, fromClients);
    }
}
