package io.odradek.broker.health;

import io.odradek.common.rack.RackSync;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.message.DescribeQuorumResponse.ReplicaState;
import java.util.List;
import java.util.Optional;

/** Evaluates the health checks of one controller from the voter states that the active controller reports. */
public record QuorumHealth(List<ReplicaState> voters, int controller) {
    /** A voter counts as caught up if it had the whole log at most this long before the leader. */
    private static final long MAX_LAG_MS = 2_000;

    /** The smallest quorum that tolerates the loss of a voter. */
    private static final int MIN_FAULT_TOLERANT_VOTERS = 3;

    public List<String> catchUpProblems() {
        return lagging().contains(controller)
                ? List.of("Controller %d has not caught up with the metadata log yet.".formatted(controller))
                : List.of();
    }

    public List<String> stopProblems() {
        List<Integer> lagging = lagging();
        boolean inSyncVoter =
                voters.stream().anyMatch(voter -> voter.replicaId() == controller) && !lagging.contains(controller);
        int remaining = voters.size() - lagging.size() - 1;
        return inSyncVoter && voters.size() >= MIN_FAULT_TOLERANT_VOTERS && remaining <= voters.size() / 2
                ? List.of(("The quorum would have %d of %d voters, which is not a majority: bring back the"
                                + " controllers %s first.")
                        .formatted(remaining, voters.size(), lagging))
                : List.of();
    }

    /** Reports a rack that the other voters may need this one to reach. */
    public List<String> splitProblems(ClusterImage image) {
        var sync = new RackSync(
                image::rackOf,
                id -> Optional.ofNullable(image.brokers().get(id))
                        .filter(one -> !one.fenced())
                        .isPresent());
        image.topics()
                .values()
                .forEach(topic -> topic.partitions().forEach(one -> sync.add(one.replicas(), one.isr())));
        return sync
                .obstacleToStopping(voters.stream()
                        .map(ReplicaState::replicaId)
                        .filter(id -> id == controller)
                        .toList())
                .map(
                        "Most replicas in rack %s are out of sync, so the other controllers may be unable to reach each other."
                                ::formatted)
                .stream()
                .toList();
    }

    /** All timestamps come from the leader's clock. */
    private List<Integer> lagging() {
        long now = voters.stream()
                .mapToLong(ReplicaState::lastCaughtUpTimestamp)
                .max()
                .orElse(0);
        return voters.stream()
                .filter(voter -> now - voter.lastCaughtUpTimestamp() > MAX_LAG_MS)
                .map(ReplicaState::replicaId)
                .toList();
    }
}
