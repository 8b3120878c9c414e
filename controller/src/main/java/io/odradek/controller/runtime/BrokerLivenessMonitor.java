package io.odradek.controller.runtime;

import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.Witnesses;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.HealthReport;
import io.odradek.wire.control.HealthVerdict;
import io.odradek.wire.control.Register;
import io.odradek.wire.control.UsageReport;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers the evidence on which the active controller fences brokers, and acts on the verdict of {@code LivenessRule}. Its tick also
 * drives demotions and preferred leader election. Confined to the controller's event loop.
 *
 * <p>A new leader has no session streams yet, so it cannot tell a dead broker from one that is about to reconnect. It treats a broker as
 * disconnected if the Raft connection to its node has failed, or if it shares its node with an unresponsive former leader.
 */
public final class BrokerLivenessMonitor implements ControllerLoop.LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerLivenessMonitor.class);
    private static final long TICK_NANOS = 50_000_000;
    private static final long FORMER_LEADER_NANOS = 100_000_000;
    private static final int MAX_PREFERRED_ELECTIONS = 50;

    private final Shard shard;
    private final ControllerLoop loop;
    private final LivenessProbe probe;
    private final ControllerHandover handover;
    private final Set<Integer> disconnectedPeers = new HashSet<>();
    private Consumer<Witnesses> witnessListener = _ -> {};
    private @Nullable DisconnectedBrokerProbes probes;
    private int activeTerm = -1;
    private boolean rebalancing;
    private boolean reviewingRacks;
    private Optional<String> rackRulesObstacle = Optional.empty();
    private Shard.@Nullable Timer tick;

    public BrokerLivenessMonitor(Shard shard, ControllerLoop loop, LivenessProbe probe) {
        this.shard = shard;
        this.loop = loop;
        this.probe = probe;
        this.handover = new ControllerHandover(shard, loop);
        loop.addListener(this);
    }

    /** Called when the connection to controller {@code nodeId} was reset or refused, as when its process has died. */
    public void onPeerDied(int nodeId) {
        disconnectedPeers.add(nodeId);
        markDisconnected(nodeId);
    }

    private void markDisconnected(int brokerId) {
        @Nullable ControllerState state = loop.state();
        if (state != null && probes != null) {
            state.sessions().markDisconnected(brokerId);
            probes.probeDue(loop.nowMs());
        }
    }

    /** Sets the listener that sends the witnesses their tasks. It is called at every tick. */
    public void onWitnessesAssigned(Consumer<Witnesses> listener) {
        witnessListener = listener;
    }

    /** Filters the peers whose messages the transport accepts. Thread-safe. */
    public HistoryGuard history() {
        return loop.history();
    }

    /** Filters them by the cluster level that they support. Thread-safe. */
    public PeerLevels peerLevels() {
        return loop.peerLevels();
    }

    public void onPeerConnected(int nodeId) {
        disconnectedPeers.remove(nodeId);
    }

    /**
     * Called when a broker's session stream ends.
     *
     * @param goodbye whether the broker has announced that it exits
     */
    public void streamEnded(int brokerId, long stream, boolean goodbye) {
        @Nullable ControllerState state = loop.state();
        if (state != null && state.sessions().detach(brokerId, stream, goodbye)) {
            markDisconnected(brokerId);
            fenceExpired();
        }
    }

    /** Records what a heartbeat reports of the brokers that its sender probes. */
    public void testimonyReported(int witness, Map<Integer, Boolean> reached) {
        @Nullable ControllerState state = loop.state();
        if (state != null && !reached.isEmpty()) {
            state.sessions().witnesses().receive(witness, reached);
            fenceExpired();
        }
    }

    @Override
    public void onLeadershipGained(int term) {
        activeTerm = term;
        @Nullable ControllerState state = loop.state();
        if (state == null) {
            return;
        }
        state.sessions().handOverIf(handover::isPossible);
        probes = new DisconnectedBrokerProbes(shard, probe, state, loop::nowMs, this::fenceExpired);
        disconnectedPeers.forEach(this::markDisconnected);
        // The former leader's unresponsiveness caused this election, so its broker gets no second timeout.
        shard.schedule(
                () -> {
                    if (term == activeTerm) {
                        markDisconnected(loop.unresponsiveFormerLeader());
                    }
                },
                FORMER_LEADER_NANOS);
        schedule(term);
    }

    @Override
    public void onLeadershipLost(int term) {
        activeTerm = -1;
        probes = null;
        if (tick != null) {
            tick.cancel();
            tick = null;
        }
    }

    private void gatherEvidence() {
        @Nullable ControllerState state = loop.state();
        if (state == null || probes == null) {
            return;
        }
        long nowMs = loop.nowMs();
        state.excuseWaitingBrokers(loop.committed().offset(), nowMs);
        probes.probeDue(nowMs);
        state.assignWitnesses(nowMs);
        witnessListener.accept(state.sessions().witnesses());
        if (state.sessions().unresponsive(nowMs).isEmpty()) {
            handover.reset();
        } else {
            Set<Integer> missed = state.sessions().reasonsToHandOver(state.image(), nowMs);
            if (!missed.isEmpty()) {
                handover.begin(missed);
            }
        }
    }

    private void schedule(int term) {
        tick = shard.schedule(
                () -> {
                    if (term == activeTerm) {
                        gatherEvidence();
                        fenceExpired();
                        electMissingLeaders();
                        recoverReplicas();
                        moveOffDemotedBrokers();
                        rebalance();
                        reviewRackRules();
                        schedule(term);
                    }
                },
                TICK_NANOS);
    }

    /** Records the health report of an accepted heartbeat, if it had one, and returns the verdict for the response. */
    public HealthVerdict healthReported(int brokerId, @Nullable HealthReport report) {
        @Nullable ControllerState state = loop.state();
        if (state == null) {
            return HealthVerdict.getDefaultInstance();
        }
        state.sessions().health().receive(brokerId, report);
        return state.sessions().health().verdict();
    }

    /**
     * Records the usage report of a heartbeat that was just submitted, if it had one. The report, or the heartbeat's
     * metadata offset, may let a gradual fencing take its next step.
     */
    public void usageReported(@Nullable UsageReport report) {
        @Nullable ControllerState state = loop.state();
        if (state != null) {
            state.usageReported(report, loop.nowMs());
            if (state.sessions().anyDraining()) {
                fenceExpired();
            }
        }
    }

    private void moveOffDemotedBrokers() {
        @Nullable ControllerState state = loop.state();
        if (state == null) {
            return;
        }
        boolean due = state.reviewHealth(loop.nowMs());
        loop.events().demotionsReviewed(state.sessions().health().demotionCauses());
        if (due) {
            loop.submit(ControllerState.moveOffDemotedBrokers());
        }
    }

    /** Acts on replica reports, if there are any to act on. */
    public void recoverReplicas() {
        @Nullable ControllerState state = loop.state();
        if (state != null && state.recoveryDue(loop.nowMs())) {
            loop.submit(ControllerState.recoverReplicas());
        }
    }

    /** Also called after a registration, which may show that a failed broker has a live successor. */
    public void fenceExpired() {
        @Nullable ControllerState state = loop.state();
        if (state != null && state.checkLiveness(loop.nowMs())) {
            // If Raft is too busy to accept the batch, the next tick retries.
            loop.submit(ControllerState.fenceExpiredGradually());
        }
    }

    /** Completes elections that were cut short by a busy log or a controller change. */
    private void electMissingLeaders() {
        @Nullable ControllerState state = loop.state();
        if (state != null && state.electionsDue()) {
            loop.submit(ControllerState.electMissingLeaders());
        }
    }

    /** Preferred leader election in small batches, each after the previous one has committed. */
    private void rebalance() {
        @Nullable ControllerState state = loop.state();
        if (state != null
                && !rebalancing
                && loop.settings().autoLeaderRebalance()
                && state.preferredElectionDue(loop.nowMs())) {
            rebalancing = true;
            loop.submit(ControllerState.rebalanceLeaders(MAX_PREFERRED_ELECTIONS), _ -> rebalancing = false);
        }
    }

    /** Notes what a broker that has registered has in its {@code server.properties}. */
    public void settingsReported(int brokerId, Register register) {
        @Nullable ControllerState state = loop.state();
        if (state != null) {
            if (register.hasOpenWithoutAcls()) {
                state.sessions().reportOpenWithoutAcls(brokerId, register.getOpenWithoutAcls());
            }
            state.rackRulesReported(brokerId, register.getRackRulesMap());
            reviewRackRules();
        }
    }

    private void reviewRackRules() {
        @Nullable ControllerState state = loop.state();
        if (state == null) {
            return;
        }
        Optional<String> obstacle = state.obstacleToRackRules(loop.nowMs());
        if (!obstacle.equals(rackRulesObstacle)) {
            rackRulesObstacle = obstacle;
            obstacle.ifPresent(LOG::warn);
        }
        if (!reviewingRacks && state.rackReviewDue(loop.nowMs())) {
            reviewingRacks = true;
            loop.submit(ControllerState.reviewRackRules(), _ -> reviewingRacks = false);
        }
    }
}
