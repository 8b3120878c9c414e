package io.odradek.sim;

import io.odradek.raft.sim.SimulationMain;
import io.odradek.sim.node.BugHooks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code integration-tests/simulate}. */
@Command(
        name = "simulate",
        mixinStandardHelpOptions = true,
        description = "Simulates one cluster (or Raft alone) per seed, and exits with 0 only if no run violates"
                + " a checked property.",
        footer = "--no-build uses the compiled classes without rebuilding.")
public final class SimulateMain implements Callable<Integer> {
    @Option(names = "--raft", description = "Simulates Raft alone, which runs many more seeds per minute.")
    private boolean raft;

    @Option(names = "--cluster", description = "Simulates whole clusters; the default.")
    private boolean cluster;

    @Option(
            names = "--outages",
            description = "Measures produce latency in clusters with default configs that lose one node at a time.")
    private boolean outages;

    @Option(
            names = "--liveness",
            description = "Gives one of three nodes a permanent fault; the others must accept writes within 15 s.")
    private boolean liveness;

    @Option(
            names = "--zones",
            description = "Gives up to 12 brokers in racks a lasting fault of the control plane, an address or a rack.")
    private boolean zones;

    @Option(names = "--mirror", description = "Simulates two clusters through a mirror's failover and failback.")
    private boolean mirror;

    @Option(names = "--mixed", description = "Skips the seeds without the mixed workload, which are two in three.")
    private boolean mixed;

    @Option(
            names = "--tiered",
            description =
                    "Skips the seeds without tiered storage, which are two in three; --seeds does not count them.")
    private boolean tiered;

    @Option(names = "--seeds", description = "The number of seeds; default ${DEFAULT-VALUE}.")
    private long seeds = 300;

    @Option(names = "--from", description = "The first seed; by default a new one derived from the clock.")
    private long from = System.nanoTime() / 1_000_000 * 1_000_000;

    @Option(
            names = "--replay",
            paramLabel = "SEED",
            description = "Runs one seed and prints every step, then reruns it to check that it is deterministic.")
    private long replay = -1;

    @Option(
            names = "--without",
            split = ",",
            paramLabel = "N",
            description = "Numbers of the faults to skip in the replay.")
    private List<Integer> without = new ArrayList<>();

    @Option(
            names = "--minimise",
            description = "Skips as many faults of the replayed seed as possible while it still fails.")
    private boolean minimise;

    @Option(
            names = "--mutations",
            description = "Plants bugs, and prints which checker detects each after how many seeds.")
    private boolean mutations;

    @Option(names = "--coverage", description = "Runs mixed, tiered seeds until every two features have met.")
    private boolean coverage;

    @Option(names = "--keep-going", description = "Continues after the first failure.")
    private boolean keepGoing;

    @Option(names = "--threads", description = "The number of concurrent simulations; default one per processor.")
    private int threads = Runtime.getRuntime().availableProcessors();

