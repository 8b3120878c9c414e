package io.odradek.broker.app;

import io.odradek.broker.health.Probe;
import io.odradek.broker.health.QuorumHealth;
import io.odradek.broker.health.ReplicaHealth;
import io.odradek.broker.replica.ReplicaService;
import io.odradek.controller.image.config.TopicKeys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Brings the facts of a node's roles to the rules of its health. Thread-safe; blocks for seconds at most. */
final class NodeHealth {
    private final int nodeId;
    private final @Nullable BrokerCore broker;
    private final @Nullable Voters voters;

    /** Once is enough: a probe that failed whenever a replica lags would take working brokers from their clients. */
    private volatile boolean caughtUp;

    /**
     * @param voters null on a node that is no controller
     */
    NodeHealth(int nodeId, @Nullable BrokerCore broker, @Nullable Voters voters) {
        this.nodeId = nodeId;
        this.broker = broker;
        this.voters = voters;
    }

    /** Reasons in sentences; none where the answer is yes. */
    List<String> against(Probe probe) {
        return switch (probe) {
            case LIVE -> againstLive();
            case READY -> againstReady();
            case CAUGHT_UP -> againstCaughtUp();
            case SAFE_TO_STOP -> againstStop();
        };
    }

    private List<String> againstLive() {
        return broker == null ? List.of() : broker.health().status().againstLive();
    }

    private List<String> againstReady() {
        if (broker == null) {
            return List.of();
        }
        return broker.isInService()
                ? broker.health().status().againstReady()
                : List.of(replicas(broker).whyOutOfService(broker.incarnationId()));
    }

    private List<String> againstCaughtUp() {
        List<String> reasons = new ArrayList<>(againstReady());
        if (caughtUp || !reasons.isEmpty()) {
            return reasons;
        }
        if (broker != null) {
            reasons.addAll(replicas(broker).againstCaughtUp());
        }
        if (voters != null) {
            var quorum = new QuorumHealth(voters.ask(), nodeId);
            reasons.addAll(
                    quorum.voters().isEmpty()
                            ? List.of("No controller is active: start a majority of them.")
                            : quorum.againstCaughtUp());
        }
        if (reasons.isEmpty()) {
            caughtUp = true;
        }
        return reasons;
    }

    private List<String> againstStop() {
        if (!againstLive().isEmpty()) {
            // No partition can commit on a hung disk, so waiting protects nothing.
            return List.of();
        }
        List<String> reasons = new ArrayList<>();
        if (voters != null) {
            reasons.addAll(new QuorumHealth(voters.ask(), nodeId).againstStop());
        }
        if (broker != null) {
            ReplicaHealth here = replicas(broker);
            ReplicaService replicas = broker.replicas();
            reasons.addAll(here.againstStop(topic -> replicas.topicConfig(here.image(), topic, TopicKeys.MIN_INSYNC)));
        }
        return reasons;
    }

    private ReplicaHealth replicas(BrokerCore core) {
        return new ReplicaHealth(core.view().current(), nodeId);
    }
}
