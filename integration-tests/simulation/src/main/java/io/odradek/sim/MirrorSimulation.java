package io.odradek.sim;

import io.odradek.controller.image.ClusterImage;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.LogReader;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One run of two clusters under faults. Applications write to A, and B mirrors it. B takes over, in a planned switch or a
 * failover, and the applications write there. Then A fails back, and takes over again in a planned switch. Some clients
 * keep running throughout, and each cluster also has a topic of its own.
 */
final class MirrorSimulation {
    private static final long MS = 1_000_000;
    private static final String ALL = ".*";
    private static final String MIRRORED = String.join("|", MirrorWorkload.TOPICS);

    /** Without faults, a cut takes in what was committed this long ago. */
    private static final long SETTLING_MS = 6_000;

    private final long seed;
    private final SplittableRandom random;
    private final FaultFreeWorld world;
    private final EventTrace trace;
    private final Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);
    private final List<SiteEnvironment> sites = new ArrayList<>();
    private final MirrorSite a;
    private final MirrorSite b;
    private final MirrorFaults links;

    /** What a failover skips. */
    private final int unusedOffsets;

    /** What a run came across. */
    enum Outcome {
        PLANNED_SWITCH,
        SWITCH_UNDER_LOAD,
        SWITCH_CANCELLED,
        SWITCH_ACCEPTING_GROUPS,
        SWITCH_ACCEPTING_NOTHING,
        FAILOVER_AT_CUT,
        FAILOVER_WITHOUT_CUT,
        FAILOVER_REWOUND,
        FAILOVER_BESIDE_A_FAULT,
        FAILBACK_REWOUND,
        FAILBACK_COPIED_AGAIN,
        TIERED
    }

    MirrorSimulation(long seed, BugHooks bugs, boolean verbose) {
        this.seed = seed;
        this.random = new SplittableRandom(seed ^ 0x6a09e667f3bcc908L);
        this.world = new FaultFreeWorld(random, this::note, bugs);
        this.trace = new EventTrace(world.scheduler(), verbose);
        sites.add(new SiteEnvironment(world, random.split(), 0));
        sites.add(new SiteEnvironment(world, random.split(), 1));
        this.a = sites.getFirst().site;
        this.b = sites.getLast().site;
        this.links = new MirrorFaults(world, random.split(), a, b);
        this.unusedOffsets = random.nextInt(3) == 0 ? random.nextInt(1_000_000, Integer.MAX_VALUE) : 0;
    }

    private void note(String event) {
        trace.note(event);
    }

    /** @throws ClusterFailure if a property is violated */
    Set<Outcome> run() {
        try {
            world.streams().delay(50_000, List.of(1, 5, 20).get(random.nextInt(3)) * MS);
            sites.forEach(each -> each.site.hosts.forEach(SimHost::start));
            List<Runnable> finalChecks = sites.stream().map(this::startOwnTopic).toList();
            moveThereAndBack();
            links.end();
            sites.forEach(SiteEnvironment::endFaults);
            finalChecks.forEach(Runnable::run);
            return outcomes;
        } catch (RuntimeException e) {
            String property = e instanceof ClusterChecker.Violation violation ? violation.property() : "NoSurprises";
            throw new ClusterFailure(
                    seed,
                    "--mirror --replay",
                    property,
                    e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause()),
                    trace.toString(),
                    e);
        } finally {
            sites.forEach(SiteEnvironment::endIoPauses);
        }
    }

    /** Returns what ends its clients and checks the cluster. */
    private Runnable startOwnTopic(SiteEnvironment environment) {
        MirrorSite site = environment.site;
        if (environment.tiered) {
            outcomes.add(Outcome.TIERED);
        }
        site.onLongWait(this::suspendFaults);
        site.awaitInSync();
        var at = new SimPartition("own-" + site.name, 0);
        site.createTopic(at.topic(), 1, Map.of());
        var producer = new IdempotentProducer(site.client(), environment, List.of(at), 2, 1_000 * MS, 1_500);
        producer.begin();
        return () -> {
            producer.end();
            site.await(producer::pending);
            var reader = new LogReader(site.client(), environment, at);
            reader.begin();
            reader.finish();
            site.await(() -> reader.isDone() ? "" : at + " is read to " + reader.position());
            environment.finish();
        };
    }

    /** Under lasting faults, an operator may never get an answer. */
    private void suspendFaults() {
        links.end();
        sites.forEach(each -> each.faults.suspend());
    }

    private void resumeFaults() {
        links.begin(List.of(3_000, 20_000).get(random.nextInt(2)));
        sites.forEach(each -> each.faults.resume());
    }

    private void moveThereAndBack() {
        boolean cuts = random.nextInt(5) > 0;
        Map<String, String> settings = Map.of("cuts.enable", Boolean.toString(cuts));
        boolean planned = random.nextInt(3) == 0;
        TopicFault fault = List.of(TopicFault.values())
                .get(random.nextInt(sites.stream().anyMatch(each -> each.losesDisks) ? 2 : 3));
        boolean faulty = !planned && cuts && random.nextInt(3) == 0;

        MirrorWorkload.createTopics(a);
        var clients = new MovingClients(a, random.split());
        if (planned || unusedOffsets > 0) {
            clients.addOldConsumer();
        }
        clients.addProducers(a);
        clients.write();
        if (random.nextBoolean()) {
            clients.addProducers(b);
        }
        var first = new MirrorWorkload(a, random.split(), 0);
        if (faulty) {
            fault.createTopic(a);
        }
        first.run(random.nextInt(2_000), this::nowMs);
        sites.forEach(each -> each.faults.begin());
        resumeFaults();
        b.createMirror(a, settings);
        b.alter(MirrorAction.START, faulty ? MIRRORED + "|" + TopicFault.TOPIC : MIRRORED, false);
        first.run(1_000 + random.nextInt(6_000), this::nowMs);

        resumeFaults();
        if (planned) {
            switchOver(b, a, first, clients);
        } else if (faulty) {
            failOverBeside(fault, first, clients);
        } else {
            failOver(first, clients, true, () -> {});
        }
        MirrorChecker.noProducerIdCollides(b);

        resumeFaults();
        clients.addProducers(b);
        clients.write();
        MirrorWorkload.fillInput(b);
        var second = new MirrorWorkload(b, random.split(), 1);
        second.run(random.nextInt(2_000), this::nowMs);
        links.separate(false);
        if (random.nextBoolean()) {
            MirrorChecker.formerOwnerIsFenced(a);
        }
        clients.onFormerOwnerBecomingStandby();
        a.createMirror(b, settings);
        a.alter(MirrorAction.START, MIRRORED, !planned);
        second.run(1_000 + random.nextInt(3_000), this::nowMs);
        awaitFailback(a);
        clients.endExcuses();
        if (MirrorChecker.discardedIsQuarantined(a, sites.getFirst().losesDisks) > 0) {
            outcomes.add(Outcome.FAILBACK_REWOUND);
        }

        resumeFaults();
        switchOver(a, b, second, clients);
        MirrorChecker.noProducerIdCollides(a);
        clients.addProducers(a);
        clients.write();
        a.run(1_500);
        clients.check(a, planned);
    }

    private long nowMs() {
        return world.scheduler().nowNanos() / MS;
    }

    private void switchOver(MirrorSite to, MirrorSite from, MirrorWorkload workload, MovingClients clients) {
        boolean underLoad = random.nextBoolean();
        if (underLoad) {
            outcomes.add(Outcome.SWITCH_UNDER_LOAD);
            workload.expectFence();
        } else {
            workload.end();
            clients.pause();
        }
        if (underLoad && random.nextInt(3) == 0) {
            cancelSwitch(to);
        }
        boolean early = random.nextInt(3) == 0;
        // A consumer that moves early, or is late with the last move, has offsets of its own there.
        boolean acceptsGroups = early || clients.mayHaveUsedStandby();
        outcomes.add(acceptsGroups ? Outcome.SWITCH_ACCEPTING_GROUPS : Outcome.SWITCH_ACCEPTING_NOTHING);
        to.stop(
                ALL,
                options -> options.moveClients(underLoad)
                        .accept(acceptsGroups ? List.of(LeftBehind.GROUPS.name()) : List.of()));
        if (early) {
            clients.moveTo(to, true);
        }
        to.awaitState(ALL, MirrorState.STOPPED);
        clients.moveTo(to, early);
        clients.moveOldConsumer();
        clients.windDown();
        workload.kill();
        MirrorChecker.leaderEpochsRose(from, to);
        outcomes.add(Outcome.PLANNED_SWITCH);
        MirrorChecker.stoppedCopyMatches(to, from, true);
        MirrorChecker.transactionsAreWhole(to, from, workload, true);
        MirrorChecker.acknowledgedIsKept(to, workload);
        MirrorChecker.offsetsMatch(to, from, true);
    }

    /** The switch may also finish first. */
    private void cancelSwitch(MirrorSite to) {
        outcomes.add(Outcome.SWITCH_CANCELLED);
        to.stop(ALL, options -> options.moveClients(true));
        to.run(random.nextInt(600));
        to.alter(MirrorAction.RESUME, ALL, false);
        to.run(random.nextInt(1_000));
    }

    /** The other faults pause, so that the scratch topic is the only reason for which a cut could be late. */
    private void failOverBeside(TopicFault fault, MirrorWorkload workload, MovingClients clients) {
        suspendFaults();
        boolean shares = fault != TopicFault.CREATED_AGAIN && random.nextBoolean();
        if (fault != TopicFault.CREATED_AGAIN) {
            workload.addScratchApplication(shares);
        }
        a.awaitInSync();
        b.awaitInSync();
        ClusterImage settled = a.image();
        workload.run(SETTLING_MS + 2_000, this::nowMs);
        Runnable repair = fault.inject(a, b);
        workload.run(2_000, this::nowMs);
        Set<RecordId> due = workload.committedSoFar();
        workload.run(2 * SETTLING_MS, this::nowMs);
        boolean held = MirrorChecker.isHeldForLackOfHistory(b, a, settled);
        boolean whole = failOver(workload, clients, false, repair);
        outcomes.add(Outcome.FAILOVER_BESIDE_A_FAULT);
        if (!shares && !held) {
            MirrorChecker.healthyTopicsKept(b, due);
        } else if (shares && whole) {
            MirrorChecker.scratchTransactionsAreWhole(b, Objects.requireNonNull(workload.scratch));
        }
    }

    /**
     * In half of the runs the source is still reachable. Either way its applications go on for a while. Returns whether the
     * report says that transactions are whole.
     */
    private boolean failOver(MirrorWorkload workload, MovingClients clients, boolean mayKeepAll, Runnable afterwards) {
        links.separate(random.nextBoolean());
        if (random.nextBoolean()) {
            clients.moveTo(b, true);
        }
        workload.run(random.nextInt(500), this::nowMs);
        Map<SimPartition, Long> standby = MirrorWorkload.readOnStandby(b);
        workload.expectFence();
        boolean keepsAll = mayKeepAll && random.nextInt(6) == 0;
        boolean redirects = random.nextBoolean();
        b.stop(
                ALL,
                options -> options.force(true)
                        .keepAllRecords(keepsAll)
                        .moveClients(redirects)
                        .skipOffsets(unusedOffsets));
        clients.moveTo(b, true);
        afterwards.run();
        a.run(random.nextInt(1_000));
        workload.kill();
        b.awaitState(ALL, MirrorState.STOPPED);
        clients.moveOldConsumer();
        clients.windDown();
        clients.excuse(
                a,
                b.describe(MovingClients.PARTITION.topic())
                        .partitions()
                        .getFirst()
                        .offset());
        MirrorChecker.leaderEpochsRose(a, b);
        boolean whole = b.describe().topics().stream()
                .filter(topic -> List.of(MirrorWorkload.INPUT, MirrorWorkload.TRANSACTIONAL)
                        .contains(topic.name()))
                .allMatch(topic -> topic.endedAtCut()
                        && topic.partitions().stream()
                                .noneMatch(partition ->
                                        Objects.requireNonNull(partition.end()).beyondCut()));
        outcomes.add(whole ? Outcome.FAILOVER_AT_CUT : Outcome.FAILOVER_WITHOUT_CUT);
        if (MirrorChecker.discardedIsQuarantined(b, sites.getLast().losesDisks) > 0) {
            outcomes.add(Outcome.FAILOVER_REWOUND);
        }
        MirrorChecker.stoppedCopyMatches(b, a, false);
        MirrorChecker.transactionsAreWhole(b, a, workload, whole);
        MirrorChecker.offsetsMatch(b, a, false);
        MirrorChecker.standbyGroupSkipsNothing(b, standby);
        return whole;
    }

    private void awaitFailback(MirrorSite site) {
        site.await(() -> site.image().mirrors().topics().values().stream()
                        .flatMap(topic -> topic.partitions().values().stream())
                        .anyMatch(
                                state -> state.hasRejoin() || state.getFailure().getCopyAgain())
                ? "a failback is undecided: " + site.describe()
                : "");
        site.await(() -> site.describe().topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> partition.discardedTo() > 0 && partition.offset() < 0)
                ? "a leader has not rewound: " + site.describe()
                : "");
        if (site.image().mirrors().topics().values().stream()
                .anyMatch(topic -> topic.record().getCopiedAgain())) {
            outcomes.add(Outcome.FAILBACK_COPIED_AGAIN);
        }
    }
}
