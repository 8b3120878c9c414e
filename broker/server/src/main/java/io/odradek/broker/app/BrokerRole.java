package io.odradek.broker.app;

import io.odradek.broker.api.OwnApi;
import io.odradek.broker.api.StaleMetadataHandler;
import io.odradek.broker.api.admin.CordonChangeHandler;
import io.odradek.broker.app.hosted.HostedTools;
import io.odradek.broker.app.security.AuthorizerSetup;
import io.odradek.broker.app.security.InterBrokerIdentity;
import io.odradek.broker.app.security.KeystoreChangeHandler;
import io.odradek.broker.app.security.KeystoreRotation;
import io.odradek.broker.app.security.NodeTls;
import io.odradek.broker.app.security.SaslFactory;
import io.odradek.broker.app.startup.HostProbe;
import io.odradek.broker.app.startup.NodeDirectories;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.history.HistoryHandler;
import io.odradek.broker.metadata.GrpcControlTransport;
import io.odradek.broker.metrics.DiskMetrics;
import io.odradek.broker.metrics.IsrChangeMetrics;
import io.odradek.broker.net.NetworkMetrics;
import io.odradek.broker.net.Shards;
import io.odradek.broker.net.SocketServer;
import io.odradek.broker.net.SocketServerSettings;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.peer.PeerClient;
import io.odradek.broker.quota.ClientQuotaManager;
import io.odradek.broker.quota.QuotaEnforcingHandler;
import io.odradek.broker.replica.HostLimits;
import io.odradek.broker.sasl.DelegationTokenCredentials;
import io.odradek.broker.sasl.LoginSettings;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.broker.sasl.config.InternalClientConfig;
import io.odradek.broker.schemas.runtime.SchemaClassLoader;
import io.odradek.broker.schemas.runtime.SchemaModules;
import io.odradek.broker.schemas.security.BrokerSecurity;
import io.odradek.broker.schemas.security.KafkaListener;
import io.odradek.broker.validation.SchemaValidation;
import io.odradek.broker.validation.SchemaValidation.ValidationLimits;
import io.odradek.common.history.HistorySink;
import io.odradek.common.http.LoginThrottle;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.config.AddressLimit;
import io.odradek.config.HostPort;
import io.odradek.config.Listener;
import io.odradek.config.NetKeys;
import io.odradek.config.NodeKeys;
import io.odradek.config.QuotaKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.quota.QuotaTrackers;
import io.odradek.controller.image.secret.TokenSecret;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Turn;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker role of this process. Wires {@link BrokerCore} to its listeners, threads, security settings and controller
 * transport.
 */
