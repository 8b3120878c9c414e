package io.odradek.benchmarks;

import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.FirstWrites;
import io.odradek.benchmarks.load.GroupMemberFleet;
import io.odradek.benchmarks.load.IdlePartitions;
import io.odradek.benchmarks.load.ProcessStats;
import io.odradek.benchmarks.load.SyncProducers;
import io.odradek.benchmarks.load.WaitingConsumers;
import io.odradek.benchmarks.report.ScalingCurves;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.sim.FaultFreeCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.GroupType;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code benchmarks/scale} command. Must be started in the repository root. */
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures and plots Odradek's resource use as the number of partitions, connections,"
                + " consumers, groups or brokers grows.",
        footer = "--no-build uses the existing distribution without rebuilding it.")
final class Scale implements Callable<Integer> {
    private static final String PROBE = "probe";
    private static final String EMPTY = "empty";

    private static final int CONSUMERS_PER_GROUP = 5;
    private static final int PARTITIONS_PER_BROKER = 20;
    private static final long SIMULATED_SECOND = 1_000_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** The quantity that is scaled up. */
    enum Dimension {
        PARTITIONS,
        CONNECTIONS,
        CONSUMERS,
        GROUPS,
        BROKERS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "WHAT",
            description = "Dimensions to scale: ${COMPLETION-CANDIDATES}; by default all, one after another.")
    private Set<Dimension> only = EnumSet.allOf(Dimension.class);

    @Option(
            names = "--contender",
            paramLabel = "SERVER",
            description = "Server to measure: ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    private Contender contender = Contender.SYNC;

    @Option(
            names = "--partitions",
            split = ",",
            paramLabel = "N",
            description = "Partition counts, with replication factor 3 on three nodes; default ${DEFAULT-VALUE}.")
    private List<Integer> partitions = List.of(1, 1_000, 10_000, 30_000);

    @Option(
            names = "--connections",
            split = ",",
            paramLabel = "N",
            description = "Numbers of long-polling consumer connections to three nodes; default ${DEFAULT-VALUE}.")
    private List<Integer> connections = List.of(1, 100, 1_000, 10_000);

    @Option(
            names = "--consumers",
            split = ",",
            paramLabel = "N",
            description = "Numbers of consumers in one group; default ${DEFAULT-VALUE}.")
    private List<Integer> consumers = List.of(50, 500, 5_000);

    @Option(
            names = "--groups",
            split = ",",
            paramLabel = "N",
            description = "Numbers of groups with five consumers each; default ${DEFAULT-VALUE}.")
    private List<Integer> groups = List.of(10, 100, 1_000);

    @Option(
            names = "--brokers",
            split = ",",
            paramLabel = "N",
            description = "Numbers of brokers, all simulated in this process; default ${DEFAULT-VALUE}.")
    private List<Integer> brokers = List.of(3, 10, 30, 100);

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Duration of each measurement, in seconds; default ${DEFAULT-VALUE}.")
    private int seconds = 20;

    @Option(
            names = "--settling-seconds",
            paramLabel = "N",
            description = "Seconds to let the nodes settle before a measurement; default ${DEFAULT-VALUE}.")
    private long settlingSeconds = IdlePartitions.SETTLING.toSeconds();

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "Output directory for the tables and charts; default ${DEFAULT-VALUE}.")
    private Path out = Path.of("benchmarks/target/scale");

