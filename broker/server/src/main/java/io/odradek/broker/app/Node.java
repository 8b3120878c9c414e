package io.odradek.broker.app;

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
    private final NodeDirectories nodeDirectories;
    private final NodeTls nodeTls;
    private final @Nullable ControllerNode controller;
    private final @Nullable BrokerRole broker;
    private final @Nullable ObjectStore objectStore;
    private final StateChangeLog stateChanges;
    private final HistoryService history;
    private final EventLoopWatchdog loopWatchdog;
    private final Thread certificateReloader;
    private final VoterStatusClient voters;
    private final List<Runnable> stopTools = new ArrayList<>();
    private @Nullable MonitoringServer monitoring;

    private Node(
            NodeTopology plan,
            NodeDirectories nodeDirectories,
            NodeTls nodeTls,
            VoterStatusClient voters,
            StateChangeLog stateChanges,
            HistoryService history,
            @Nullable ControllerNode controller,
            @Nullable BrokerRole broker,
            @Nullable ObjectStore objectStore) {
        this.plan = plan;
        this.nodeDirectories = nodeDirectories;
        this.nodeTls = nodeTls;
        this.controller = controller;
        this.broker = broker;
        this.objectStore = objectStore;
        this.voters = voters;
        this.stateChanges = stateChanges;
        this.history = history;
        List<Turn> heartbeats = new ArrayList<>();
        if (controller != null) {
            heartbeats.add(controller.iteration());
        }
        if (broker != null) {
            heartbeats.addAll(broker.loopHeartbeats());
        }
        loopWatchdog = new EventLoopWatchdog(heartbeats);
        certificateReloader = nodeTls.startReloader();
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
        NodeTopology plan = NodeTopology.of(config);
        var initialTopics = new InitialTopics(config.get(OperationKeys.INITIAL_TOPICS));
        @Nullable ObjectStore objectStore = ObjectStoreSetup.open(config, plan);
        Disk disk = embedding == null
                ? DiskFactory.open(plan.logDirs())
                : LogDirCase.caseSensitive(embedding.disk(), plan.logDirs());
        NodeDirectories nodeDirectories = NodeDirectories.open(disk, plan, configFile);
        if (embedding == null) {
            nodeDirectories.restrictAccess(disk, plan);
            NativeLibraries.prepare(nodeDirectories.ids().keySet());
        }
        HistoryService history = new HistoryService(config, plan, nodeDirectories.clusterId(), disk);
        StateChangeLog stateChanges = startStateChangeLog(history);
        @Nullable ControllerNode controller = null;
        @Nullable NodeTls opened = null;
        try {
            QuorumBootstrap quorum = QuorumBootstrap.of(disk, plan);
            NodeTls nodeTls = NodeTls.open(config, plan, disk);
            opened = nodeTls;
            if (plan.controller()) {
                controller = ControllerRole.start(
                        config, plan, quorum, nodeDirectories, nodeTls, disk, stateChanges, fatal, embedding);
                controller.serveHistory(history::serve);
            }
            @Nullable
            BrokerRole broker = plan.broker()
                    ? new BrokerRole(
                            config,
                            plan,
                            quorum,
                            nodeDirectories,
                            nodeTls,
                            disk,
                            objectStore,
                            stateChanges,
                            history,
                            fatal,
                            embedding)
                    : null;
            if (broker == null) {
                SchemaListeners.reportIgnored(config);
            } else {
                broker.openSchemaListeners();
            }
            VoterStatusClient voters = new VoterStatusClient(shard -> quorum.connect(shard, config, plan, nodeTls));
            Node node = new Node(
                    plan, nodeDirectories, nodeTls, voters, stateChanges, history, controller, broker, objectStore);
            node.startCreating(initialTopics);
            if (embedding != null) {
                // MBeans, the HTTP server and the tools' class loader would affect the whole JVM.
                return node;
            }
            try {
                node.startMonitoring(config);
            } catch (StartupException e) {
                node.loopWatchdog.close();
                node.certificateReloader.interrupt();
                throw e;
            }
            node.startTools(config, disk);
            return node;
        } catch (StartupException | RuntimeException e) {
            if (controller != null) {
                controller.close();
            }
            if (opened != null) {
                opened.close();
            }
            if (objectStore != null) {
                objectStore.close();
            }
            stateChanges.close();
            history.close();
            nodeDirectories.close();
            throw e;
        }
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
            stopTools.add(creator::interrupt);
        }
    }

    private void startMonitoring(BrokerConfig config) throws StartupException {
        monitoring = new MonitoringServer(
                config,
                new NodeMetrics(plan, nodeDirectories.clusterId(), loopWatchdog, broker, controller, nodeTls),
                new NodeHealth(
                        plan.nodeId(),
                        broker == null ? null : broker.core(),
                        controller == null ? null : voters,
                        controller == null ? () -> ClusterImage.EMPTY : controller::committed));
    }

    private void startTools(BrokerConfig config, Disk disk) {

        HostedTools tools = new HostedTools(disk);
        WebConsoleServer.open(config, plan, broker, controller, tools, disk)
                .ifPresent(console -> stopTools.add(console::close));
        if (broker != null && config.get(OperationKeys.BALANCE)) {
            stopTools.add(ContinuousBalancerRunner.start(config, plan.nodeId(), broker, tools));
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
        loopWatchdog.close();
        certificateReloader.interrupt();
        stopTools.forEach(Runnable::run);
        if (monitoring != null) {
            monitoring.stopBeans();
        }
        if (broker != null && clean) {
            broker.controlledShutdown();
        }
        // The broker no longer needs a controller, and closing its logs must not wait for this one to stop.
        CompletableFuture<Void> controllerClosed = controller == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                        controller::close,
                        task -> Thread.ofPlatform().name("odradek-stop").start(task));
        if (broker != null && clean) {
            broker.close();
        } else if (broker != null) {
            broker.abort();
        }
        if (objectStore != null) {
            objectStore.close();
        }
        controllerClosed.join();
        stateChanges.close();
        history.close();
        if (monitoring != null) {
            monitoring.close();
        }
        voters.close();
        nodeTls.close();
        nodeDirectories.close();
        LOG.info("Node {} is shut down.", plan.nodeId());
    }
}
