package io.odradek.sim;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.SimNetwork;
import io.odradek.sim.check.AcknowledgedIsKept;
import io.odradek.sim.check.ChecksumsAgree;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.check.InSyncHoldCommitted;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.check.WatermarkNeverFalls;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.HostPlan;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimStore;
import io.odradek.sim.tier.StoreFaults;
import io.odradek.sim.tier.TierPlan;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One of two clusters, with the faults and the checkers of a {@link Simulation}. It shares time and Kafka's network with the other. */
final class SiteEnvironment implements SimEnvironment, ClientHistory {
    private static final long MS = 1_000_000;
    private static final long CHECK_INTERVAL_NANOS = 100 * MS;
    private static final Map<String, String> TIERED = Map.of(
            "remote.log.storage.system.enable", "true",
            "remote.log.storage.default.enable", "true",
            "log.local.retention.ms", "300",
            "log.remote.copy.max.age.ms", "1000",
            "remote.log.object.bytes", "2000",
            "remote.log.cache.bytes", "40000",
            "remote.log.manager.task.interval.ms", "300",
            "remote.log.manager.task.retry.backoff.max.ms", "1000");

    private record Rewind(PartitionKey partition, int leaderEpoch, long offset) {
        /** A replica may be late, or return from a copy of its disk. */
        boolean isDueAt(PartitionAccess replica) {
            long first = Math.max(offset, replica.log().logStartOffset());
            return replica.key().equals(partition)
                    && first < replica.log().logEndOffset()
                    && replica.log().latestEpoch() < leaderEpoch;
        }
    }

    final MirrorSite site;
    final FaultInjector faults;
    final boolean tiered;

    /** Whether a record may be lost if it has only one replica. */
    final boolean losesDisks;

    private final SimEnvironment shared;
    private final SimNetwork<RaftMessage> raftNetwork;
    private final SimStore store;
    private final RandomIoPauses pauses;
    private final List<ClusterChecker> checkers = new ArrayList<>();

    /** They hold that committed records stay, so they start again after a failover or failback has given some up. */
    private final List<ClusterChecker> sinceRewind = new ArrayList<>();

    private final Set<Rewind> rewinds = new HashSet<>();
    private final List<RuntimeException> failures = new ArrayList<>();

    /** @param number 0 or 1 */
    SiteEnvironment(SimEnvironment shared, SplittableRandom random, int number) {
        long seed = random.nextLong();
        ClusterSwarm swarm = Stream.generate(() -> ClusterSwarm.draw(random))
                .filter(drawn -> drawn.load().replicas() == 3 && drawn.load().minInSync() == 2)
                .findFirst()
                .orElseThrow();
        boolean faultyDisk = FaultyDiskInjector.existsIn(seed, swarm);
        this.shared = shared;
        this.tiered = random.nextInt(3) == 0;
        this.losesDisks = faultyDisk || swarm.disks().replacements() > 0;
        this.raftNetwork = new SimNetwork<>(shared.scheduler(), random.split());
        this.store = new SimStore(shared.scheduler(), random.split());
        this.pauses = new RandomIoPauses(this, random.split());
        raftNetwork.quality(swarm.raftNetwork());
        checkers.add(new AcknowledgedIsKept());
        generalCheckers().forEach(checker -> (assumesNoRewind(checker) ? sinceRewind : checkers).add(checker));
        ZoneLayout layout = ZoneLayout.oneRackEach(MirrorSite.idsOf(number), random.nextInt(3) == 0);
        ZoneRules rules = ZoneRules.draw(random);
        this.site = new MirrorSite(this, random.split(), number, plan -> {
            Map<String, String> properties = new HashMap<>(plan.properties());
            properties.putAll(layout.properties(plan.id()));
            properties.putAll(layout.hasRacks() ? rules.properties() : Map.of());
            properties.putAll(SwarmSettings.of(seed, swarm, plan.id() % 10, random));
            properties.putAll(tiered ? TIERED : Map.of());
            return new HostPlan(
                    plan.id(),
                    plan.clusterId(),
                    true,
                    true,
                    plan.controllers(),
                    properties,
                    swarm.clockDrift(),
                    swarm.ioNanosMax(),
                    swarm.shards(),
                    swarm.disks().logDirs());
        });
        this.faults = new FaultInjector(
                this,
                swarm,
                site.hosts,
                random.split(),
                Set.of(),
                faultyDisk ? new FaultyDiskInjector(this, site.hosts) : null,
                tiered ? new StoreFaults(this, store, TierPlan.draw(seed)) : null,
                layout.hasRacks() ? new ZoneFaultInjector(this, layout, site.hosts) : null);
        if (Stress.of(seed).contains(Stress.IO_PAUSES)) {
            site.hosts.forEach(host -> host.pauseIo(pauses));
        }
        poll();
    }

