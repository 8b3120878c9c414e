package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageDelta;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What an active controller works on: the image with everything decided so far, committed or not,
 * and the sessions. Made when leadership is gained, dropped when it is lost. Confined to its shard.
 *
 * <p>Use: ask a {@link Command} for its {@link Decision}; propose the records; once the log has
 * taken them, {@link #accept}. A decision that was not accepted has left no trace.
 */
public final class ControllerState {
    private static final int NO_BROKER = -1;

    private final ControllerSettings settings;
    private final RandomGenerator random;
    private final BrokerSessionTracker sessions;
    private final PartitionIndex index;
    private final PreferredLeaderRebalance rebalance = new PreferredLeaderRebalance();
    private ClusterImage image;

    /** One operation. {@code nextOffset} is where its batch would stand. */
    @FunctionalInterface
    public interface Command<R> {
        Decision<R> decide(ControllerState state, long nowMs, long nextOffset);
    }

    public ControllerState(ClusterImage committed, ControllerSettings settings, RandomGenerator random, long nowMs) {
        this.image = committed;
        this.settings = settings;
        this.random = random;
        this.sessions = BrokerSessionTracker.forNewLeader(committed, settings.sessionTimeouts(), nowMs);
        this.index = PartitionIndex.of(committed);
    }

    private CommandContext context(long nowMs, long nextOffset) {
        return new CommandContext(image, index, sessions, settings, random, nowMs, nextOffset);
    }

    /** With everything decided so far. */
    public ClusterImage image() {
        return image;
    }

    PartitionIndex index() {
        return index;
    }

    public BrokerSessionTracker sessions() {
        return sessions;
    }

    /**
     * What {@code decision} would change, if it were in the log at {@code offset}.
     *
     * @throws MetadataInvariants.Violation when it must not be
     */
    public ImageDelta preview(Decision<?> decision, long offset, int term) {
        ImageBuilder builder = new ImageBuilder(image).replay(decision.records());
        ImageDelta delta = builder.delta(builder.build(offset, term));
        MetadataInvariants.check(delta);
        return delta;
    }

    /** The log has taken {@code decision}, whose preview was {@code delta}. */
    public void accept(Decision<?> decision, ImageDelta delta) {
        image = delta.after();
        index.update(delta);
        MetadataInvariants.checkLeftIsrs(delta, index);
        decision.onAccepted().accept(sessions);
    }

    /** {@link #accept} for a decision without records. */
    public void accept(Decision<?> decision) {
        decision.onAccepted().accept(sessions);
    }

    // Commands.

    public static Command<Boolean> bootstrap() {
        return (state, now, next) -> ClusterBootstrap.decide(state.context(now, next));
    }

    public static Command<BrokerRegistration.Reply> register(BrokerRegistration registration) {
        return register(registration, List.of());
    }

    /** @param histories the metadata histories that the broker's partitions belong to */
    public static Command<BrokerRegistration.Reply> register(BrokerRegistration registration, List<String> histories) {
        return (state, now, next) -> registration.decide(state.context(now, next), histories);
    }

    public static Command<BrokerHeartbeat.Reply> heartbeat(BrokerHeartbeat heartbeat) {
        return (state, now, next) -> heartbeat.decide(state.context(now, next));
    }

    /**
     * Fences every broker whose stream ended or that was silent for too long; answers who they are.
     */
    public static Command<SortedSet<Integer>> fenceExpired() {
        return (state, now, next) -> {
            SortedSet<Integer> expired = CorrelatedFailures.toFence(state.context(now, next));
            return BrokerStateChanges.fence(
                    state.context(now, next), expired, expired, sessions -> expired.forEach(sessions::onFenced));
        };
    }

    public static Command<AlterPartitions.Reply> alterPartitions(AlterPartitions request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<AssignReplicasToDirs.Reply> assignReplicas(AssignReplicasToDirs request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<ProducerIds.Reply> allocateProducerIds(int brokerId, long brokerEpoch) {
        return (state, now, next) -> ProducerIds.allocate(state.context(now, next), brokerId, brokerEpoch);
    }

    public static Command<List<CreateTopics.Result>> createTopics(CreateTopics request) {
        return createTopics(request, PolicyVerdicts.withoutPolicies());
    }

    public static Command<List<CreateTopics.Result>> createTopics(CreateTopics request, PolicyVerdicts policies) {
        return (state, now, next) -> request.decide(state.context(now, next), policies);
    }

    public static Command<List<DeleteTopics.Result>> deleteTopics(DeleteTopics request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<List<CreatePartitions.Result>> createPartitions(CreatePartitions request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<List<AlterConfigs.Result>> alterConfigs(AlterConfigs request) {
        return alterConfigs(request, PolicyVerdicts.withoutPolicies());
    }

    public static Command<List<AlterConfigs.Result>> alterConfigs(AlterConfigs request, PolicyVerdicts policies) {
        return (state, now, next) -> request.decide(state.context(now, next), policies);
    }

    public static Command<List<ElectLeaders.Result>> electLeaders(ElectLeaders request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<ApiError> unregisterBroker(UnregisterBroker request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** Gives the leaderships back that {@link #preferredElectionDue} found; answers how many. */
    public static Command<Integer> rebalanceLeaders(int maxElections) {
        return (state, now, next) -> PreferredLeaderRebalance.decide(state.context(now, next), state.rebalance.brokersToRestore(), maxElections);
    }

    /** Moves partitions to other brokers, cancels such moves (KIP-455). */
    public static Command<AlterReassignments.Reply> alterReassignments(AlterReassignments request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<ApiError> updateFeatures(UpdateFeatures request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** The results answer the entities in their order. */
    public static Command<List<ApiError>> alterQuotas(AlterQuotas request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** The results are by user. */
    public static Command<Map<String, ApiError>> alterScram(AlterScram request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** The results answer the ACLs in their order. */
    public static Command<List<ApiError>> createAcls(CreateAcls request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** The results answer the filters in their order. */
    public static Command<List<DeleteAcls.Result>> deleteAcls(DeleteAcls request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<CreateToken.Reply> createToken(CreateToken request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<ChangeToken.Reply> changeToken(ChangeToken request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** Answers how many there were at {@code wallMs} since 1970. */
    public static Command<Integer> removeExpiredTokens(long wallMs) {
        return (state, now, next) -> ExpiredTokens.remove(state.context(now, next), wallMs, 0);
    }

    /** Gives leaders to partitions that wait for one, where an earlier command could not. */
    public static Command<Boolean> electMissingLeaders() {
        return (state, now, next) -> BrokerStateChanges.electMissingLeaders(state.context(now, next), true);
    }

    /** Acts on the replica reports that heartbeats have brought. */
    public static Command<Boolean> recoverReplicas() {
        return (state, now, next) -> ReplicaRecovery.decide(state.context(now, next));
    }

    /** Takes leaderships and ISR memberships from demoted brokers; replies with the number of partitions changed. */
    public static Command<Integer> moveOffDemotedBrokers() {
        return (state, now, next) -> DemotedReplicas.moveOff(state.context(now, next));
    }

    /** The rest of what {@code decision} began, to be decided once it is accepted. */
    public static <R> @Nullable Command<R> continuation(Decision<R> decision) {
        Decision.@Nullable Continuation<R> continuation = decision.continuation();
        return continuation == null ? null : (state, now, next) -> continuation.decide(state.context(now, next));
    }

    // What the shell hears about brokers outside of commands.

    /** Compares the brokers' health reports; returns whether {@link #moveOffDemotedBrokers} may have something to do. */
    public boolean reviewHealth(long nowMs) {
        return sessions.health().review(context(nowMs, image.offset() + 1))
                && !sessions.health().demoted().isEmpty();
    }

    /** Looks whether leaderships should return to preferred replicas. */
    public boolean preferredElectionDue(long nowMs) {
        return rebalance.isDue(index, sessions, settings, nowMs);
    }

    /** {@link #electMissingLeaders} may have something to do. */
    public boolean electionsDue() {
        return sessions.electionsDue() && !index.leaderless().isEmpty();
    }

    /** {@link #recoverReplicas} may have something to do. */
    public boolean recoveryDue(long nowMs) {
        return sessions.reported().isDue(nowMs);
    }

    /** Stream {@code stream} of {@code brokerId} ended; says whether that leaves it without one. */
    public boolean streamEnded(int brokerId, long stream) {
        return sessions.detach(brokerId, stream);
    }

    /** There is no process of {@code brokerId} any more; the next fencing takes it out. */
    public void markProcessDead(int brokerId) {
        if (!sessions.attached(brokerId)) {
            sessions.markLost(brokerId);
        }
    }

    /** {@link #fenceExpired} has something to do. */
    public boolean hasExpired(long nowMs) {
        return !CorrelatedFailures.toFence(context(nowMs, image.offset() + 1)).isEmpty();
    }

    /** Every broker in service has replayed metadata up to {@code offset}. */
    public boolean allBrokersReached(long offset) {
        return sessions.allBrokersReached(image, offset, NO_BROKER);
    }

    /** Unfenced brokers that hold no stream to this leader (yet). */
    public List<BrokerImage> unattached() {
        return sessions.unattached(image);
    }
}
