package io.odradek.it.chaos;

import io.odradek.it.chaos.environment.CannotRunException;
import io.odradek.it.chaos.environment.ChaosEnvironment;
import io.odradek.it.chaos.environment.ChaosNode;
import io.odradek.it.chaos.environment.DockerEnvironment;
import io.odradek.it.chaos.environment.ProcessEnvironment;
import io.odradek.it.chaos.fault.FaultKind;
import io.odradek.it.chaos.fault.FaultPlan;
import io.odradek.it.chaos.fault.HealthPoller;
import io.odradek.it.chaos.fault.Nemesis;
import io.odradek.it.chaos.leaders.LeaderHistoryCheck;
import io.odradek.it.chaos.leaders.LeaderObserver;
import io.odradek.it.chaos.workload.MixedSizeProducers;
import io.odradek.it.chaos.workload.Workload;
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

/** One chaos run: starts a cluster and its clients, injects faults, and checks the recorded history. */
final class ChaosRun {
    static final Path HOME = Path.of("integration-tests/target/chaos").toAbsolutePath();
    static final int NODES = 3;

    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

    /** The fault-free time before the first fault and after the last. */
    private static final long QUIET_PERIOD_S = 3;

    /** An upper bound: more rounds than any run has time for. */
    private static final int ROUNDS_PER_MINUTE = 60;

    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(90);

    /** How long clients may take to finish: in a healthy cluster, and in one that did not recover. */
    private static final Duration FINISH_TIMEOUT = Duration.ofMinutes(8);

    private static final Duration UNHEALTHY_FINISH_TIMEOUT = Duration.ofMinutes(1);

    /**
     * A disk with less free space counts as full. It is above zero because a node that fails on a full disk may free
     * some space.
     */
    private static final long FULL_BYTES = 200_000_000;

    /** Starts the cluster under test, with its files in {@code directory}. */
    interface EnvironmentFactory {
        ChaosEnvironment open(ChaosOptions options, Path directory);
    }

    private final ChaosOptions options;
    private final Path directory;
    private final EnvironmentFactory environmentFactory;

    ChaosRun(ChaosOptions options) {
        this(options, HOME, ChaosRun::createEnvironment);
    }

    ChaosRun(ChaosOptions options, Path home, EnvironmentFactory environmentFactory) {
        this.options = options;
        this.directory = home.resolve(String.valueOf(options.seed));
        this.environmentFactory = environmentFactory;
    }

    ChaosResult run() throws IOException, InterruptedException, ExecutionException {
        log("seed " + options.seed);
        System.setProperty("it.work", directory.toString());
        Path report = directory.resolve("report.md");
        ChaosResult result;
        long openStartNanos = System.nanoTime();
        try (ChaosEnvironment environment = environmentFactory.open(options, directory)) {
            long startNanos = System.nanoTime() - openStartNanos;
            log(environment.description());
            environment.limitations().forEach(l -> log("*** WITHOUT: " + l + " ***"));
            Files.createDirectories(directory);
            result = chaos(environment, startNanos);
            if (!result.passed()) {
                environment.preserve();
            }
        }
        System.out.print("\n" + ChaosReport.summary(result));
        if (!result.crashes().isEmpty()) {
            result.logs().forEach(log -> NodeLog.errors(Path.of(log)).forEach(System.out::println));
        }
        try {
            Files.writeString(report, ChaosReport.of(result));
            System.out.println("report: " + report);
        } catch (IOException e) {
            System.out.println("failed to write the report: " + e.getMessage());
        }
        System.out.println("again: " + command());
        return result;
    }

    private static ChaosEnvironment createEnvironment(ChaosOptions options, Path directory) {
        return options.docker
                ? new DockerEnvironment(NODES, options.image, options.config, directory)
                : new ProcessEnvironment(
                        spec(options),
                        new Distribution(options.dist),
                        directory.resolve("disks"),
                        !options.keepUnsynced);
    }

