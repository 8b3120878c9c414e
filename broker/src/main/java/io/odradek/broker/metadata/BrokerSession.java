package io.odradek.broker.metadata;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.Served;
import io.odradek.controller.image.Uuids;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.Goodbye;
import io.odradek.wire.control.Heartbeat;
import io.odradek.wire.control.HeartbeatAck;
import io.odradek.wire.control.Refused;
import io.odradek.wire.control.Register;
import io.odradek.wire.control.Registered;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.SessionResponse;
import io.odradek.wire.control.metadata.Endpoint;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker's life as the active controller sees it: registered, alive, unfenced, and in the end
 * shut down in order. The stream it holds is what the controller watches; when the stream breaks or
 * the controller changes, the session re-attaches with the epoch it has. Confined to the control
 * shard, but for {@link #brokerEpoch}, {@link #isCountedOn}, {@link #isInService} and the futures.
 */
public final class BrokerSession implements ControllerSearch.Finder, MetadataListener {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerSession.class);
    private static final long NO_EPOCH = -1;

    /** While something is about to change, heartbeats follow so quickly. */
    private static final long EAGER_HEARTBEAT_MS = 20;

    /** A controller that misses so many heartbeats, and is silent for so long, is searched for. */
    private static final int HEARTBEATS_MISSED = 3;

    private static final long SILENT_MS = 1000;

    /** A controller that said no is not asked again at once. */
    private static final long REFUSED_RETRY_MS = 200;

    /** A stop that loses its controller gives it so long to come back: it may be stopping, too. */
    private static final long ORPHANED_STOP_MS = 2000;

    /** How old a copy of a disk may be at the most before it is told from the disk itself. */
    private static final long REMEMBER_MS = 30_000;

    private final Shard shard;
    private final ControlTransport transport;
    private final MetadataView view;
    private final DirectoryMemory memory;
    private final ReplicaReportQueue reports;
    private final SessionSettings settings;
    private final LongConsumer committed;
    private final CompletableFuture<Void> registered = new CompletableFuture<>();
    private final CompletableFuture<Void> unfenced = new CompletableFuture<>();
    private final CompletableFuture<Void> shutDown = new CompletableFuture<>();
    private final CompletableFuture<RuntimeException> expelled = new CompletableFuture<>();
    private final ControllerSearch search;
    private ControlTransport.@Nullable Stream<SessionRequest> stream;
    private volatile long brokerEpoch = NO_EPOCH;
    private volatile long countedOnUntilNanos;
    private volatile long inServiceUntilNanos;

    /** Up to where the controller had metadata when it last counted on this broker. */
    private volatile long countedOnAtOffset;

    private @Nullable HealthExchange health;
    private long heartbeatNanos;
    private long unfenceAtOffset = Long.MAX_VALUE;
    private long registerByNanos;
    private boolean attached;
    private boolean awaitsAnswer;
    private boolean fenced = true;
    private boolean stopping;
    private boolean orphaned;
    private boolean ended;
    private long firstRefusedNanos = NO_EPOCH;
    private String lastProblem = "nobody answered";
    private List<UUID> offlineLogDirs = List.of();

    /** Whether the last heartbeat had all that the controller is to hear at once. */
    private boolean told = true;

    private List<UUID> cordonedLogDirs = List.of();

    /** What all directories durably remember, and what they are just being told. */
    private long servedOffset;

    private boolean remembering;
    private long rememberedNanos;
    private Shard.@Nullable Timer nextHeartbeat;
    private Shard.@Nullable Timer silence;

    /**
     * @param committed told up to where the controller has committed metadata
     */
    public BrokerSession(
            Shard shard,
            ControlTransport transport,
            MetadataView view,
            DirectoryMemory memory,
            ReplicaReportQueue reports,
            SessionSettings settings,
            LongConsumer committed) {
        this.committed = committed;
        this.memory = memory;
        this.reports = reports;
        this.shard = shard;
        this.transport = transport;
        this.view = view;
        this.settings = settings;
        this.search = new ControllerSearch(
                shard,
                transport,
                settings.retryMs(),
                silentMs(),
                () -> SessionRequest.newBuilder().setRegister(registration()).build(),
                this);
        this.countedOnUntilNanos = shard.nanoTime();
        this.inServiceUntilNanos = countedOnUntilNanos;
        view.addListener(this);
    }

    /** Adds health reports to the heartbeats. Call it before {@link #start}. */
    public void reportHealth(HealthExchange exchange) {
        health = exchange;
    }

    /** Begins to register. */
    public void start() {
        shard.execute(() -> {
            reports.onUnsent(() -> heartbeatSoon(0));
            registerByNanos = shard.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.registrationTimeoutMs());
            open();
        });
    }

    /** The epoch of the current registration, -1 before the first. Thread-safe. */
    public long brokerEpoch() {
        return brokerEpoch;
    }

    /**
     * Whether the controllers surely count on this broker for what it believes to lead: it is
     * unfenced, they heard it so lately that they cannot have given it up, and it knows what they had
     * decided by then. Thread-safe.
     *
     * @param nanoTime now, as {@link Shard#nanoTime} tells it
     */
    public boolean isCountedOn(long nanoTime) {
        return countedOnUntilNanos - nanoTime > 0 && view.current().offset() >= countedOnAtOffset;
    }

    /**
     * Whether this broker does its work, as far as it can know: unfenced, and heard by a controller
     * no longer ago than it takes to be suspected. So a change of controllers does not show, but a
     * session that stays lost does, and that this process was frozen. Not while it stops.
     * Thread-safe.
     *
     * @param nanoTime now, as {@link Shard#nanoTime} tells it
     */
    public boolean isInService(long nanoTime) {
        return inServiceUntilNanos - nanoTime > 0;
    }

    /** Completes when a controller has taken this broker in; fails when none ever will. */
    public CompletableFuture<Void> registered() {
        return registered;
    }

    /** Completes when this broker may lead and serve for the first time. */
    public CompletableFuture<Void> unfenced() {
        return unfenced;
    }

    /** Completes if a broker that has served finds the controllers replaced by those of another cluster or metadata history. */
    public CompletableFuture<RuntimeException> expelled() {
        return expelled;
    }

    /** Tells the controller which log directories have failed. From any thread. */
    public void offlineLogDirs(List<UUID> ids) {
        shard.execute(() -> {
            offlineLogDirs = List.copyOf(ids);
            told = false;
            heartbeatSoon(0);
        });
    }

    /** Tells the controller which log directories take no new replicas. From any thread. */
    public void cordonedLogDirs(List<UUID> ids) {
        shard.execute(() -> {
            cordonedLogDirs = List.copyOf(ids);
            heartbeatSoon(0);
        });
    }

    /**
     * Hands over this broker's leaderships and says goodbye; completes when that is done or after
     * {@code timeoutMs}. From any thread.
     */
    public CompletableFuture<Void> shutDown(long timeoutMs) {
        shard.execute(() -> {
            outOfService();
            if (ended || brokerEpoch == NO_EPOCH) {
                end();
                return;
            }
            stopping = true;
            heartbeatSoon(0);
            shard.schedule(this::end, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        });
        return shutDown;
    }

    private long silentMs() {
        return Math.max(SILENT_MS, HEARTBEATS_MISSED * settings.heartbeatMs());
    }

    private void open() {
        if (ended) {
            return;
        }
        if (brokerEpoch == NO_EPOCH && shard.nanoTime() - registerByNanos > 0) {
            fail(
                    firstRefusedNanos != NO_EPOCH
                            ? lastProblem
                            : "No active controller took this broker in within %d ms (initial.broker.registration.timeout.ms); last: %s"
                                    .formatted(settings.registrationTimeoutMs(), lastProblem));
            return;
        }
        attached = false;
        stream = transport.session(this);
        awaitAnswer();
        stream.send(SessionRequest.newBuilder().setRegister(registration()).build());
    }

    private Register registration() {
        Register.Builder register = Register.newBuilder()
                .setClusterId(settings.clusterId())
                .setBrokerId(settings.brokerId())
                .setIncarnationId(Uuids.toProto(settings.incarnationId()))
                .setRack(settings.rack())
                .addAllLogDirs(Uuids.toProto(onlineLogDirs()))
                .addAllServed(Served.toProto(settings.served()))
                .setHasOfflineLogDirs(settings.beganWithoutSome() || !offlineLogDirs.isEmpty())
                .setSessionTimeoutMs(settings.sessionTimeoutMs())
                .setSuspectTimeoutMs(settings.suspectTimeoutMs())
                .setUncleanShutdown(!settings.lackingRecords().isEmpty() && brokerEpoch == NO_EPOCH)
                .addAllUncleanLogDirs(Uuids.toProto(settings.lackingRecords()))
                .addAllHistoryIds(memory.histories())
                .setPreviousBrokerEpoch(brokerEpoch);
        for (BrokerImage.Endpoint endpoint : settings.endpoints()) {
            register.addEndpoints(Endpoint.newBuilder()
                    .setListener(endpoint.listener())
                    .setHost(endpoint.host())
                    .setPort(endpoint.port())
                    .setSecurityProtocol(endpoint.securityProtocol()));
        }
        return register.build();
    }

    private List<UUID> onlineLogDirs() {
        return settings.logDirs().stream()
                .filter(id -> !offlineLogDirs.contains(id))
                .toList();
    }

    private void awaitAnswer() {
        awaitsAnswer = true;
        silence = shard.schedule(search::begin, TimeUnit.MILLISECONDS.toNanos(silentMs()));
    }

    /** The answer is there, or nobody will give it. */
    private void awaitNothing() {
        awaitsAnswer = false;
        search.end();
        if (silence != null) {
            silence.cancel();
            silence = null;
        }
    }

    @Override
    public void found(ControlTransport.Stream<SessionRequest> other) {
        LOG.info("The controller does not answer; another leads now.");
        if (stream != null) {
            stream.forsake();
        }
        stream = other;
        detached();
    }

    private void outOfService() {
        inServiceUntilNanos = shard.nanoTime();
    }

    private void detached() {
        attached = false;
        countedOnUntilNanos = shard.nanoTime();
    }

    @Override
    public void message(SessionResponse response) {
        awaitNothing();
        switch (response.getMessageCase()) {
            case REGISTERED -> onRegistered(response.getRegistered());
            case HEARTBEAT_ACK -> onAck(response.getHeartbeatAck());
            case REFUSED -> onRefused(response.getRefused());
            case NOT_CONTROLLER, MESSAGE_NOT_SET ->
                LOG.warn("The controller sent a session message this version does not know.");
        }
    }

    private void onRegistered(Registered answer) {
        if (brokerEpoch != answer.getBrokerEpoch()) {
            LOG.info(
                    "Registered as broker {} with epoch {} at controller {}.",
                    settings.brokerId(),
                    answer.getBrokerEpoch(),
                    answer.getControllerId());
        }
        attached = true;
        reports.resendAll();
        if (!answer.getHistoryId().isEmpty()) {
            memory.joined(answer.getHistoryId());
        }
        firstRefusedNanos = NO_EPOCH;
        brokerEpoch = answer.getBrokerEpoch();
        unfenceAtOffset = answer.getUnfenceAtOffset();
        registered.complete(null);
        answer.getWarningsList().forEach(LOG::warn);
        if (servedOffset < brokerEpoch) {
            remember(brokerEpoch);
        }
        heartbeatSoon(0);
    }

    /** Before anybody counts on this broker, and now and then while it takes records. */
    private void remember(long metadataOffset) {
        if (remembering) {
            return;
        }
        remembering = true;
        rememberedNanos = shard.nanoTime();
        memory.remember(metadataOffset, all -> {
            remembering = false;
            if (all) {
                servedOffset = metadataOffset;
            }
            if (fenced) {
                told = false;
                heartbeatSoon(0);
            }
        });
    }

    private void onAck(HeartbeatAck ack) {
        committed.accept(ack.getMetadataOffset());
        if (health != null) {
            health.onVerdict(ack.getHealth());
        }
        if (fenced != ack.getFenced()) {
            fenced = ack.getFenced();
            // The last words are Apache's: Testcontainers waits for them.
            LOG.info(
                    fenced
                            ? "This broker is fenced."
                            : "This broker is unfenced. Transitioning from RECOVERY to RUNNING.");
        }
        if (fenced) {
            countedOnUntilNanos = shard.nanoTime();
            outOfService();
        } else {
            countedOnAtOffset = ack.getMetadataOffset();
            countedOnUntilNanos = heartbeatNanos + TimeUnit.MILLISECONDS.toNanos(settings.suspectTimeoutMs());
            if (!stopping) {
                inServiceUntilNanos = countedOnUntilNanos;
            }
            unfenced.complete(null);
            if (memory.isOutdated()
                    && shard.nanoTime() - rememberedNanos >= TimeUnit.MILLISECONDS.toNanos(REMEMBER_MS)) {
                remember(view.current().offset());
            }
        }
        if (stopping && ack.getShouldShutDown()) {
            end();
            return;
        }
        if (!told || reports.hasUnsent()) {
            heartbeatSoon(0);
            return;
        }
        boolean eager = stopping || (fenced && view.current().offset() >= unfenceAtOffset);
        heartbeatSoon(eager ? EAGER_HEARTBEAT_MS : settings.heartbeatMs());
    }

    private void onRefused(Refused refused) {
        ErrorCode error = ErrorCode.forCode(refused.getErrorCode());
        boolean isNew = !lastProblem.equals(refused.getMessage());
        lastProblem = refused.getMessage();
        switch (error) {
            case STALE_BROKER_EPOCH, BROKER_ID_NOT_REGISTERED -> {
                LOG.warn("The controller forgot this broker's epoch: {}", refused.getMessage());
                brokerEpoch = NO_EPOCH;
                registerByNanos = shard.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.registrationTimeoutMs());
                fenced = true;
                outOfService();
            }
            case REQUEST_TIMED_OUT, UNKNOWN_SERVER_ERROR -> {
                if (isNew) {
                    LOG.warn("The controller could not answer: {}", refused.getMessage());
                }
            }
            case DUPLICATE_BROKER_REGISTRATION -> {
                // The former incarnation's session may not have run out yet.
                if (isNew) {
                    LOG.warn("Not registered yet, trying again: {}", refused.getMessage());
                }
                registerByNanos = Math.min(
                        registerByNanos,
                        firstRefusalNanos() + TimeUnit.MILLISECONDS.toNanos(settings.sessionTimeoutMs() + 1000));
            }
            case INCONSISTENT_CLUSTER_ID -> {
                if (unfenced.isDone()) {
                    expelled.complete(new RegistrationRefusedException(refused.getMessage()));
                }
                fail(refused.getMessage());
                return;
            }
            default -> {
                fail(refused.getMessage());
                return;
            }
        }
        if (stream != null) {
            stream.cancel();
        }
        reopen(REFUSED_RETRY_MS);
    }

    private long firstRefusalNanos() {
        if (firstRefusedNanos == NO_EPOCH) {
            firstRefusedNanos = shard.nanoTime();
        }
        return firstRefusedNanos;
    }

    private void fail(String why) {
        ended = true;
        outOfService();
        awaitNothing();
        cancelTimer();
        if (stream != null) {
            stream.cancel();
        }
        RuntimeException failure = new RegistrationRefusedException(why);
        registered.completeExceptionally(failure);
        unfenced.completeExceptionally(failure);
        shutDown.complete(null);
    }

    @Override
    public void ended(String why) {
        lastProblem = why;
        LOG.debug("The session's stream ended ({}); opening another.", why);
        reopen(settings.retryMs());
    }

    private void reopen(long delayMs) {
        stream = null;
        detached();
        awaitNothing();
        cancelTimer();
        if (stopping && !orphaned) {
            orphaned = true;
            shard.schedule(this::end, TimeUnit.MILLISECONDS.toNanos(ORPHANED_STOP_MS));
        }
        if (!ended) {
            shard.schedule(this::open, TimeUnit.MILLISECONDS.toNanos(delayMs));
        }
    }

    private void heartbeatSoon(long delayMs) {
        cancelTimer();
        if (delayMs == 0) {
            heartbeat();
        } else {
            nextHeartbeat = shard.schedule(this::heartbeat, TimeUnit.MILLISECONDS.toNanos(delayMs));
        }
    }

    private void cancelTimer() {
        if (nextHeartbeat != null) {
            nextHeartbeat.cancel();
            nextHeartbeat = null;
        }
    }

    /** One at a time: whatever changed meanwhile is told when the answer is there. */
    private void heartbeat() {
        if (!attached || awaitsAnswer || ended || stream == null) {
            return;
        }
        awaitAnswer();
        heartbeatNanos = shard.nanoTime();
        told = true;
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder();
        if (health != null) {
            health.report().ifPresent(heartbeat::setHealth);
        }
        stream.send(SessionRequest.newBuilder()
                .setHeartbeat(heartbeat
                        .setBrokerEpoch(brokerEpoch)
                        .setMetadataOffset(view.current().offset())
                        .setWantFence(fenced && remembering)
                        .setServedOffset(servedOffset)
                        .setWantShutdown(stopping)
                        .setReplicaReports(reports.nextBatch())
                        .addAllCordonedLogDirs(Uuids.toProto(cordonedLogDirs))
                        .addAllOfflineLogDirs(Uuids.toProto(offlineLogDirs)))
                .build());
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        boolean justCaughtUp =
                image.offset() >= unfenceAtOffset && delta.before().offset() < unfenceAtOffset;
        if (fenced && justCaughtUp) {
            heartbeatSoon(0);
        }
    }

    @Override
    public void onAwaited() {
        told = false;
        heartbeatSoon(0);
    }

    private void end() {
        if (!ended) {
            ended = true;
            awaitNothing();
            cancelTimer();
            if (stream != null) {
                stream.send(SessionRequest.newBuilder()
                        .setGoodbye(Goodbye.getDefaultInstance())
                        .build());
                stream.complete();
            }
        }
        shutDown.complete(null);
    }
}
