package io.odradek.broker.app;

import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.api.LatestImage;
import io.odradek.broker.api.MirrorApis;
import io.odradek.broker.api.MirrorForwarder;
import io.odradek.broker.api.OwnApi;
import io.odradek.broker.api.SchemasTopicCreator;
import io.odradek.broker.api.StandingHandler;
import io.odradek.broker.api.data.DataApis;
import io.odradek.broker.api.data.RackTraffic;
import io.odradek.broker.api.data.SchemasAppender;
import io.odradek.broker.api.share.ShareGroupHandlers;
import io.odradek.broker.api.share.ShareGroupOffsetsHandlers;
import io.odradek.broker.app.security.AuthorizerSetup;
import io.odradek.broker.coordinator.CoordinatorBudgets;
import io.odradek.broker.coordinator.GroupConfig;
import io.odradek.broker.coordinator.ShareConfig;
import io.odradek.broker.coordinator.TransactionConfig;
import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.markers.MarkerSender;
import io.odradek.broker.coordinator.runtime.CoordinatorKind;
import io.odradek.broker.coordinator.runtime.HostedCoordinators;
import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.coordinator.txn.TransactionSettings;
import io.odradek.broker.diagnostics.ActivityReporter;
import io.odradek.broker.diagnostics.ProductionConcern;
import io.odradek.broker.diagnostics.StatusReporter;
import io.odradek.broker.fetch.FetchSessionCache;
import io.odradek.broker.health.BrokerLiveness;
import io.odradek.broker.health.DiskProbe;
import io.odradek.broker.health.HealthMonitor;
import io.odradek.broker.health.LogDirHealth;
import io.odradek.broker.health.PeerProbe;
import io.odradek.broker.health.TimedDisk;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.broker.metadata.BrokerSession;
import io.odradek.broker.metadata.BrokerSessionSettings;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.MetadataFollower;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.ReplacedQuorumGuard;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.metadata.UsageTracker;
import io.odradek.broker.metrics.CoordinatorMetrics.GroupEventCounters;
import io.odradek.broker.mirror.MirrorService;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.peer.InterBrokerRequestSender;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.net.peer.VerifyingPeerTransport;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.replica.EndOffsetLookup;
import io.odradek.broker.replica.HostLimits;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaContext;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ReplicaSettings;
import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.sasl.config.ClientLogins;
import io.odradek.broker.schemas.store.TopicSchemaLog;
import io.odradek.broker.share.SharePartitionConfig;
import io.odradek.broker.share.SharePartitionManager;
import io.odradek.broker.tables.TableApis;
import io.odradek.broker.tables.TableDescriber;
import io.odradek.broker.telemetry.ClientMetricsSubscriptions;
import io.odradek.broker.telemetry.ClientTelemetryStore;
import io.odradek.broker.telemetry.TelemetryApis;
import io.odradek.broker.tiering.backup.BrokerBackups;
import io.odradek.broker.tiering.maintenance.TierMaintenance;
import io.odradek.broker.tiering.recovery.HeadRecovery;
import io.odradek.broker.tiering.rewrite.RewriteService;
import io.odradek.common.history.HistorySink;
import io.odradek.common.id.KafkaUuid;
import io.odradek.common.id.ReservedTopics;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.schemas.SchemaServiceStatus;
import io.odradek.config.LimitKeys;
import io.odradek.config.NetKeys;
import io.odradek.config.NodeKeys;
import io.odradek.config.OperationKeys;
import io.odradek.config.RackKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.TieredStorageKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.ConfiguredLogDirs;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.frame.BrokerTokens;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.ProbeBrokerRequest;
import io.odradek.wire.message.ProbeBrokerResponse;
import io.odradek.wire.upgrade.ReleaseLevels;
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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a broker that is independent of its I/O implementations: replicas, coordinators, metadata, the controller
 * session and a handler for every API. The server runs it on Netty, gRPC and real files; the cluster simulator runs it
 * on simulated ones.
 */
