package io.odradek.controller.server;

import io.odradek.log.shard.Shard;
import io.odradek.raft.Raft;
import io.odradek.raft.RaftStatus;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.VoterChange;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes automatic voter changes on the leader of a dynamic quorum: records a voter's new advertised address (KIP-853's
 * UpdateVoter), and promotes an observer with auto-join enabled (KIP-1186), replacing a voter with the same id and a
 * lost disk. Confined to the Raft event loop.
 */
public final class VoterSetReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(VoterSetReconciler.class);
    private static final long CHECK_INTERVAL_NANOS = 250_000_000;

    private final int nodeId;
    private final Shard shard;
    private final Raft raft;
    private final GrpcRaftTransport transport;
    private boolean changing;
    private String lastRejection = "";

    public VoterSetReconciler(int nodeId, Shard shard, Raft raft, GrpcRaftTransport transport) {
        this.nodeId = nodeId;
        this.shard = shard;
        this.raft = raft;
        this.transport = transport;
    }

    /** Starts the periodic check. */
    public void start() {
        shard.schedule(this::reconcile, CHECK_INTERVAL_NANOS);
    }

    private void reconcile() {
        if (transport.closed()) {
            return;
        }
        if (!changing) {
            RaftStatus status = raft.status();
            if (status.leaderId() == nodeId) {
                nextChange(status, transport.connectedPeers()).ifPresent(this::change);
            }
        }
        shard.schedule(this::reconcile, CHECK_INTERVAL_NANOS);
    }

    private void change(VoterChange change) {
        changing = true;
        raft.changeVoters(change, outcome -> {
            changing = false;
            logOutcome(change, outcome);
        });
    }

    private void logOutcome(VoterChange change, VoterChange.Outcome outcome) {
        switch (outcome) {
            case VoterChange.Outcome.Done _ -> {
                lastRejection = "";
                LOG.info("Changed the voters: {}", change);
            }
            case VoterChange.Outcome.Refused(VoterChange.Reason _, String message) -> {
                if (!message.equals(lastRejection)) {
                    lastRejection = message;
                    LOG.info("Cannot change the voters yet ({}): {}", change, message);
                }
            }
            case VoterChange.Outcome.NotLeader _, VoterChange.Outcome.Unknown _ ->
                LOG.info("Lost leadership during a voter change; its outcome is unknown: {}", change);
        }
    }

    /**
     * The next voter change to make, if any.
     *
     * @param connectedPeers the connected controllers, by id
     */
    static Optional<VoterChange> nextChange(RaftStatus status, Map<Integer, RaftPeerInfo> connectedPeers) {
        for (Map.Entry<Integer, RaftPeerInfo> peer : connectedPeers.entrySet()) {
            RaftPeerInfo info = peer.getValue();
            Voter self = info.asVoter(peer.getKey());
            Optional<Voter> voter =
                    status.voters().stream().filter(v -> v.id() == self.id()).findFirst();
            if (voter.isPresent() && voter.get().directoryId().equals(self.directoryId())) {
                if (!voter.get().equals(self)) {
                    return Optional.of(new VoterChange.Update(self));
                }
            } else if (info.autoJoin() && follows(status, self)) {
                return Optional.of(voter.<VoterChange>map(old -> new VoterChange.Remove(old.id(), old.directoryId()))
                        .orElseGet(() -> new VoterChange.Add(self)));
            }
        }
        return Optional.empty();
    }

    private static boolean follows(RaftStatus status, Voter candidate) {
        return status.replicas().stream()
                .anyMatch(r -> r.id() == candidate.id()
                        && !r.voter()
                        && r.directoryId().equals(candidate.directoryId()));
    }
}
