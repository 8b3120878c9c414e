package io.odradek.benchmarks;

import static io.odradek.benchmarks.Contender.APACHE;
import static io.odradek.benchmarks.Contender.APACHE_FSYNC;
import static io.odradek.benchmarks.Contender.SYNC;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides which workloads run, for which contenders and how often. */
final class Plan {
    private static final Map<Workload, Set<Contender>> QUICK = Map.of(
            Workload.THROUGHPUT, Set.of(APACHE, APACHE_FSYNC, SYNC),
            Workload.TINY, Set.of(APACHE, APACHE_FSYNC, SYNC),
            Workload.LATENCY, Set.of(APACHE, APACHE_FSYNC, SYNC),
            Workload.FANOUT, Set.of(APACHE, APACHE_FSYNC, SYNC),
            Workload.OUTAGE, Set.of(APACHE, SYNC),
            Workload.RECOVERY, Set.of(APACHE, SYNC));

    private static final Map<Workload, Set<Contender>> TARGETS = Map.of(
            Workload.PRODUCERS, Set.of(APACHE_FSYNC, SYNC),
            Workload.LOOPS, Set.of(SYNC),
            Workload.ZONES, Set.of(SYNC),
            Workload.REGIONS, Set.of(APACHE, SYNC),
            Workload.RECOVERY, Set.of(SYNC),
            Workload.WAITING, Set.of(SYNC),
            Workload.LARGE, Set.of(SYNC));

    private static final Duration LAST_STEADY_ROUND = Duration.ofMinutes(12);
    private static final Duration LAST_OUTAGE_ROUND = Duration.ofSeconds(930);

    private final ComparisonOptions options;

    /** Enum order, not command-line order, because the first contender is the baseline. */
    private final Map<Workload, Set<Contender>> selected = new EnumMap<>(Workload.class);

    Plan(ComparisonOptions options) {
        this.options = options;
        for (Workload workload : options.only) {
            for (Contender contender : options.contenders) {
                if (workload.appliesTo(contender) && isInSelection(workload, contender)) {
                    selected.computeIfAbsent(workload, _ -> EnumSet.noneOf(Contender.class))
                            .add(contender);
                }
            }
        }
    }

    private boolean isInSelection(Workload workload, Contender contender) {
        return !options.isBrief()
                || (options.quick && QUICK.getOrDefault(workload, Set.of()).contains(contender))
                || (options.targets && TARGETS.getOrDefault(workload, Set.of()).contains(contender));
    }

    /** Returns the workloads in execution order. The workloads of one stage share their warm clusters. */
    List<List<Workload>> stages() {
        var stages = new ArrayList<List<Workload>>();
        var steady = new ArrayList<Workload>();
        for (Workload workload : selected.keySet()) {
            if (!(workload.benchmark(options) instanceof SteadyBenchmark)) {
                stages.add(List.of(workload));
                continue;
            }
            if (steady.isEmpty()) {
                stages.add(steady);
            }
            steady.add(workload);
        }
        return stages;
    }

    List<SteadyBenchmark> steadyBenchmarks(Contender contender) {
        return selected.keySet().stream()
                .filter(workload -> contenders(workload).contains(contender))
                .map(workload -> workload.benchmark(options))
                .filter(SteadyBenchmark.class::isInstance)
                .map(SteadyBenchmark.class::cast)
                .toList();
    }

    Set<Contender> contenders(Workload workload) {
        return selected.getOrDefault(workload, Set.of());
    }

    List<Contender> contenders() {
        return selected.values().stream()
                .flatMap(Set::stream)
                .distinct()
                .sorted()
                .toList();
    }

    /** Keeps {@code --quick} within 20 minutes on a slow machine, by leaving time for the stages that follow. */
    boolean isTooLateForAnotherRound(List<Workload> stage, Duration elapsed) {
        Duration latest = stage.contains(Workload.OUTAGE) ? LAST_OUTAGE_ROUND : LAST_STEADY_ROUND;
        return options.quick && !options.targets && !options.isGiven("--rounds") && elapsed.compareTo(latest) > 0;
    }

    int rounds(List<Workload> stage) {
        return switch (stage.getFirst()) {
            // It repeats its measurements itself, on one cluster.
            case LARGE, STANDBY -> 1;
            case ZONES, REGIONS, RECOVERY, WAITING ->
                options.isBrief() && !options.isGiven("--rounds") ? 1 : options.rounds;
            default -> options.rounds;
        };
    }
}
