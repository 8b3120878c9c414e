package io.odradek.broker.metadata;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ServedOffsetCodec;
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
 * shard, but for {@link #brokerEpoch}, {@link #hasLease}, {@link #isInService} and the futures.
 */
public final class BrokerSession implements ActiveControllerSearch.SearchListener, MetadataListener {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerSession.class);
    private static final long NO_EPOCH = -1;

    /** While something is about to change, heartbeats follow so quickly. */
    private static final long EAGER_HEARTBEAT_MS = 20;

    /** A controller that misses so many heartbeats, and is silent for so long, is searched for. */
    private static final int MAX_MISSED_HEARTBEATS = 3;

    private static final long MIN_RESPONSE_TIMEOUT_MS = 1000;

    /** A controller that said no is not asked again at once. */
    private static final long REJECTION_BACKOFF_MS = 200;

    /** A stop that loses its controller gives it so long to come back: it may be stopping, too. */
    private static final long SHUTDOWN_RECONNECT_TIMEOUT_MS = 2000;

    /** How old a copy of a disk may be at the most before it is told from the disk itself. */
    private static final long SERVED_OFFSET_INTERVAL_MS = 30_000;

    private final Shard shard;
    private final ControlTransport transport;
    private final MetadataView view;
    private final ServedOffsetStore servedOffsetStore;
    private final ReplicaReportQueue reports;
    private final BrokerSessionSettings settings;
    private final LongConsumer onCommittedOffset;
    private final CompletableFuture<Void> registered = new CompletableFuture<>();
    private final CompletableFuture<Void> unfenced = new CompletableFuture<>();
    private final CompletableFuture<Void> shutDown = new CompletableFuture<>();
    private final CompletableFuture<RuntimeException> expelled = new CompletableFuture<>();
    private final ActiveControllerSearch search;
    private ControlTransport.@Nullable Stream<SessionRequest> stream;
    private volatile long brokerEpoch = NO_EPOCH;
    private volatile long leaseUntilNanos;
    private volatile long inServiceUntilNanos;

    /** Up to where the controller had metadata when it last counted on this broker. */
    private volatile long leaseMetadataOffset;

    private @Nullable HealthExchange health;
    private long heartbeatNanos;
    private long unfenceAtOffset = Long.MAX_VALUE;
    private long registerByNanos;
    private boolean attached;
    private boolean awaitingResponse;
    private boolean fenced = true;
    private boolean stopping;
    private boolean lostControllerWhileStopping;
    private boolean ended;
    private long firstRejectionNanos = NO_EPOCH;
    private String lastError = "nobody answered";
    private List<UUID> offlineLogDirs = List.of();

    /** Whether the last heartbeat had all that the controller is to hear at once. */
    private boolean upToDateReported = true;

    private List<UUID> cordonedLogDirs = List.of();

    /** What all directories durably remember, and what they are just being told. */
    private long servedOffset;

    private boolean persistingServedOffset;
    private long servedOffsetPersistedNanos;
    private Shard.@Nullable Timer nextHeartbeat;
    private Shard.@Nullable Timer responseTimer;

    /**
     * @param onCommittedOffset told up to where the controller has committed metadata
     */
    public BrokerSession(
            Shard shard,
            ControlTransport transport,
            MetadataView view,
            ServedOffsetStore servedOffsetStore,
            ReplicaReportQueue reports,
            BrokerSessionSettings settings,
            LongConsumer onCommittedOffset) {
        this.onCommittedOffset = onCommittedOffset;
        this.servedOffsetStore = servedOffsetStore;
        this.reports = reports;
        this.shard = shard;
        this.transport = transport;
        this.view = view;
        this.settings = settings;
        this.search = new ActiveControllerSearch(
                shard,
                transport,
                settings.retryMs(),
                responseTimeoutMs(),
                () -> SessionRequest.newBuilder().setRegister(registration()).build(),
                this);
        this.leaseUntilNanos = shard.nanoTime();
        this.inServiceUntilNanos = leaseUntilNanos;
        view.addListener(this);
    }

    /** Adds health reports to the heartbeats. Call it before {@link #start}. */
    public void reportHealth(HealthExchange exchange) {
        health = exchange;
    }

    /** Begins to register. */
    public void start() {
        shard.execute(() -> {
            reports.onUnsent(() -> scheduleHeartbeat(0));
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
    public boolean hasLease(long nanoTime) {
        return leaseUntilNanos - nanoTime > 0 && view.current().offset() >= leaseMetadataOffset;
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
            upToDateReported = false;
            scheduleHeartbeat(0);
        });
    }

    /** Tells the controller which log directories take no new replicas. From any thread. */
    public void cordonedLogDirs(List<UUID> ids) {
        shard.execute(() -> {
            cordonedLogDirs = List.copyOf(ids);
            scheduleHeartbeat(0);
        });
    }

    /**
     * Hands over this broker's leaderships and says goodbye; completes when that is done or after
     * {@code timeoutMs}. From any thread.
     */
    public CompletableFuture<Void> shutDown(long timeoutMs) {
        shard.execute(() -> {
            markOutOfService();
            if (ended || brokerEpoch == NO_EPOCH) {
                close();
                return;
            }
            stopping = true;
            scheduleHeartbeat(0);
            shard.schedule(this::close, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        });
        return shutDown;
    }

    private long responseTimeoutMs() {
        return Math.max(MIN_RESPONSE_TIMEOUT_MS, MAX_MISSED_HEARTBEATS * settings.heartbeatMs());
    }

    private void open() {
        if (ended) {
            return;
        }
        if (brokerEpoch == NO_EPOCH && shard.nanoTime() - registerByNanos > 0) {
            fail(
                    firstRejectionNanos != NO_EPOCH
                            ? lastError
                            : "No active controller took this broker in within %d ms (initial.broker.registration.timeout.ms); last: %s"
                                    .formatted(settings.registrationTimeoutMs(), lastError));
            return;
        }
        attached = false;
        stream = transport.session(this);
        startResponseTimer();
        stream.send(SessionRequest.newBuilder().setRegister(registration()).build());
    }

    private Register registration() {
        Register.Builder register = Register.newBuilder()
                .setClusterId(settings.clusterId())
                .setBrokerId(settings.brokerId())
                .setIncarnationId(Uuids.toProto(settings.incarnationId()))
                .setRack(settings.rack())
                .addAllLogDirs(Uuids.toProto(onlineLogDirs()))
                .addAllServed(ServedOffsetCodec.toProto(settings.servedOffsets()))
                .setHasOfflineLogDirs(settings.startedWithOfflineDirs() || !offlineLogDirs.isEmpty())
                .setSessionTimeoutMs(settings.sessionTimeoutMs())
                .setSuspectTimeoutMs(settings.suspectTimeoutMs())
                .setUncleanShutdown(!settings.uncleanLogDirs().isEmpty() && brokerEpoch == NO_EPOCH)
                .addAllUncleanLogDirs(Uuids.toProto(settings.uncleanLogDirs()))
                .addAllHistoryIds(servedOffsetStore.histories())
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

    private void startResponseTimer() {
        awaitingResponse = true;
        responseTimer = shard.schedule(search::start, TimeUnit.MILLISECONDS.toNanos(responseTimeoutMs()));
    }

    /** The answer is there, or nobody will give it. */
    private void cancelResponseTimer() {
        awaitingResponse = false;
        search.cancel();
        if (responseTimer != null) {
            responseTimer.cancel();
            responseTimer = null;
        }
    }

    @Override
    public void onFound(ControlTransport.Stream<SessionRequest> other) {
        LOG.info("The controller does not answer; another leads now.");
        if (stream != null) {
            stream.abortConnection();
        }
        stream = other;
        markDetached();
    }

    private void markOutOfService() {
        inServiceUntilNanos = shard.nanoTime();
    }

    private void markDetached() {
        attached = false;
        leaseUntilNanos = shard.nanoTime();
    }

    @Override
    public void onMessage(SessionResponse response) {
        cancelResponseTimer();
        switch (response.getMessageCase()) {
            case REGISTERED -> onRegistered(response.getRegistered());
            case HEARTBEAT_ACK -> onAck(response.getHeartbeatAck());
            case REFUSED -> onRefused(response.getRefused());
            case NOT_CONTROLLER, MESSAGE_NOT_SET ->
                LOG.warn("The controller sent a session message this version does not know.");
        }
    }

    private void onRegistered(Registered response) {
        if (brokerEpoch != response.getBrokerEpoch()) {
            LOG.info(
                    "Registered as broker {} with epoch {} at controller {}.",
                    settings.brokerId(),
                    response.getBrokerEpoch(),
                    response.getControllerId());
        }
        attached = true;
        reports.resendAll();
        if (!response.getHistoryId().isEmpty()) {
            servedOffsetStore.setHistory(response.getHistoryId());
        }
        firstRejectionNanos = NO_EPOCH;
        brokerEpoch = response.getBrokerEpoch();
        unfenceAtOffset = response.getUnfenceAtOffset();
        registered.complete(null);
        response.getWarningsList().forEach(LOG::warn);
        if (servedOffset < brokerEpoch) {
            persistServedOffset(brokerEpoch);
        }
        scheduleHeartbeat(0);
    }

    /** Before anybody counts on this broker, and now and then while it takes records. */
    private void persistServedOffset(long metadataOffset) {
        if (persistingServedOffset) {
            return;
        }
        persistingServedOffset = true;
        servedOffsetPersistedNanos = shard.nanoTime();
        servedOffsetStore.persist(metadataOffset, allPersisted -> {
            persistingServedOffset = false;
            if (allPersisted) {
                servedOffset = metadataOffset;
            }
            if (fenced) {
                upToDateReported = false;
                scheduleHeartbeat(0);
            }
        });
    }

    private void onAck(HeartbeatAck ack) {
        onCommittedOffset.accept(ack.getMetadataOffset());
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
            leaseUntilNanos = shard.nanoTime();
            markOutOfService();
        } else {
            leaseMetadataOffset = ack.getMetadataOffset();
            leaseUntilNanos = heartbeatNanos + TimeUnit.MILLISECONDS.toNanos(settings.suspectTimeoutMs());
            if (!stopping) {
                inServiceUntilNanos = leaseUntilNanos;
            }
            unfenced.complete(null);
            if (servedOffsetStore.hasNewRecords()
                    && shard.nanoTime() - servedOffsetPersistedNanos >= TimeUnit.MILLISECONDS.toNanos(SERVED_OFFSET_INTERVAL_MS)) {
                persistServedOffset(view.current().offset());
            }
        }
        if (stopping && ack.getShouldShutDown()) {
            close();
            return;
        }
        if (!upToDateReported || reports.hasUnsent()) {
            scheduleHeartbeat(0);
            return;
        }
        boolean eager = stopping || (fenced && view.current().offset() >= unfenceAtOffset);
        scheduleHeartbeat(eager ? EAGER_HEARTBEAT_MS : settings.heartbeatMs());
    }

    private void onRefused(Refused refused) {
        ErrorCode error = ErrorCode.forCode(refused.getErrorCode());
        boolean isNew = !lastError.equals(refused.getMessage());
        lastError = refused.getMessage();
        switch (error) {
            case STALE_BROKER_EPOCH, BROKER_ID_NOT_REGISTERED -> {
                LOG.warn("The controller forgot this broker's epoch: {}", refused.getMessage());
                brokerEpoch = NO_EPOCH;
                registerByNanos = shard.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.registrationTimeoutMs());
                fenced = true;
                markOutOfService();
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
                        firstRejectionTime() + TimeUnit.MILLISECONDS.toNanos(settings.sessionTimeoutMs() + 1000));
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
        reopen(REJECTION_BACKOFF_MS);
    }

    private long firstRejectionTime() {
        if (firstRejectionNanos == NO_EPOCH) {
            firstRejectionNanos = shard.nanoTime();
        }
        return firstRejectionNanos;
    }

    private void fail(String reason) {
        ended = true;
        markOutOfService();
        cancelResponseTimer();
        cancelTimer();
        if (stream != null) {
            stream.cancel();
        }
        RuntimeException failure = new RegistrationRefusedException(reason);
        registered.completeExceptionally(failure);
        unfenced.completeExceptionally(failure);
        shutDown.complete(null);
    }

    @Override
    public void onEnded(String reason) {
        lastError = reason;
        LOG.debug("The session's stream ended ({}); opening another.", reason);
        reopen(settings.retryMs());
    }

    private void reopen(long delayMs) {
        stream = null;
        markDetached();
        cancelResponseTimer();
        cancelTimer();
        if (stopping && !lostControllerWhileStopping) {
            lostControllerWhileStopping = true;
            shard.schedule(this::close, TimeUnit.MILLISECONDS.toNanos(SHUTDOWN_RECONNECT_TIMEOUT_MS));
        }
        if (!ended) {
            shard.schedule(this::open, TimeUnit.MILLISECONDS.toNanos(delayMs));
        }
    }

    private void scheduleHeartbeat(long delayMs) {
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
        if (!attached || awaitingResponse || ended || stream == null) {
            return;
        }
        startResponseTimer();
        heartbeatNanos = shard.nanoTime();
        upToDateReported = true;
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder();
        if (health != null) {
            health.report().ifPresent(heartbeat::setHealth);
        }
        stream.send(SessionRequest.newBuilder()
                .setHeartbeat(heartbeat
                        .setBrokerEpoch(brokerEpoch)
                        .setMetadataOffset(view.current().offset())
                        .setWantFence(fenced && persistingServedOffset)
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
            scheduleHeartbeat(0);
        }
    }

    @Override
    public void onAckRequested() {
        upToDateReported = false;
        scheduleHeartbeat(0);
    }

    private void close() {
        if (!ended) {
            ended = true;
            cancelResponseTimer();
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
