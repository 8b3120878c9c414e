package io.odradek.broker.health;

import io.odradek.wire.message.DescribeQuorumResponse.ReplicaState;
import java.util.List;

/** What the active controller says of the voters, for one of them. */
public record QuorumHealth(List<ReplicaState> voters, int controller) {
    /** A voter that had the whole log so shortly before the leader is with it. */
    private static final long BEHIND_MS = 2_000;

    /** From so many voters on, a quorum can do without one. */
    private static final int REDUNDANT = 3;

    public List<String> againstCaughtUp() {
        return behind().contains(controller)
                ? List.of("Controller %d does not have the whole metadata log yet.".formatted(controller))
                : List.of();
    }

    public List<String> againstStop() {
        List<Integer> behind = behind();
        boolean counts =
                voters.stream().anyMatch(voter -> voter.replicaId() == controller) && !behind.contains(controller);
        int left = voters.size() - behind.size() - 1;
        return counts && voters.size() >= REDUNDANT && left <= voters.size() / 2
                ? List.of(
                        "The quorum would have %d of %d voters, which is no majority: bring back the controllers %s first."
                                .formatted(left, voters.size(), behind))
                : List.of();
    }

    /** All times are of the leader's clock. */
    private List<Integer> behind() {
        long now = voters.stream()
                .mapToLong(ReplicaState::lastCaughtUpTimestamp)
                .max()
                .orElse(0);
        return voters.stream()
                .filter(voter -> now - voter.lastCaughtUpTimestamp() > BEHIND_MS)
                .map(ReplicaState::replicaId)
                .toList();
    }
}
