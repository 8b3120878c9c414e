package io.odradek.controller.runtime;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.runtime.PendingBatches.Waiter;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.MetadataInvariants;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.PartitionIndex;
import io.odradek.log.shard.Shard;
import io.odradek.raft.Raft;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftStatus;
import io.odradek.raft.StateMachine;
import io.odradek.wire.control.metadata.Answered;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.upgrade.CertificateAdmission;
import io.odradek.wire.upgrade.StoredRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller's Raft state machine and command loop, like Apache Kafka's QuorumController. Confined to the event
 * loop that Raft runs on.
 *
 * <p>A standby controller replays committed batches. The active controller evaluates commands against a speculative
 * state, proposes each decision as one batch and responds once it commits. When leadership is lost, dropping that state
 * undoes all uncommitted changes.
 */
public final class ControllerLoop implements StateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerLoop.class);

    /** Memory for recent changes, which serve subscribers that lag slightly or reconnect. */
    private static final int RECENT_BYTES = 8 << 20;

    private static final long BOOTSTRAP_RETRY_NANOS = 100_000_000;

    private final Shard shard;
    private final ControllerSettings settings;
    private final RandomGenerator random;
    private final MetadataPublisher publisher;
    private final PendingBatches pendingBatches = new PendingBatches();
    private final HistoryGuard history = new HistoryGuard();
    private final PeerLevels peerLevels = new PeerLevels();
    private final CertificateAdmission admission = new CertificateAdmission();
    private final RequestDeduplicator deduplicator;
    private final ControllerEvents events;
    private final MetadataPropagationBarrier propagationBarrier;
    private final List<LeadershipListener> listeners = new ArrayList<>();
    private @Nullable Raft raft;
    private ForwardChecks checks = ForwardChecks.NONE;
    private volatile ClusterImage committed = ClusterImage.EMPTY;
    private List<RaftStatus.Voter> voters = List.of();
    private volatile int leaderId = -1;
    private int lastLeaderId = -1;
    private int formerLeaderId = -1;

    /** Unlike the former leader, this is the current one if that was re-elected. */
    private int predecessorId = -1;

    private int leaderTerm;

    /** Present while active. */
    private @Nullable ControllerState state;

    /** Of the committed image; present on a standby. */
    private @Nullable PartitionIndex standbyIndex = PartitionIndex.of(ClusterImage.EMPTY);

    private int term;
    private long lastIndex;

    /** Notified on the event loop when this node becomes or ceases to be the active controller. */
    public interface LeadershipListener {
        void onLeadershipGained(int term);

        void onLeadershipLost(int term);
    }

    public ControllerLoop(Shard shard, ControllerSettings settings, RandomGenerator random) {
        this(shard, settings, random, RECENT_BYTES);
    }

    ControllerLoop(Shard shard, ControllerSettings settings, RandomGenerator random, int recentBytes) {
        this.publisher = new MetadataPublisher(recentBytes);
        this.shard = shard;
        this.events = new ControllerEvents(shard);
        this.deduplicator = new RequestDeduplicator(shard);
        this.propagationBarrier =
                new MetadataPropagationBarrier(shard, offset -> state == null || state.allBrokersReached(offset));
        this.settings = settings;
        this.random = random;
    }

    /** Sets the Raft node, which itself depends on this state machine. Call before Raft starts. */
    public void attach(Raft raftNode) {
        raft = raftNode;
    }

    /** Call before the control service is created. */
    public void checkForwardedRequests(ForwardChecks newChecks) {
        checks = newChecks;
    }

    public ForwardChecks forwardChecks() {
        return checks;
    }

    public void addListener(LeadershipListener listener) {
        listeners.add(listener);
    }

    public ControllerSettings settings() {
        return settings;
    }

    public ClusterImage committed() {
        return committed;
    }

    public ControllerEvents events() {
        return events;
    }

    public PeerLevels peerLevels() {
        return peerLevels;
    }

    /** As the stored metadata showed it when the log was opened. */
    public CertificateAdmission admission() {
        return admission;
    }

    public HistoryGuard history() {
        return history;
    }

    public boolean active() {
        return state != null;
    }

    /** The voters, as far as this node knows. */
    public List<RaftStatus.Voter> voters() {
        return voters;
    }

    public int leaderId() {
        return leaderId;
    }

    public int leaderTerm() {
        return leaderTerm;
    }

    /**
     * The previous leader if it has not yet responded to this one, which means that the whole quorum lost contact with
     * it; otherwise -1.
     */
    int unresponsiveFormerLeader() {
        boolean responded =
                raft().status().replicas().stream().anyMatch(r -> r.id() == formerLeaderId && r.lastFetchMs() >= 0);
        return responded ? -1 : formerLeaderId;
    }

    /** The speculative state of this term; null on a standby. */
    @Nullable
    ControllerState state() {
        return state;
    }

    Raft raft() {
        return Objects.requireNonNull(raft, "attach() has not been called");
    }

    long nowMs() {
        return shard.nanoTime() / 1_000_000;
    }

    /** The brokers that follow the metadata log, as Raft observers; empty on a standby. */
    public List<RaftStatus.Replica> observers() {
        @Nullable ControllerState current = state;
        if (current == null) {
            return List.of();
        }
        long wallMs = shard.wallClockMs();
        long now = nowMs();
        return current.sessions().brokerProgress(now).stream()
                .map(r -> new RaftStatus.Replica(
                        r.brokerId(),
                        directory(r.brokerId()),
                        false,
                        r.metadataOffset(),
                        wallMs - r.sinceHeartbeatMs(),
                        r.caughtUpMs().isPresent()
                                ? wallMs - (now - r.caughtUpMs().getAsLong())
                                : -1))
                .toList();
    }

    /** The brokers that are unfenced in the committed metadata but have no live session; empty on a standby. */
    public List<Integer> absentBrokers() {
        return state == null
                ? List.of()
                : state.sessions().unattached(committed).stream()
                        .map(BrokerImage::id)
                        .toList();
    }

    /** A broker's first log directory, shown where controllers show their metadata directory id. */
    private UUID directory(int brokerId) {
        @Nullable BrokerImage broker = committed.brokers().get(brokerId);
        return broker == null || broker.logDirs().isEmpty()
                ? RaftStatus.Voter.NO_DIRECTORY
                : broker.logDirs().getFirst();
    }

    // Commands.

    /** Evaluates {@code command} now; {@code callback} runs on the event loop once the outcome is final. */
    public <R> void submit(Command<R> command, Consumer<CommandResult<R>> callback) {
        submit(command, () -> false, callback);
    }

    /** For a command whose result nobody needs. */
    public <R> void submit(Command<R> command) {
        submit(command, () -> true, _ -> {});
    }

    /** @param abandoned whether the caller has gone, so that {@code callback} need not be called */
    public <R> void submit(Command<R> command, BooleanSupplier abandoned, Consumer<CommandResult<R>> callback) {
        admit(command, _ -> List.of(), _ -> false, abandoned, callback);
    }

    /**
     * Like {@link #submit}, for a message of a broker's session. A routine one is answered at once unless an uncommitted batch concerns
     * that broker, so that a slow metadata log does not hold up its heartbeats.
     */
    public <R> void submitForSession(
            int brokerId,
            Command<R> command,
            Predicate<Decision<R>> isRoutine,
            BooleanSupplier abandoned,
            Consumer<CommandResult<R>> callback) {
        var unanswered = new AtomicReference<>(callback);
        admit(
                command,
                _ -> List.of(),
                decision -> state != null && state.isSteady(brokerId, committed.offset()) && isRoutine.test(decision),
                abandoned,
                result -> unanswered.getAndSet(_ -> {}).accept(result));
    }

    /** Rejects commands as busy until imported metadata has been written completely. */
    private <R> void admit(
            Command<R> command,
            Function<R, List<Answered>> responsesToPersist,
            Predicate<Decision<R>> isFinal,
            BooleanSupplier abandoned,
            Consumer<CommandResult<R>> callback) {
        if (state != null
                && !settings.imported().isEmpty()
                && state.image().clusterId().isEmpty()) {
            callback.accept(new CommandResult.Busy<>());
        } else {
            submit(command, responsesToPersist, isFinal, abandoned, callback);
        }
    }

    /**
     * Like {@link #submit}, for a request that may be retried: it executes once, and every attempt gets the same
     * response, even from the next leader.
     *
     * @param toCachedResponse extracts the part of the reply that is cached for retries
     * @param duplicateCallback receives the cached response, instead of {@code callback}, if this attempt is a
     *     duplicate
     */
    public <R> void submitIdempotent(
            RequestAttempt attempt,
            Command<R> command,
            Function<R, ByteString> toCachedResponse,
            Consumer<CommandResult<R>> callback,
            Consumer<CommandResult<ByteString>> duplicateCallback) {
        if (state != null && !deduplicator.isFirstAttempt(attempt, duplicateCallback)) {
            return;
        }
        admit(
                command,
                reply -> List.of(Answered.newBuilder()
                        .setRequestId(Uuids.toProto(attempt.id()))
                        .setAnswer(toCachedResponse.apply(reply))
                        .build()),
                _ -> false,
                () -> false,
                outcome -> {
                    // First, so that a failing callback cannot block a retry.
                    deduplicator.complete(attempt.id(), outcome.map(toCachedResponse));
                    callback.accept(outcome);
                });
    }

    /** The deduplicator, for retried requests that are not commands. */
    public RequestDeduplicator deduplicator() {
        return deduplicator;
    }

    /**
     * @param responsesToPersist extracts the cached responses to store in the log with the change
     * @param isFinal whether an accepted decision's reply is sent at once; if it has records, it is sent again at their commit
     */
    private <R> void submit(
            Command<R> command,
            Function<R, List<Answered>> responsesToPersist,
            Predicate<Decision<R>> isFinal,
            BooleanSupplier abandoned,
            Consumer<CommandResult<R>> callback) {
        @Nullable ControllerState current = state;
        if (current == null) {
            callback.accept(new CommandResult.NotLeader<>(leaderId, leaderTerm));
            return;
        }
        Decision<R> decision;
        ImageDelta delta;
        List<Answered> cachedResponses;
        try {
            decision = current.completed(command.decide(current, nowMs(), lastIndex + 1));
            delta = current.preview(decision, lastIndex + 1, term);
            // Only a command's last batch stores the response; a retry that finds only earlier batches starts over.
            cachedResponses = decision.records().isEmpty() || ControllerState.continuation(decision) != null
                    ? List.of()
                    : responsesToPersist.apply(decision.reply());
        } catch (RuntimeException e) {
            // Nothing has changed, so only this command fails.
            LOG.error("A controller command failed; nothing was changed", e);
            callback.accept(new CommandResult.Failed<>(String.valueOf(e.getMessage())));
            return;
        }
        @Nullable Command<R> continuation = ControllerState.continuation(decision);
        if (decision.records().isEmpty() && continuation != null) {
            current.accept(decision);
            submit(continuation, responsesToPersist, isFinal, abandoned, callback);
            return;
        }
        Waiter waiter = continuation != null
                ? Waiter.NONE
                : new Waiter(
                        () -> callback.accept(new CommandResult.Done<>(decision.reply())),
                        leader -> callback.accept(new CommandResult.NotLeader<>(leader, leaderTerm)),
                        abandoned);
        if (decision.records().isEmpty()) {
            current.accept(decision);
            // The reply may reflect uncommitted decisions, so it waits for them.
            if (isFinal.test(decision) || !pendingBatches.joinLast(waiter)) {
                waiter.onCommit().run();
            }
            return;
        }
        if (!propose(current, decision, delta, cachedResponses, waiter, callback)) {
            return;
        }
        if (continuation != null) {
            // Immediately, so that no other command runs between the batches of this one.
            submit(continuation, responsesToPersist, isFinal, abandoned, callback);
        } else if (isFinal.test(decision)) {
            waiter.onCommit().run();
        }
    }

    /** Whether Raft accepted the batch; if not, {@code callback} has received the reason. */
    private <R> boolean propose(
            ControllerState current,
            Decision<R> decision,
            ImageDelta delta,
            List<Answered> cachedResponses,
            Waiter waiter,
            Consumer<CommandResult<R>> callback) {
        MetadataBatch content = MetadataBatch.newBuilder()
                .addAllRecords(decision.records())
                .setTimestampMs(shard.wallClockMs())
                .addAllAnswered(cachedResponses)
                .setCause(current.causesOf(decision).toProto())
                .build();
        byte[] batch = withRecords(content, StoredRecords.write(delta.after().level(), decision.records()))
                .toByteArray();
        if (batch.length > RaftConfig.ENTRY_BYTES_MAX) {
            callback.accept(new CommandResult.Failed<>(
                    ("The change needs %d bytes of metadata, above the batch limit of %d; split it into"
                                    + " smaller requests.")
                            .formatted(batch.length, RaftConfig.ENTRY_BYTES_MAX)));
            return false;
        }
        switch (raft().propose(term, batch)) {
            case Raft.Proposal.Accepted(long index) -> {
                ImageDelta exact = index == delta.after().offset() ? delta : current.preview(decision, index, term);
                current.accept(decision, exact);
                lastIndex = index;
                pendingBatches.add(index, content, exact.after(), waiter);
                return true;
            }
            case Raft.Proposal.Busy() -> callback.accept(new CommandResult.Busy<>());
            case Raft.Proposal.NotLeader(int leader, int leadersTerm) ->
                callback.accept(new CommandResult.NotLeader<>(leader, leadersTerm));
        }
        return false;
    }

    /**
     * Runs {@code callback}, which responds to a client, once every unfenced broker has applied the change or a timeout
     * expires. It may run while another broker's heartbeat is being processed.
     */
    public void whenPropagated(Runnable callback) {
        propagationBarrier.whenPropagated(() -> runSafely(callback));
    }

    /** Called when a heartbeat has reported a broker's metadata offset. */
    public void onBrokerHeartbeat() {
        propagationBarrier.checkAndRelease();
    }

    // The metadata stream.

    /** False when there are too many subscribers. */
    public boolean subscribe(MetadataSubscriber subscriber, long afterOffset) {
        if (state == null) {
            subscriber.notLeader(leaderId, leaderTerm);
            return true;
        }
        return publisher.add(subscriber, afterOffset);
    }

    public void unsubscribe(MetadataSubscriber subscriber) {
        publisher.remove(subscriber);
    }

    /** Called when {@code subscriber} can accept more updates. */
    public void pump(MetadataSubscriber subscriber) {
        publisher.pump(subscriber);
    }

    // The replicated log.

    @Override
    public void apply(long index, int entryTerm, byte[] command) {
        PendingBatches.@Nullable Batch own = pendingBatches.committed(index);
        MetadataBatch batch = own == null ? parse(index, command) : own.content();
        ClusterImage before = committed;
        if (own != null) {
            // Already replayed when it was proposed: the same records on the same image.
            committed = own.image();
        } else {
            ImageBuilder builder = new ImageBuilder(committed).replay(batch.getRecordsList());
            ClusterImage next = builder.build(index, entryTerm);
            ImageDelta delta = builder.delta(next);
            MetadataInvariants.check(delta);
            if (standbyIndex != null) {
                standbyIndex.update(delta);
            }
            committed = next;
        }
        history.applied(committed);
        peerLevels.applied(committed);
        deduplicator.committed(batch.getAnsweredList());
        if (batch.getAnsweredCount() > 0) {
            propagationBarrier.awaitOffset(index);
        }
        // The brokers' confirmations pace a gradual fencing.
        boolean draining = state != null && state.sessions().anyDraining();
        publisher.committed(
                committed, batch, batch.getAnsweredCount() > 0 || draining, draining ? absentBrokers() : List.of());
        events.committed(before, committed, batch);
        if (own != null) {
            own.waiters().forEach(w -> runSafely(w.onCommit()));
        }
    }

    /** A failing callback must not break log replay. */
    private static void runSafely(Runnable reply) {
        try {
            reply.run();
        } catch (RuntimeException e) {
            LOG.warn("Failed to send a response", e);
        }
    }

    private static MetadataBatch withRecords(MetadataBatch batch, List<MetadataRecord> records) {
        return batch.toBuilder().clearRecords().addAllRecords(records).build();
    }

    private static MetadataBatch parse(long index, byte[] command) {
        try {
            MetadataBatch stored = MetadataBatch.parseFrom(command);
            return withRecords(stored, StoredRecords.read(stored.getRecordsList()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(
                    "The metadata log cannot be read at index %d: %s. Restore this node's metadata directory from another controller."
                            .formatted(index, e.getMessage()),
                    e);
        }
    }

    @Override
    public void leadershipGained(int newTerm) {
        LOG.info("Became the active controller in term {}, at offset {}", newTerm, committed.offset());
        events.elected(predecessorId, leaderId, newTerm, committed.offset());
        term = newTerm;
        lastIndex = raft().status().lastIndex();
        PartitionIndex partitionIndex = standbyIndex == null ? PartitionIndex.of(committed) : standbyIndex;
        standbyIndex = null;
        state = new ControllerState(committed, partitionIndex, settings, random, nowMs());
        state.setVoterLevels(() -> peerLevels.levelsOf(voters, leaderId));
        bootstrap();
        List.copyOf(listeners).forEach(l -> l.onLeadershipGained(newTerm));
    }

    private void bootstrap() {
        submit(ControllerState.bootstrap(), _ -> List.of(), _ -> false, () -> false, this::bootstrapped);
    }

    private void bootstrapped(CommandResult<Boolean> callback) {
        if (callback instanceof CommandResult.Busy<Boolean>) {
            var _ = shard.schedule(this::bootstrap, BOOTSTRAP_RETRY_NANOS);
        }
        if (callback instanceof CommandResult.Failed<Boolean>(String message)) {
            throw new IllegalStateException(message);
        }
    }

    @Override
    public void leadershipLost(int oldTerm) {
        LOG.info("No longer the active controller of term {}", oldTerm);
        state = null;
        pendingBatches.failAll(leaderId);
        propagationBarrier.checkAndRelease();
        publisher.redirectAll(leaderId, leaderTerm);
        List.copyOf(listeners).forEach(l -> l.onLeadershipLost(oldTerm));
        standbyIndex = PartitionIndex.of(committed);
    }

    @Override
    public void leaderChanged(int leader, int newTerm) {
        leaderId = leader;
        leaderTerm = newTerm;
        if (leader >= 0) {
            predecessorId = lastLeaderId;
        }
        if (leader >= 0 && leader != lastLeaderId) {
            formerLeaderId = lastLeaderId;
            lastLeaderId = leader;
        }
    }

    @Override
    public void votersChanged(List<RaftStatus.Voter> newVoters) {
        if (state != null) {
            events.votersChanged(voters, newVoters);
        }
        voters = newVoters;
    }

    @Override
    public boolean inspect(long index, byte[] content, boolean snapshot) {
        List<MetadataRecord> records = parse(index, content).getRecordsList();
        boolean admissionOpen = admission.inspect(records);
        return history.inspect(index, records, snapshot) || admissionOpen;
    }

    @Override
    public byte[] snapshot() {
        return MetadataBatch.newBuilder()
                .addAllRecords(StoredRecords.write(committed.level(), ImageRecords.snapshot(committed)))
                .addAllAnswered(deduplicator.snapshot())
                .build()
                .toByteArray();
    }

    @Override
    public void restore(long index, int entryTerm, byte[] snapshot) {
        MetadataBatch batch = parse(index, snapshot);
        ImageBuilder builder = new ImageBuilder(ClusterImage.EMPTY);
        builder.replay(batch.getRecordsList());
        committed = builder.build(index, entryTerm);
        standbyIndex = state == null ? PartitionIndex.of(committed) : null;
        history.applied(committed);
        peerLevels.applied(committed);
        deduplicator.restore(batch.getAnsweredList());
        publisher.restored(committed);
        events.restored(index);
    }
}
