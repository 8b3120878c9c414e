package io.odradek.broker.app;

import io.odradek.broker.app.ShutdownOrder.Stage;
import io.odradek.broker.app.hosted.HostedTools;
import io.odradek.broker.app.logging.DeferredLog4jProvider;
import io.odradek.broker.app.security.NodeTls;
import io.odradek.broker.app.startup.DiskFactory;
import io.odradek.broker.app.startup.NativeLibraries;
import io.odradek.broker.app.startup.NodeDirectories;
import io.odradek.broker.app.startup.ObjectStoreSetup;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.logging.StateChangeLog;
import io.odradek.broker.net.EventLoopWatchdog;
import io.odradek.common.history.HistorySink;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.config.OperationKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.ControllerNode;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.dir.LogDirCase;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Turn;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One running node: a broker, a controller, or both. */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private final NodeTopology plan;
    private final ShutdownOrder shutdown;
    private final @Nullable ControllerNode controller;
    private final @Nullable BrokerRole broker;
    private @Nullable MonitoringServer monitoring;

    private Node(
            NodeTopology plan,
            ShutdownOrder shutdown,
            @Nullable ControllerNode controller,
            @Nullable BrokerRole broker) {
        this.plan = plan;
        this.shutdown = shutdown;
        this.controller = controller;
        this.broker = broker;
    }

    /**
     * Starts every role and returns when the listeners are open. {@link #ready} signals when the node is serving.
     *
     * @param configFile used in error messages
     * @param fatal called once on an unrecoverable error; the process must then exit
     * @throws StartupException for a problem that the operator can fix
     */
    public static Node start(BrokerConfig config, Path configFile, Consumer<Throwable> fatal) throws StartupException {
        return start(config, configFile, fatal, null);
    }

    /**
     * Like {@link #start(BrokerConfig, Path, Consumer)}, inside another application's JVM. Such a node has no MBeans,
     * metrics listener, console or balancer, and changes no JVM-wide state.
     *
     * @param embedding null in a server process
     */
    public static Node start(
            BrokerConfig config, Path configFile, Consumer<Throwable> fatal, @Nullable Embedding embedding)
            throws StartupException {
        var shutdown = new ShutdownOrder();
        try {
            return open(config, configFile, fatal, embedding, shutdown);
        } catch (StartupException | RuntimeException e) {
            shutdown.run(true);
            throw e;
        }
    }

    private static Node open(
            BrokerConfig config,
            Path configFile,
            Consumer<Throwable> fatal,
            @Nullable Embedding embedding,
            ShutdownOrder shutdown)
            throws StartupException {
        NodeTopology plan = NodeTopology.of(config);
        var initialTopics = new InitialTopics(config.get(OperationKeys.INITIAL_TOPICS));
        @Nullable ObjectStore objectStore = ObjectStoreSetup.open(config, plan);
        if (objectStore != null) {
            shutdown.add(Stage.SERVICES, objectStore::close);
        }
        Disk disk = embedding == null
                ? DiskFactory.open(plan.logDirs())
                : LogDirCase.caseSensitive(embedding.disk(), plan.logDirs());
        NodeDirectories directories = NodeDirectories.open(disk, plan, configFile);
        shutdown.add(Stage.LOCKS, directories::close);
        if (embedding == null) {
            directories.restrictAccess(disk, plan);
            NativeLibraries.prepare(directories.ids().keySet());
        }
        HistoryService history = new HistoryService(config, plan, directories.clusterId(), disk);
        StateChangeLog stateChanges = startStateChangeLog(history);
        shutdown.add(Stage.REPORTING, stateChanges::close);
        shutdown.add(Stage.REPORTING, history::close);
        QuorumBootstrap quorum = QuorumBootstrap.of(disk, plan);
        NodeTls tls = NodeTls.open(config, plan, disk);
        shutdown.add(Stage.CONNECTIONS, tls::close);
        shutdown.add(Stage.HELPERS, tls.startReloader()::interrupt);

        @Nullable ControllerNode controller = null;
        if (plan.controller()) {
            controller =
                    ControllerRole.start(config, plan, quorum, directories, tls, disk, stateChanges, fatal, embedding);
            stopConcurrently(controller, shutdown);
            controller.serveHistory(history::serve);
        }
        @Nullable BrokerRole broker = null;
        if (plan.broker()) {
            broker = new BrokerRole(
                    config, plan, quorum, directories, tls, disk, objectStore, stateChanges, history, fatal, embedding);
            shutdown.addByMode(Stage.BROKER, broker::stop);
            broker.schemaListeners().open();
        } else {
            SchemaListeners.reportIgnored(config);
        }

        Node node = new Node(plan, shutdown, controller, broker);
        EventLoopWatchdog watchdog = node.startWatchdog();
        node.startCreating(initialTopics);
        // MBeans, the HTTP server and the tools' class loader would affect the whole JVM.
        if (embedding == null) {
            node.startMonitoring(
                    config,
                    new NodeMetrics(plan, directories.clusterId(), watchdog, broker, controller, tls),
                    new VoterStatusClient(shard -> quorum.connect(shard, config, plan, tls)));
            node.startTools(config, disk);
        }
        // Last, so that a start that fails does not wait for a controller.
        if (broker != null) {
            shutdown.addByMode(Stage.HANDOVER, broker::handOver);
        }
        return node;
    }

    private static void stopConcurrently(ControllerNode controller, ShutdownOrder shutdown) {
        var due = new CompletableFuture<Boolean>();
        CompletableFuture<Void> closed = due.thenRunAsync(
                controller::close,
                task -> Thread.ofPlatform().name("odradek-stop").start(task));
        shutdown.add(Stage.CONTROLLER, () -> due.complete(true));
        shutdown.add(Stage.SERVICES, closed::join);
    }

    private EventLoopWatchdog startWatchdog() {
        List<Turn> heartbeats = new ArrayList<>();
        if (controller != null) {
            heartbeats.add(controller.iteration());
        }
        if (broker != null) {
            heartbeats.addAll(broker.loopHeartbeats());
        }
        var watchdog = new EventLoopWatchdog(heartbeats);
        shutdown.add(Stage.HELPERS, watchdog::close);
        return watchdog;
    }

    private static StateChangeLog startStateChangeLog(HistorySink history) {
        StateChangeLog log = new StateChangeLog(history, LoggerFactory.getILoggerFactory(), System.currentTimeMillis());
        log.start(task -> Thread.ofPlatform()
                .name("odradek-state-change-log")
                .daemon(true)
                .start(() -> {
                    DeferredLog4jProvider.awaitWithoutRequest();
                    task.run();
                }));
        return log;
    }

    private void startCreating(InitialTopics topics) {
        if (broker != null && !topics.isEmpty()) {
            BrokerCore core = broker.core();
            Thread creator = Thread.ofVirtual()
                    .name("odradek-initial-topics")
                    .start(() -> topics.create(ready(), core::createTopics));
            shutdown.add(Stage.HELPERS, creator::interrupt);
        }
    }

    private void startMonitoring(BrokerConfig config, NodeMetrics metrics, VoterStatusClient voters)
            throws StartupException {
        monitoring = new MonitoringServer(
                config,
                metrics,
                new NodeHealth(
                        plan.nodeId(),
                        broker == null ? null : broker.core(),
                        controller == null ? null : voters,
                        controller == null ? () -> ClusterImage.EMPTY : controller::committed));
        shutdown.add(Stage.HELPERS, monitoring::stopBeans);
        shutdown.add(Stage.REPORTING, monitoring::close);
        shutdown.add(Stage.REPORTING, voters::close);
    }

    private void startTools(BrokerConfig config, Disk disk) {

        HostedTools tools = new HostedTools(disk);
        WebConsoleServer.open(config, plan, broker, controller, tools, disk)
                .ifPresent(console -> shutdown.add(Stage.HELPERS, console::close));
        if (broker != null && config.get(OperationKeys.BALANCE)) {
            shutdown.add(Stage.HELPERS, ContinuousBalancerRunner.start(config, plan.nodeId(), broker, tools));
        }
    }

    /** Completes when this node is serving; fails if the cluster rejects it. */
    public CompletableFuture<Void> ready() {
        return broker == null ? CompletableFuture.completedFuture(null) : broker.ready();
    }

    public int nodeId() {
        return plan.nodeId();
    }

    /** The port that a Kafka listener is bound to. */
    public int kafkaPort(String listener) {
        return requireBroker().port(listener);
    }

    /** The metadata that this broker has published. */
    public ClusterImage image() {
        return requireBroker().core().view().current();
    }

    public BrokerCore broker() {
        return requireBroker().core();
    }

    private BrokerRole requireBroker() {
        if (broker == null) {
            throw new IllegalStateException("node " + plan.nodeId() + " is not a broker");
        }
        return broker;
    }

    public ControllerNode controller() {
        if (controller == null) {
            throw new IllegalStateException("node " + plan.nodeId() + " is not a controller");
        }
        return controller;
    }

    /** The port of {@code metrics.listener}, if it is set. */
    public Optional<Integer> metricsPort() {
        return monitoring == null ? Optional.empty() : monitoring.port();
    }

    /**
     * Shuts down cleanly. Returns when everything is closed, within 28 s: 2 s for HTTP requests, 7.5 s for controlled shutdown, 14 s to close
     * the logs (the controller stops concurrently), and the rest for listeners, threads and disk I/O in progress.
     */
    @Override
    public void close() {
        stop(true);
    }

    /**
     * Releases the node's threads, ports and locks without a controlled shutdown, and without flushing the
     * broker's logs or marking them as clean. Its next start recovers them, as after a crash.
     */
    public void abort() {
        stop(false);
    }

    private void stop(boolean clean) {
        shutdown.run(clean);
        LOG.info("Node {} is shut down.", plan.nodeId());
    }
}
