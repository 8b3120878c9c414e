package io.odradek.it.chaos;

import io.odradek.it.chaos.fault.Kind;
import io.odradek.it.chaos.fault.Nemesis;
import io.odradek.it.chaos.fault.Plan;
import io.odradek.it.chaos.fault.Watcher;
import io.odradek.it.chaos.ground.CannotRunException;
import io.odradek.it.chaos.ground.DockerGround;
import io.odradek.it.chaos.ground.Ground;
import io.odradek.it.chaos.ground.Machine;
import io.odradek.it.chaos.ground.ProcessGround;
import io.odradek.it.chaos.work.MixedSizes;
import io.odradek.it.chaos.work.Workload;
import io.odradek.it.cluster.BlockedLoops;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeLog;
import io.odradek.it.history.History;
import io.odradek.it.history.HistoryChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** A cluster, its clients, what breaks it, and the verdict. */
final class ChaosRun {
    static final Path HOME = Path.of("integration-tests/target/chaos").toAbsolutePath();
    static final int NODES = 3;

    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

    /** Before the first fault and after the last. */
    private static final long CALM_S = 3;

    /** More than any run has time for. */
    private static final int ROUNDS_PER_MINUTE = 60;

    private static final Duration WHOLE = Duration.ofSeconds(90);

    /** For the clients to end, once the cluster is whole; and if it does not get whole. */
    private static final Duration END = Duration.ofMinutes(8);

    private static final Duration BROKEN_END = Duration.ofMinutes(1);

    /** With less than this a disk counts as full: a node that fails on it may give some back. */
    private static final long FULL_BYTES = 200_000_000;

    /** Starts what is to be broken; keeps its files in {@code folder}. */
    interface Grounds {
        Ground open(Options options, Path folder);
    }

    private final Options options;
    private final Path folder;
    private final Grounds grounds;

    ChaosRun(Options options) {
        this(options, HOME, ChaosRun::ground);
    }

    ChaosRun(Options options, Path home, Grounds grounds) {
        this.options = options;
        this.folder = home.resolve(String.valueOf(options.seed));
        this.grounds = grounds;
    }

    Outcome run() throws IOException, InterruptedException, ExecutionException {
        say("seed " + options.seed);
        System.setProperty("it.work", folder.toString());
        Path report = folder.resolve("report.md");
        Outcome outcome;
        long opening = System.nanoTime();
        try (Ground ground = grounds.open(options, folder)) {
            long startNanos = System.nanoTime() - opening;
            say(ground.description());
            ground.lacking().forEach(l -> say("*** WITHOUT: " + l + " ***"));
            Files.createDirectories(folder);
            outcome = chaos(ground, startNanos);
            if (!outcome.good()) {
                ground.preserve();
            }
        }
        System.out.print("\n" + Report.summary(outcome));
        if (!outcome.deaths().isEmpty()) {
            outcome.logs().forEach(log -> NodeLog.errors(Path.of(log)).forEach(System.out::println));
        }
        try {
            Files.writeString(report, Report.of(outcome));
            System.out.println("report: " + report);
        } catch (IOException e) {
            System.out.println("no report: " + e.getMessage());
        }
        System.out.println("again: " + command());
        return outcome;
    }

    private static Ground ground(Options options, Path folder) {
        return options.docker
                ? new DockerGround(NODES, options.image, options.config, folder)
                : new ProcessGround(
                        spec(options), new Distribution(options.dist), folder.resolve("disks"), !options.keepUnsynced);
    }

    private static ClusterSpec spec(Options options) {
        // Two: work is to change threads where a small machine's default is one.
        ClusterSpec spec = ClusterSpec.combined("cluster", NODES).with("num.network.threads", "2");
        // Little memory: what producers have under way in a fault is more than it holds.
        spec = spec.with("queued.max.request.bytes", "4000000");
        // The nodes' own default, not that of tests: few nodes live for five minutes here, and their disks are small.
        spec = spec.with("log.initial.task.delay.ms", "30000");
        if (new Distribution(options.dist).isOdradek()) {
            String heap = System.getenv().getOrDefault("KAFKA_HEAP_OPTS", "-Xms32m -Xmx128m");
            spec = spec.withEnvironment("KAFKA_HEAP_OPTS", heap);
        }
        for (Map.Entry<String, String> line : options.config.entrySet()) {
            spec = spec.with(line.getKey(), line.getValue());
        }
        return spec;
    }

