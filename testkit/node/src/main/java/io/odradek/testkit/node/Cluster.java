package io.odradek.testkit.node;

import io.odradek.broker.app.Node;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.testkit.node.HostedBroker.State;
import io.odradek.testkit.node.config.BrokerPorts;
import io.odradek.testkit.node.config.ClusterSpec;
import io.odradek.testkit.node.config.NodeSettings;
import io.odradek.testkit.node.fault.Faults;
import io.odradek.testkit.node.fault.Faults.FaultTarget;
import io.odradek.testkit.node.link.InMemoryControl;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes of one cluster and their lifecycle. Thread-safe: one lock orders starts and stops, and is not held while a
 * command waits for its effect.
 */
final class Cluster implements FaultTarget {
    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** Longer than a demoted broker stays out of the ISRs. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** A fault can keep a broker from opening a log or loading a coordinator, so this wait ends without an error. */
    private static final Duration SERVING_TIMEOUT = Duration.ofSeconds(3);

    private static final long MIN_POLL_NANOS = 200_000;
    private static final long MAX_POLL_NANOS = 10_000_000;

    private final ReentrantLock lifecycle = new ReentrantLock();
    private final List<PortReservation> ports;
    private final ClusterContext context;
    private final HostedController controller;
    private final List<HostedBroker> brokers = new CopyOnWriteArrayList<>();
    private final Faults faults;
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final Map<Integer, String> lastFailures = new ConcurrentHashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Reserves the ports and creates the directory. The caller must then {@link #close} it, even if it fails to start. */
    static Cluster create(ClusterSpec spec, NodeThreads threads) {
        List<PortReservation> ports = new ArrayList<>();
        try {
            spec.ports().forEach(port -> ports.add(PortReservation.of(port)));
            // The inter-broker ports, those of the registries and the proxies, and the controller's.
            for (int i = 0; i <= spec.brokers() * (spec.schemaRegistry() ? 3 : 1); i++) {
                ports.add(PortReservation.of(0));
            }
            NodeSettings settings = new NodeSettings(spec, ports.getLast().port());
            ClusterStorage storage = new ClusterStorage(spec.parentDirectory());
            return new Cluster(ports, new ClusterContext(settings, storage, new InMemoryControl(threads), threads));
        } catch (RuntimeException e) {
            ports.forEach(PortReservation::close);
            throw e;
        }
    }

    private Cluster(List<PortReservation> ports, ClusterContext context) {
        this.ports = ports;
        this.context = context;
        this.controller = new HostedController(context, this::onControllerFailure);
        this.faults = new Faults(this);
    }

    ClusterContext context() {
        return context;
    }

    Faults faults() {
        return faults;
    }

    List<HostedBroker> brokers() {
        return brokers;
    }

    @Override
    public int brokerCount() {
        return context.settings().spec().brokers();
    }

    HostedBroker broker(int id) {
        if (id < 1 || id > brokerCount()) {
            throw new IllegalArgumentException(
                    "There is no broker " + id + ": the broker ids are 1 to " + brokerCount() + ".");
        }
        return brokers.get(id - 1);
    }

    /** The controller's committed metadata. */
    ClusterImage image() {
        return controller.image();
    }

    /** One line for each fatal error so far. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    String lastFailure(int brokerId) {
        return lastFailures.getOrDefault(brokerId, "");
    }

    @Override
    public void exclusively(Runnable action) {
        lifecycle.lock();
        try {
            checkUsable();
            action.run();
        } finally {
            lifecycle.unlock();
        }
    }

    /** Starts all nodes in parallel, and returns when the brokers are unfenced. */
    void start() {
        exclusively(() -> {
            List<CompletableFuture<Boolean>> starts = new ArrayList<>();
            try {
                starts.add(controller.start());
                for (int i = 0; i < brokerCount(); i++) {
                    brokers.add(new HostedBroker(i + 1, portsOf(i), context));
                }
                brokers.forEach(broker -> starts.add(launch(broker)));
                Failures.join(starts.getFirst());
                await(
                        "the controller to become active",
                        () -> !image().clusterId().isEmpty());
                context.link().open();
            } finally {
                // A node that is still starting could not be closed.
                starts.forEach(start -> start.exceptionally(_ -> false).join());
            }
            starts.forEach(Failures::join);
        });
        brokers.forEach(this::awaitUnfenced);
    }

    private BrokerPorts portsOf(int index) {
        IntUnaryOperator port = kind -> ports.get(kind * brokerCount() + index).port();
        boolean http = context.settings().spec().schemaRegistry();
        return new BrokerPorts(
                port.applyAsInt(0), port.applyAsInt(1), http ? port.applyAsInt(2) : 0, http ? port.applyAsInt(3) : 0);
    }

    private CompletableFuture<Boolean> launch(HostedBroker broker) {
        int incarnation = broker.starts() + 1;
        AtomicBoolean reported = new AtomicBoolean();
        return broker.start(faults, cause -> {
            if (reported.compareAndSet(false, true)) {
                var _ = context.threads().run(() -> onBrokerFailure(broker, incarnation, cause));
            }
        });
    }

    private void awaitUnfenced(HostedBroker broker) {
        @Nullable Node node = broker.node();
        CompletableFuture<Void> ready = node == null ? new CompletableFuture<>() : node.ready();
        await("broker " + broker.id() + " to be unfenced", () -> {
            if (!ready.isDone() && broker.node() == null) {
                throw new IllegalStateException(
                        ("Broker " + broker.id() + " ended while it was starting. " + lastFailure(broker.id()))
                                .strip());
            }
            return ready.isDone();
        });
        Failures.join(ready);
    }

    /** Starts a broker that has ended, and waits until it is back in the ISRs, unless a fault prevents that. */
    void startBroker(int id) {
        HostedBroker broker = broker(id);
        exclusively(() -> {
            if (broker.node() == null) {
                Failures.join(launch(broker));
            }
        });
        if (faults.reachable(id)) {
            awaitUnfenced(broker);
            awaitMetadata(
                    "broker " + id + " to rejoin the ISRs",
                    image -> !isLive(id)
                            || !faults.canCatchUp(id)
                            || partitions(image).filter(p -> p.isReplica(id)).allMatch(p -> hasRejoined(id, p)));
        }
    }

    private boolean hasRejoined(int id, PartitionImage partition) {
        if (partition.leader() != PartitionImage.NO_LEADER) {
            return partition.isr().contains(id) || !isLive(partition.leader());
        }
        // The election may have to wait for another replica, which could have more records.
        return !partition.eligibleLeaderReplicas().contains(id)
                && !partition.replicas().stream().allMatch(this::isLive);
    }

    /** Stops or kills a broker, and waits until it is fenced and leads nothing. */
    void endBroker(int id, State outcome) {
        HostedBroker broker = broker(id);
        exclusively(() -> Failures.join(broker.end(outcome)));
        awaitMetadata("broker " + id + " to be fenced", image -> {
            @Nullable BrokerImage registration = image.brokers().get(id);
            return broker.node() != null
                    || registration == null
                    || (registration.fenced() && partitions(image).noneMatch(p -> p.leader() == id));
        });
    }

    private static Stream<PartitionImage> partitions(ClusterImage image) {
        return image.topics().values().stream().flatMap(topic -> topic.partitions().stream());
    }

    /** Whether the broker is running, and reaches the controller. */
    boolean isLive(int id) {
        return id >= 1 && id <= brokerCount() && broker(id).node() != null && faults.reachable(id);
    }

    private void onBrokerFailure(HostedBroker broker, int incarnation, Throwable cause) {
        lifecycle.lock();
        try {
            if (!closed.get() && broker.starts() == incarnation && broker.node() != null) {
                report(broker.id(), "Broker " + broker.id(), cause);
                Failures.join(broker.end(State.FAILED));
            }
        } finally {
            lifecycle.unlock();
        }
    }

    private void onControllerFailure(Throwable cause) {
        if (!closed.get()) {
            report(NodeSettings.CONTROLLER_ID, "The controller", cause);
            context.link().close();
            var _ = controller.stop();
        }
    }

    private void report(int nodeId, String node, Throwable cause) {
        String failure = node + " stopped after a fatal error: "
                + Failures.describe(cause).replace('\n', ' ');
        LOG.error("{} stopped after a fatal error.", node, cause);
        lastFailures.put(nodeId, failure);
        failures.add(failure);
    }

    private void checkUsable() {
        if (closed.get()) {
            throw new IllegalStateException("The cluster is closed.");
        }
        if (lastFailures.containsKey(NodeSettings.CONTROLLER_ID)) {
            throw new IllegalStateException(lastFailure(NodeSettings.CONTROLLER_ID));
        }
    }

    @Override
    public void awaitMetadata(String what, Predicate<ClusterImage> condition) {
        AtomicLong offset = new AtomicLong();
        await(what, () -> {
            ClusterImage image = image();
            offset.set(image.offset());
            return condition.test(image);
        });
        await(
                what + " on all brokers",
                () -> liveNodes().allMatch(node -> node.image().offset() >= offset.get()));
        var _ = poll(SERVING_TIMEOUT, () -> liveNodes().allMatch(BrokerReadiness::isServing));
    }

    private Stream<Node> liveNodes() {
        return brokers.stream()
                .filter(broker -> faults.reachable(broker.id()))
                .flatMap(broker -> Stream.ofNullable(broker.node()));
    }

    void await(String what, BooleanSupplier condition) {
        if (!poll(TIMEOUT, condition)) {
            throw new IllegalStateException("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what + ".");
        }
    }

    /** Returns whether the condition became true in time. Polls less often the longer it has waited. */
    boolean poll(Duration timeout, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (true) {
            checkUsable();
            if (condition.getAsBoolean()) {
                return true;
            }
            long waited = System.nanoTime() - start;
            if (waited > timeout.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(Math.clamp(waited / 16, MIN_POLL_NANOS, MAX_POLL_NANOS));
        }
    }

    /** Kills the nodes, because their data is deleted anyway. Waiting commands fail. */
    void close() throws IOException {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        faults.close();
        lifecycle.lock();
        try {
            context.link().close();
            List<CompletableFuture<Boolean>> stops = new ArrayList<>();
            brokers.forEach(broker -> stops.add(broker.end(State.KILLED)));
            stops.add(controller.stop());
            for (CompletableFuture<Boolean> stop : stops) {
                stop.exceptionally(failure -> {
                            LOG.warn("Failed to stop a node.", failure);
                            return false;
                        })
                        .join();
            }
        } finally {
            lifecycle.unlock();
            ports.forEach(PortReservation::close);
        }
        context.storage().delete();
    }
}
