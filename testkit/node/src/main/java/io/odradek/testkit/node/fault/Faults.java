package io.odradek.testkit.node.fault;

import io.odradek.broker.app.startup.StartupException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.io.Disk;
import io.odradek.wire.runtime.InProcessControl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the brokers of one cluster so that they can have faults, and runs the fault commands. Thread-safe. */
public final class Faults implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Faults.class);
    private static final int AWAIT_TIMEOUT_MS = 30_000;

    private final FaultTarget cluster;
    private final FaultState state = new FaultState();

    /** The latest incarnation of each broker. */
    private final Map<Integer, EmbeddedBroker> brokers = new ConcurrentHashMap<>();

    public Faults(FaultTarget cluster) {
        this.cluster = cluster;
    }

    /** Starts an incarnation of a broker. The current network partition, full disk and request faults apply to it. */
    public BrokerProcess start(
            int brokerId,
            BrokerConfig config,
            Path configFile,
            Consumer<Throwable> fatal,
            Disk disk,
            InProcessControl control)
            throws StartupException {
        EmbeddedBroker broker = new EmbeddedBroker(brokerId, state, disk);
        brokers.put(brokerId, broker);
        broker.start(config, configFile, fatal, control);
        return broker;
    }

    /** Whether the broker is neither paused nor cut off from the controller, so that it receives metadata. */
    public boolean reachable(int brokerId) {
        EmbeddedBroker broker = brokers.get(brokerId);
        return (broker == null || !broker.paused()) && state.reachesController(brokerId);
    }

    /** Whether no fault can keep the broker from joining the ISR of a reachable leader. */
    public boolean canCatchUp(int brokerId) {
        return reachable(brokerId)
                && !state.isPartitioned()
                && !state.fullDisks().contains(brokerId);
    }

    /** Returns empty if {@code command} is not a fault command. */
    public Optional<Map<String, String>> run(String command, Map<String, String> values) {
        FaultArguments arguments = new FaultArguments(values, cluster.brokerCount());
        return Optional.ofNullable(
                switch (command) {
                    case "pause-broker" -> pause(arguments);
                    case "resume-broker" -> resume(arguments);
                    case "partition-network" -> partitionNetwork(arguments);
                    case "heal-network" -> healNetwork(arguments);
                    case "fill-disk" -> fillDisk(arguments);
                    case "free-disk" -> freeDisk(arguments);
                    case "add-request-fault" -> addRequestFault(arguments);
                    case "request-fault-hits" -> progress(state.requests().get(arguments));
                    case "await-request-fault" -> awaitRequestFault(arguments);
                    case "cancel-request-fault" -> cancelRequestFault(arguments);
                    case "clear-faults" -> clear(arguments);
                    default -> null;
                });
    }

    private Map<String, String> pause(FaultArguments arguments) {
        int id = arguments.broker();
        cluster.exclusively(() -> {
            EmbeddedBroker broker = brokers.get(id);
            if (broker == null || !broker.isRunning()) {
                throw new IllegalStateException("Broker " + id + " cannot be paused, because it is not running.");
            }
            LOG.info("Pausing broker {}.", id);
            broker.pause();
        });
        return awaitFencing(arguments, Set.of(id));
    }

    private Map<String, String> resume(FaultArguments arguments) {
        int id = arguments.broker();
        EmbeddedBroker broker = brokers.get(id);
        if (broker != null && broker.paused()) {
            LOG.info("Resuming broker {}.", id);
            broker.resume();
        }
        return awaitRecovery(arguments, Set.of(id));
    }

    private Map<String, String> partitionNetwork(FaultArguments arguments) {
        NetworkPartition partition = NetworkPartition.parse(arguments);
        LOG.info(
                "Partitioning the brokers into {}; the controller reaches {}, and clients reach {}.",
                partition.groups(),
                partition.withController(),
                partition.withClients());
        state.setPartition(partition);
        onFaultsChanged();
        return awaitFencing(arguments, brokers.keySet());
    }

    private Map<String, String> healNetwork(FaultArguments arguments) {
        LOG.info("Healing the network.");
        state.setPartition(null);
        onFaultsChanged();
        return awaitRecovery(arguments, brokers.keySet());
    }

    private Map<String, String> fillDisk(FaultArguments arguments) {
        LOG.info("Filling the disk of broker {}.", arguments.broker());
        state.fullDisks().add(arguments.broker());
        onFreeSpaceChanged(arguments.broker());
        return Map.of();
    }

    private Map<String, String> freeDisk(FaultArguments arguments) {
        LOG.info("Freeing the disk of broker {}.", arguments.broker());
        state.fullDisks().remove(arguments.broker());
        onFreeSpaceChanged(arguments.broker());
        return awaitRecovery(arguments, Set.of(arguments.broker()));
    }

    /** By itself, a broker notices only after its next records. */
    private void onFreeSpaceChanged(int id) {
        EmbeddedBroker broker = brokers.get(id);
        if (broker != null && broker.isRunning()) {
            try {
                broker.node().broker().replicas().measureFreeSpace();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private Map<String, String> addRequestFault(FaultArguments arguments) {
        RequestFault fault = new RequestFault(arguments);
        int id = state.requests().add(fault);
        LOG.info("Injecting {} into the next {} {}.", fault.action(), fault.count(), fault);
        return Map.of("fault", Integer.toString(id));
    }

    private Map<String, String> awaitRequestFault(FaultArguments arguments) {
        RequestFault fault = state.requests().get(arguments);
        fault.awaitHits(
                arguments.number("hits", 0, fault.count(), fault.count()),
                arguments.number("timeout.ms", 0, Integer.MAX_VALUE, AWAIT_TIMEOUT_MS));
        return progress(fault);
    }

    private Map<String, String> cancelRequestFault(FaultArguments arguments) {
        RequestFault fault = state.requests().get(arguments);
        fault.cancel();
        onFaultsChanged();
        return progress(fault);
    }

    private static Map<String, String> progress(RequestFault fault) {
        return Map.of("hits", Integer.toString(fault.hits()), "remaining", Integer.toString(fault.remaining()));
    }

    private Map<String, String> clear(FaultArguments arguments) {
        state.requests().cancelAll();
        state.setPartition(null);
        state.fullDisks().clear();
        brokers.values().forEach(EmbeddedBroker::resume);
        onFaultsChanged();
        return awaitRecovery(arguments, brokers.keySet());
    }

    private void onFaultsChanged() {
        brokers.values().forEach(EmbeddedBroker::onFaultsChanged);
    }

    /** Waits until exactly the unreachable ones among the running brokers are fenced. */
    private Map<String, String> awaitFencing(FaultArguments arguments, Set<Integer> ids) {
        if (arguments.waits()) {
            cluster.awaitMetadata(
                    "the controller to fence the unreachable brokers (see broker.session.timeout.ms)",
                    image -> running(ids).stream().allMatch(id -> isUnfenced(image, id) == reachable(id)));
        }
        return Map.of();
    }

    /** Waits until the running brokers have recovered as far as the remaining faults allow. */
    private Map<String, String> awaitRecovery(FaultArguments arguments, Set<Integer> ids) {
        if (arguments.waits()) {
            cluster.awaitMetadata(
                    "the brokers " + new TreeSet<>(ids) + " to be unfenced and in sync",
                    image -> running(ids).stream()
                            .filter(this::reachable)
                            .allMatch(id -> isUnfenced(image, id) && (!canCatchUp(id) || isInSync(image, id))));
        }
        return Map.of();
    }

    private List<Integer> running(Set<Integer> ids) {
        return ids.stream().filter(this::isRunning).toList();
    }

    private boolean isRunning(int id) {
        EmbeddedBroker broker = brokers.get(id);
        return broker != null && broker.isRunning();
    }

    private static boolean isUnfenced(ClusterImage image, int id) {
        BrokerImage broker = image.brokers().get(id);
        return broker != null && !broker.fenced();
    }

    private boolean isInSync(ClusterImage image, int id) {
        return image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.isReplica(id) && hasLiveLeader(partition))
                .allMatch(partition -> partition.isr().contains(id));
    }

    private boolean hasLiveLeader(PartitionImage partition) {
        return isRunning(partition.leader()) && reachable(partition.leader());
    }

    /** Cancels the request faults, which ends the waits for them. The caller ends the brokers. */
    @Override
    public void close() {
        state.requests().cancelAll();
    }

    /** What the faults need from their cluster. */
    public interface FaultTarget {
        /** The brokers have the ids from 1 to this number. */
        int brokerCount();

        /** Runs {@code action} while no broker is starting or stopping. */
        void exclusively(Runnable action);

        /**
         * Polls until {@code condition} holds in the controller's metadata, and every reachable broker has that metadata.
         *
         * @param what completes the message "Timed out waiting for"
         * @throws IllegalStateException on a timeout
         */
        void awaitMetadata(String what, Predicate<ClusterImage> condition);
    }
}
