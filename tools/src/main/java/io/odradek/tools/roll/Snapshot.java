package io.odradek.tools.roll;

import io.odradek.tools.partitions.Placement;
import io.odradek.tools.partitions.Stopping;
import io.odradek.tools.partitions.Stopping.Verdict;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.kafka.common.TopicPartition;

/**
 * The cluster at one moment, and what follows from it for a restart. Pure.
 *
 * @param serving brokers that are not fenced
 * @param caughtUpAtMs when each voter last had the whole metadata log, by the active controller's clock
 * @param minInSync {@code min.insync.replicas} by topic
 */
record Snapshot(
        Map<Integer, Member> members,
        Set<Integer> serving,
        int activeController,
        Map<Integer, Long> caughtUpAtMs,
        Map<TopicPartition, Placement> partitions,
        Map<String, Integer> minInSync) {

    long controllerNowMs() {
        return caughtUpAtMs.values().stream().mapToLong(at -> at).max().orElse(0);
    }

    boolean isInQuorum(int id) {
        long at = caughtUpAtMs.getOrDefault(id, -1L);
        return id == activeController || (at >= 0 && controllerNowMs() - at <= Stopping.VOTER_BEHIND_MS_MAX);
    }

    boolean isUp(Member node) {
        return node.broker() ? serving.contains(node.id()) : isInQuorum(node.id());
    }

    /** What is down comes first, for others may wait for it; the active controller last, so that it changes once. */
    List<Member> order(Collection<Member> nodes) {
        return nodes.stream()
                .sorted(Comparator.comparing(this::isUp)
                        .thenComparing(n -> n.id() == activeController)
                        .thenComparingInt(Member::id))
                .toList();
    }

    /** What stopping the node costs however long one waits. */
    Optional<String> downtime(Member node) {
        if (!isUp(node)) {
            return Optional.empty();
        }
        var stopping = new Stopping(Set.of(node.id()));
        if (stopping.ofQuorum(caughtUpAtMs.size(), caughtUpAtMs.keySet()) != Verdict.SAFE) {
            return Optional.of("a quorum of %d has no majority without it".formatted(caughtUpAtMs.size()));
        }
        return some(select((p, at) -> stopping.ofPartition(at.replicas(), at.replicas(), needed(p)) != Verdict.SAFE))
                .map(which ->
                        "%s would refuse acks=all, having no more replicas than min.insync.replicas".formatted(which));
    }

    /** What must pass before the node may stop. What never has a replica to spare must at least be whole. */
    Optional<String> obstacle(Member node) {
        var stopping = new Stopping(Set.of(node.id()));
        List<Integer> present =
                caughtUpAtMs.keySet().stream().filter(this::isInQuorum).toList();
        if (stopping.ofQuorum(caughtUpAtMs.size(), present) == Verdict.UNSAFE) {
            List<Integer> behind = caughtUpAtMs.keySet().stream()
                    .filter(id -> !isInQuorum(id))
                    .sorted()
                    .toList();
            return Optional.of("controllers %s to catch up, or the quorum would lose its majority".formatted(behind));
        }
        var thin = select((p, at) -> stopping.ofPartition(
                        at.replicas(),
                        at.isr().stream().filter(serving::contains).toList(),
                        needed(p))
                == Verdict.UNSAFE);
        return some(thin)
                .map(which -> "more replicas of %s to be in sync, or too few would be left for min.insync.replicas"
                        .formatted(which));
    }

    /**
     * What the node lacks to be back.
     *
     * @param sinceMs by the controller's clock: what a voter did until then may have been its former life
     */
    Optional<String> lack(Member node, long sinceMs) {
        if (node.broker() && !serving.contains(node.id())) {
            return Optional.of("it to register and be unfenced");
        }
        if (node.voter()
                && node.id() != activeController
                && !(isInQuorum(node.id()) && caughtUpAtMs.getOrDefault(node.id(), -1L) > sinceMs)) {
            return Optional.of("it to catch up with the quorum");
        }
        // Nobody can catch up with a partition whose last leader is another node that is down.
        return some(select((_, at) -> at.replicas().contains(node.id())
                        && !at.isr().contains(node.id())
                        && (at.leader() != Placement.NO_LEADER || serving.containsAll(at.replicas()))))
                .map(which -> "it to be in sync in " + which);
    }

    /** The partitions that the node should lead and could, but does not. */
    List<TopicPartition> owed(Member node) {
        return select((_, at) ->
                at.replicas().getFirst() == node.id() && at.isr().contains(node.id()) && at.leader() != node.id());
    }

    private int needed(TopicPartition partition) {
        return minInSync.getOrDefault(partition.topic(), 1);
    }

    private List<TopicPartition> select(BiPredicate<TopicPartition, Placement> test) {
        return partitions.entrySet().stream()
                .filter(e -> test.test(e.getKey(), e.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    static Optional<String> some(List<TopicPartition> partitions) {
        return partitions.stream()
                .findFirst()
                .map(first -> partitions.size() == 1
                        ? first.toString()
                        : "%d partitions (such as %s)".formatted(partitions.size(), first));
    }
}