public final class BrokerCore {
    /** Memory limit for the metrics that clients push. */
    private static final long CLIENT_METRICS_MAX_BYTES =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 64);

    private final BrokerConfig config;
    private final NodeTopology plan;
    private final Identity identity;
    private final Environment env;
    private final UUID incarnationId;
    private final PeerTransport peers;
    private final MetadataView view = new MetadataView();
    private final MetadataFollower metadataFollower;
    private final TopicConfigs configs;
    private final TimedDisk disk;
    private final @Nullable TierServices tier;
    private final @Nullable BrokerBackups backups;
    private final @Nullable TierMaintenance tierMaintenance;
    private final ReplicaManager replicas;
    private final UsageTracker usage = new UsageTracker();
    private final HealthMonitor health;
    private final BrokerLiveness liveness;
    private final RackTraffic rackTraffic;
    private final HostedCoordinators<GroupCoordinator> groups;
    private final GroupEventCounters groupEventCounters = new GroupEventCounters();
    private final HostedCoordinators<TransactionCoordinator> transactions;
    private final HostedCoordinators<ShareCoordinator> shareCoordinators;
    private final SharePartitionManager sharePartitions;
    private final List<FetchSessionCache> fetchSessions;
    private final ClientTelemetryStore clientTelemetryStore = new ClientTelemetryStore(CLIENT_METRICS_MAX_BYTES);
    private final ApiHandlerFactory.ControllerClients controllers;
    private final MirrorService mirrors;
    private final HandlerRegistry handlers;
    private volatile Supplier<SchemaServiceStatus> schemaStatus = () -> SchemaServiceStatus.IDLE;
    private volatile @Nullable BrokerSession session;

    /**
     * The identity stored in the formatted directories: the cluster id, and the directory ids in configuration order.
     *
     * @param logDirs the readable directories of {@code log.dirs}
     */
    public record Identity(String clusterId, Map<Path, UUID> logDirs) {}

    /**
     * The threads, storage and transports that a broker runs on.
     *
     * @param shards the event loops that own partitions and connections
     * @param control the event loop that owns node-wide state
     * @param io runs blocking disk I/O
     * @param newIoPool creates more such threads, for one of several log directories
     * @param probeIo runs the disk probes, and nothing else; needs a thread for each log directory
     * @param logins runs the blocking steps of mirrors' logins, each on a thread of its own
     * @param random must be thread-safe
     * @param events receives the state changes
     * @param fatal called on an unrecoverable error; the process must then exit
     * @param objectStore null unless {@code remote.log.storage.system.enable} is set; the caller closes it
     */
    public record Environment(
            Disk disk,
            List<Shard> shards,
            Shard control,
            Executor io,
            Function<Path, Executor> newIoPool,
            IoExecutor probeIo,
            ControlTransport transport,
            PeerTransport peers,
            Executor logins,
            RandomGenerator random,
            HostLimits limits,
            List<ProductionConcern> concerns,
            HistorySink events,
            Consumer<Throwable> fatal,
            @Nullable ObjectStore objectStore) {}

    private BrokerCore(BrokerConfig config, NodeTopology plan, Identity identity, Environment env) throws IOException {
        this.config = config;
        this.plan = plan;
        this.identity = identity;
        this.env = env;
        this.incarnationId = ReleaseLevels.incarnationId(KafkaUuid.random(env.random()));
        this.peers = new VerifyingPeerTransport(env.peers(), identity.clusterId())
                .as(new OutFrame.Identity("broker-" + plan.nodeId(), BrokerTokens.of(incarnationId)));
        this.metadataFollower = new MetadataFollower(
                env.control(),
                env.transport(),
                view,
                identity.clusterId(),
                plan.nodeId(),
                config.get(NodeKeys.QUORUM_BACKOFF_MS),
                env.fatal());
        if (!plan.controller()) {
            metadataFollower.reportTo(env.events());
        }
        this.configs = TopicConfigs.ofBroker(config.given(), plan.nodeId());
        this.disk = new TimedDisk(env.disk(), env.control()::nanoTime);
        this.tier = openTier();
        this.replicas = openReplicas();
        var budgets = CoordinatorBudgets.of(config, env.limits().heapBytes());
        this.groups = openGroups(budgets);
        this.transactions = openTransactions(budgets);
        this.liveness = new BrokerLiveness(plan.nodeId(), env.control(), view, this::newProbeSender);
        this.health = new HealthMonitor(
                env.control(),
                view,
                replicas,
                new LogDirHealth(
                        disk,
                        new DiskProbe(env.disk(), env.control(), env.probeIo()),
                        config.get(NodeKeys.SLOW_FSYNC_MS)),
                new PeerProbe(env.control(), newProbeSender()),
                liveness);
        this.shareCoordinators = new HostedCoordinators<>(
                new CoordinatorKind<>(
                        CoordinatorTopics.SHARES,
                        () -> new ShareCoordinator(budgets.shares().newAccount()),
                        CoordinatorRecord::readShare,
                        true),
                budgets.fit(ShareConfig.runtime(config)),
                replicas,
                view,
                replicas.io());
        view.addListener(new ReplacedQuorumGuard(
                replicas.directories().servedOffsetStore().histories(),
                replicas.directories().servedOffsets().values()));
        if (tier != null) {
            view.addListener(tier);
        }
        // Coordinators come next, so that none is loaded with metadata older than its leadership.
        view.addListener(groups);
        view.addListener(transactions);
        view.addListener(shareCoordinators);
        view.addListener(replicas);
        this.tierMaintenance = tier == null ? null : openTierMaintenance(tier);
        this.backups = tier == null ? null : openBackups(tier);
        this.fetchSessions = DataApis.sessions(replicas, view, config, env.random());
        this.controllers = ApiHandlerFactory.ControllerClients.of(
                identity.clusterId(),
                plan.nodeId(),
                env.control(),
                env.transport(),
                new RequestIdGenerator(incarnationId),
                view,
                config.get(NetKeys.REQUEST_TIMEOUT_MS));
        this.sharePartitions = openSharePartitions(controllers);
        this.mirrors = openMirrors();
        view.addListener(mirrors);
        this.rackTraffic = new RackTraffic(config.get(RackKeys.CLIENT_SUBNETS));
        view.addListener(rackTraffic);
        this.handlers = StandingHandler.around(
                withOwnApis(rackTraffic.around(handlers(controllers)), budgets), liveness::standing);
    }

    /**
     * Scans the log directories (blocking), and starts opening their logs.
     *
     * @throws IOException if a directory is unusable; the message names the remedy
     */
    public static BrokerCore open(BrokerConfig config, NodeTopology plan, Identity identity, Environment env)
            throws IOException {
        AuthorizerSetup.start(config, plan, identity.clusterId());
        return new BrokerCore(config, plan, identity, env);
    }

    private InterBrokerRequestSender newProbeSender() {
        return new InterBrokerRequestSender(
                env.control(),
                peers,
                id -> InterBrokerRequestSender.Address.of(view.current(), id, plan.interBrokerListener()));
    }

    private @Nullable TierServices openTier() {
        @Nullable ObjectStore store = env.objectStore();
        return store == null
                ? null
                : new TierServices(new TierServices.Context(
                        plan.nodeId(),
                        incarnationId,
                        store,
                        env.control(),
                        env.io(),
                        env.random(),
                        env.transport(),
                        view,
                        configs,
                        env.limits().heapBytes()));
    }

    private TierMaintenance openTierMaintenance(TierServices services) {
        var maintenance = new TierMaintenance(services, env.shards());
        replicas.onTieredPartition(maintenance::attach);
        replicas.onTieredPartition(new RewriteService(services)::attach);
        replicas.onTieredPartition((_, partition) -> HeadRecovery.attachIfNeeded(partition));
        view.addListener(maintenance);
        return maintenance;
    }

    private BrokerBackups openBackups(TierServices services) {
        var sources =
                new CoordinatorBackupSources(replicas, transactions, groups, shareCoordinators, this::openSchemaLog);
        var opened = new BrokerBackups(services, sources, incarnationId, config.get(TieredStorageKeys.BACKUP_SECRET));
        view.addListener(opened);
        return opened;
    }

    private ReplicaManager openReplicas() throws IOException {
        var replicaContext = new ReplicaContext(
                disk,
                new PartitionShards(env.shards()),
                env.control(),
                new LogDirThreads(env.control(), env.io(), identity.logDirs().keySet(), env.newIoPool()),
                env.transport(),
                peers,
                env.events(),
                reason -> env.fatal().accept(new IllegalStateException(reason)),
                tier,
                usage);
        return ReplicaManager.start(
                replicaContext,
                logDirs(),
                ReplicaSettings.of(config, plan.nodeId(), incarnationId, plan.interBrokerListener(), env.limits()),
                configs);
    }

    private ConfiguredLogDirs logDirs() {
        return new ConfiguredLogDirs(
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
                        ReservedTopics.GROUPS,
                        () -> new GroupCoordinator(
                                settings,
                                new SplittableRandom(env.random().nextLong()),
                                groupEventCounters,
                                budgets.newGroupMemory()),
                        CoordinatorRecord::readGroup,
                        false,
                        env.events()),
                budgets.fit(GroupConfig.runtime(config)),
                replicas,
                view,
                replicas.io());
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
                        false,
                        env.events()),
                budgets.fit(TransactionConfig.runtime(config)),
                replicas,
                view,
                replicas.io());
        markers.reportTo(coordinators);
        return coordinators;
    }

    private RequestContext internalContext() {
        String self = "broker-" + plan.nodeId();
        return new RequestContext((short) 0, self, "", "User:" + self, plan.interBrokerListener(), env.control())
                .asInternal();
    }

    /** Sends the request to the active controller as this broker. Any thread may call it. */
    CompletableFuture<ControllerForwarder.Outcome> createTopics(CreateTopicsRequest request) {
        var outcome = new CompletableFuture<ControllerForwarder.Outcome>();
        controllers.forwarder().forward(internalContext(), request, (short) 7, request.timeoutMs(), outcome::complete);
        return outcome;
    }

    /** Opens {@code _schemas} for a schema registry or a backup. Does not block; any thread may call it, also before {@link #start}. */
    public TopicSchemaLog openSchemaLog() {
        var creator = new SchemasTopicCreator(
                internalContext(), view, controllers.internalTopicCreator(), ApiHandlerFactory.schemas(config));
        return TopicSchemaLog.open(new TopicSchemaLog.Context(
                env.shards().getLast(),
                env.io(),
                peers,
                view,
                configs,
                plan.interBrokerListener(),
                config.suspectTimeoutMs(),
                env.limits().heapBytes(),
                creator::create,
                () -> controllers.forwarder().controllerOffset(internalContext()),
                () -> session != null && isInService()));
    }

    private SharePartitionManager openSharePartitions(ApiHandlerFactory.ControllerClients controllerClients) {
        var topics = new ShareTopicCreator(
                internalContext(),
                view,
                controllerClients.internalTopicCreator(),
                ApiHandlerFactory.shares(config),
                controllerClients.streamsTopicCreator());
        return new SharePartitionManager(
                replicas, view, SharePartitionConfig.settings(config, configs), topics, replicas.io());
    }

    private MirrorService openMirrors() {
        RequestContext own = internalContext();
        var controller = new MirrorForwarder(own, controllers.forwarder(), view, controllers.waits());
        var coordinators = new CoordinatorMirrorAccess(
                transactions,
                groups,
                new ShareGroupOffsetsHandlers(
                        new ShareGroupHandlers(groups, sharePartitions),
                        sharePartitions,
                        EndOffsetLookup.ofLeaders(replicas),
                        view),
                () -> controllers
                        .internalTopicCreator()
                        .create(
                                own,
                                ApiHandlerFactory.offsets(config),
                                view.current().brokers().size()));
        return new MirrorService(
                new MirrorHost(
                        plan.interBrokerListener(),
                        view,
                        configs,
                        replicas,
                        peers,
                        env.disk(),
                        env.io(),
                        env.random(),
                        new ClientLogins(config, env.random(), env.disk(), env.logins(), env.control()::nanoTime),
                        controller,
                        coordinators),
                incarnationId);
    }

    private HandlerRegistry handlers(ApiHandlerFactory.ControllerClients controllerClients) {
        List<ApiHandler<?>> localHandlers = new ArrayList<>(DataApis.handlers(replicas, view, fetchSessions, configs));
        ClientMetricsSubscriptions subscriptions = new ClientMetricsSubscriptions();
        view.addListener(subscriptions);
        localHandlers.addAll(new TelemetryApis(
                        subscriptions, clientTelemetryStore, config.get(OperationKeys.TELEMETRY_BYTES), env.random())
                .handlers());
        return ApiHandlerFactory.all(
                config,
                configs,
                controllerClients,
                view,
                localHandlers,
                new ApiHandlerFactory.Coordination(
                        groups, transactions, shareCoordinators, sharePartitions, EndOffsetLookup.ofLeaders(replicas)),
                this::onTopicRequested);
    }

    private void onTopicRequested(String name) {
        replicas.startup().onTopicRequested(name);
        view.current().topic(name).ifPresent(topic -> usage.onMetadataRequest(topic.id()));
    }

    private HandlerRegistry withOwnApis(HandlerRegistry all, CoordinatorBudgets budgets) {
        var status = new StatusReporter(
                env.control(),
                view,
                replicas,
                health,
                this::isInService,
                () -> Stream.concat(
                                Stream.of(budgets.groups(), budgets.members(), budgets.transactions(), budgets.shares())
                                        .map(CoordinatorBudget::exhaustion),
                                Stream.of(replicas.producerBudget().exhaustion()))
                        .flatMap(Optional::stream)
                        .toList(),
                Map.of(
                        CoordinatorTopics.GROUPS,
                        groups,
                        CoordinatorTopics.TRANSACTIONS,
                        transactions,
                        CoordinatorTopics.SHARES,
                        shareCoordinators),
                this::schemaStatus,
                LimitKeys.SCHEMAS.in(config.given(), env.limits().heapBytes()),
                rackTraffic,
                () -> Stream.concat(env.concerns().stream(), configConcerns().stream())
                        .toList());
        var activity = new ActivityReporter(
                env.control(), env.io(), view, fetchSessions, groups, transactions, sharePartitions);
        List<OwnApi<?>> apis = new ArrayList<>(List.of(
                status.api(), status.tiering().api(), activity.api(), new SchemasAppender(replicas, view).api()));
        apis.addAll(MirrorApis.of(mirrors));
        var latest = new LatestImage(internalContext(), controllers.forwarder(), view, controllers.waits());
        apis.addAll(new TableApis(
                        configs,
                        latest,
                        objectStore().map(ObjectStore::location).orElse(""))
                .all());
        apis.add(new OwnApi<ProbeBrokerRequest>(
                ApiKey.PROBE_BROKER, liveness::answer, (code, _) -> new ProbeBrokerResponse(code, false, -1)));
        return OwnApi.addTo(all, apis);
    }

    Optional<ObjectStore> objectStore() {
        return Optional.ofNullable(env.objectStore());
    }

    TableDescriber tables() {
        return new TableDescriber(configs, view.current());
    }

    public RackTraffic rackTraffic() {
        return rackTraffic;
    }

    public BrokerLiveness liveness() {
        return liveness;
    }

    /** The request handlers for this broker's listeners. */
    public HandlerRegistry handlers() {
        return handlers;
    }

    /**
     * Registers with the controller and starts following its metadata.
     *
     * @param endpoints the advertised listeners
     */
    public void start(List<BrokerImage.Endpoint> endpoints) {
        BrokerSession newSession = new BrokerSession(
                env.control(),
                env.transport(),
                view,
                replicas.directories().servedOffsetStore(),
                replicas.replicaReports(),
                brokerSessionSettings(endpoints),
                metadataFollower::onCommittedOffset);
        session = newSession;
        replicas.directories().onFailure(newSession::offlineLogDirs);
        view.addListener(new CordonedLogDirs(configs, replicas.directories()::states, ids -> {
            replicas.directories().cordon(ids);
            newSession.cordonedLogDirs(ids);
        }));
        replicas.setLeaseCheck(newSession::hasLease);
        newSession.reportHealth(health);
        newSession.reportUsage(usage);
        liveness.start(newSession);
        var _ = newSession.registered().thenRun(health::start);
        var _ = newSession.expelled().thenAccept(env.fatal());
        metadataFollower.start();
        newSession.start();
    }

    private BrokerSessionSettings brokerSessionSettings(List<BrokerImage.Endpoint> endpoints) {
        return new BrokerSessionSettings(
                identity.clusterId(),
                plan.nodeId(),
                incarnationId,
                endpoints,
                config.find(NodeKeys.RACK).orElse(""),
                replicas.directories().ids(),
                replicas.directories().servedOffsets(),
                replicas.directories().startedWithOfflineDirs(),
                replicas.directories().uncleanLogDirs(),
                config.get(NodeKeys.SESSION_TIMEOUT_MS),
                config.suspectTimeoutMs(),
                config.get(NodeKeys.HEARTBEAT_MS),
                config.get(NodeKeys.REGISTRATION_TIMEOUT_MS),
                config.get(NodeKeys.QUORUM_BACKOFF_MS),
                tier != null,
                RackKeys.rulesIn(config.given()),
                config.get(SecurityKeys.ALLOW_EVERYONE));
    }

    /** Completes when the controller unfences this broker; fails if it never will. */
    public CompletableFuture<Void> unfenced() {
        return requireSession().unfenced();
    }

    /** Whether this broker is in service, according to its own session state. May be called from any thread. */
    public boolean isInService() {
        return requireSession().isInService(env.control().nanoTime());
    }

    /** Distinguishes this process from previous incarnations of the same broker. */
    public UUID incarnationId() {
        return incarnationId;
    }

    List<ProductionConcern> configConcerns() {
        return ProductionConcern.ofMinIsr(
                config.get(ReplicationKeys.MIN_INSYNC),
                configs.ofThisBroker(view.current(), ReplicationKeys.MIN_INSYNC));
    }

    public TopicConfigs configs() {
        return configs;
    }

    public MetadataView view() {
        return view;
    }

    public ReplicaManager replicas() {
        return replicas;
    }

    /** Null while tiered storage is off. */
    public @Nullable TierServices tier() {
        return tier;
    }

    /** The schema modules are outside the core, which only reports their status. */
    void reportSchemas(Supplier<SchemaServiceStatus> status) {
        schemaStatus = status;
    }

    SchemaServiceStatus schemaStatus() {
        return schemaStatus.get();
    }

    public MirrorService mirrors() {
        return mirrors;
    }

    public HealthMonitor health() {
        return health;
    }

    ClientTelemetryStore clientTelemetryStore() {
        return clientTelemetryStore;
    }

    /** The group coordinators hosted on this broker. */
    public HostedCoordinators<GroupCoordinator> groups() {
        return groups;
    }

    GroupEventCounters groupEventCounters() {
        return groupEventCounters;
    }

    public HostedCoordinators<TransactionCoordinator> transactions() {
        return transactions;
    }

    SharePartitionManager sharePartitions() {
        return sharePartitions;
    }

    List<FetchSessionCache> fetchSessions() {
        return fetchSessions;
    }

    /** Performs a controlled shutdown: moves partition leadership away and ends the controller session. */
    public CompletableFuture<Void> controlledShutdown(long timeoutMs) {
        return requireSession().shutDown(timeoutMs).thenCompose(_ -> replicas.finishHandover());
    }

    /** Stops serving, then flushes and cleanly closes the logs. */
    public CompletableFuture<Void> close() {
        return close(true);
    }

    /** @param clean if false, the logs are neither flushed nor marked, so that the next start recovers them */
    CompletableFuture<Void> close(boolean clean) {
        metadataFollower.stop();
        health.stop();
        liveness.stop();
        mirrors.close();
        if (tierMaintenance != null) {
            tierMaintenance.close();
        }
        if (backups != null) {
            backups.close();
        }
        if (tier != null) {
            tier.close();
        }
        return replicas.close(clean);
    }

    private BrokerSession requireSession() {
        BrokerSession current = session;
        if (current == null) {
            throw new IllegalStateException("start() has not been called");
        }
        return current;
    }
}
