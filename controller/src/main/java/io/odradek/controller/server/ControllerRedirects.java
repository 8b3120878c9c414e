package io.odradek.controller.server;

import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.wire.control.Controller;
import io.odradek.wire.control.NotController;
import java.util.List;

/**
 * Tells brokers that came to the wrong controller which one leads, and where all can be reached.
 * Confined to the controller's shard.
 */
record ControllerRedirects(ControllerLoop loop) {

    /** For callers that came to the wrong one. */
    NotController notController(int leaderId, int term) {
        NotController.Builder response = NotController.newBuilder()
                .setLeaderId(leaderId)
                .setLeaderTerm(term)
                .addAllControllers(all());
        for (Voter voter : loop.voters()) {
            if (voter.id() == leaderId) {
                response.setLeaderHost(voter.host()).setLeaderPort(voter.port());
            }
        }
        return response.build();
    }

    /**
     * For callers whose request was not taken: leadership is being handed over, or too much is to
     * be committed. Nothing was done; they try again, here or elsewhere, while they have time.
     */
    NotController retryLater() {
        return NotController.newBuilder()
                .setLeaderId(-1)
                .setLeaderTerm(loop.leaderTerm())
                .addAllControllers(all())
                .build();
    }

    List<Controller> all() {
        return loop.voters().stream()
                .map(v -> Controller.newBuilder()
                        .setId(v.id())
                        .setHost(v.host())
                        .setPort(v.port())
                        .build())
                .toList();
    }
}