    private static ClusterSpec spec(ChaosOptions options) {
        // Two event loops, so that work crosses threads even on a small machine, where the default is one.
        ClusterSpec spec =
                (options.racks ? inRacks() : ClusterSpec.combined("cluster", NODES)).with("num.network.threads", "2");
        // A small request memory budget, which the producers' in-flight data exceeds during a fault.
        spec = spec.with("queued.max.request.bytes", "4000000");
        // The product's default instead of the tests' 5 minutes: few nodes run that long here, and their disks are
        // small.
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

    private static ClusterSpec inRacks() {
        return ClusterSpec.separate("cluster", 2 * NODES, NODES)
                .with("broker.rack", "{rack}")
                .with("min.insync.racks", "2")
                .with("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");
    }

    private ChaosResult chaos(ChaosEnvironment environment, long startNanos)
            throws IOException, ExecutionException, InterruptedException {
        Set<FaultKind> kinds = FaultKind.possible(options.kinds(), environment.capabilities());
        if (kinds.isEmpty()) {
            throw new CannotRunException("None of the faults " + options.faults
                    + " can be injected here; network and disk faults need root, and rack faults also --racks.");
        }
        long start = System.nanoTime();
        var unfinished = new ArrayList<String>();
        try (Workload workload = Workload.start(environment, options.seed);
                var poller = new HealthPoller(environment, List.of(Workload.TOPIC));
                var leaders = new LeaderObserver(environment.client(Map.of()), Workload.TOPIC);
                var nemesis = new Nemesis(environment, poller, Workload.partitions(), ChaosRun::log)) {
            if (!poller.awaitHealthy(RECOVERY_TIMEOUT)) {
                unfinished.add("the cluster was not healthy at the start");
            }
            TimeUnit.SECONDS.sleep(QUIET_PERIOD_S);
            long begin = System.nanoTime();
            int rounds = (int) Math.ceil(options.minutes * ROUNDS_PER_MINUTE);
            boolean healed = nemesis.run(
                    options.liveness
                            ? FaultPlan.longRunning(options.seed, kinds, rounds, LivenessChecker.HOLD_MS)
                            : FaultPlan.draw(options.seed, kinds, rounds),
                    Duration.ofMillis((long) (options.minutes * 60_000)),
                    RECOVERY_TIMEOUT);
            TimeUnit.SECONDS.sleep(QUIET_PERIOD_S);
            unfinished.addAll(new AckGaps(workload.mixedSizes(), MixedSizeProducers.TOPIC)
                    .stalls(nemesis.faults(), startNanos, begin, System.nanoTime()));
            log("all faults are repaired");
            boolean healthy = healed && nemesis.awaitHealthy(RECOVERY_TIMEOUT);
            if (!healthy) {
                unfinished.add("not every replica in sync within %d s of the last fault: %s"
                        .formatted(RECOVERY_TIMEOUT.toSeconds(), poller.problems()));
            }
            long free = Files.getFileStore(directory).getUsableSpace();
            if (!healthy && free < FULL_BYTES) {
                unfinished.add("the disk of %s is full: %d MB are free".formatted(directory, free / 1_000_000));
            }
            workload.finish(healthy ? FINISH_TIMEOUT : UNHEALTHY_FINISH_TIMEOUT);
            nemesis.recordCrashedNodes();
            unfinished.addAll(workload.recorder().failures());
            log("checking the history");
            History history = workload.recorder().history();
            if (options.liveness) {
                unfinished.addAll(
                        LivenessChecker.violations(nemesis.faults(), new AckGaps(history.writers(), Workload.TOPIC)));
            }
            return new ChaosResult(
                    options.seed,
                    command(),
                    environment.description(),
                    environment.limitations(),
                    environment.nodes().stream().map(ChaosNode::log).toList(),
                    start,
                    System.nanoTime(),
                    nemesis.faults(),
                    nemesis.crashes(),
                    nemesis.diskFullCrashes(),
                    environment.nodes().stream()
                            .flatMap(m -> BlockedLoops.in(Path.of(m.log())).stream())
                            .toList(),
                    history,
                    workload.topicsCreated(),
                    HistoryChecker.check(history),
                    healthy
                            ? checkLeaders(environment, leaders, nemesis, poller)
                            : LeaderHistoryCheck.Verdict.NOT_CHECKED,
                    unfinished,
                    poller);
        }
    }

    private LeaderHistoryCheck.Verdict checkLeaders(
            ChaosEnvironment environment, LeaderObserver leaders, Nemesis nemesis, HealthPoller poller) {
        var dist = new Distribution(options.dist);
        if (!dist.isOdradek() || "false".equals(options.config.get("history.enable"))) {
            return LeaderHistoryCheck.Verdict.NOT_CHECKED;
        }
        String bootstrap = String.valueOf(environment.client(Map.of()).get("bootstrap.servers"));
        return LeaderHistoryCheck.run(
                new LeaderHistoryCheck.Target(
                        dist, bootstrap, Workload.TOPIC, environment.brokers().size()),
                leaders,
                nemesis.faults(),
                poller.views());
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
        if (options.racks) {
            command.append(" --racks");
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

    static void log(String what) {
        System.out.println(LocalTime.now(ZoneId.systemDefault()).format(CLOCK) + " " + what);
    }
}
