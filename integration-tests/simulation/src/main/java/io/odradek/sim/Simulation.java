package io.odradek.sim;

import io.odradek.controller.image.ClusterImage;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.SimNetwork;
import io.odradek.sim.check.AcknowledgedIsKept;
import io.odradek.sim.check.ChecksumsAgree;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.check.CommittedOffsetsKept;
import io.odradek.sim.check.ControllerRaftSafety;
import io.odradek.sim.check.InSyncHoldCommitted;
import io.odradek.sim.check.LeaderEpochsUnique;
import io.odradek.sim.check.LogsAgree;
import io.odradek.sim.check.MetadataAgrees;
import io.odradek.sim.check.NoStrayReplicas;
import io.odradek.sim.check.NoUnboundedGrowth;
import io.odradek.sim.check.OneOwner;
import io.odradek.sim.check.ReadsAgree;
import io.odradek.sim.check.RetriesAreIdempotent;
import io.odradek.sim.check.WatermarkNeverFalls;
import io.odradek.sim.check.WrittenOnceInOrder;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.GroupEvent;
import io.odradek.sim.client.GroupMember;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.LogReader;
import io.odradek.sim.client.ProducerCrowd;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.RecordSizes;
import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.mixed.MixedWorkload;
import io.odradek.sim.mixed.client.MixedAdmin;
import io.odradek.sim.mixed.client.MixedClient;
import io.odradek.sim.mixed.client.MixedShareConsumer;
import io.odradek.sim.mixed.model.FeatureCoverage;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.HostPlan;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimStore;
import io.odradek.sim.tier.LossyWorkload;
import io.odradek.sim.tier.TierWorkload;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * One simulation run. It starts a cluster and injects faults while clients use it. Then the faults stop, and the
 * cluster must converge, finish all pending work, and satisfy every checker.
 */
public final class Simulation implements SimEnvironment {
    private static final long MS = 1_000_000;
    private static final long CHECK_INTERVAL_NANOS = 100 * MS;
    private static final long SETUP_NANOS = 40_000 * MS;
    private static final long CONVERGE_NANOS = 60_000 * MS;
    private static final String CLUSTER_ID = "c2ltdWxhdGVkLWNsdXN0ZQ";
    private static final long SLOW_LINK_BYTES_PER_SECOND = 20_000_000;
    private static final int FIRST_CLIENT = 100;
    private static final int PRODUCE_TIMEOUT_MS = 1_500;

    private final long seed;
    private final RunPlan plan;
    private final ClusterSwarm swarm;
    private final BugHooks bugs;
    private final SplittableRandom random;
    private final Scheduler scheduler = new Scheduler();
    private final SimNetwork<RaftMessage> raftNetwork;
    private final StreamNetwork streams;
    private final EventTrace trace;
    private final PartitionTracer partitionTracer = new PartitionTracer();
    private final List<SimHost> hosts = new ArrayList<>();
    private final ZoneLayout layout;
    private final List<Integer> brokers;
    private final List<ClusterChecker> checkers = new ArrayList<>();
    private final AcknowledgedIsKept durability = new AcknowledgedIsKept();
    private final FaultInjector faultInjector;
    private final List<IdempotentProducer> producers = new ArrayList<>();
    private final List<LogReader> readers = new ArrayList<>();
    private final ConsumerGroupWorkload consumerGroupWorkload;
    private final AdminWorkload adminWorkload;
    private final UpgradeFinalizer finalizer;
    private final TransactionWorkload transactions;
    private final ShareGroupWorkload shareGroupWorkload;
    private final MixedWorkload mixed;
    private final DeletionWorkload deletions = new DeletionWorkload(hosts);
    private final ImportedTopic imported;
    private final SimStore store;
    private final @Nullable TierWorkload tiering;
    private @Nullable ProducerCrowd crowd;
    private int clients;
    private @Nullable ClusterFailure failure;

    /** The statistics of a successful run. */
    public record Result(
            long seed,
            long virtualNanos,
            long events,
            long acknowledged,
            Map<String, Integer> faults,
            Map<String, Long> operations,
            long traceHash,
            FeatureCoverage coverage) {}

    public Simulation(long seed) {
        this(seed, Set.of(), BugHooks.NONE, false);
    }

