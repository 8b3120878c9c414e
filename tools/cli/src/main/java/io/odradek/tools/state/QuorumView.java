package io.odradek.tools.state;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.QuorumInfo;

/**
 * The voters of the controller quorum and how far each lags, as the active controller reports them.
 *
 * @param leader the active controller
 * @param caughtUpAtMs by voter id, when the voter last had the whole metadata log, by the leader's clock; {@link
 *     #NEVER} if it has not
 */
public record QuorumView(int leader, Map<Integer, Long> caughtUpAtMs) {
    public static final long NEVER = -1;

    public QuorumView {
        caughtUpAtMs = Collections.unmodifiableMap(new TreeMap<>(caughtUpAtMs));
    }

    public static QuorumView of(QuorumInfo quorum) {
        Map<Integer, Long> caughtUpAtMs = new TreeMap<>();
        for (QuorumInfo.ReplicaState voter : quorum.voters()) {
            caughtUpAtMs.put(voter.replicaId(), voter.lastCaughtUpTimestamp().orElse(NEVER));
        }
        return new QuorumView(quorum.leaderId(), caughtUpAtMs);
    }

    /** The voter ids, in ascending order. */
    public Set<Integer> voters() {
        return caughtUpAtMs.keySet();
    }

    public int majority() {
        return voters().size() / 2 + 1;
    }

    /** The time of the response by the leader's clock, so that lag does not depend on this machine's clock. */
    public long nowMs() {
        return caughtUpAtMs.values().stream().mapToLong(at -> at).max().orElse(0);
    }

    /** Whether the node is the leader, or a voter that lags by at most {@code maxLagMs}. */
    public boolean isCaughtUp(int node, long maxLagMs) {
        long at = caughtUpAtMs.getOrDefault(node, NEVER);
        return node == leader || (at >= 0 && nowMs() - at <= maxLagMs);
    }

    public List<Integer> caughtUp(long maxLagMs) {
        return voters().stream().filter(id -> isCaughtUp(id, maxLagMs)).toList();
    }

    public List<Integer> lagging(long maxLagMs) {
        return voters().stream().filter(id -> !isCaughtUp(id, maxLagMs)).toList();
    }
}
