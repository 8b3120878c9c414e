package io.odradek.controller.runtime;

import io.odradek.raft.RaftStatus.Voter;
import io.odradek.wire.control.Controller;
import io.odradek.wire.control.NotController;
import java.util.List;

/**
 * Builds the NotController responses that redirect brokers to the leader and list all controller addresses. Confined to
 * the controller's event loop.
 */
public record ControllerRedirects(ControllerLoop loop) {

    /** For a caller that reached a controller other than the leader. */
    public NotController notController(int leaderId, int term) {
        NotController.Builder response = NotController.newBuilder()
                .setLeaderId(leaderId)
                .setLeaderTerm(term)
                .setResponderId(loop.raft().status().nodeId())
                .addAllControllers(all());
        for (Voter voter : loop.voters()) {
            if (voter.id() == leaderId) {
                response.setLeaderHost(voter.host()).setLeaderPort(voter.port());
            }
        }
        return response.build();
    }

    /**
     * For a request that was rejected during a leadership transfer or with too many uncommitted batches. Nothing
     * changed; the caller retries, here or elsewhere, until its timeout.
     */
    public NotController retryLater() {
        return NotController.newBuilder()
                .setLeaderId(-1)
                .setLeaderTerm(loop.leaderTerm())
                .addAllControllers(all())
                .build();
    }

    public List<Controller> all() {
        return loop.voters().stream()
                .map(v -> Controller.newBuilder()
                        .setId(v.id())
                        .setHost(v.host())
                        .setPort(v.port())
                        .build())
                .toList();
    }
}