    Simulation(long seed, Set<Integer> skipped, boolean verbose) {
        this(seed, skipped, BugHooks.NONE, verbose);
    }

    /**
     * @param skipped the numbers of the faults to skip
     * @param bugs the bugs planted in every node
     * @param verbose whether to print every event
     */
    Simulation(long seed, Set<Integer> skipped, BugHooks bugs, boolean verbose) {
        this(seed, RunPlan.of(seed), skipped, bugs, verbose);
    }

    Simulation(long seed, RunPlan plan, Set<Integer> skipped, BugHooks bugs, boolean verbose) {
        this.seed = seed;
        this.plan = plan;
        this.swarm = plan.swarm();
        this.layout = plan.layout(seed);
        this.brokers = layout.brokers();
        this.bugs = bugs;
        this.random = new SplittableRandom(seed ^ 0x9e3779b97f4a7c15L);
        this.raftNetwork = new SimNetwork<>(scheduler, random.split());
        this.streams = new StreamNetwork(scheduler, random.split());
        this.trace = new EventTrace(scheduler, verbose);
        this.shareGroupWorkload =
                new ShareGroupWorkload(seed, plan.shareGroup(), hosts, scheduler, history(), this::client);
        this.mixed = new MixedWorkload(plan.mixed(), scheduler, swarm.clockDrift());
        this.imported = new ImportedTopic(seed, plan);
        this.store = new SimStore(scheduler, new SplittableRandom(seed ^ 0x1f83d9abfb41bd6bL));
        this.tiering = plan.tier().isEnabled()
                ? new TierWorkload(this, store, plan.tier(), hosts, mixed, plainPartitions(), swarm.clockDrift())
                : null;
        checkers.addAll(List.of(durability, mixed, deletions));
        checkers.addAll(generalCheckers());
        checkers.addAll(shareGroupWorkload.checkers(
                swarm, tiering != null || plan.has(Stress.FILLED_DISK) || plan.has(Stress.IO_PAUSES)));
        if (tiering != null) {
            checkers.add(tiering);
        }
        raftNetwork.quality(swarm.raftNetwork());
        streams.delay(50_000, swarm.delayNanosMax());
        if (plan.has(Stress.SLOW_LINKS)) {
            streams.bandwidth(SLOW_LINK_BYTES_PER_SECOND);
        }
        buildHosts();
        this.faultInjector = new FaultInjector(
                this,
                swarm,
                hosts,
                random.split(),
                skipped,
                FaultyDiskInjector.existsIn(seed, swarm) ? new FaultyDiskInjector(this, hosts) : null,
                tiering == null ? null : tiering.faults(),
                layout.hasRacks() ? new ZoneFaultInjector(this, layout, hosts) : null);
        this.consumerGroupWorkload = new ConsumerGroupWorkload(
                swarm.load().groupLoad(), addresses(), history(), this::client, new SplittableRandom(seed));
        this.transactions = new TransactionWorkload(plan.transactionalIds(), history(), this::client);
        List<SimPartition> moved = new ArrayList<>(addresses());
        moved.addAll(transactions.partitions());
        moved.addAll(shareGroupWorkload.partitions());
        this.adminWorkload = new AdminWorkload(swarm.load(), moved, brokers, history(), this::client);
        // With its own id and random source, so that it leaves the other clients of a seed as they are.
        this.finalizer = new UpgradeFinalizer(
                new SimClient(FIRST_CLIENT - 1, scheduler, streams, brokers, new SplittableRandom(~seed)), hosts);
    }

    /** The checkers that need nothing from a workload. */
    static List<ClusterChecker> generalCheckers() {
        return generalCheckers(topic -> MixedWorkload.ownsTopic(topic) || DeletionWorkload.ownsTopic(topic));
    }

    /** @param trimmed the topics whose replicas differ through compaction and retention */
    static List<ClusterChecker> generalCheckers(Predicate<String> trimmed) {
        return List.of(
                new ReadsAgree(),
                new WrittenOnceInOrder(),
                new LeaderEpochsUnique(),
                new WatermarkNeverFalls(LossyWorkload::ownsTopic),
                new InSyncHoldCommitted(LossyWorkload::ownsTopic),
                new ChecksumsAgree(trimmed.or(LossyWorkload::ownsTopic)),
                new MetadataAgrees(),
                new LogsAgree(trimmed),
                new NoStrayReplicas(),
                new OneOwner(),
                new CommittedOffsetsKept(),
                new NoUnboundedGrowth(),
                new ControllerRaftSafety(),
                new RetriesAreIdempotent());
    }

