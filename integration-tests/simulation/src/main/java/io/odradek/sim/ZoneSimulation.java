package io.odradek.sim;

import io.odradek.sim.ZoneFault.Scope;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster in racks, with default timeouts, gets one lasting {@link ZoneFault}. Consecutive seeds go through all faults.
 * Besides {@link ControlFaultMovesNoLeader}, {@link ClientsProgress} and {@link ReplacedLeaderStops}, it checks that the cluster
 * converges afterwards, and that no acknowledged record is lost, even if a lost rack never returns. With
 * {@code min.insync.racks=2}, the rack of a leader is also lost for good at the end of a cut. Otherwise a broker may be down before
 * two sites lose each other. A topic that is created while racks are separated must accept writes.
 */
final class ZoneSimulation {
    private static final long MS = 1_000_000;
    private static final long RECOVERY_MS = 15_000;

    /** Longer than a demoted broker needs to be restored and to regain its leaderships. */
    private static final long OBSERVED_MS = 20_000;

    private static final String OUTSIDE = "";
    private static final String TOPIC = "t";

    /** Only {@link ReplacedLeaderStops} writes to it. */
    private static final String UNUSED_TOPIC = "u";

    private final long seed;
    private final ZoneLayout layout;
    private final ZoneRules rules;
    private final ZoneFault fault;
    private final ScriptedCluster cluster;
    private final ZoneFaultInjector faults;
    private final List<SimPartition> partitions;
    private final Map<String, ZoneClients> clients = new TreeMap<>();

    ZoneSimulation(long seed) {
        this(
                seed,
                ZoneLayout.draw(new SplittableRandom(seed)),
                ZoneRules.draw(new SplittableRandom(~seed)),
                List.of(ZoneFault.values()).get(Math.floorMod(seed, ZoneFault.values().length)));
    }

    ZoneSimulation(long seed, ZoneLayout layout, ZoneRules rules, ZoneFault fault) {
        this.rules = rules;
        this.seed = seed;
        this.layout = layout;
        this.fault = fault;
        this.cluster = new ScriptedCluster(seed, rules.properties(), BugHooks.NONE, layout, 1);
        this.faults = new ZoneFaultInjector(cluster.world, layout, cluster.hosts);
        this.partitions = IntStream.range(0, layout.brokers().size())
                .mapToObj(partition -> new SimPartition(TOPIC, partition))
                .toList();
    }

    /**
     * Returns the milliseconds from the fault to the end of the last outage of writes, for a producer outside the racks.
     *
     * @throws ClusterFailure if a property is violated
     */
    long run() {
        try {
            return observe();
        } catch (RuntimeException e) {
            String property = e instanceof Violation violation ? violation.property() : "Convergence";
            throw new ClusterFailure(
                    seed,
                    "--zones --replay",
                    property,
                    String.valueOf(e.getMessage()),
                    fault + " in " + layout + " with " + rules,
                    e);
        }
    }

    private long observe() {
        start();
        Optional<SimHost> down = brokerToLoseFirst();
        down.ifPresent(host -> {
            host.cutPower();
            cluster.run(5_000);
        });
        var leaders = new ControlFaultMovesNoLeader(cluster, TOPIC, fault);
        long faultMs = cluster.nowMs();
        List<String> separated = faults.inject(fault, cluster.random);
        if (fault == ZoneFault.CONTROLLER_DISKS_STALL) {
            new TopicAdmin(cluster.client(), cluster.history).create("late", 1, 3, () -> {});
        }
        cluster.run(RECOVERY_MS + OBSERVED_MS);
        leaders.check();
        boolean hasSufficientSide = separated.isEmpty() || layout.racks().size() > 2 || !rules.survivesLossOfRack();
        long outageMs = 0;
        if (hasSufficientSide) {
            new ClientsProgress(cluster, layout, clients)
                    .check(faultMs + (fault.scope == Scope.DATA_PLANE ? RECOVERY_MS : 0), separated);
            outageMs = Math.max(0, Objects.requireNonNull(clients.get(OUTSIDE)).writeOutageEndMs() - faultMs);
        }
        List<SimPartition> written = new ArrayList<>(partitions);
        if (hasSufficientSide && !separated.isEmpty()) {
            written.addAll(writeToNewTopic());
        }
        if (separated.size() == 2) {
            new ReplacedLeaderStops(cluster, layout, UNUSED_TOPIC).check();
        }
        clients.values().forEach(place -> place.producer().end());
        boolean losesRack =
                rules.survivesLossOfRack() && fault.scope == Scope.DATA_PLANE && fault != ZoneFault.RACK_LOST;
        if (losesRack) {
            faults.hostsIn(layout.rackOf(cluster.partitions(TOPIC).getFirst().leader()))
                    .forEach(SimHost::cutPower);
        }
        down.ifPresent(SimHost::start);
        cluster.world.raftNetwork().heal();
        cluster.world.streams().heal();
        if (losesRack || fault == ZoneFault.RACK_LOST) {
            acceptLossOfRack();
        } else {
            cluster.awaitInSync();
            cluster.run(2_000);
            leaders.check();
        }
        cluster.await(
                "every write is acknowledged",
                RECOVERY_MS,
                () -> clients.values().stream()
                        .allMatch(place -> place.producer().isDone()));
        cluster.verify(written);
        return outageMs;
    }

    /** For even seeds, the last broker, which is no controller. Its site then has too few replicas of some partitions. */
    private Optional<SimHost> brokerToLoseFirst() {
        return seed % 2 == 0
                        && fault == ZoneFault.RACKS_CUT
                        && layout.racks().size() == 2
                        && !rules.survivesLossOfRack()
                ? Optional.of(cluster.hosts.get(layout.brokers().size() - 1))
                : Optional.empty();
    }

    private List<SimPartition> writeToNewTopic() {
        boolean[] created = {false};
        new TopicAdmin(cluster.client(), cluster.history).create("late", 2, 2, () -> created[0] = true);
        cluster.await("a topic is created", 60_000, () -> created[0]);
        List<SimPartition> late = List.of(new SimPartition("late", 0), new SimPartition("late", 1));
        late.forEach(partition -> cluster.produce(partition, 0));
        return late;
    }

    /** An operator lets the remaining racks commit what they have. No election may be unclean. */
    private void acceptLossOfRack() {
        cluster.run(RECOVERY_MS);
        cluster.setTopicConfig(TOPIC, "min.insync.racks", "1");
    }

    private void start() {
        cluster.world.streams().delay(50_000, cluster.random.nextLong(1, 10) * MS);
        int replicas = layout.racks().size() == 2 || rules.minRacks() > 1
                ? Math.min(4, layout.brokers().size())
                : 3;
        cluster.createTopic(TOPIC, partitions.size(), replicas, Map.of());
        cluster.createTopic(UNUSED_TOPIC, partitions.size(), replicas, Map.of());
        Stream.concat(Stream.of(OUTSIDE), layout.racks().stream())
                .forEach(rack -> clients.put(rack, new ZoneClients(cluster, faults, rack, partitions)));
        cluster.run(cluster.random.nextLong(1_000, 3_000));
    }
}
