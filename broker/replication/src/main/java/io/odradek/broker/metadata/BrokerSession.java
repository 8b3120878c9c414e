package io.odradek.broker.metadata;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.HeartbeatAck;
import io.odradek.wire.control.Refused;
import io.odradek.wire.control.Registered;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.SessionResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker's lifecycle with the active controller, like Apache's BrokerLifecycleManager: registration, heartbeats,
 * unfencing and controlled shutdown. The controller watches the session's stream to detect the broker's death. If the
 * stream breaks or the controller changes, the session reconnects with its existing broker epoch. Confined to the
 * control event loop, except for {@link #brokerEpoch}, {@link #hasLease}, {@link #isInService} and the futures.
 */
public final class BrokerSession implements ActiveControllerSearch.SearchListener, MetadataListener {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerSession.class);
    private static final long NO_EPOCH = SessionRequestFactory.NO_EPOCH;

    /** The heartbeat interval while the broker waits to be unfenced or shut down. */
    private static final long EAGER_HEARTBEAT_MS = 20;

    /**
     * After this many heartbeat intervals without a response, and at least the timeout below, other controllers are
     * tried.
     */
    private static final int MAX_MISSED_HEARTBEATS = 3;

    private static final long MIN_RESPONSE_TIMEOUT_MS = 1000;

    /** The backoff after a controller rejects the registration. */
    private static final long REJECTION_BACKOFF_MS = 200;

    /** How long a controlled shutdown waits after losing the controller, which may be stopping too. */
    private static final long SHUTDOWN_RECONNECT_TIMEOUT_MS = 2000;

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
    private final ControllerLease lease;
    private final ServedOffsetTracker servedOffsets;
    private final SessionRequestFactory requests;
    private final ActiveControllerSearch search;
    private ControlTransport.@Nullable Stream<SessionRequest> stream;
    private volatile long brokerEpoch = NO_EPOCH;
    private @Nullable HealthExchange health;
    private @Nullable UsageTracker usage;
    private @Nullable Witness witness;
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
    private String lastError = "no controller responded";

    /** Whether the last heartbeat contained everything that the controller needs immediately. */
    private boolean upToDateReported = true;

    private Shard.@Nullable Timer nextHeartbeat;
    private Shard.@Nullable Timer responseTimer;

    /**
     * @param onCommittedOffset receives the controller's committed metadata offset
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
        this.lease = new ControllerLease(shard, view, settings.suspectTimeoutMs());
        this.servedOffsets = new ServedOffsetTracker(shard, servedOffsetStore, this::onServedOffsetWritten);
        this.requests = new SessionRequestFactory(settings, servedOffsetStore, servedOffsets, reports);
        this.search = new ActiveControllerSearch(
                shard,
                transport,
                settings.retryMs(),
                responseTimeoutMs(),
                () -> requests.registration(brokerEpoch),
                this);
        view.addListener(this);
    }

    /** Adds health reports to the heartbeats. Call it before {@link #start}. */
    public void reportHealth(HealthExchange exchange) {
        health = exchange;
    }

    /** Adds usage reports to the heartbeats. Call it before {@link #start}. */
    public void reportUsage(UsageTracker tracker) {
        usage = tracker;
    }

    /** Has {@code prober} serve the controller's requests for a witness. Call it before {@link #start}. */
    public void testify(Witness prober) {
        witness = prober;
    }

    /** Starts registering. */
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
     * Whether this broker can be sure that it still leads the partitions that its metadata assigns to it. That holds
     * while it is unfenced, its last acknowledged heartbeat is too recent for the controller to have fenced it, and it
     * has the metadata committed at that time. Thread-safe.
     *
     * @param nanoTime the current {@link Shard#nanoTime}
     */
    public boolean hasLease(long nanoTime) {
        return lease.isHeld(nanoTime);
    }

    /**
     * Whether this broker is unfenced, is not shutting down, and had a heartbeat acknowledged within the suspect
     * timeout. A quick controller failover therefore does not affect the result, but a session that stays lost does,
     * and so does a pause of this process. Thread-safe.
     *
     * @param nanoTime the current {@link Shard#nanoTime}
     */
    public boolean isInService(long nanoTime) {
        return lease.isInService(nanoTime);
    }

    /** Whether a controller has acknowledged a heartbeat within the suspect timeout, even if it keeps this broker fenced. */
    public boolean hasController() {
        return lease.hasContact(shard.nanoTime());
    }

    /** Completes when a controller has registered this broker; fails if none ever will. */
    public CompletableFuture<Void> registered() {
        return registered;
    }

    /** Completes when this broker is first unfenced. */
    public CompletableFuture<Void> unfenced() {
        return unfenced;
    }

    /** Completes if a broker that has served finds the controllers replaced by those of another cluster or metadata history. */
    public CompletableFuture<RuntimeException> expelled() {
        return expelled;
    }

    /** Reports failed log directories to the controller. May be called from any thread. */
    public void offlineLogDirs(List<UUID> ids) {
        shard.execute(() -> {
            requests.setOfflineLogDirs(ids);
            upToDateReported = false;
            scheduleHeartbeat(0);
        });
    }

    /** Reports to the controller which log directories accept no new replicas. May be called from any thread. */
    public void cordonedLogDirs(List<UUID> ids) {
        shard.execute(() -> {
            requests.setCordonedLogDirs(ids);
            scheduleHeartbeat(0);
        });
    }

    /**
     * Performs a controlled shutdown: has the controller move partition leadership away, then closes the session.
     * Completes when that is done or after {@code timeoutMs}. May be called from any thread.
     */
    public CompletableFuture<Void> shutDown(long timeoutMs) {
        shard.execute(() -> {
            lease.markOutOfService();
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
            fail(("Failed to register with an active controller within %d ms"
                            + " (initial.broker.registration.timeout.ms); last error: %s")
                    .formatted(settings.registrationTimeoutMs(), lastError));
            return;
        }
        attached = false;
        stream = transport.session(this);
        startResponseTimer();
        stream.send(requests.registration(brokerEpoch));
    }

    private void startResponseTimer() {
        awaitingResponse = true;
        responseTimer = shard.schedule(search::start, TimeUnit.MILLISECONDS.toNanos(responseTimeoutMs()));
    }

    /** Called when the response has arrived or the stream has ended. */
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
        LOG.info("The previous controller is not responding; moving the broker session to the new active"
                + " controller.");
        if (stream != null) {
            stream.abortConnection();
        }
        stream = other;
        markDetached();
    }

    private void markDetached() {
        attached = false;
        lease.revoke();
        probeForController(List.of());
    }

    private void probeForController(List<Integer> brokers) {
        if (witness != null) {
            witness.probe(brokers);
        }
    }

    @Override
    public void onMessage(SessionResponse response) {
        if (!response.hasWitnessRequest()) {
            cancelResponseTimer();
        }
        switch (response.getMessageCase()) {
            case WITNESS_REQUEST ->
                probeForController(response.getWitnessRequest().getBrokersList());
            case REGISTERED -> onRegistered(response.getRegistered());
            case HEARTBEAT_ACK -> onAck(response.getHeartbeatAck());
            case REFUSED -> onRefused(response.getRefused());
            case NOT_CONTROLLER, MESSAGE_NOT_SET ->
                LOG.warn("Ignoring a session message from the controller that this version does not know.");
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
        if (usage != null) {
            usage.resendAll();
        }
        if (!response.getHistoryId().isEmpty()) {
            servedOffsetStore.setHistory(response.getHistoryId());
        }
        firstRejectionNanos = NO_EPOCH;
        brokerEpoch = response.getBrokerEpoch();
        unfenceAtOffset = response.getUnfenceAtOffset();
        registered.complete(null);
        response.getWarningsList().forEach(LOG::warn);
        servedOffsets.onRegistered(brokerEpoch);
        scheduleHeartbeat(0);
    }

    private void onServedOffsetWritten() {
        if (fenced) {
            upToDateReported = false;
            scheduleHeartbeat(0);
        }
    }

    private void onAck(HeartbeatAck ack) {
        lease.noteContact();
        onCommittedOffset.accept(ack.getMetadataOffset());
        view.retainDraining(ack.getMetadataOffset(), ack.getAbsentBrokersList());
        if (health != null) {
            health.onVerdict(ack.getHealth());
        }
        if (fenced != ack.getFenced()) {
            fenced = ack.getFenced();
            // The second sentence is Apache Kafka's: Testcontainers waits for it.
            LOG.info(
                    fenced
                            ? "This broker is fenced."
                            : "This broker is unfenced. Transitioning from RECOVERY to RUNNING.");
        }
        if (fenced) {
            lease.revoke();
            lease.markOutOfService();
        } else {
            lease.renew(heartbeatNanos, ack.getMetadataOffset(), !stopping);
            unfenced.complete(null);
            servedOffsets.persistIfDue(view.current().offset());
        }
        if (stopping && ack.getShouldShutDown()) {
            close();
            return;
        }
        if (!upToDateReported || reports.hasUnsent()) {
            scheduleHeartbeat(0);
            return;
        }
        boolean eager = stopping
                || (fenced
                        && servedOffsets.coversRegistration()
                        && view.current().offset() >= unfenceAtOffset);
        scheduleHeartbeat(eager ? EAGER_HEARTBEAT_MS : settings.heartbeatMs());
    }

    private void onRefused(Refused refused) {
        ErrorCode error = ErrorCode.forCode(refused.getErrorCode());
        boolean isNew = !lastError.equals(refused.getMessage());
        lastError = refused.getMessage();
        switch (error) {
            case STALE_BROKER_EPOCH, BROKER_ID_NOT_REGISTERED -> {
                LOG.warn(
                        "The controller no longer knows this broker's epoch; registering again: {}",
                        refused.getMessage());
                brokerEpoch = NO_EPOCH;
                registerByNanos = shard.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.registrationTimeoutMs());
                fenced = true;
                lease.markOutOfService();
            }
            case REQUEST_TIMED_OUT, UNKNOWN_SERVER_ERROR -> {
                if (isNew) {
                    LOG.warn(
                            "The controller failed to process this broker's registration or heartbeat; retrying: {}",
                            refused.getMessage());
                }
            }
            case DUPLICATE_BROKER_REGISTRATION -> {
                // The previous incarnation's session may not have expired yet.
                if (isNew) {
                    LOG.warn("The controller rejected this broker's registration; retrying: {}", refused.getMessage());
                }
                if (shard.nanoTime() - firstRejectionTime()
                        > TimeUnit.MILLISECONDS.toNanos(settings.sessionTimeoutMs() + 1000)) {
                    fail(refused.getMessage());
                    return;
                }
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
        lease.markOutOfService();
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
        LOG.debug("The controller session stream ended ({}); reconnecting.", reason);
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

    /** Only one heartbeat is in flight; changes made meanwhile are sent after its response. */
    private void heartbeat() {
        if (!attached || awaitingResponse || ended || stream == null) {
            return;
        }
        startResponseTimer();
        heartbeatNanos = shard.nanoTime();
        upToDateReported = true;
        stream.send(requests.heartbeat(
                brokerEpoch,
                view,
                fenced,
                stopping,
                health,
                usage == null ? null : usage.nextReport(heartbeatNanos),
                witness == null ? Map.of() : witness.results()));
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
            probeForController(List.of());
            if (stream != null) {
                stream.send(SessionRequestFactory.goodbye());
                stream.complete();
            }
        }
        shutDown.complete(null);
    }
}