    private Outcome chaos(Ground ground, long startNanos) throws IOException, ExecutionException, InterruptedException {
        Set<Kind> kinds = Kind.possible(options.kinds(), ground.means());
        if (kinds.isEmpty()) {
            throw new CannotRunException(
                    "None of the faults " + options.faults + " can be done here; links and disks need root.");
        }
        long start = System.nanoTime();
        var unfinished = new ArrayList<String>();
        try (Workload workload = Workload.start(ground, options.seed);
                var watcher = new Watcher(ground, List.of(Workload.TOPIC));
                var nemesis = new Nemesis(ground, watcher, Workload.partitions(), ChaosRun::say)) {
            if (!watcher.awaitWhole(WHOLE)) {
                unfinished.add("the cluster was not whole at the beginning");
            }
            TimeUnit.SECONDS.sleep(CALM_S);
            long begin = System.nanoTime();
            int rounds = (int) Math.ceil(options.minutes * ROUNDS_PER_MINUTE);
            boolean healed = nemesis.run(
                    options.liveness
                            ? Plan.lasting(options.seed, kinds, rounds, Liveness.HOLD_MS)
                            : Plan.draw(options.seed, kinds, rounds),
                    Duration.ofMillis((long) (options.minutes * 60_000)),
                    WHOLE);
            TimeUnit.SECONDS.sleep(CALM_S);
            unfinished.addAll(new Silences(workload.mixedSizes(), MixedSizes.TOPIC)
                    .standStills(nemesis.faults(), startNanos, begin, System.nanoTime()));
            say("all is mended");
            boolean whole = healed && watcher.awaitWhole(WHOLE);
            if (!whole) {
                unfinished.add("not every replica in sync within %d s of the last fault: %s"
                        .formatted(WHOLE.toSeconds(), watcher.lacks()));
            }
            long free = Files.getFileStore(folder).getUsableSpace();
            if (!whole && free < FULL_BYTES) {
                unfinished.add("the disk of %s is full: %d MB are free".formatted(folder, free / 1_000_000));
            }
            workload.finish(whole ? END : BROKEN_END);
            nemesis.countTheDead();
            unfinished.addAll(workload.recorder().troubles());
            say("checking the history");
            History history = workload.recorder().history();
            if (options.liveness) {
                unfinished.addAll(
                        Liveness.violations(nemesis.faults(), new Silences(history.writers(), Workload.TOPIC)));
            }
            return new Outcome(
                    options.seed,
                    command(),
                    ground.description(),
                    ground.lacking(),
                    ground.machines().stream().map(Machine::log).toList(),
                    start,
                    System.nanoTime(),
                    nemesis.faults(),
                    nemesis.deaths(),
                    nemesis.deathsOfFullDisks(),
                    ground.machines().stream()
                            .flatMap(m -> BlockedLoops.in(Path.of(m.log())).stream())
                            .toList(),
                    history,
                    workload.topicsCreated(),
                    HistoryChecker.check(history),
                    unfinished,
                    watcher);
        }
    }

    private String command() {
        String minutes = options.minutes == Math.rint(options.minutes)
                ? String.valueOf((long) options.minutes)
                : String.valueOf(options.minutes);
        var command = new StringBuilder("integration-tests/chaos --seed " + options.seed);
        command.append(" --minutes ").append(minutes);
        options.faults.forEach(kind -> command.append(" --fault ").append(kind));
        if (options.docker) {
            command.append(" --docker --image ").append(options.image);
        }
        if (options.liveness) {
            command.append(" --liveness");
        }
        if (options.keepUnsynced) {
            command.append(" --keep-unsynced");
        }
        options.config.forEach((k, v) -> command.append(" --config ").append(k + "=" + v));
        return command.toString();
    }

    static void say(String what) {
        System.out.println(LocalTime.now(ZoneId.systemDefault()).format(CLOCK) + " " + what);
    }
}
