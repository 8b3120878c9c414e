package io.odradek.controller.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.raft.RaftStatus;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the highest {@link ClusterLevel} that each other controller supports, and keeps those below the cluster's level out of the quorum.
 * Thread-safe.
 */
public final class PeerLevels {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLevels.class);
    private static final int PEERS_MAX = 1024;

    private final Map<Integer, Integer> levels = new ConcurrentHashMap<>();
    private volatile int required;
    private volatile boolean reported;

    /** Notes the level in a peer's Raft message, and returns whether the message may be passed to Raft. */
    public boolean admits(int peer, int level) {
        @Nullable Integer known = levels.get(peer);
        if (known == null ? levels.size() < PEERS_MAX : known != level) {
            levels.put(peer, level);
            reported = false;
        }
        if (level >= required) {
            return true;
        }
        if (!reported) {
            reported = true;
            LOG.error("Ignoring controller {}: {}", peer, ReleaseLevels.refusal(level, required));
        }
        return false;
    }

    /** Empty for a voter that this process has not heard from. */
    Map<Integer, OptionalInt> levelsOf(List<RaftStatus.Voter> voters, int self) {
        Map<Integer, OptionalInt> result = new TreeMap<>();
        for (RaftStatus.Voter voter : voters) {
            @Nullable
            Integer level = voter.id() == self ? Integer.valueOf(ClusterLevel.LATEST) : levels.get(voter.id());
            result.put(voter.id(), level == null ? OptionalInt.empty() : OptionalInt.of(level));
        }
        return result;
    }

    void applied(ClusterImage image) {
        required = image.level();
    }
}
