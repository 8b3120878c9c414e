package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.event.BatchCauses;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.image.schemas.SchemaIdEpoch;
import io.odradek.controller.state.access.AlterQuotas;
import io.odradek.controller.state.access.AlterScram;
import io.odradek.controller.state.access.ChangeToken;
import io.odradek.controller.state.access.CreateAcls;
import io.odradek.controller.state.access.CreateToken;
import io.odradek.controller.state.access.DeleteAcls;
import io.odradek.controller.state.access.ExpiredTokens;
import io.odradek.controller.state.config.UpdateFeatures;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.BrokerSessionTracker;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.PartitionIndex;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.controller.state.replica.AlterPartitions;
import io.odradek.controller.state.replica.AlterReassignments;
import io.odradek.controller.state.replica.AssignReplicasToDirs;
import io.odradek.controller.state.replica.BrokerHeartbeat;
import io.odradek.controller.state.replica.BrokerRegistration;
import io.odradek.controller.state.replica.BrokerStateChanges;
import io.odradek.controller.state.replica.CorrelatedFailures;
import io.odradek.controller.state.replica.DemotedReplicas;
import io.odradek.controller.state.replica.ElectLeaders;
import io.odradek.controller.state.replica.GradualFencing;
import io.odradek.controller.state.replica.PreferredLeaderRebalance;
import io.odradek.controller.state.replica.RackRuleReview;
import io.odradek.controller.state.replica.ReplicaRecovery;
import io.odradek.controller.state.replica.UnregisterBroker;
import io.odradek.controller.state.topic.CreatePartitions;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.controller.state.topic.DeleteTopics;
import io.odradek.wire.control.UsageReport;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.upgrade.RetiredFeatures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The speculative state of the active controller: the image with all decisions so far, committed or not, and the broker
 * sessions. Created when leadership is gained and dropped when it is lost. Confined to its event loop.
 *
 * <p>To use it, get a {@link Decision} from a {@link Command}, propose its records, and call {@link #accept} once Raft
 * has accepted them. A decision that is not accepted has no effect.
 */
public final class ControllerState {
    private static final int NO_BROKER = -1;

    private final ControllerSettings settings;
    private final RandomGenerator random;
    private final BrokerSessionTracker sessions;
    private final PartitionIndex index;
    private final PreferredLeaderRebalance rebalance = new PreferredLeaderRebalance();
    private final GradualFencing gradualFencing = new GradualFencing();
    private final RackRuleReview rackRules;

    /** By broker: the offset of the last batch that changed its registration, or took partitions from it while it was draining. */
    private final Map<Integer, Long> changedAt = new HashMap<>();

    private ClusterImage image;
    private Supplier<Map<Integer, OptionalInt>> voterLevels = Map::of;

    /** One controller operation. {@code nextOffset} is the offset that its batch would get. */
    @FunctionalInterface
    public interface Command<R> {
        Decision<R> decide(ControllerState state, long nowMs, long nextOffset);

        static <R> Command<R> of(Function<CommandContext, Decision<R>> rule) {
            return (state, now, next) -> rule.apply(state.context(now, next));
        }
    }

    public ControllerState(ClusterImage committed, ControllerSettings settings, RandomGenerator random, long nowMs) {
        this(committed, PartitionIndex.of(committed), settings, random, nowMs);
    }

    /** @param index of {@code committed}; this state takes it over */
    public ControllerState(
            ClusterImage committed,
            PartitionIndex index,
            ControllerSettings settings,
            RandomGenerator random,
            long nowMs) {
        this.image = committed;
        this.settings = settings;
        this.random = random;
        this.sessions = BrokerSessionTracker.forNewLeader(committed, settings.sessionTimeouts(), nowMs);
        this.index = index;
        this.rackRules = new RackRuleReview(settings, image);
    }

    CommandContext context(long nowMs, long nextOffset) {
        return new CommandContext(image, index, sessions, settings, random, nowMs, nextOffset, voterLevels);
    }

    /** Sets the source of each voter's highest cluster level, which is empty while it is unknown. */
    public void setVoterLevels(Supplier<Map<Integer, OptionalInt>> levels) {
        voterLevels = levels;
    }

    /** The image with all decisions so far, committed or not. */
    public ClusterImage image() {
        return image;
    }

    public PartitionIndex index() {
        return index;
    }

    public BrokerSessionTracker sessions() {
        return sessions;
    }

    /** Adds the records that follow from those of {@code decision}, whichever command has made it. */
    public <R> Decision<R> completed(Decision<R> decision) {
        List<MetadataRecord> more = new ArrayList<>(RetiredFeatures.onBatch(image.features(), decision.records()));
        SchemaIdEpoch.onBatch(image, decision.records()).ifPresent(more::add);
        return more.isEmpty() ? decision : decision.with(more);
    }

    /**
     * The changes that {@code decision} would make if it were in the log at {@code offset}.
     *
     * @throws MetadataInvariants.Violation if it would violate a metadata invariant
     */
    public ImageDelta preview(Decision<?> decision, long offset, int term) {
        ImageBuilder builder = new ImageBuilder(image).replay(decision.records());
        ImageDelta delta = builder.delta(builder.build(offset, term));
        MetadataInvariants.check(delta);
        return delta;
    }

    /**
     * The causes to store with {@code decision}. They include the current demotions, because any change of a partition
     * also moves its leadership off a demoted broker.
     */
    public BatchCauses causesOf(Decision<?> decision) {
        Map<Integer, Cause> demotions = sessions.health().demotionCauses();
        return demotions.isEmpty() ? decision.causes() : decision.causes().withBrokers(demotions);
    }

    /** Applies {@code decision}, which Raft has accepted; {@code delta} is its preview. */
    public void accept(Decision<?> decision, ImageDelta delta) {
        image = delta.after();
        index.update(delta);
        rackRules.onChange(delta);
        MetadataInvariants.checkLeftIsrs(delta, index);
        decision.onAccepted().accept(sessions);
        for (int id : sessions.anyDraining() ? image.brokers().keySet() : delta.brokers()) {
            @Nullable BrokerImage before = delta.before().brokers().get(id);
            @Nullable BrokerImage after = image.brokers().get(id);
            if (before == null
                    || after == null
                    || !before.equalsIgnoringServedOffsets(after)
                    || sessions.isDraining(id)) {
                changedAt.put(id, image.offset());
            }
        }
    }

    /** Whether the broker is active, and no batch after {@code committedOffset} has a say in that. */
    public boolean isSteady(int brokerId, long committedOffset) {
        return CommandContext.isActive(image, brokerId) && changedAt.getOrDefault(brokerId, -1L) <= committedOffset;
    }

    /** Does not count the time against a broker in which its heartbeat waits for a commit. */
    public void excuseWaitingBrokers(long committedOffset, long nowMs) {
        changedAt.values().removeIf(offset -> offset <= committedOffset);
        if (image.offset() > committedOffset) {
            image.brokers().keySet().stream()
                    .filter(id -> !isSteady(id, committedOffset))
                    .forEach(id -> sessions.excuseSilence(id, nowMs));
        }
    }

    /** {@link #accept} for a decision without records. */
    public void accept(Decision<?> decision) {
        decision.onAccepted().accept(sessions);
    }

    // Commands.

    public static Command<Boolean> bootstrap() {
        return (state, now, next) -> ClusterBootstrap.decide(state.context(now, next))
                .because(CauseCode.BOOTSTRAP.because("the first controller initialized the cluster"));
    }

    public static Command<BrokerRegistration.Reply> register(BrokerRegistration registration) {
        return register(registration, List.of());
    }

    /**
     * @param histories the metadata history ids that the broker's partitions belong to
     */
    public static Command<BrokerRegistration.Reply> register(BrokerRegistration registration, List<String> histories) {
        return register(registration, histories, false);
    }

    public static Command<BrokerRegistration.Reply> register(
            BrokerRegistration registration, List<String> histories, boolean hasStore) {
        return register(registration, histories, hasStore, Map.of());
    }

    /** @param rackRules those in the broker's {@code server.properties} */
    public static Command<BrokerRegistration.Reply> register(
            BrokerRegistration registration, List<String> histories, boolean hasStore, Map<String, String> rackRules) {
        return (state, now, next) -> registration.decide(state.context(now, next), histories, hasStore, rackRules);
    }

    public static Command<BrokerHeartbeat.Reply> heartbeat(BrokerHeartbeat heartbeat) {
        return (state, now, next) -> heartbeat.decide(state.context(now, next));
    }

    /** Fences every broker whose session has expired; replies with their ids. */
    public static Command<SortedSet<Integer>> fenceExpired() {
        return (state, now, next) -> fence(state.context(now, next), BrokerStateChanges::fenceExpired);
    }

    /**
     * Like {@link #fenceExpired}, but takes only the next step for brokers with many partitions. Repeat it while {@link
     * #checkLiveness} holds.
     */
    public static Command<SortedSet<Integer>> fenceExpiredGradually() {
        return (state, now, next) -> fence(state.context(now, next), state.gradualFencing::decide);
    }

    private static Decision<SortedSet<Integer>> fence(
            CommandContext context,
            BiFunction<CommandContext, SortedSet<Integer>, Decision<SortedSet<Integer>>> fencing) {
        SortedSet<Integer> expired = CorrelatedFailures.toFence(context);
        Map<Integer, Cause> causes = new TreeMap<>();
        expired.forEach(id -> causes.put(id, context.sessions().expiryCause(context.image(), id, context.nowMs())));
        return fencing.apply(context, expired)
                .becauseOfBrokers(causes)
                .because(causes.values().stream().findFirst().orElse(Cause.UNKNOWN));
    }

    public static Command<AlterPartitions.Reply> alterPartitions(AlterPartitions request) {
        return (state, now, next) -> request.decide(state.context(now, next))
                .because(CauseCode.ISR_REQUEST.because("reported by leader " + request.brokerId()));
    }

    public static Command<AssignReplicasToDirs.Reply> assignReplicas(AssignReplicasToDirs request) {
        return (state, now, next) -> request.decide(state.context(now, next))
                .because(CauseCode.LOG_DIR_ASSIGNMENT.because("reported by broker " + request.brokerId()));
    }

    public static Command<ProducerIds.Reply> allocateProducerIds(int brokerId, long brokerEpoch) {
        return (state, now, next) -> ProducerIds.allocate(state.context(now, next), brokerId, brokerEpoch)
                .because(CauseCode.BROKER_REQUEST.because("broker " + brokerId + " needs producer ids"));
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
        CauseCode code = request.unclean() ? CauseCode.UNCLEAN_ELECTION : CauseCode.PREFERRED_ELECTION;
        return (state, now, next) -> request.decide(state.context(now, next)).because(code.because(""));
    }

    public static Command<ApiError> unregisterBroker(UnregisterBroker request) {
        return (state, now, next) -> request.decide(state.context(now, next))
                .becauseOf(
                        request.brokerId(),
                        CauseCode.BROKER_UNREGISTERED.because("broker " + request.brokerId() + " was unregistered"));
    }

    /** Runs the preferred leader elections that {@link #preferredElectionDue} found; replies with their number. */
    public static Command<Integer> rebalanceLeaders(int maxElections) {
        return (state, now, next) -> PreferredLeaderRebalance.decide(
                        state.context(now, next), state.rebalance.brokersToRestore(), maxElections)
                .because(CauseCode.AUTO_PREFERRED_ELECTION.because("the preferred replica is in sync again"));
    }

    /** Starts or cancels partition reassignments (KIP-455). */
    public static Command<AlterReassignments.Reply> alterReassignments(AlterReassignments request) {
        return (state, now, next) ->
                request.decide(state.context(now, next)).because(CauseCode.REASSIGNMENT.because(""));
    }

    public static Command<ApiError> updateFeatures(UpdateFeatures request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** The results are in request order. */
    public static Command<List<ApiError>> alterQuotas(AlterQuotas request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** The results are by user. */
    public static Command<Map<String, ApiError>> alterScram(AlterScram request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** The results are in request order. */
    public static Command<List<ApiError>> createAcls(CreateAcls request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** The results are in request order. */
    public static Command<List<DeleteAcls.Result>> deleteAcls(DeleteAcls request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<CreateToken.Reply> createToken(CreateToken request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    public static Command<ChangeToken.Reply> changeToken(ChangeToken request) {
        return (state, now, next) -> request.decide(state.context(now, next));
    }

    /** Removes the tokens that are expired at {@code wallMs} (since the epoch); replies with their number. */
    public static Command<Integer> removeExpiredTokens(long wallMs) {
        return (state, now, next) -> ExpiredTokens.remove(state.context(now, next), wallMs, 0)
                .because(CauseCode.EXPIRED.because("the token's lifetime has ended"));
    }

    /** Elects leaders for leaderless partitions that an earlier command did not get to. */
    public static Command<Boolean> electMissingLeaders() {
        return (state, now, next) -> BrokerStateChanges.electMissingLeaders(state.context(now, next), true)
                .because(CauseCode.BROKER_RETURNED.because("an interrupted election was completed"));
    }

    /** Acts on the replica reports from heartbeats. */
    public static Command<Boolean> recoverReplicas() {
        return (state, now, next) -> ReplicaRecovery.decide(state.context(now, next));
    }

    /** Moves leadership and ISR membership off demoted brokers; replies with the number of partitions changed. */
    public static Command<Integer> moveOffDemotedBrokers() {
        return (state, now, next) -> DemotedReplicas.moveOff(state.context(now, next));
    }

    /** Applies the rack rules where {@link #rackReviewDue} has found a change; replies with the number of partitions changed. */
    public static Command<Integer> reviewRackRules() {
        return (state, now, next) -> state.rackRules.decide(state.context(now, next));
    }

    /** The continuation of a multi-batch decision, to run once this batch is accepted; null if there is none. */
    public static <R> @Nullable Command<R> continuation(Decision<R> decision) {
        Decision.@Nullable Continuation<R> continuation = decision.continuation();
        return continuation == null ? null : (state, now, next) -> continuation.decide(state.context(now, next));
    }

    // Broker events and periodic checks, outside of commands.

    /** Compares the brokers' health reports; returns whether {@link #moveOffDemotedBrokers} may have something to do. */
    public boolean reviewHealth(long nowMs) {
        return sessions.health().review(context(nowMs, image.offset() + 1))
                && !sessions.health().demoted().isEmpty();
    }

    /** Notes what clients use, according to a heartbeat; {@code report} is null if it had none. */
    public void usageReported(@Nullable UsageReport report, long nowMs) {
        sessions.usage().receive(report, image, nowMs);
    }

    /** Checks whether a preferred leader election is due. */
    public boolean preferredElectionDue(long nowMs) {
        return rebalance.isDue(context(nowMs, image.offset() + 1));
    }

    /** Notes the rack rules in the {@code server.properties} of a broker that has registered. */
    public void rackRulesReported(int brokerId, Map<String, String> rules) {
        rackRules.onRegistered(brokerId, rules);
    }

    /** Why rack rules in a node's {@code server.properties} cannot take effect yet. */
    public Optional<String> obstacleToRackRules(long nowMs) {
        return rackRules.obstacleToStaticRules(context(nowMs, image.offset() + 1));
    }

    /** Whether {@link #reviewRackRules} may have work to do. */
    public boolean rackReviewDue(long nowMs) {
        return rackRules.isDue(context(nowMs, image.offset() + 1));
    }

    /** Whether {@link #electMissingLeaders} may have work to do. */
    public boolean electionsDue() {
        return sessions.electionsDue() && !index.leaderless().isEmpty();
    }

    /** Whether {@link #recoverReplicas} may have work to do. */
    public boolean recoveryDue(long nowMs) {
        return sessions.reported().isDue(nowMs);
    }

    /** Decides which brokers probe which others. */
    public void assignWitnesses(long nowMs) {
        // With a leader preference, any replica may be elected for its rack.
        Set<Integer> candidates = rackRules.isInUse() ? image.brokers().keySet() : index.preferredElectable();
        sessions.assignWitnesses(image, settings.autoLeaderRebalance() ? candidates : Set.of(), nowMs);
    }

    /** Notes that the broker's process is dead; the next {@link #fenceExpired} fences it for {@code cause}. */
    public void markProcessDead(int brokerId, Cause cause) {
        if (!sessions.attached(brokerId)) {
            sessions.markLost(brokerId, cause);
        }
    }

    /** Notes the time of this check, and returns whether {@link #fenceExpired} has work to do. */
    public boolean checkLiveness(long nowMs) {
        sessions.onChecked(image, nowMs);
        return !CorrelatedFailures.toFence(context(nowMs, image.offset() + 1)).isEmpty();
    }

    /** Whether every unfenced, connected broker has replayed metadata up to {@code offset}. */
    public boolean allBrokersReached(long offset) {
        return sessions.allBrokersReached(image, offset, NO_BROKER);
    }

    /** Unfenced brokers that have no session stream to this leader yet. */
    public List<BrokerImage> unattached() {
        return sessions.unattached(image);
    }
}
