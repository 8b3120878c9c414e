package io.odradek.sim;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.controller.image.ClusterImage;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.tier.LossyWorkload;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Another program fills a broker's disk under load, and the broker is restarted. While the disk is still full, it must
 * open its logs, return to service and read every record that it had committed. No other fault may be active. The
 * metadata log is on another file system, because a controller waits for space.
 */
final class FullDiskRestart implements ClusterChecker {
    private static final long MS = 1_000_000;

    private final SimEnvironment world;
    private final SimHost host;
    private final SplittableRandom random;

    /** The high watermarks before the restart. */
    private final Map<PartitionKey, Long> committed = new HashMap<>();

    FullDiskRestart(SimEnvironment world, List<SimHost> hosts, SplittableRandom random) {
        List<SimHost> brokers =
                hosts.stream().filter(one -> one.plan().broker()).toList();
        this.world = world;
        this.host = brokers.get(random.nextInt(brokers.size()));
        this.random = random;
    }

    /**
     * Returns with the disk still full. Its space is freed within 3 s.
     *
     * @param await runs the cluster until a condition holds
     */
    void run(BiConsumer<String, BooleanSupplier> await) {
        long fillMs = random.nextLong(1_000, 3_000);
        world.scheduler().after(fillMs * MS, this::fill);
        world.scheduler().after((fillMs + random.nextLong(1_000)) * MS, this::stop);
        await.accept("the node with the full disk has stopped", () -> !host.isUp());
        if (random.nextBoolean()) {
            fill(); // The other program takes what the shutdown has freed.
        }
        host.start();
        await.accept("the node with the full disk is in service with all its logs", this::serves);
        ReplicaInspector.each(List.of(host), (_, replica) -> requireReadable(replica));
        world.scheduler().after(random.nextLong(3_000) * MS, () -> {
            world.note("the disk of %d has free space again".formatted(host.id()));
            host.disk().capacity(Long.MAX_VALUE);
        });
    }

    private void fill() {
        world.note("another program fills the disk of " + host.id());
        host.disk().fill(path -> !path.startsWith(Drives.METADATA));
    }

    private void stop() {
        ReplicaInspector.each(
                List.of(host),
                (_, replica) -> committed.put(replica.key(), replica.replica().highWatermark()));
        if (random.nextInt(4) == 0) {
            host.kill();
        } else {
            host.stop();
        }
    }

    /** Forgets the replicas that are deleted or reassigned: there is no space to create them again. */
    @Override
    public void metadataApplied(ClusterImage image) {
        committed
                .keySet()
                .removeIf(key -> image.partition(key.topicId(), key.partition())
                        .filter(partition -> partition.isReplica(host.id()))
                        .isEmpty());
    }

    private boolean serves() {
        Set<PartitionKey> open = new HashSet<>();
        ReplicaInspector.each(List.of(host), (_, replica) -> open.add(replica.key()));
        BrokerCore broker = host.broker();
        return broker != null && broker.isInService() && open.containsAll(committed.keySet());
    }

    private void requireReadable(PartitionAccess replica) {
        long reached = ReplicaInspector.endOfValidBatches(replica);
        if (reached < committed.getOrDefault(replica.key(), 0L) && !LossyWorkload.ownsTopic(replica.topic())) {
            throw new Violation(
                    FullDiskRestart.class,
                    "node %d reads %s up to offset %d, but had committed it up to %d"
                            .formatted(host.id(), replica, reached, committed.get(replica.key())));
        }
    }
}