    private static List<ClusterChecker> generalCheckers() {
        return Simulation.generalCheckers(
                topic -> topic.equals(MirrorWorkload.COMPACTED) || topic.equals(MirrorWorkload.PURGED));
    }

    private static boolean assumesNoRewind(ClusterChecker checker) {
        return checker instanceof WatermarkNeverFalls
                || checker instanceof InSyncHoldCommitted
                || checker instanceof ChecksumsAgree;
    }

    /** A violation is thrown here, and not into a node, which would handle it as its own failure. */
    private void poll() {
        scheduler().after(CHECK_INTERVAL_NANOS, () -> {
            if (!dueRewinds().isEmpty()) {
                sinceRewind.clear();
            } else if (sinceRewind.isEmpty() && Convergence.reached(site.hosts)) {
                generalCheckers().stream()
                        .filter(SiteEnvironment::assumesNoRewind)
                        .forEach(sinceRewind::add);
            }
            observe(checker -> checker.poll(site.hosts));
            if (!failures.isEmpty()) {
                throw failures.getFirst();
            }
            poll();
        });
    }

    private List<String> dueRewinds() {
        List<String> due = new ArrayList<>();
        ReplicaInspector.each(
                site.hosts,
                (host, replica) -> rewinds.stream()
                        .filter(rewind -> rewind.isDueAt(replica))
                        .forEach(rewind -> due.add("%s on node %d: %s".formatted(replica.name(), host.id(), rewind))));
        return due;
    }

    private void observe(Consumer<ClusterChecker> check) {
        try {
            checkers.forEach(check);
            sinceRewind.forEach(check);
        } catch (ClusterChecker.Violation violation) {
            failures.add(violation);
        }
    }

    void endFaults() {
        faults.end();
        raftNetwork.quality(SimNetwork.Quality.PERFECT);
        endIoPauses();
    }

    /** A paused task occupies a thread. */
    void endIoPauses() {
        site.hosts.forEach(host -> host.pauseIo(null));
    }

    /** Runs the checks that end a simulation. */
    void finish() {
        if (site.hosts.stream().anyMatch(SimHost::hasLostFiles)) {
            site.run(4 * FaultyDiskInjector.SCRUB_MS);
        }
        site.awaitInSync();
        site.run(1_000);
        if (!dueRewinds().isEmpty()) {
            throw new ClusterChecker.Violation(
                    SiteEnvironment.class, "records that were given up remain in " + dueRewinds());
        }
        checkers.forEach(checker -> checker.finished(site.hosts));
        pauses.requireNoLoopWaited();
    }

    @Override
    public void metadataApplied(int host, ClusterImage image) {
        for (MirrorTopic topic : image.mirrors().topics().values()) {
            topic.partitions().forEach((index, state) -> {
                if (state.getRewindEpoch() > 0
                        && rewinds.add(new Rewind(
                                new PartitionKey(topic.id(), index),
                                state.getRewindEpoch(),
                                state.getDiscardedFrom()))) {
                    sinceRewind.clear();
                }
            });
        }
        observe(checker -> checker.metadataApplied(image));
    }

    @Override
    public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
        observe(checker -> checker.acknowledged(at, first, count, offset));
    }

    @Override
    public void read(SimPartition at, long offset, RecordId record) {
        observe(checker -> checker.read(at, offset, record));
    }

    @Override
    public void unexpected(String client, String message) {
        observe(checker -> checker.unexpected(client, message));
    }

    @Override
    public void onRaftStep(int host, RaftCore core, Input input, List<Output> outputs) {
        faults.onRaftStep(host, core);
        observe(checker -> checker.onRaftStep(host, core, input, outputs));
    }

    @Override
    public void onForwardResponse(int host, ForwardRequest request, ForwardResponse response) {
        observe(checker -> checker.onForwardResponse(host, request, response));
    }

    @Override
    public void fail(Throwable problem) {
        failures.add(new IllegalStateException("A node hit a fatal error", problem));
    }

    @Override
    public void note(String event) {
        shared.note(event);
    }

    @Override
    public Scheduler scheduler() {
        return shared.scheduler();
    }

    @Override
    public SimNetwork<RaftMessage> raftNetwork() {
        return raftNetwork;
    }

    @Override
    public StreamNetwork streams() {
        return shared.streams();
    }

    @Override
    public SimStore store() {
        return store;
    }

    @Override
    public BugHooks bugs() {
        return shared.bugs();
    }
}