    private void buildHosts() {
        RandomGenerator loops = Stress.MANY_LOOPS.random(seed);
        for (int id : layout.nodes()) {
            Map<String, String> properties = properties(id, random);
            properties.put("num.replica.fetchers", String.valueOf(1 + loops.nextInt(3)));
            hosts.add(new SimHost(
                    this,
                    new HostPlan(
                            id,
                            CLUSTER_ID,
                            brokers.contains(id),
                            layout.controllers().contains(id),
                            layout.controllers(),
                            properties,
                            swarm.clockDrift(),
                            swarm.ioNanosMax(),
                            plan.has(Stress.MANY_LOOPS) ? 1 + loops.nextInt(6) : swarm.shards(),
                            swarm.disks().logDirs()),
                    random.split()));
            hosts.getLast().varyIdleSettings(seed);
        }
    }

    private Map<String, String> properties(int id, RandomGenerator random) {
        Map<String, String> properties = new HashMap<>(shareGroupWorkload.properties(swarm.load()));
        properties.putAll(plan.tier().properties());
        properties.putAll(mixed.properties());
        properties.putAll(layout.properties(id));
        if (layout.hasRacks()) {
            properties.putAll(ZoneRules.draw(Stress.ZONES.random(~seed)).properties());
        }
        if (plan.has(Stress.LEAKED_PRODUCERS)) {
            properties.putAll(ProducerCrowd.BROKER_CONFIGS);
        }
        properties.putAll(SwarmSettings.of(seed, swarm, id, random));
        return properties;
    }

    /** The configuration drawn for this run. */
    RunPlan plan() {
        return plan;
    }

    /** The number of faults drawn so far, including skipped ones. */
    public int faultCount() {
        return faultInjector.faultCount();
    }

    // ------------------------------------------------------------------ one run

