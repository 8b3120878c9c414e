package io.odradek.sim;

import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.PartitionMover;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.node.SimHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A topic with one partition for each {@link ImportedLog}. It is reassigned often, so that followers copy these logs.
 * Tiered runs have none, because their checkers expect consecutive offsets from 0.
 */
final class ImportedTopic {
    private static final String NAME = "imported";
    private static final long MOVE_EVERY_MS_MAX = 10_000;

    private final Map<SimPartition, ImportedLog> logs = new TreeMap<>();
    private final int replicas;
    private @Nullable PartitionMover mover;

    private record Copy(SimHost host, Path directory, ImportedLog log) {}

    ImportedTopic(long seed, RunPlan plan) {
        // Where possible, one broker is left to reassign to. Disk faults rely on a second copy.
        replicas = Math.min(
                plan.swarm().load().replicas(), Math.max(2, plan.swarm().brokers() - 1));
        if (plan.tier().isEnabled()) {
            return;
        }
        if (plan.has(Stress.HIGH_OFFSETS)) {
            logs.put(new SimPartition(NAME, logs.size()), ImportedLog.high(Stress.HIGH_OFFSETS.random(seed)));
        }
        if (plan.has(Stress.SPARSE_LOG)) {
            logs.put(new SimPartition(NAME, logs.size()), ImportedLog.sparse(Stress.SPARSE_LOG.random(seed)));
        }
    }

    List<SimPartition> partitions() {
        return List.copyOf(logs.keySet());
    }

    /** The first offset of a partition of any topic. */
    long startOf(SimPartition at) {
        ImportedLog log = logs.get(at);
        return log == null ? 0 : log.start();
    }

    /**
     * Creates the topic, and puts the logs in place while all brokers are stopped.
     *
     * @param await runs the cluster until a condition holds
     */
    void begin(
            List<SimHost> hosts, SimClient client, ClientHistory history, BiConsumer<String, BooleanSupplier> await) {
        boolean[] created = {false};
        new TopicAdmin(client, history).create(NAME, logs.size(), replicas, () -> created[0] = true);
        await.accept(
                "the topic to import is created",
                () -> created[0] && copies(hosts).size() == logs.size() * replicas);
        List<Copy> copies = copies(hosts);
        List<SimHost> brokers =
                hosts.stream().filter(host -> host.plan().broker()).toList();
        brokers.forEach(SimHost::stop);
        await.accept("the brokers have stopped", () -> brokers.stream().noneMatch(SimHost::isUp));
        try {
            for (Copy copy : copies) {
                copy.log.write(copy.host.disk(), copy.directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        logs.forEach((at, log) -> log.acknowledge(at, history));
        brokers.forEach(SimHost::start);
        await.accept("the imported logs are in sync", () -> Convergence.reached(hosts));
        mover = new PartitionMover(
                client, history, partitions(), brokers.stream().map(SimHost::id).toList(), replicas, MOVE_EVERY_MS_MAX);
        mover.begin();
    }

    private List<Copy> copies(List<SimHost> hosts) {
        List<Copy> copies = new ArrayList<>();
        ReplicaInspector.each(hosts, (host, replica) -> {
            ImportedLog log =
                    logs.get(new SimPartition(replica.topic(), replica.key().partition()));
            if (log != null) {
                copies.add(new Copy(host, replica.log().directory(), log));
            }
        });
        return copies;
    }

    /** Starts no further reassignments. */
    void settle() {
        if (mover != null) {
            mover.settle();
        }
    }
}