    public static void main(String[] args) {
        System.exit(new CommandLine(new Scale())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    public Integer call() throws Exception {
        Files.createDirectories(out);
        var text = new StringBuilder("Measured commit %s: %s.%n%n".formatted(Provenance.commit(), contender.title()));
        Provenance.caveats().forEach(caveat -> text.append("Note: %s.%n%n".formatted(caveat)));
        for (Dimension dimension : EnumSet.copyOf(only)) {
            ScalingCurves curves = switch (dimension) {
                case PARTITIONS -> partitions();
                case CONNECTIONS -> connections();
                case CONSUMERS -> consumers();
                case GROUPS -> groups();
                case BROKERS -> brokers();
            };
            curves.draw(out.resolve(dimension + ".png"));
            text.append("## %s%n%n%s%n![](%s.png)%n%n".formatted(curves.title(), curves.table(), dimension));
        }
        Files.writeString(out.resolve("README.md"), text);
        System.out.print(text);
        return CommandLine.ExitCode.OK;
    }

    private ScalingCurves partitions() throws IOException, InterruptedException, ExecutionException {
        var curves = new ScalingCurves("Three nodes with idle partitions", "partitions");
        try (var cluster = contender.start(3)) {
            cluster.createTopic(PROBE, 1, 3, Map.of());
            int before = 0;
            for (int count : partitions) {
                IdlePartitions.grow(cluster, before, count);
                before = count;
                measure(curves, count, cluster);
                timeOperations(curves, count, cluster);
            }
        }
        return curves;
    }

    private static void timeOperations(ScalingCurves curves, int count, ProcessCluster cluster)
            throws InterruptedException, ExecutionException {
        var timings = new OperationTimings(cluster);
        curves.add(count, "creating a topic", Unit.MS, timings.createTopicMs("created-" + count));
        NodeProcess victim = cluster.activeController();
        curves.add(
                count,
                "kill -9 of the active controller: longest unavailability",
                Unit.MS,
                timings.failOverMs(victim, "watched-" + count));
        OperationTimings.Restart restart = timings.restart(victim);
        curves.add(count, "its restart: first response", Unit.SECONDS, restart.firstResponseSeconds());
        curves.add(count, "all in sync", Unit.SECONDS, restart.inSyncSeconds());
    }

    private ScalingCurves connections() throws IOException, InterruptedException, ExecutionException {
        var curves = new ScalingCurves("Three nodes with idle consumers, each fetching twice a second", "connections");
        try (var cluster = contender.start(3)) {
            cluster.createTopic(PROBE, 1, 3, Map.of());
            cluster.createTopic(EMPTY, 30, 3, Map.of());
            for (int count : connections) {
                try (var _ = new WaitingConsumers(cluster, EMPTY, count)) {
                    measure(curves, count, cluster);
                }
            }
        }
        return curves;
    }

    private ScalingCurves consumers() throws IOException, InterruptedException, ExecutionException {
        var curves = new ScalingCurves("One group with one consumer per partition, all joining at once", "consumers");
        for (int count : consumers) {
            measureGroups(curves, count, 1, count);
        }
        return curves;
    }

    private ScalingCurves groups() throws IOException, InterruptedException, ExecutionException {
        var curves = new ScalingCurves("Groups of five consumers that join at once", "groups");
        for (int count : groups) {
            measureGroups(curves, count, count, CONSUMERS_PER_GROUP);
        }
        return curves;
    }

    private void measureGroups(ScalingCurves curves, int number, int count, int membersEach)
            throws IOException, InterruptedException, ExecutionException {
        try (var cluster = contender.start(3)) {
            cluster.createTopic(EMPTY, membersEach, 1, Map.of());
            FirstWrites.await(cluster, EMPTY, membersEach);
            for (GroupType protocol : List.of(GroupType.CLASSIC, GroupType.CONSUMER)) {
                try (var fleet = new GroupMemberFleet(cluster, protocol, EMPTY, count, membersEach)) {
                    String name = protocol.toString().toLowerCase(Locale.ROOT);
                    CpuTime before = CpuTime.of(cluster);
                    long start = System.nanoTime();
                    fleet.join();
                    curves.add(
                            number,
                            name + ": until each has its partition",
                            Unit.SECONDS,
                            (System.nanoTime() - start) / 1e9);
                    curves.add(
                            number,
                            name + ": all nodes meanwhile",
                            Unit.CPU_SECONDS,
                            CpuTime.of(cluster).since(before).sum());
                    curves.add(number, name + ": a node afterwards", Unit.PERCENT_OF_A_CORE, percentOfACore(cluster));
                }
            }
        }
    }

    private double percentOfACore(ProcessCluster cluster) throws InterruptedException {
        return 100
                * CpuTime.during(cluster, seconds).sum()
                / seconds
                / cluster.nodes().size();
    }

    private void measure(ScalingCurves curves, int number, ProcessCluster cluster) throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(settlingSeconds));
        curves.add(number, "an idle node", Unit.PERCENT_OF_A_CORE, percentOfACore(cluster));
        var pids = cluster.nodes().stream().map(NodeProcess::pid).toList();
        curves.add(
                number,
                "its memory",
                Unit.MIB,
                pids.stream().mapToDouble(ProcessStats::residentMiB).average().orElseThrow());
        var latency = new SyncProducers.Order(cluster.bootstrap(), PROBE, 1, 100, 1, seconds, pids)
                .run()
                .latency();
        curves.add(number, "produce latency, p50", Unit.MS, latency.p50Ms());
        curves.add(number, "produce latency, p99", Unit.MS, latency.p99Ms());
    }

    private ScalingCurves brokers() {
        var curves = new ScalingCurves(
                "Simulated brokers, each leading %d idle partitions".formatted(PARTITIONS_PER_BROKER), "brokers");
        for (int count : brokers) {
            var cluster = new FaultFreeCluster(count);
            cluster.createTopic("idle", count * PARTITIONS_PER_BROKER, 3);
            // Also warms up the JIT compiler.
            cluster.run(seconds * SIMULATED_SECOND);
            long messages = cluster.messages();
            long cpu = THREADS.getCurrentThreadCpuTime();
            cluster.run(seconds * SIMULATED_SECOND);
            double measured = (double) count * seconds;
            curves.add(count, "per broker and second", Unit.MESSAGES, (cluster.messages() - messages) / measured);
            curves.add(
                    count,
                    "per broker and second",
                    Unit.CPU_MS,
                    (THREADS.getCurrentThreadCpuTime() - cpu) / 1e6 / measured);
        }
        return curves;
    }
}
