package io.odradek.tools.roll;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.common.rack.RackSync;
import io.odradek.tools.partitions.StopSafety;
import io.odradek.tools.partitions.StopSafety.Verdict;
import io.odradek.tools.state.PartitionView;
import io.odradek.tools.state.QuorumView;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.kafka.common.TopicPartition;

/**
 * The cluster's state at one moment, with the safety checks of a rolling restart. Pure.
 *
 * @param serving the unfenced brokers
 * @param required by topic
 * @param racks by broker; empty text for one without
 */
record RollSnapshot(
        Map<Integer, RollNode> members,
        Set<Integer> serving,
        QuorumView quorum,
        Map<TopicPartition, PartitionView> partitions,
        Map<String, IsrRequirement> required,
        Map<Integer, String> racks) {

    int activeController() {
        return quorum.leader();
    }

    private boolean isInQuorum(int id) {
        return quorum.isCaughtUp(id, StopSafety.VOTER_BEHIND_MS_MAX);
    }

    boolean isUp(RollNode node) {
        return node.broker() ? serving.contains(node.id()) : isInQuorum(node.id());
    }

    /**
     * Nodes that are down come first, because others may wait for them. The active controller is last, so that it fails
     * over only once.
     */
    List<RollNode> order(Collection<RollNode> nodes) {
        return nodes.stream()
                .sorted(Comparator.comparing(this::isUp)
                        .thenComparing(n -> n.id() == activeController())
                        .thenComparingInt(RollNode::id))
                .toList();
    }

    /** The downtime that stopping this node causes, however long the restart waits. */
    Optional<String> downtime(RollNode node) {
        if (!isUp(node)) {
            return Optional.empty();
        }
        var safety = new StopSafety(Set.of(node.id()));
        if (safety.ofQuorum(quorum.voters().size(), quorum.voters()) != Verdict.SAFE) {
            return Optional.of("a quorum of %d has no majority without it"
                    .formatted(quorum.voters().size()));
        }
        return summarize(select((p, at) -> verdict(safety, p, at, at.replicas()) != Verdict.SAFE))
                .map(partitionList ->
                        "%s would reject acks=all writes, having no more replicas than min.insync.replicas%s"
                                .formatted(partitionList, orRacks()));
    }

    /**
     * What the restart must wait for before the node may stop. A partition without redundancy must at least have all
     * replicas in sync.
     */
    Optional<String> blocker(RollNode node) {
        var safety = new StopSafety(Set.of(node.id()));
        List<Integer> inQuorum = quorum.caughtUp(StopSafety.VOTER_BEHIND_MS_MAX);
        if (safety.ofQuorum(quorum.voters().size(), inQuorum) == Verdict.UNSAFE) {
            List<Integer> behind = quorum.lagging(StopSafety.VOTER_BEHIND_MS_MAX);
            return Optional.of("controllers %s to catch up, or the quorum would lose its majority".formatted(behind));
        }
        var atRisk = select((p, at) -> verdict(
                        safety,
                        p,
                        at,
                        at.isr().stream().filter(serving::contains).toList())
                == Verdict.UNSAFE);
        return summarize(atRisk)
                .map(partitionList ->
                        "more replicas of %s to be in sync, or too few would be left for min.insync.replicas%s"
                                .formatted(partitionList, orRacks()))
                .or(() -> inQuorum.contains(node.id()) ? cutOffRack(node) : Optional.empty());
    }

    private Optional<String> cutOffRack(RollNode voter) {
        var sync = new RackSync(id -> racks.getOrDefault(id, ""), serving::contains);
        partitions.values().forEach(at -> sync.add(at.replicas(), at.isr()));
        return sync.obstacleToStopping(List.of(voter.id()))
                .map("rack %s to be in sync, or the other controllers may be unable to reach each other"::formatted);
    }

    /**
     * What the node still has to do to count as recovered.
     *
     * @param sinceMs by the controller's clock; a voter's progress before that time may be from its previous
     *     incarnation
     */
    Optional<String> pendingRecovery(RollNode node, long sinceMs) {
        if (node.broker() && !serving.contains(node.id())) {
            return Optional.of("it to register and be unfenced");
        }
        if (node.voter()
                && node.id() != activeController()
                && !(isInQuorum(node.id())
                        && quorum.caughtUpAtMs().getOrDefault(node.id(), QuorumView.NEVER) > sinceMs)) {
            return Optional.of("it to catch up with the quorum");
        }
        // No replica can catch up on a partition whose last leader is another node that is down.
        return summarize(select((_, at) -> at.replicas().contains(node.id())
                        && !at.isr().contains(node.id())
                        && (at.hasLeader() || serving.containsAll(at.replicas()))))
                .map(partitionList -> "it to be in sync in " + partitionList);
    }

    /** The partitions for which the node is the preferred leader and in sync, but not the leader. */
    List<TopicPartition> preferredButNotLed(RollNode node) {
        return select((_, at) ->
                at.replicas().getFirst() == node.id() && at.isr().contains(node.id()) && at.leader() != node.id());
    }

    private String orRacks() {
        return required.values().stream().anyMatch(one -> one.minRacks() > 1) ? " or min.insync.racks" : "";
    }

    private Verdict verdict(StopSafety safety, TopicPartition partition, PartitionView at, List<Integer> inSync) {
        return safety.ofPartition(
                at.replicas(),
                inSync,
                required.getOrDefault(partition.topic(), IsrRequirement.ofReplicas(1)),
                id -> racks.getOrDefault(id, ""));
    }

    private List<TopicPartition> select(BiPredicate<TopicPartition, PartitionView> test) {
        return partitions.entrySet().stream()
                .filter(e -> test.test(e.getKey(), e.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    static Optional<String> summarize(List<TopicPartition> partitions) {
        return partitions.stream()
                .findFirst()
                .map(first -> partitions.size() == 1
                        ? first.toString()
                        : "%d partitions (such as %s)".formatted(partitions.size(), first));
    }
}
