package io.odradek.sim;

import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.DescribeMirrorsResponse;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One run of two clusters under faults. Applications write to A, and B mirrors it. B takes over, in a planned switch or a
 * failover, and the applications write there. Then A fails back, and takes over again in a planned switch.
 */
final class MirrorSimulation {
    private static final long MS = 1_000_000;
    private static final String ALL = ".*";

    private final long seed;
    private final SplittableRandom random;
    private final FaultFreeWorld world;
    private final EventTrace trace;
    private final Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);

    /** What a run came across. */
    enum Outcome {
        PLANNED_SWITCH,
        FAILOVER_AT_CUT,
        FAILOVER_WITHOUT_CUT,
        FAILOVER_REWOUND,
        FAILBACK_REWOUND,
        FAILBACK_REFUSED,
        TIERED
    }

    MirrorSimulation(long seed, BugHooks bugs, boolean verbose) {
        this.seed = seed;
        this.random = new SplittableRandom(seed ^ 0x6a09e667f3bcc908L);
        this.world = new FaultFreeWorld(random, this::note, bugs);
        this.trace = new EventTrace(world.scheduler(), verbose);
    }

    private void note(String event) {
        trace.note(event);
    }

    /** @throws ClusterFailure if a property is violated */
    Set<Outcome> run() {
        try {
            world.streams().delay(50_000, List.of(1, 5, 20).get(random.nextInt(3)) * MS);
            run(site(0), site(1));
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
        }
    }

    private MirrorSite site(int number) {
        boolean tiered = random.nextInt(3) == 0;
        if (tiered) {
            outcomes.add(Outcome.TIERED);
        }
        return new MirrorSite(
                world,
                random.split(),
                number,
                !tiered
                        ? Map.of()
                        : Map.of(
                                "remote.log.storage.system.enable", "true",
                                "remote.log.storage.default.enable", "true",
                                "log.local.retention.ms", "300",
                                "log.remote.copy.max.age.ms", "1000",
                                "remote.log.object.bytes", "2000",
                                "remote.log.manager.task.interval.ms", "300"));
    }

    private void run(MirrorSite a, MirrorSite b) {
        a.awaitInSync();
        b.awaitInSync();
        var faults = new MirrorFaults(world, random.split(), a, b);
        int pauseMsMax = List.of(1_500, 4_000, 20_000).get(random.nextInt(3));
        Map<String, String> settings = Map.of("cuts.enable", Boolean.toString(random.nextInt(5) > 0));
        MirrorWorkload.createTopics(a);
        var first = new MirrorWorkload(a, random.split(), 0);
        first.run(random.nextInt(2_000), this::nowMs);
        faults.begin(pauseMsMax);
        b.createMirror(a, settings);
        b.alter(MirrorAction.START, ALL, false);
        first.run(1_000 + random.nextInt(6_000), this::nowMs);
        boolean planned = random.nextInt(4) == 0;
        if (planned) {
            switchOver(b, a, first);
        } else {
            failOver(b, a, first, faults);
        }
        MirrorChecker.noProducerIdCollides(b);
        var second = new MirrorWorkload(b, random.split(), 1);
        second.run(random.nextInt(2_000), this::nowMs);
        faults.separate(false);
        a.createMirror(b, settings);
        a.alter(MirrorAction.START, ALL, !planned);
        second.run(1_000 + random.nextInt(3_000), this::nowMs);
        copyRefusedTopicsAnew(a);
        if (MirrorChecker.discardedIsQuarantined(a) > 0) {
            outcomes.add(Outcome.FAILBACK_REWOUND);
        }
        switchOver(a, b, second);
        MirrorChecker.noProducerIdCollides(a);
        faults.end();
        MirrorChecker.replicasAgree(a);
        MirrorChecker.replicasAgree(b);
    }

    private long nowMs() {
        return world.scheduler().nowNanos() / MS;
    }

    private void switchOver(MirrorSite to, MirrorSite from, MirrorWorkload workload) {
        workload.end();
        to.alter(MirrorAction.STOP, ALL, false);
        to.awaitState(ALL, MirrorState.STOPPED);
        outcomes.add(Outcome.PLANNED_SWITCH);
        MirrorChecker.stoppedCopyMatches(to, from, true);
        MirrorChecker.transactionsAreWhole(to, from, workload, true);
        MirrorChecker.acknowledgedIsKept(to, workload);
        MirrorChecker.offsetsMatch(to, from, true);
    }

    /** In half of the runs the source is still reachable. Either way its applications go on for a while. */
    private void failOver(MirrorSite to, MirrorSite from, MirrorWorkload workload, MirrorFaults faults) {
        faults.separate(random.nextBoolean());
        workload.run(random.nextInt(500), this::nowMs);
        Map<SimPartition, Long> standby = MirrorWorkload.readOnStandby(to);
        to.alter(MirrorAction.STOP, ALL, true);
        workload.run(random.nextInt(1_000), this::nowMs);
        workload.end();
        to.awaitState(ALL, MirrorState.STOPPED);
        boolean whole = to.describe().topics().stream()
                .allMatch(topic -> topic.endedAtCut()
                        && topic.partitions().stream()
                                .noneMatch(partition ->
                                        Objects.requireNonNull(partition.end()).beyondCut()));
        outcomes.add(whole ? Outcome.FAILOVER_AT_CUT : Outcome.FAILOVER_WITHOUT_CUT);
        if (MirrorChecker.discardedIsQuarantined(to) > 0) {
            outcomes.add(Outcome.FAILOVER_REWOUND);
        }
        MirrorChecker.stoppedCopyMatches(to, from, false);
        MirrorChecker.transactionsAreWhole(to, from, workload, whole);
        MirrorChecker.offsetsMatch(to, from, false);
        MirrorChecker.standbyGroupSkipsNothing(to, standby);
    }

    /** Does what the message of a refused failback says. Any other failure is a bug. */
    private void copyRefusedTopicsAnew(MirrorSite site) {
        site.await(() -> site.image().mirrors().topics().values().stream()
                        .flatMap(topic -> topic.partitions().values().stream())
                        .anyMatch(state -> state.hasRejoin() && !state.hasFailure())
                ? "a failback is undecided: " + site.describe()
                : "");
        for (DescribeMirrorsResponse.DescribedTopic topic : site.describe().topics()) {
            if (topic.partitions().stream()
                    .anyMatch(partition -> partition.message().contains("differ from the source's, and are already"))) {
                outcomes.add(Outcome.FAILBACK_REFUSED);
                site.alter(MirrorAction.STOP, topic.name(), true);
                site.awaitState(topic.name(), MirrorState.STOPPED);
                var _ = site.deleteTopic(topic.name(), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
                site.alter(MirrorAction.START, topic.name(), false);
            }
        }
    }
}