final class BrokerRole {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRole.class);

    /** Maximum number of in-flight requests per connection. */
    private static final int MAX_IN_FLIGHT_REQUESTS = 128;

    /** Used if the operating system does not report its limits, and by embedded brokers, which share them. */
    private static final HostLimits DEFAULT_LIMITS =
            new HostLimits(1024, 1L << 30, Runtime.getRuntime().maxMemory());

    /**
     * Timeout for controlled shutdown. Together with the later steps it stays below the 30 s after which containers are
     * killed; closing the logs matters most and gets the larger share.
     */
    private static final long CONTROLLED_SHUTDOWN_TIMEOUT_MS = 7_000;

    private static final long CLOSE_HTTP_TIMEOUT_MS = 2_000;
    private static final long CLOSE_LOGS_TIMEOUT_MS = 14_000;

    private final BrokerConfig config;
    private final NodeTopology plan;
    private final SaslFactory sasl;
    private final Map<String, LoginSettings> logins = new HashMap<>();
    private final NodeTls nodeTls;
    private final NetworkMetrics networkMetrics;
    private final Map<String, Integer> ports = new HashMap<>();
    private final Shards shards;
    private final Disk disk;
    private final List<ThreadPoolExecutor> ioPools = new ArrayList<>();
    private final ThreadPoolExecutor io;
    private final ThreadPoolExecutor probeIo;
    private final ValidationLimits validationLimits = ValidationLimits.of(
            Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory());
    private final ThreadPoolExecutor validationPool = IoPool.named("odradek-validation-", validationLimits.threads());
    private final GrpcControlTransport transport;
    private final SocketServer port;
    private final BrokerCore core;
    private final ClientQuotaManager quotas;
    private final IsrChangeMetrics isrChangeMetrics;
    private final MetadataCopyWriter metadataCopy;
    private final CompletableFuture<Void> caughtUp;
    private final SchemaModules schemas;
    private final SchemaListeners schemaListeners;
    private final LoginThrottle loginThrottle = new LoginThrottle(System::nanoTime);

    /**
     * Opens the log directories and the listeners, and starts registering with the controller.
     *
     * @throws StartupException if a port or directory is unusable
     */
    BrokerRole(
            BrokerConfig config,
            NodeTopology plan,
            QuorumBootstrap quorum,
            NodeDirectories nodeDirectories,
            NodeTls nodeTls,
            Disk disk,
            @Nullable ObjectStore objectStore,
            HistorySink events,
            HistoryService history,
            Consumer<Throwable> fatal,
            @Nullable Embedding embedding)
            throws StartupException {
        this.nodeTls = nodeTls;
        this.config = config;
        this.plan = plan;
        this.disk = disk;
        probeIo = IoPool.named("odradek-disk-probe-", plan.logDirs().size());
        networkMetrics = new NetworkMetrics(embedding == null && MonitoringServer.isJmxEnabled());
        AddressLimit.lockout(config.given()).ifPresent(problem -> {
            throw new ConfigException(problem);
        });
        SecureRandom random = new SecureRandom();
        DelegationTokenCredentials tokens = new DelegationTokenCredentials(
                TokenSecret.of(config.get(SecurityKeys.TOKEN_SECRET)).orElse(null),
                () -> access().tokens(),
                System::currentTimeMillis,
                random);
        sasl = new SaslFactory(config, plan, random, disk);
        for (Listener listener : plan.listeners()) {
            logins.put(listener.name(), sasl.settings(listener.name(), () -> access().credentials(), tokens));
        }
        @Nullable SaslLogin login = sasl.interBrokerLogin();
        var identity = new InterBrokerIdentity(config, plan, nodeTls, login);
        identity.check();
        if (embedding == null) {
            shards = new Shards(config.get(NetKeys.SHARDS));
            transport = quorum.connect(shards.control(), config, plan, nodeTls);
        } else {
            shards = new Shards(config.get(NetKeys.SHARDS), embedding.network());
            embedding.network().onEventLoops(shards);
            transport = quorum.connect(shards.control(), config, embedding.control());
        }
        io = IoPool.of(config.get(NetKeys.IO_THREADS));
        ioPools.add(io);
        port = new SocketServer(shards, socketServerSettings(config), networkMetrics);
        Optional<HostLimits> limits = embedding == null ? HostProbe.limits() : Optional.empty();
        limits.ifPresent(known -> port.limitOpenFiles(known.openFiles()));
        try {
            core = BrokerCore.open(
                    config,
                    plan,
                    new BrokerCore.Identity(nodeDirectories.clusterId(), nodeDirectories.ids()),
                    new BrokerCore.Environment(
                            disk,
                            shards.all(),
                            shards.control(),
                            io,
                            _ -> {
                                ioPools.add(IoPool.of(io.getCorePoolSize()));
                                return ioPools.getLast();
                            },
                            probeIo::execute,
                            transport,
                            new PeerClient(
                                    shards,
                                    "broker-%d-fetcher".formatted(plan.nodeId()),
                                    login,
                                    nodeTls.of(plan.interBrokerListener()),
                                    new PeerClient.SocketOptions(
                                            config.get(NetKeys.CONNECT_TIMEOUT_MS),
                                            config.get(ReplicationKeys.RECEIVE_BUFFER))),
                            sasl.mirrorLogins(),
                            random,
                            limits.orElse(DEFAULT_LIMITS),
                            embedding == null ? HostProbe.concerns(plan) : List.of(),
                            events,
                            fatal,
                            objectStore));
            schemas = new SchemaModules(new SchemaModules.Context(
                    SchemaModules.settings(config, nodeDirectories.clusterId(), plan.nodeId()),
                    embedding == null ? SchemaClassLoader::ofDistribution : embedding.schemaLibraries(),
                    core::openSchemaLog));
            core.reportSchemas(schemas::status);
            core.replicas()
                    .startValidation(new SchemaValidation(
                            shards.control(), validationPool, validationLimits, System::nanoTime, schemas::validator));
            core.view().addListener(new DynamicConfigUpdater(core.configs(), plan, ioPools, port));
            core.view().addListener(new IpQuotaUpdater(port));
            core.liveness().onOutdated(port::closeConnections);
            KeystoreRotation rotation = nodeTls.rotation(core.view(), plan.nodeId());
            caughtUp = MetadataCatchUp.of(core.view(), plan.nodeId(), core.incarnationId())
                    .thenCompose(_ -> rotation.applied());
            port.holdConnectionsUntil(CompletableFuture.allOf(
                    caughtUp, MetadataCatchUp.withBrokers(core.view(), plan.nodeId(), core.incarnationId())));
            HandlerRegistry handlers = StaleMetadataHandler.around(
                    KeystoreChangeHandler.around(
                            CordonChangeHandler.around(core.handlers(), plan.nodeId(), config.originals()), rotation),
                    this::hasCurrentMetadata);
            handlers = OwnApi.addTo(handlers, List.of(new HistoryHandler(history.source(transport)).api()));
            HandlerRegistry authorized =
                    AuthorizerSetup.forBroker(config, plan, identity.isBroker(), core.view(), handlers);
            quotas = new ClientQuotaManager(core.view(), quotaTrackers(config), System::nanoTime);
            open(QuotaEnforcingHandler.around(authorized, quotas));
        } catch (IOException e) {
            stopThreads();
            throw new StartupException(String.valueOf(e.getMessage()), e);
        } catch (RuntimeException e) {
            stopThreads();
            throw e;
        }
        core.view().addListener(new InvalidConfigLogger());
        isrChangeMetrics = new IsrChangeMetrics(plan.nodeId(), core.incarnationId());
        core.view().addListener(isrChangeMetrics);
        // The copy is meant to outlive the metadata log, so it prefers another disk.
        List<Path> copyDirs = nodeDirectories.ids().keySet().stream()
                .sorted(Comparator.comparing(plan.metadataDir()::equals))
                .toList();
        metadataCopy = new MetadataCopyWriter(
                disk,
                copyDirs,
                plan.nodeId(),
                core.incarnationId(),
                shards.control(),
                core.replicas().io());
        core.view().addListener(metadataCopy);
        schemaListeners = new SchemaListeners(config, this, embedding);
        core.start(endpoints());
        var _ = core.unfenced().thenRun(() -> core.configConcerns().forEach(concern -> LOG.warn(concern.warning())));
    }

    private static QuotaTrackers quotaTrackers(BrokerConfig config) {
        return new QuotaTrackers(
                config.get(QuotaKeys.WINDOWS), TimeUnit.SECONDS.toNanos(config.get(QuotaKeys.WINDOW_SECONDS)));
    }

    /** A broker that has only just registered is not in service yet, but has caught up. */
    private boolean hasCurrentMetadata() {
        return core.isInService() || !core.unfenced().isDone();
    }

    private AccessImage access() {
        return core.view().current().access();
    }

    private void open(HandlerRegistry handlers) throws IOException {
        for (Listener listener : plan.listeners()) {
            SocketServer.BoundListener bound = port.open(
                    listener.name(),
                    listener.address().host(),
                    listener.address().port(),
                    handlers,
                    logins(listener.name()),
                    nodeTls.of(listener.name()));
            ports.put(listener.name(), bound.port());
        }
    }

    private LoginSettings logins(String listener) {
        return Objects.requireNonNull(logins.get(listener), listener);
    }

    private static SocketServerSettings socketServerSettings(BrokerConfig config) {
        long requestBytes = config.get(NetKeys.QUEUED_BYTES);
        return new SocketServerSettings(
                config.get(NetKeys.REQUEST_BYTES),
                MAX_IN_FLIGHT_REQUESTS,
                requestBytes < 0 ? Runtime.getRuntime().maxMemory() / 4 : requestBytes,
                config.get(NetKeys.SEND_BUFFER),
                config.get(NetKeys.RECEIVE_BUFFER),
                config.get(NetKeys.BACKLOG),
                config.get(NetKeys.CONNECTIONS),
                config.get(NetKeys.CONNECTIONS_PER_IP),
                config.get(NetKeys.IDLE_MS));
    }

    /** The advertised listeners, with port 0 replaced by the port that the operating system assigned. */
    private List<BrokerImage.Endpoint> endpoints() {
        List<BrokerImage.Endpoint> endpoints = new ArrayList<>();
        for (Listener listener : plan.advertised()) {
            int advertised = listener.address().port();
            endpoints.add(new BrokerImage.Endpoint(
                    listener.name(),
                    listener.address().host(),
                    advertised == 0 ? ports.getOrDefault(listener.name(), 0) : advertised,
                    plan.protocols().getOrDefault(listener.name(), "PLAINTEXT")));
        }
        return endpoints;
    }

    /**
     * Completes when the broker is unfenced and has opened its logs. Fails with a timeout if it is not unfenced within
     * {@code server.max.startup.time.ms}.
     */
    CompletableFuture<Void> ready() {
        CompletableFuture<Void> unfenced = config.isSet(NodeKeys.STARTUP_MS)
                ? core.unfenced().copy().orTimeout(config.get(NodeKeys.STARTUP_MS), TimeUnit.MILLISECONDS)
                : core.unfenced();
        return unfenced.thenCompose(_ -> core.replicas().startup().allOpened());
    }

    BrokerCore core() {
        return core;
    }

    SchemaModules schemas() {
        return schemas;
    }

    SchemaListeners schemaListeners() {
        return schemaListeners;
    }

    ClientQuotaManager quotas() {
        return quotas;
    }

    IsrChangeMetrics isrChangeMetrics() {
        return isrChangeMetrics;
    }

    DiskMetrics diskMetrics() {
        return new DiskMetrics(core.replicas());
    }

    /**
     * The client configuration with which a tool in this process connects to the cluster.
     *
     * @param file the key that names the operator's client properties file
     * @throws StartupException if that file cannot be read
     */
    InternalClientConfig internalClient(ConfigKey<String> file, boolean requiresSignIn) throws StartupException {
        List<InternalClientConfig.ListenerInfo> listeners = endpoints().stream()
                .map(endpoint -> new InternalClientConfig.ListenerInfo(
                        endpoint,
                        logins(endpoint.listener()).mechanisms().stream()
                                .map(SaslMechanism::name)
                                .toList()))
                .toList();

        return InternalClientConfig.of(
                config,
                plan.interBrokerListener(),
                listeners,
                HostedTools.clientOverrides(config, file),
                requiresSignIn);
    }

    /** What the listeners of the schema registry and the REST proxy are secured with. */
    BrokerSecurity security() {
        Map<String, String> addresses = new HashMap<>();
        for (BrokerImage.Endpoint endpoint : endpoints()) {
            addresses.put(endpoint.listener(), new HostPort(endpoint.host(), endpoint.port()).toString());
        }
        List<KafkaListener> listeners = plan.listeners().stream()
                .map(Listener::name)
                .map(name -> new KafkaListener(
                        name,
                        plan.protocols().getOrDefault(name, "PLAINTEXT"),
                        addresses.getOrDefault(name, ""),
                        logins(name),
                        nodeTls.of(name)))
                .toList();
        return new BrokerSecurity(
                config,
                plan,
                listeners,
                AuthorizerSetup.forHttp(config, plan, core.view()),
                quotas,
                port,
                this::access,
                caughtUp::isDone,
                loginThrottle,
                disk);
    }

    LoginThrottle loginThrottle() {
        return loginThrottle;
    }

    /** The heartbeats of the event loops. */
    List<Turn> loopHeartbeats() {
        return shards.iterations();
    }

    /** The heartbeats of the event loops that serve connections. */
    List<Turn> networkLoopHeartbeats() {
        return loopHeartbeats().subList(0, shards.count());
    }

    NetworkMetrics networkMetrics() {
        return networkMetrics;
    }

    /** The port that {@code listener} is bound to. */
    int port(String listener) {
        Integer bound = ports.get(listener);
        if (bound == null) {
            throw new IllegalArgumentException("Unknown listener " + listener);
        }
        return bound;
    }

    /** Closes the HTTP listeners and moves partition leadership away, as the first steps of a clean shutdown. */
    void handOver(boolean clean) {
        if (!clean) {
            return;
        }
        // The proxy's clients may need this broker to send their last records and leave their groups.
        await(schemas.closeListeners(), CLOSE_HTTP_TIMEOUT_MS, "Closing the HTTP listeners");
        if (config.get(NodeKeys.CONTROLLED_SHUTDOWN)) {
            await(
                    core.controlledShutdown(CONTROLLED_SHUTDOWN_TIMEOUT_MS),
                    CONTROLLED_SHUTDOWN_TIMEOUT_MS + 500,
                    "Controlled shutdown");
        }
    }

    /** Closes the logs. A clean stop serves its connections meanwhile; an abort closes them first, and flushes nothing. */
    void stop(boolean clean) {
        schemaListeners.stopReloadingCertificates();
        if (clean) {
            port.stopAccepting();
        } else {
            port.close();
            transport.close();
        }
        await(
                CompletableFuture.allOf(
                        schemas.close(),
                        core.close(clean),
                        clean ? metadataCopy.close() : CompletableFuture.completedFuture(null)),
                CLOSE_LOGS_TIMEOUT_MS,
                "Closing the logs");
        stopThreads();
    }

    private void stopThreads() {
        sasl.close();
        port.close();
        transport.close();
        validationPool.shutdown();
        // The node unlocks its directories next, so nothing may write there afterwards.
        if (!IoPool.stop(Stream.concat(ioPools.stream(), Stream.of(probeIo)).toList(), shards::close)) {
            LOG.info("Stopping without waiting for disk I/O that is still in progress.");
        }
    }

    private static void await(CompletableFuture<Void> done, long timeoutMs, String operation) {
        try {
            done.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            LOG.warn("{} failed or did not finish within {} ms: {}", operation, timeoutMs, e.toString());
        }
    }
}