    private SimulateMain() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new SimulateMain()).execute(args));
    }

    @Override
    public Integer call() throws InterruptedException {
        if (Stream.of(raft, cluster, outages, liveness, zones, mirror)
                        .filter(chosen -> chosen)
                        .count()
                > 1) {
            System.err.println(
                    "--raft, --cluster, --outages, --liveness, --zones and --mirror are mutually exclusive.");
            return CommandLine.ExitCode.USAGE;
        }
        if (raft) {
            return raft();
        }
        if (outages) {
            return outages();
        }
        if (liveness) {
            return lastingFault(seed -> new LivenessSimulation(seed, BugHooks.NONE).run());
        }
        if (zones) {
            return lastingFault(seed -> new ZoneSimulation(seed).run());
        }
        if (mirror) {
            return mirror();
        }
        if (coverage) {
            return CoverageSearch.run(from, seeds) ? 0 : 1;
        }
        if (mutations) {
            return new MutationTable(from, seeds).print() ? 0 : 1;
        }
        if (replay == -1) {
            SoakRunner soak = new SoakRunner(
                    from,
                    seeds,
                    keepGoing,
                    failure -> System.out.println(summarize(failure)),
                    run -> System.err.printf("%,d seeds so far%n", run));
            if (mixed) {
                soak.onlyMixed();
            }
            if (tiered) {
                soak.onlyTiered();
            }
            System.out.println(soak.run(threads).report());
            return soak.failed() ? 1 : 0;
        }
        return minimise ? minimiseReplay() : replayTwice();
    }

    private int outages() throws InterruptedException {
        if (replay != -1) {
            System.out.println(new OutageSimulation(replay, true).run() + " ms");
            return 0;
        }
        OutageReport found = OutageReport.run(from, seeds, threads);
        System.out.println(found);
        return found.failures().isEmpty() ? 0 : 1;
    }

    private int lastingFault(LongUnaryOperator simulation) throws InterruptedException {
        if (replay != -1) {
            System.out.println(simulation.applyAsLong(replay) + " ms");
            return 0;
        }
        OutageReport found = OutageReport.run(from, seeds, threads, simulation);
        System.out.println(found);
        return found.failures().isEmpty() ? 0 : 1;
    }

    private int mirror() throws InterruptedException {
        Map<MirrorSimulation.Outcome, Integer> outcomes = new ConcurrentHashMap<>();
        OutageReport found = OutageReport.run(replay == -1 ? from : replay, replay == -1 ? seeds : 1, threads, seed -> {
            try {
                new MirrorSimulation(seed, BugHooks.NONE, replay != -1)
                        .run()
                        .forEach(outcome -> outcomes.merge(outcome, 1, Integer::sum));
                return 0;
            } catch (ClusterFailure failure) {
                System.out.println(summarize(failure));
                throw failure;
            }
        });

        if (replay != -1) {
            found.failures()
                    .forEach(failure ->
                            Objects.requireNonNull(failure.getCause()).printStackTrace(System.out));
        }
        System.out.printf(
                "%d seeds passed and %d failed: %s%n",
                found.waitsMs().size(), found.failures().size(), new TreeMap<>(outcomes));
        return found.failures().isEmpty() ? 0 : 1;
    }

    private String summarize(ClusterFailure failure) {
        String message = String.valueOf(failure.getMessage());
        return keepGoing ? message.lines().findFirst().orElse("") : message;
    }

    private int raft() {
        List<String> args = new ArrayList<>();
        if (replay != -1) {
            args.addAll(List.of("--replay", String.valueOf(replay)));
        } else {
            args.addAll(List.of("--seeds", String.valueOf(seeds), "--from", String.valueOf(from)));
        }
        if (keepGoing) {
            args.add("--keep-going");
        }
        SimulationMain.main(args.toArray(String[]::new));
        return 0;
    }

    private int replayTwice() {
        try {
            Simulation verbose = new Simulation(replay, new HashSet<>(without), true);
            System.out.println(verbose.plan());
            Simulation.Result first = verbose.run();
            Simulation.Result second = new Simulation(replay, new HashSet<>(without), false).run();
            System.out.println(first);
            boolean same = first.traceHash() == second.traceHash();
            System.out.printf("Seed %d gave %s.%n", replay, same ? "the same run twice" : "two different runs");
            return same ? 0 : 1;
        } catch (ClusterFailure failure) {
            failure.printStackTrace(System.out);
            return 1;
        }
    }

    private int minimiseReplay() {
        Optional<Minimiser.Smallest> smallest = new Minimiser(replay).minimise();
        if (smallest.isEmpty()) {
            System.out.println("Seed " + replay + " does not fail.");
            return 0;
        }
        System.out.printf(
                "%s%n%d faults are left after %d runs: integration-tests/simulate --replay %d --without %s%n",
                smallest.get().failure().getMessage(),
                smallest.get().faults(),
                smallest.get().runs(),
                replay,
                Minimiser.list(smallest.get().skipped()));
        return 1;
    }
}