    /**
     * @throws ClusterFailure if a property is violated
     */
    public Result run() {
        var pauses = new RandomIoPauses(this, Stress.IO_PAUSES.random(seed));
        try {
            hosts.forEach(SimHost::start);
            scheduleChecks();
            if (!imported.partitions().isEmpty()) {
                importTopic();
            }
            if (mixed.isEnabled()) {
                startMixedWorkload();
            }
            createTopics();
            if (!shareGroupWorkload.partitions().isEmpty()) {
                createShareGroup();
            }
            if (tiering != null) {
                startTiering(tiering);
            }
            if (hasBitRot()) {
                createRottingTopic();
            }
            if (plan.has(Stress.LEAKED_PRODUCERS)) {
                startCrowd();
            }
            if (plan.has(Stress.LARGE_RECORDS)) {
                enlargeRecords();
            }
            if (plan.hasBlackouts()) {
                runBlackouts();
            }
            if (plan.has(Stress.FILLED_DISK)) {
                var restart = new FullDiskRestart(this, hosts, Stress.FILLED_DISK.random(seed));
                checkers.add(restart);
                restart.run((what, reached) -> await(what, SETUP_NANOS, reached));
            }
            if (plan.has(Stress.IO_PAUSES)) {
                hosts.forEach(host -> host.pauseIo(pauses));
            }
            long faultNanos = plan.faultPhaseMs() * MS / (plan.hasBlackouts() ? 2 : 1);
            if (hasBitRot()) {
                new BitRot(this, hosts.get(FaultyDiskInjector.HOST - 1), Stress.BIT_ROT.random(seed))
                        .schedule(faultNanos);
            }
            finalizer.begin(faultNanos);
            faultInjector.begin();
            advance(faultNanos);
            faultInjector.end();
            hosts.forEach(host -> host.pauseIo(null));
            raftNetwork.quality(SimNetwork.Quality.PERFECT);
            producers.forEach(IdempotentProducer::end);
            if (crowd != null) {
                crowd.end();
            }
            consumerGroupWorkload.settle();
            adminWorkload.settle();
            finalizer.settle();
            imported.settle();
            transactions.settle();
            shareGroupWorkload.settle();
            mixed.stop();
            deletions.stop();
            if (tiering != null) {
                tiering.settle();
            }
            await("every write is acknowledged", CONVERGE_NANOS, this::allWritten);
            if (hosts.stream().anyMatch(SimHost::hasLostFiles)) {
                advance(4 * FaultyDiskInjector.SCRUB_MS * MS);
            }
            await("every replica is in sync", CONVERGE_NANOS, this::allInSync);
            await(
                    "every admin operation has finished",
                    CONVERGE_NANOS,
                    () -> adminWorkload.describePending().isEmpty());
            readAll();
            transactions.addReaders();
            transactions.auditGroups();
            await(
                    "every transaction is decided",
                    CONVERGE_NANOS,
                    () -> transactions.describePending().isEmpty());
            await(
                    "every group has one owner per partition, and has consumed and committed every record",
                    CONVERGE_NANOS + remoteCatchUpNanos(ends().values(), GroupMember.FETCH_PAUSE_MS),
                    () -> consumerGroupWorkload.describePending(ends()).isEmpty());
            await(
                    "the share group has finished every record",
                    CONVERGE_NANOS,
                    () -> shareGroupWorkload.describePending(ends()).isEmpty());
            await(
                    "the readers of the mixed workload are at the end",
                    CONVERGE_NANOS + remoteCatchUpNanos(mixed.logEnds(hosts), MixedShareConsumer.MEAN_PAUSE_MS),
                    () -> mixed.describePending(hosts).isEmpty());
            if (tiering != null) {
                awaitTieringAtRest(tiering);
            }
            if (!BitRot.isRepaired(hosts)) {
                await(
                        "every flipped bit is repaired",
                        BitRot.scrubNanos(hosts, swarm.ioNanosMax()),
                        () -> BitRot.isRepaired(hosts));
            }
            advance(1000 * MS);
            shareGroupWorkload.readDeadLetters();
            checkers.forEach(checker -> checker.finished(hosts));
            transactions.check();
            transactions.checkPrefixes(tiering == null ? Map.of() : tiering.prefixes());
            pauses.requireNoLoopWaited();
        } catch (ClusterChecker.Violation violation) {
            throw failed(violation.property(), String.valueOf(violation.getMessage()), violation);
        } catch (ClusterFailure known) {
            throw known;
        } catch (RuntimeException unexpected) {
            throw failed("NoSurprises", String.valueOf(unexpected), unexpected);
        } finally {
            hosts.forEach(host -> host.pauseIo(null));
        }
        if (failure != null) {
            throw failure;
        }
        trace.mix(scheduler.executed());
        Map<String, Long> done = new TreeMap<>(adminWorkload.counts());
        done.put("upgrade finalized", finalizer.isConfirmed() ? 1L : 0L);
        done.putAll(transactions.counts());
        done.putAll(shareGroupWorkload.counts());
        done.putAll(tiering == null ? Map.of() : tiering.counts());
        done.putAll(crowd == null ? Map.of() : crowd.counts());
        return new Result(
                seed,
                scheduler.nowNanos(),
                scheduler.executed(),
                durability.acknowledged(),
                faultInjector.injected(),
                done,
                trace.hash(),
                mixed.coverage());
    }

    private void importTopic() {
        imported.begin(hosts, client(), history(), (what, reached) -> await(what, SETUP_NANOS, reached));
        produceTo(imported.partitions(), 400);
        imported.partitions().forEach(this::readerOf);
    }

    private void runBlackouts() {
        // A damaged file could hit the only copy of a record.
        deletions.begin(this::client, swarm.load().replicas(), !FaultyDiskInjector.existsIn(seed, swarm));
        await("the trimmed topics are created", SETUP_NANOS, deletions::isSetUp);
        new Blackouts(this, hosts, Stress.BLACKOUTS.random(seed), swarm.syncFlush()).run(this::advance);
    }

    private boolean hasBitRot() {
        return plan.has(Stress.BIT_ROT) && FaultyDiskInjector.existsIn(seed, swarm);
    }

