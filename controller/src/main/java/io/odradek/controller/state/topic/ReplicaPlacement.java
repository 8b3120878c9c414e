package io.odradek.controller.state.topic;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.ReplicationRules;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Places the replicas of new partitions: racks first, then load. Load is what a broker has of the topic, and then of all topics, so that a
 * new broker is preferred but does not get a whole topic. The second replica takes over from the leader, so it varies for each leader.
 *
 * <p>An inactive broker gets a replica if its rack needs one, or if too few are active; it catches up when it returns. One that
 * is demoted for broken links counts as inactive. Cordoned brokers get none. Confined to one decision.
 */
final class ReplicaPlacement {
    private static final Comparator<Candidate> FOR_LEADER = Comparator.<Candidate>comparingInt(one -> one.rank)
            .thenComparingInt(one -> one.topicLeaders)
            .thenComparingInt(one -> one.leaders)
            .thenComparingInt(one -> one.topicReplicas)
            .thenComparingInt(one -> one.replicas);

    /** A broker without a rack is no other failure domain, so it is not worth waiting for. */
    private static final Comparator<Candidate> BY_RACK = Comparator.<Candidate, Boolean>comparing(
                    one -> !one.active && one.rack.isEmpty())
            .thenComparingInt(one -> one.replicasInRack)
            .thenComparingInt(one -> one.rank)
            .thenComparing(one -> !one.active);

    private static final Comparator<Candidate> FOR_FOLLOWER = BY_RACK.thenComparingInt(one -> one.topicReplicas);

    /** A broker, with its load including this decision's partitions. */
    private static final class Candidate {
        final int id;
        final String rack;
        final boolean active;

        /** How many of the partitions that it should lead have each broker as their second replica. */
        final Map<Integer, Integer> successors;

        /** The same, of the topic's new partitions. */
        final Map<Integer, Integer> topicSuccessors = new HashMap<>();

        int leaders;
        int replicas;
        int topicLeaders;
        int topicReplicas;

        /** That of its rack in the topic's leader preference. */
        int rank;

        /** Of the partition that is being placed. */
        int replicasInRack;

        Candidate(CommandContext context, BrokerImage broker, boolean active) {
            id = broker.id();
            rack = broker.rack();
            this.active = active;
            successors = new HashMap<>(context.index().successors(id));
            leaders = context.index().preferredCount(id);
            replicas = context.index().of(id).size();
        }

        void countReplica(int change) {
            replicas += change;
            topicReplicas += change;
        }

        void countSuccessor(Candidate second, int change) {
            successors.merge(second.id, change, Integer::sum);
            topicSuccessors.merge(second.id, change, Integer::sum);
        }
    }

    private final CommandContext context;
    private final List<Candidate> brokers;
    private final long active;
    private final int cordoned;

    ReplicaPlacement(CommandContext context) {
        List<BrokerImage> accepting = context.image().brokers().values().stream()
                .filter(broker -> !LogDirPlacement.isCordoned(context, broker))
                .sorted(Comparator.comparingInt(BrokerImage::id))
                .toList();
        Predicate<BrokerImage> isActive = broker -> context.isActive(broker.id());
        Predicate<BrokerImage> isReachable =
                isActive.and(broker -> !context.sessions().health().isUnreachable(broker.id()));
        Predicate<BrokerImage> isUsable = accepting.stream().anyMatch(isReachable) ? isReachable : isActive;
        this.context = context;
        this.brokers = interleave(accepting).stream()
                .map(broker -> new Candidate(context, broker, isUsable.test(broker)))
                .toList();
        this.active = brokers.stream().filter(one -> one.active).count();
        this.cordoned = context.image().brokers().size() - accepting.size();
    }

    /** Orders the brokers so that racks alternate. */
    private static List<BrokerImage> interleave(List<BrokerImage> brokers) {
        Map<String, List<BrokerImage>> racks = new TreeMap<>();
        brokers.forEach(
                b -> racks.computeIfAbsent(b.rack(), _ -> new ArrayList<>()).add(b));
        List<BrokerImage> ring = new ArrayList<>(brokers.size());
        for (int i = 0; ring.size() < brokers.size(); i++) {
            for (List<BrokerImage> rack : racks.values()) {
                if (i < rack.size()) {
                    ring.add(rack.get(i));
                }
            }
        }
        return ring;
    }

