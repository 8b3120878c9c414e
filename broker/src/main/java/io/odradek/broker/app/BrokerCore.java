package io.odradek.broker.app;

import io.odradek.broker.api.DataApis;
import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.LogDirs;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.coordinator.CoordinatorBudgets;
import io.odradek.broker.coordinator.GroupConfig;
import io.odradek.broker.coordinator.ShareConfig;
import io.odradek.broker.coordinator.TransactionConfig;
import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.group.shared.GroupSettings;
import io.odradek.broker.coordinator.markers.MarkerSender;
import io.odradek.broker.coordinator.runtime.CoordinatorKind;
import io.odradek.broker.coordinator.runtime.HostedCoordinators;
import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.coordinator.txn.TransactionSettings;
import io.odradek.broker.fetch.FetchSessions;
import io.odradek.broker.health.DiskProbe;
import io.odradek.broker.health.HealthMonitor;
import io.odradek.broker.health.PeerProbe;
import io.odradek.broker.health.TimedDisk;
import io.odradek.broker.metadata.BrokerSession;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.MetadataFollower;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.RequestIds;
import io.odradek.broker.metadata.SessionSettings;
import io.odradek.broker.metrics.GroupEvents;
import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.HandlerRegistry;
import io.odradek.broker.net.PeerTransport;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.queue.Queues;
import io.odradek.broker.quota.BrokerClientIds;
import io.odradek.broker.replica.EndOffsets;
import io.odradek.broker.replica.HostLimits;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaGround;
import io.odradek.broker.replica.ReplicaService;
import io.odradek.broker.replica.ReplicaSettings;
import io.odradek.broker.telemetry.ClientReports;
import io.odradek.broker.telemetry.Subscriptions;
import io.odradek.broker.telemetry.TelemetryApis;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.config.AuthorizerKeys;
import io.odradek.controller.image.config.NetKeys;
import io.odradek.controller.image.config.NodeKeys;
import io.odradek.controller.image.config.OperationKeys;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.dir.KafkaUuid;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Shard;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A broker above its seams: replicas, coordinators, metadata, its session, and a handler for every
 * API. A process puts it on Netty, gRPC and real files; the cluster simulator on virtual ones.
 */