    private void createRottingTopic() {
        boolean[] created = {false};
        new TopicAdmin(client(), history())
                .create(
                        BitRot.PARTITION.topic(),
                        1,
                        brokers.size(),
                        Map.of("segment.ms", "20000"),
                        () -> created[0] = true);
        await("the rotting topic is created", SETUP_NANOS, () -> created[0]);
        produceTo(List.of(BitRot.PARTITION), 100);
    }

    private void startCrowd() {
        boolean[] created = {false};
        new TopicAdmin(client(), history())
                .create(
                        ProducerCrowd.PARTITION.topic(),
                        1,
                        swarm.load().replicas(),
                        ProducerCrowd.TOPIC_CONFIGS,
                        () -> created[0] = true);
        await("the crowd's topic is created", SETUP_NANOS, () -> created[0]);
        crowd = new ProducerCrowd(client(), history());
        crowd.begin();
    }

    private void produceTo(List<SimPartition> partitions, long pauseMsMax) {
        producers.add(new IdempotentProducer(
                client(), history(), partitions, swarm.load().inFlight(), pauseMsMax * MS, PRODUCE_TIMEOUT_MS));
        producers.getLast().begin();
    }

    private void enlargeRecords() {
        var sizes = new RecordSizes(Stress.LARGE_RECORDS.random(seed));
        producers.forEach(producer -> producer.padSome(sizes));
        if (tiering != null) {
            tiering.expectLargeRecords();
        }
    }

    private void startTiering(TierWorkload workload) {
        if (plan.uncleanElections()) {
            boolean[] created = {false};
            workload.beginLossy(client(), () -> created[0] = true);
            await("the lossy topic is created", SETUP_NANOS, () -> created[0]);
        }
        if (plan.tier().damage()) {
            boolean[] created = {false};
            workload.beginFragile(client(), swarm.load().replicas(), () -> created[0] = true);
            await("the fragile topics are created", SETUP_NANOS, () -> created[0]);
        }
        List<String> others =
                shareGroupWorkload.partitions().isEmpty() ? List.of() : List.of(ShareGroupPlan.DEAD_LETTERS);
        // Longer transactions span more objects.
        transactions.producers().forEach(producer -> producer.pauseAtMost(400));
        workload.watch(transactions.producers(), transactions.partitions());
        workload.begin(plainPartitions(), transactions.partitions(), others, history(), this::client);
    }

    private void awaitTieringAtRest(TierWorkload workload) {
        workload.finishReaders();
        await(
                "tiering is at rest",
                CONVERGE_NANOS,
                () -> store.isQuiet() && workload.describePending().isEmpty() && allInSync());
    }

    private void createTopics() {
        ClusterSwarm.Load load = swarm.load();
        TopicAdmin admin = new TopicAdmin(client(), history());
        int[] created = {0};
        for (int i = 0; i < load.topics(); i++) {
            admin.create("t" + i, load.partitions(), load.replicas(), () -> created[0]++);
        }
        int topics = load.topics() + (transactions.partitions().isEmpty() ? 0 : 1);
        if (topics > load.topics()) {
            admin.create(
                    TransactionWorkload.TOPIC, transactions.partitions().size(), load.replicas(), () -> created[0]++);
        }
        await("the topics are created", SETUP_NANOS, () -> created[0] == topics);
        List<SimPartition> all = addresses();
        for (int i = 0; i < load.producers(); i++) {
            produceTo(all, load.pauseMsMax());
        }
        for (int i = 0; i < load.readers(); i++) {
            for (SimPartition at : all) {
                readerOf(at).inRack(layout.rackOf(1 + i));
            }
        }
        consumerGroupWorkload.begin();
        if (shareGroupWorkload.partitions().isEmpty()) {
            // With a share group, reassignments start after its topic is created, because they include that topic.
            adminWorkload.begin();
        }
        transactions.begin();
    }

    private void startMixedWorkload() {
        int replicas = swarm.load().replicas();
        // Disk faults rely on a second copy.
        var placement = new MixedAdmin.Placement(brokers, Math.min(2, replicas), replicas);
        mixed.setUp(placement, () -> new MixedClient(client(), trace::detail));
        await("the mixed workload is set up", SETUP_NANOS, mixed::isSetUp);
        mixed.start();
    }

