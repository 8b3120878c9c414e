package io.odradek.controller.runtime;

import io.odradek.log.shard.Shard;
import io.odradek.raft.RaftStatus;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the active role on when this controller, and not the brokers that it misses, may be cut off. The role goes round the voters by
 * id, so that each gets a turn. Back at a controller that has just tried, it stays. Confined to the controller's event loop.
 */
final class ControllerHandover {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerHandover.class);
    private static final long BACKOFF_MS_MIN = 30_000;
    private static final long BACKOFF_MS_MAX = 960_000;

    /** A voter that has not responded for this long is no successor. */
    private static final long SILENCE_MS_MAX = 1_000;

    private final Shard shard;
    private final ControllerLoop loop;
    private boolean running;
    private long lastMs;
    private long backoffMs;

    ControllerHandover(Shard shard, ControllerLoop loop) {
        this.shard = shard;
        this.loop = loop;
    }

    /** Whether a handover can begin, or has. */
    boolean isPossible() {
        return running
                || ((backoffMs == 0 || loop.nowMs() - lastMs >= backoffMs)
                        && successor().isPresent());
    }

    void begin(Set<Integer> missedBrokers) {
        Optional<Integer> successor = running ? Optional.empty() : successor();
        if (successor.isPresent()) {
            LOG.warn(
                    "Handing over to controller {}: brokers {} send no heartbeats to this one, and may be alive. Check the network between them.",
                    successor.get(),
                    missedBrokers);
            running = true;
            lastMs = loop.nowMs();
            backoffMs = Math.clamp(2 * backoffMs, BACKOFF_MS_MIN, BACKOFF_MS_MAX);
            loop.raft().transferLeadership(successor.get(), () -> running = false);
        }
    }

    /** This controller misses no broker, so a later loss is a new fault. */
    void reset() {
        backoffMs = 0;
    }

    private Optional<Integer> successor() {
        RaftStatus status = loop.raft().status();
        return status.replicas().stream()
                .filter(replica -> replica.voter() && replica.id() != status.nodeId())
                .filter(replica -> shard.wallClockMs() - replica.lastFetchMs() < SILENCE_MS_MAX)
                .map(RaftStatus.Replica::id)
                .min(Comparator.<Integer, Boolean>comparing(id -> id < status.nodeId())
                        .thenComparing(Comparator.naturalOrder()));
    }
}