public final class BrokerCore {
    /** For the metrics that clients push. */
    private static final long REPORTS_BYTES_MAX =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 64);

    private final BrokerConfig config;
    private final NodePlan plan;
    private final Identity identity;
    private final Ground ground;
    private final UUID incarnationId;
    private final PeerTransport peers;
    private final MetadataView view = new MetadataView();
    private final MetadataFollower follower;
    private final TopicConfigs configs;
    private final TimedDisk disk;
    private final ReplicaService replicas;
    private final HealthMonitor health;
    private final HostedCoordinators<GroupCoordinator> groups;
    private final GroupEvents groupEvents = new GroupEvents();
    private final HostedCoordinators<TransactionCoordinator> transactions;
    private final HostedCoordinators<ShareCoordinator> shares;
    private final Queues queues;
    private final List<FetchSessions> fetchSessions;
    private final ClientReports clientReports = new ClientReports(REPORTS_BYTES_MAX);
    private final HandlerRegistry handlers;
    private @Nullable BrokerSession session;

    /**
     * What the formatted directories say: their cluster, and their ids in order.
     *
     * @param logDirs those of {@code log.dirs} that could be read
     */
    public record Identity(String clusterId, Map<Path, UUID> logDirs) {}

    /**
     * What a broker stands on.
     *
     * @param shards own partitions and connections
     * @param control owns what is the node's alone
     * @param io runs what waits for a disk
     * @param probeIo runs the disk probe, and nothing else
     * @param random thread-safe
     * @param fatal called when this broker cannot go on; its process must end
     */
    public record Ground(
            Disk disk,
            List<Shard> shards,
            Shard control,
            Executor io,
            Executor probeIo,
            ControlTransport transport,
            PeerTransport peers,
            RandomGenerator random,
            HostLimits limits,
            Consumer<Throwable> fatal) {}

    private BrokerCore(BrokerConfig config, NodePlan plan, Identity identity, Ground ground) throws IOException {
        this.config = config;
        this.plan = plan;
        this.identity = identity;
        this.ground = ground;
        this.incarnationId = BrokerClientIds.incarnation(KafkaUuid.random(ground.random()));
        this.peers = ground.peers().withClientId(BrokerClientIds.of(plan.nodeId(), incarnationId));
        this.follower = new MetadataFollower(
                ground.control(),
                ground.transport(),
                view,
                identity.clusterId(),
                plan.nodeId(),
                config.get(NodeKeys.QUORUM_BACKOFF_MS),
                ground.fatal());
        this.configs = TopicConfigs.ofBroker(config.given(), plan.nodeId());
        this.disk = new TimedDisk(ground.disk(), ground.control()::nanoTime);
        this.replicas = openReplicas();
        var budgets = CoordinatorBudgets.of(config, ground.limits().heapBytes());
        this.groups = openGroups(budgets);
        this.transactions = openTransactions(budgets);
        this.health = new HealthMonitor(
                ground.control(),
                view,
                replicas,
                disk,
                new DiskProbe(ground.disk(), ground.control(), ground.probeIo()),
                new PeerProbe(ground.control(), peers, view, plan.interBrokerListener()),
                config.get(NodeKeys.SLOW_FSYNC_MS));
        this.shares = new HostedCoordinators<>(
                new CoordinatorKind<>(
                        CoordinatorTopics.SHARES,
                        () -> new ShareCoordinator(budgets.shares().newAccount()),
                        CoordinatorRecord::readShare,
                        true),
                budgets.fit(ShareConfig.runtime(config)),
                replicas,
                view,
                ground.io());
        // First, so that a coordinator is never loaded with older metadata than its leadership.
        view.addListener(groups);
        view.addListener(transactions);
        view.addListener(shares);
        view.addListener(replicas);
        this.fetchSessions = DataApis.sessions(replicas, view, config, ground.io(), ground.random());
        var controllers = Handlers.Controllers.of(
                identity.clusterId(),
                plan.nodeId(),
                ground.control(),
                ground.transport(),
                new RequestIds(incarnationId),
                view,
                config.get(NetKeys.REQUEST_TIMEOUT_MS));
        this.queues = openQueues(controllers);
        this.handlers = handlers(controllers);
    }

    /**
     * Opens the logs (blocking).
     *
     * @throws IOException when a directory cannot be used; its message says what to do
     */
    public static BrokerCore open(BrokerConfig config, NodePlan plan, Identity identity, Ground ground)
            throws IOException {
        Authorization.start(config, plan, identity.clusterId());
        return new BrokerCore(config, plan, identity, ground);
    }

    private ReplicaService openReplicas() throws IOException {
        var under = new ReplicaGround(
                disk,
                new PartitionShards(ground.shards()),
                ground.control(),
                ground.io(),
                ground.transport(),
                peers,
                why -> ground.fatal().accept(new IllegalStateException(why)));
        return ReplicaService.start(
                under,
                logDirs(),
                ReplicaSettings.of(config, plan.nodeId(), incarnationId, plan.interBrokerListener(), ground.limits()),
                configs);
    }

    private LogDirs logDirs() {
        return new LogDirs(
                identity.logDirs(),
                plan.logDirs().stream()
                        .filter(path -> !identity.logDirs().containsKey(path))
                        .toList(),
                plan.controller() ? Optional.of(plan.metadataDir()) : Optional.empty());
    }

    private HostedCoordinators<GroupCoordinator> openGroups(CoordinatorBudgets budgets) {
        GroupSettings settings = GroupConfig.settings(config, configs);
        return new HostedCoordinators<>(
                new CoordinatorKind<>(
                        GroupConfig.TOPIC,
                        () -> new GroupCoordinator(
                                settings,
                                new SplittableRandom(ground.random().nextLong()),
                                groupEvents,
                                budgets.newGroupMemory()),
                        CoordinatorRecord::readGroup,
                        false),
                budgets.fit(GroupConfig.runtime(config)),
                replicas,
                view,
                ground.io());
    }

    private HostedCoordinators<TransactionCoordinator> openTransactions(CoordinatorBudgets budgets) {
        TransactionSettings settings = TransactionConfig.settings(config);
        MarkerSender markers = new MarkerSender(replicas, view, plan.nodeId());
        HostedCoordinators<TransactionCoordinator> coordinators = new HostedCoordinators<>(
                new CoordinatorKind<>(
                        CoordinatorTopics.TRANSACTIONS,
                        () -> new TransactionCoordinator(
                                settings, markers, budgets.transactions().newAccount()),
                        CoordinatorRecord::readTransaction,
                        false),
                budgets.fit(TransactionConfig.runtime(config)),
                replicas,
                view,
                ground.io());
        markers.reportTo(coordinators);
        return coordinators;
    }

    private Queues openQueues(Handlers.Controllers controllers) {
        String self = "broker-" + plan.nodeId();
        var own = new RequestContext((short) 0, self, "", "User:" + self, plan.interBrokerListener(), ground.control())
                .asInternal();
        var topics = new TopicsOfQueues(
                own, view, controllers.internalTopics(), Handlers.shares(config), controllers.wantedTopics());
        return new Queues(replicas, view, ShareConfig.queues(config, configs), topics, ground.io());
    }

    private HandlerRegistry handlers(Handlers.Controllers controllers) {
        List<ApiHandler<?>> own =
                new ArrayList<>(DataApis.handlers(replicas, view, fetchSessions, configs, ground.disk(), ground.io()));
        Subscriptions subscriptions = new Subscriptions();
        view.addListener(subscriptions);
        own.addAll(new TelemetryApis(
                        subscriptions, clientReports, config.get(OperationKeys.TELEMETRY_BYTES), ground.random())
                .handlers());
        return Handlers.all(
                config,
                configs,
                controllers,
                view,
                own,
                new Handlers.Coordination(groups, transactions, shares, queues, EndOffsets.ofLeaders(replicas)));
    }

    /** What a Kafka port of this broker serves. */
    public HandlerRegistry handlers() {
        return handlers;
    }

    /**
     * Registers with the controllers and follows their metadata.
     *
     * @param endpoints where the ports are reached
     */
    public void start(List<BrokerImage.Endpoint> endpoints) {
        BrokerSession opened = new BrokerSession(
                ground.control(),
                ground.transport(),
                view,
                replicas.directories().memory(),
                replicas.replicaReports(),
                sessionSettings(endpoints),
                follower::committed);
        session = opened;
        replicas.directories().onFailure(opened::offlineLogDirs);
        view.addListener(new Cordons(configs, replicas.directories()::states, ids -> {
            replicas.directories().cordon(ids);
            opened.cordonedLogDirs(ids);
        }));
        replicas.countedOn(opened::isCountedOn);
        opened.reportHealth(health);
        var _ = opened.registered().thenRun(health::start);
        var _ = opened.expelled().thenAccept(ground.fatal());
        if (AuthorizerKeys.wasNotEnforced(config.given())) {
            var _ = MetadataCatchUp.of(view, plan.nodeId(), incarnationId)
                    .thenRun(() -> Authorization.reportLegacy(config, view.current()));
        }
        follower.start();
        opened.start();
    }

    private SessionSettings sessionSettings(List<BrokerImage.Endpoint> endpoints) {
        return new SessionSettings(
                identity.clusterId(),
                plan.nodeId(),
                incarnationId,
                endpoints,
                config.find(NodeKeys.RACK).orElse(""),
                replicas.directories().ids(),
                replicas.directories().served(),
                replicas.directories().beganWithoutSome(),
                replicas.directories().lackingRecords(),
                config.get(NodeKeys.SESSION_TIMEOUT_MS),
                config.suspectTimeoutMs(),
                config.get(NodeKeys.HEARTBEAT_MS),
                config.get(NodeKeys.REGISTRATION_TIMEOUT_MS),
                config.get(NodeKeys.QUORUM_BACKOFF_MS));
    }

    /** Completes when the cluster lets this broker serve; fails when it never will. */
    public CompletableFuture<Void> unfenced() {
        return started().unfenced();
    }

    /** Whether it serves now, as far as it can know. From any thread. */
    public boolean isInService() {
        return started().isInService(ground.control().nanoTime());
    }

    /** Tells this process's life from those before it. */
    public UUID incarnationId() {
        return incarnationId;
    }

    public TopicConfigs configs() {
        return configs;
    }

    public MetadataView view() {
        return view;
    }

    public ReplicaService replicas() {
        return replicas;
    }

    public HealthMonitor health() {
        return health;
    }

    ClientReports clientReports() {
        return clientReports;
    }

    /** The coordinators of groups that are here. */
    public HostedCoordinators<GroupCoordinator> groups() {
        return groups;
    }

    GroupEvents groupEvents() {
        return groupEvents;
    }

    HostedCoordinators<TransactionCoordinator> transactions() {
        return transactions;
    }

    Queues queues() {
        return queues;
    }

    List<FetchSessions> fetchSessions() {
        return fetchSessions;
    }

    /** Moves the leaderships away and says goodbye to the controllers. */
    public CompletableFuture<Void> handOver(long timeoutMs) {
        return started().shutDown(timeoutMs);
    }

    /** Flushes and closes the logs, in order; nothing is served any more. */
    public CompletableFuture<Void> close() {
        follower.stop();
        health.stop();
        return replicas.close(true);
    }

    private BrokerSession started() {
        BrokerSession begun = session;
        if (begun == null) {
            throw new IllegalStateException("start comes first");
        }
        return begun;
    }
}