    private void createShareGroup() {
        boolean[] created = {false};
        shareGroupWorkload.create(
                new TopicAdmin(client(), history()), swarm.load().replicas(), () -> created[0] = true);
        await("the share group's topics are created", SETUP_NANOS, () -> created[0]);
        IdempotentProducer producer = shareGroupWorkload.begin(PRODUCE_TIMEOUT_MS);
        producers.add(producer);
        producer.begin();
        adminWorkload.begin();
    }

    private LogReader readerOf(SimPartition at) {
        LogReader reader = new LogReader(client(), history(), at, imported.startOf(at));
        readers.add(reader);
        reader.begin();
        return reader;
    }

    private List<SimPartition> addresses() {
        List<SimPartition> all = new ArrayList<>();
        for (int i = 0; i < swarm.load().topics(); i++) {
            for (int p = 0; p < swarm.load().partitions(); p++) {
                all.add(new SimPartition("t" + i, p));
            }
        }
        return all;
    }

    /** The partitions that idempotent producers write to, and that keep every record. */
    private List<SimPartition> plainPartitions() {
        List<SimPartition> all = addresses();
        all.addAll(shareGroupWorkload.partitions());
        return all;
    }

    private SimClient client() {
        return new SimClient(FIRST_CLIENT + clients++, scheduler, streams, brokers, random.split());
    }

    private boolean allWritten() {
        return producers.stream().allMatch(IdempotentProducer::isDone) && mixed.isStopped();
    }

    private boolean allInSync() {
        return hosts.stream().allMatch(SimHost::isUp) && Convergence.reached(hosts);
    }

    /** Reads every partition once more, from beginning to end. */
    private void readAll() {
        readers.clear();
        for (SimPartition at : addresses()) {
            readerOf(at).finish();
        }
        shareGroupWorkload.partitions().forEach(at -> readerOf(at).finish());
        imported.partitions().forEach(at -> readerOf(at).finish());
        if (hasBitRot()) {
            readerOf(BitRot.PARTITION).finish();
        }
        await(
                "everything is read",
                () -> CONVERGE_NANOS + coldReadNanos(),
                () -> readers.stream().allMatch(LogReader::isDone));
    }

    /**
     * With a tiny cache, each record that has been read may have cost four requests: root, page, footer and block.
     * With tiny segments, it may have cost an I/O task.
     */
    private long coldReadNanos() {
        return nanosForLongest(
                readers.stream().mapToLong(LogReader::position),
                4L * plan.tier().latencyMsMax() + TimeUnit.NANOSECONDS.toMillis(swarm.ioNanosMax()));
    }

    /** A fetch returns one remote block, which may hold a single record, and group members pause after each fetch. */
    private long remoteCatchUpNanos(Collection<Long> ends, long pauseMs) {
        return plan.tier().isEnabled() ? nanosForLongest(ends.stream().mapToLong(Long::longValue), pauseMs) : 0;
    }

    /** Partitions are read in parallel, so the one with the most records decides. */
    private static long nanosForLongest(LongStream recordCounts, long msPerRecord) {
        return TimeUnit.MILLISECONDS.toNanos(recordCounts.max().orElse(0) * msPerRecord);
    }

    private void await(String what, long nanosMax, BooleanSupplier reached) {
        await(what, () -> nanosMax, reached);
    }

    private void await(String what, LongSupplier limitNanos, BooleanSupplier reached) {
        long start = scheduler.nowNanos();
        while (!reached.getAsBoolean()) {
            long nanosMax = limitNanos.getAsLong();
            if (scheduler.nowNanos() - start >= nanosMax) {
                throw failed(
                        "Convergence",
                        "condition not met within %d s: %s; %s".formatted(nanosMax / 1_000_000_000, what, state()),
                        null);
            }
            advance(CHECK_INTERVAL_NANOS);
        }
        trace.note(what);
    }

    private Map<SimPartition, Long> ends() {
        Map<SimPartition, Long> ends = new HashMap<>();
        readers.forEach(reader -> ends.put(reader.at(), reader.position()));
        return ends;
    }