    /**
     * Replicas for {@code count} more partitions of a topic, leader first.
     *
     * @param rules the active replicas meet their requirement if possible, even if they then share a rack, so that the topic accepts writes
     */
    List<List<Integer>> place(
            String topic, List<PartitionImage> existing, int count, int replicationFactor, ReplicationRules rules)
            throws ItemRejectedException {
        validate(replicationFactor);
        for (Candidate broker : brokers) {
            broker.topicSuccessors.clear();
            broker.rank = rules.leaders().rank(broker.rack);
            broker.topicLeaders = 0;
            broker.topicReplicas = 0;
            for (PartitionImage partition : existing) {
                broker.topicLeaders += partition.replicas().getFirst() == broker.id ? 1 : 0;
                broker.topicReplicas += partition.isReplica(broker.id) ? 1 : 0;
            }
        }
        List<Candidate> ring = new ArrayList<>(brokers);
        Collections.rotate(ring, -context.random().nextInt(ring.size()));
        // All leaders come first, or the last of them would look idle and get more followers.
        List<Candidate> leaders = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Candidate leader = take(ring, true, FOR_LEADER);
            leader.leaders++;
            leader.topicLeaders++;
            leaders.add(leader);
        }
        IsrRequirement possible = requiredOfActive(rules, replicationFactor);
        List<List<Candidate>> placed = new ArrayList<>(count);
        for (Candidate leader : leaders) {
            placed.add(withFollowers(leader, new ArrayList<>(ring), replicationFactor, possible));
            Collections.rotate(ring, -1);
        }
        placed.reversed().forEach(this::evenOut);
        List<List<Integer>> assignment = placed.stream()
                .map(replicas -> replicas.stream()
                        .sorted(Comparator.comparingInt(one -> one.rank))
                        .map(one -> one.id)
                        .toList())
                .toList();
        RackAssignments.checkNew(context, topic, rules, assignment, ErrorCode.INVALID_REPLICATION_FACTOR);
        return assignment;
    }

    /** If writes must wait for a rack that is down, the replicas do not crowd into the others, where they would wait for ever. */
    private IsrRequirement requiredOfActive(ReplicationRules rules, int replicationFactor) {
        int activeRacks = (int) brokers.stream()
                .filter(one -> one.active)
                .map(one -> one.rack)
                .distinct()
                .count();
        int minRacks = Math.min(rules.isr().minRacks(), replicationFactor);
        return activeRacks < minRacks && !rules.rackFallback()
                ? IsrRequirement.ofReplicas(1)
                : new IsrRequirement(
                        (int) Math.min(rules.isr().minReplicas(), active), Math.min(minRacks, activeRacks));
    }

    private void validate(int replicationFactor) throws ItemRejectedException {
        if (replicationFactor < 1) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor must be larger than 0, or -1 for the default; it is "
                            + replicationFactor
                            + ".");
        }
        int registered = brokers.size();
        if (replicationFactor > registered) {
            throw placementError(
                    replicationFactor,
                    cordoned == 0
                            ? "only " + registered + " broker(s) are registered."
                            : ("only %d broker(s) accept new partitions; all directories of %d more"
                                            + " are in cordoned.log.dirs.")
                                    .formatted(registered, cordoned));
        }
        if (active == 0) {
            throw placementError(replicationFactor, "all brokers are fenced or shutting down.");
        }
    }

    private static ItemRejectedException placementError(int replicationFactor, String reason) {
        return new ItemRejectedException(
                ErrorCode.INVALID_REPLICATION_FACTOR,
                "Unable to replicate the partition %d time(s): %s".formatted(replicationFactor, reason));
    }

    /** @param unused among equals, the first is taken */
    private static List<Candidate> withFollowers(
            Candidate leader, List<Candidate> unused, int replicationFactor, IsrRequirement required) {
        unused.forEach(one -> one.replicasInRack = 0);
        use(leader, unused);

        Comparator<Candidate> forSecond = BY_RACK.thenComparingInt(
                        one -> leader.topicSuccessors.getOrDefault(one.id, 0))
                .thenComparingInt(one -> one.topicReplicas)
                .thenComparingInt(one -> leader.successors.getOrDefault(one.id, 0));
        List<Candidate> replicas = new ArrayList<>(List.of(leader));
        while (replicas.size() < replicationFactor) {
            List<String> activeRacks = replicas.stream()
                    .filter(one -> one.active)
                    .map(one -> one.rack)
                    .toList();
            int activeMissing = Math.max(
                    required.minReplicas() - activeRacks.size(),
                    required.minRacks() - Set.copyOf(activeRacks).size());
            Comparator<Candidate> order = replicas.size() == 1 ? forSecond : FOR_FOLLOWER;
            Candidate follower = take(
                    unused,
                    activeMissing >= replicationFactor - replicas.size(),
                    order.thenComparingInt(one -> one.replicas));
            use(follower, unused);
            replicas.add(follower);
        }
        if (replicas.size() > 1) {
            leader.countSuccessor(replicas.get(1), 1);
        }
        return replicas;
    }

    /** The last partitions have had little choice, so followers move to brokers that have at least two replicas fewer, if racks allow it. */
    private void evenOut(List<Candidate> replicas) {
        for (int i = replicas.size() - 1; i > 0; i--) {
            Candidate from = replicas.get(i);
            Candidate to = brokers.stream()
                    .filter(one -> one.active && one.topicReplicas + 1 < from.topicReplicas && !replicas.contains(one))
                    .filter(one -> one.rank <= from.rank)
                    .filter(one -> one.rack.equals(from.rack)
                            || replicas.stream().noneMatch(replica -> replica.rack.equals(one.rack)))
                    .min(Comparator.<Candidate>comparingInt(one -> one.topicReplicas)
                            .thenComparingInt(one -> one.replicas))
                    .orElse(from);
            replicas.set(i, to);
            from.countReplica(-1);
            to.countReplica(1);
            if (i == 1) {
                replicas.getFirst().countSuccessor(from, -1);
                replicas.getFirst().countSuccessor(to, 1);
            }
        }
    }

    /** Chooses the broker of one replica, and adds that to its load. */
    private static Candidate take(List<Candidate> candidates, boolean onlyActive, Comparator<Candidate> order) {
        Candidate best = candidates.stream()
                .filter(one -> one.active || !onlyActive)
                .min(order)
                .orElseThrow();
        best.countReplica(1);
        return best;
    }

    private static void use(Candidate replica, List<Candidate> unused) {
        unused.remove(replica);
        unused.forEach(one -> one.replicasInRack += one.rack.equals(replica.rack) ? 1 : 0);
    }
}
