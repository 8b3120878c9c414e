package io.odradek.broker.app;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.net.LoopWatch;
import io.odradek.controller.ControllerNode;
import io.odradek.controller.image.config.OperationKeys;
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

    private final NodePlan plan;
    private final Directories directories;
    private final Encryption encryption;
    private final @Nullable ControllerNode controller;
    private final @Nullable BrokerRole broker;
    private final LoopWatch watch;
    private final Thread renewal;
    private final Voters voters;
    private final List<Runnable> stopTools = new ArrayList<>();
    private @Nullable Monitoring monitoring;

    private Node(
            NodePlan plan,
            Directories directories,
            Encryption encryption,
            Voters voters,
            @Nullable ControllerNode controller,
            @Nullable BrokerRole broker) {
        this.plan = plan;
        this.directories = directories;
        this.encryption = encryption;
        this.controller = controller;
        this.broker = broker;
        this.voters = voters;
        List<Turn> turns = new ArrayList<>();
        if (controller != null) {
            turns.add(controller.turn());
        }
        if (broker != null) {
            turns.addAll(broker.turns());
        }
        watch = new LoopWatch(turns);
        renewal = encryption.keepUp();
    }

    /**
     * Starts every role; returns when the ports are open. {@link #ready} tells when it serves.
     *
     * @param configFile named in messages
     * @param fatal told once when this node cannot go on and its process must end
     * @throws StartupException when something the operator can mend is in the way
     */
    public static Node start(BrokerConfig config, Path configFile, Consumer<Throwable> fatal) throws StartupException {
        NodePlan plan = NodePlan.of(config);
        Disk disk = ChosenDisk.open(plan.logDirs());
        Directories directories = Directories.open(disk, plan, configFile);
        NativeLibraries.prepare(directories.ids().keySet());
        @Nullable ControllerNode controller = null;
        @Nullable Encryption opened = null;
        try {
            Quorum quorum = Quorum.of(disk, plan);
            Encryption encryption = Encryption.open(config, plan, disk);
            opened = encryption;
            if (plan.controller()) {
                controller = ControllerRole.start(config, plan, quorum, directories, encryption, disk, fatal);
            }
            @Nullable
            BrokerRole broker =
                    plan.broker() ? new BrokerRole(config, plan, quorum, directories, encryption, disk, fatal) : null;
            Voters voters = new Voters(shard -> quorum.connect(shard, config, plan, encryption));
            Node node = new Node(plan, directories, encryption, voters, controller, broker);
            try {
                node.monitor(config);
            } catch (StartupException e) {
                node.watch.close();
                node.renewal.interrupt();
                throw e;
            }
            node.hostTools(config, disk);
            return node;
        } catch (StartupException | RuntimeException e) {
            if (controller != null) {
                controller.close();
            }
            if (opened != null) {
                opened.close();
            }
            directories.close();
            throw e;
        }
    }

    private void monitor(BrokerConfig config) throws StartupException {
        monitoring = new Monitoring(
                config,
                new NodeMetrics(plan, directories.clusterId(), watch, broker, controller, encryption),
                new NodeHealth(
                        plan.nodeId(), broker == null ? null : broker.core(), controller == null ? null : voters));
    }

    private void hostTools(BrokerConfig config, Disk disk) {

        HostedTools tools = new HostedTools(disk);
        ConsolePort.open(config, plan, broker, controller, tools, disk)
                .ifPresent(console -> stopTools.add(console::close));
        if (broker != null && config.get(OperationKeys.BALANCE)) {
            stopTools.add(Balancing.start(config, plan.nodeId(), broker, tools));
        }
    }

    /** Completes when this node does its work; fails when the cluster will not have it. */
    public CompletableFuture<Void> ready() {
        return broker == null ? CompletableFuture.completedFuture(null) : broker.ready();
    }

    public int nodeId() {
        return plan.nodeId();
    }

    /** The port that a Kafka listener is bound to. */
    public int kafkaPort(String listener) {
        if (broker == null) {
            throw new IllegalStateException("node " + plan.nodeId() + " is no broker");
        }
        return broker.port(listener);
    }

    /** The port of the metrics, where they are served. */
    public Optional<Integer> metricsPort() {
        return monitoring == null ? Optional.empty() : monitoring.port();
    }

    /**
     * A clean stop. Returns when everything is closed, or after 26 s at most: 7.5 to hand over
     * leaderships, 14 to close the logs, beside which the controller stops, the rest for ports and
     * threads.
     */
    @Override
    public void close() {
        watch.close();
        renewal.interrupt();
        stopTools.forEach(Runnable::run);
        if (monitoring != null) {
            monitoring.stopBeans();
        }
        if (broker != null) {
            broker.handOver();
        }
        // The broker needs no controller any more, and its logs no time that this one takes.
        CompletableFuture<Void> controllerClosed = controller == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                        controller::close,
                        task -> Thread.ofPlatform().name("odradek-stop").start(task));
        if (broker != null) {
            broker.close();
        }
        controllerClosed.join();
        if (monitoring != null) {
            monitoring.close();
        }
        voters.close();
        encryption.close();
        directories.close();
        LOG.info("Node {} is shut down.", plan.nodeId());
    }
}