    private String state() {
        StringBuilder text = new StringBuilder();
        producers.stream().filter(p -> !p.isDone()).forEach(p -> text.append(p.pending()));
        readers.stream()
                .filter(r -> !r.isDone())
                .forEach(r -> text.append(r.at())
                        .append(" read to ")
                        .append(r.position())
                        .append("; "));
        text.append(Convergence.describePending(hosts))
                .append(consumerGroupWorkload.describePending(ends()))
                .append(adminWorkload.describePending())
                .append(transactions.describePending())
                .append(shareGroupWorkload.describePending(ends()))
                .append(mixed.describePending(hosts))
                .append(tiering == null ? "" : "; " + tiering.describePending());
        return text.toString();
    }

    private void advance(long nanos) {
        long end = scheduler.nowNanos() + nanos;
        while (scheduler.nowNanos() < end && failure == null) {
            scheduler.run(Math.min(CHECK_INTERVAL_NANOS, end - scheduler.nowNanos()));
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void scheduleChecks() {
        scheduler.after(CHECK_INTERVAL_NANOS, () -> {
            checkers.forEach(checker -> checker.poll(hosts));
            partitionTracer.poll(hosts, trace);
            trace.mix(scheduler.executed());
            scheduleChecks();
        });
    }

    private ClientHistory history() {
        return new ClientHistory() {
            @Override
            public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
                trace.mix(offset);
                trace.detail(() -> "%s: %s + %d acknowledged at %d".formatted(at, first, count, offset));
                checkers.forEach(c -> c.acknowledged(at, first, count, offset));
            }

            @Override
            public void read(SimPartition at, long offset, RecordId record) {
                checkers.forEach(c -> c.read(at, offset, record));
            }

            @Override
            public void unexpected(String client, String what) {
                checkers.forEach(c -> c.unexpected(client, what));
            }

            @Override
            public void onGroupEvent(GroupEvent event) {
                trace.detail(event::toString);
                checkers.forEach(c -> c.onGroupEvent(event));
            }

            @Override
            public void onShareEvent(ShareEvent event) {
                trace.detail(event::toString);
                shareGroupWorkload.count(event);
                checkers.forEach(c -> c.onShareEvent(event));
            }

            @Override
            public void trace(String client, SimPartition at, String what) {
                trace.detail(() -> client + ", " + at + ": " + what);
            }

            @Override
            public void readToEnd(SimPartition at, long endOffset) {
                checkers.forEach(c -> c.readToEnd(at, endOffset));
            }
        };
    }

    private ClusterFailure failed(String property, String what, @Nullable Throwable cause) {
        return new ClusterFailure(seed, property, what, trace.toString(), cause);
    }

    // ------------------------------------------------------------------ World

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public SimNetwork<RaftMessage> raftNetwork() {
        return raftNetwork;
    }

    @Override
    public BugHooks bugs() {
        return bugs;
    }

    @Override
    public StreamNetwork streams() {
        return streams;
    }

    @Override
    public SimStore store() {
        return store;
    }

    @Override
    public void fail(Throwable problem) {
        if (failure == null) {
            failure = failed("NoSurprises", String.valueOf(problem), problem);
        }
    }

    @Override
    public void note(String what) {
        trace.note(what);
    }

    @Override
    public void detail(Supplier<String> event) {
        trace.detail(event);
    }

    @Override
    public void onRaftStep(int host, RaftCore core, Input input, List<Output> outputs) {
        faultInjector.onRaftStep(host, core);
        observe(checker -> checker.onRaftStep(host, core, input, outputs));
    }

    @Override
    public void onForwardResponse(int host, ForwardRequest request, ForwardResponse response) {
        observe(checker -> checker.onForwardResponse(host, request, response));
    }

    @Override
    public void onTieringRequest(AlterTieringRequest request) {
        if (tiering != null) {
            tiering.onRequest(request);
        }
    }

    @Override
    public void metadataApplied(int host, ClusterImage image) {
        mixed.metadataApplied(host, image);
        observe(checker -> checker.metadataApplied(image));
    }

    private void observe(Consumer<ClusterChecker> check) {
        try {
            checkers.forEach(check);
        } catch (ClusterChecker.Violation violation) {
            // Not thrown into the node, which would handle it as its own failure.
            if (failure == null) {
                failure = failed(violation.property(), "" + violation.getMessage(), violation);
            }
        }
    }
}
