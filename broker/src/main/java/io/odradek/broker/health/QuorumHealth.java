package io.odradek.broker.health;

import io.odradek.wire.message.DescribeQuorumResponse.ReplicaState;
import java.util.List;

/** What the active controller says of the voters, for one of them. */
public record QuorumHealth(List<ReplicaState> voters, int controller) {
    /** A voter that had the whole log so shortly before the leader is with it. */
    private static final long MAX_LAG_MS = 2_000;

    /** From so many voters on, a quorum can do without one. */
    private static final int MIN_FAULT_TOLERANT_VOTERS = 3;

    public List<String> catchUpProblems() {
        return lagging().contains(controller)
                ? List.of("Controller %d does not have the whole metadata log yet.".formatted(controller))
                : List.of();
    }

    public List<String> stopProblems() {
        List<Integer> lagging = lagging();
        boolean inSyncVoter =
                voters.stream().anyMatch(voter -> voter.replicaId() == controller) && !lagging.contains(controller);
        int remaining = voters.size() - lagging.size() - 1;
        return inSyncVoter && voters.size() >= MIN_FAULT_TOLERANT_VOTERS && remaining <= voters.size() / 2
                ? List.of(
                        "The quorum would have %d of %d voters, which is no majority: bring back the controllers %s first."
                                .formatted(remaining, voters.size(), lagging))
                : List.of();
    }

    /** All times are of the leader's clock. */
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
