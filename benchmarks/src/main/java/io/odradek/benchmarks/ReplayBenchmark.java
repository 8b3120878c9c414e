package io.odradek.benchmarks;

import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.Floor;
import io.odradek.benchmarks.load.KernelCounts;
import io.odradek.benchmarks.load.ProcessStats;
import io.odradek.benchmarks.load.ReplayLoad;
import io.odradek.benchmarks.load.StoredRecords;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code benchmarks/replay} command. The servers take turns in each round, and end offsets confirm the clusters' counts. */
@Command(
        name = "replay",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Compares what one produce request costs three nodes with a floor that only forwards, writes and fsyncs.",
        footer = "--no-build uses the existing classes without recompiling them.")
final class ReplayBenchmark implements Callable<Integer> {
    private static final List<ReplayLoad> LOADS = List.of(
            new ReplayLoad("single", 1, 1, 1, 100, false),
            new ReplayLoad("single-idempotent", 1, 1, 1, 100, true),
            new ReplayLoad("pipelined", 1, 5, 16, 1000, false),
            new ReplayLoad("pipelined-idempotent", 1, 5, 16, 1000, true),
            new ReplayLoad("many", 64, 1, 1, 100, false),
            new ReplayLoad("wide", 6, 5, 16, 1000, false));

    @Option(
            names = "--contenders",
            split = ",",
            paramLabel = "NAME",
            description = "Of ${COMPLETION-CANDIDATES}; default sync,apache.")
    private List<Contender> contenders = List.of(Contender.SYNC, Contender.APACHE);

    @Option(names = "--only", split = ",", paramLabel = "LOAD", description = "Only these rows of the table.")
    private List<String> only = LOADS.stream().map(ReplayLoad::topic).toList();

    @Option(names = "--rounds", paramLabel = "N", description = "Default ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(names = "--seconds", paramLabel = "S", description = "Duration of one load; default ${DEFAULT-VALUE}.")
    private int seconds = 3;

    @Option(
            names = "--warm-up-seconds",
            paramLabel = "S",
            description = "The limit for each cluster; default ${DEFAULT-VALUE}.")
    private int warmUpSeconds = 180;

    /** Runs for about this many seconds, and returns the number of requests. */
    private interface Run {
        long requests(int seconds) throws Exception;
    }

    private record Sample(double perSecond, double cpuMicros, double allocatedBytes) {}

    /** @param jvms those of the processes that are JVMs */
    private record Row(String load, String server, List<Long> pids, List<Long> jvms, Run run, List<Sample> samples) {
        double median(ToDoubleFunction<Sample> figure) {
            return samples.stream().mapToDouble(figure).sorted().toArray()[samples.size() / 2];
        }
    }

    public static void main(String[] args) {
        System.exit(new CommandLine(new ReplayBenchmark()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        List<ReplayLoad> loads =
                LOADS.stream().filter(load -> only.contains(load.topic())).toList();
        if (rounds < 1 || seconds < 1 || loads.size() != Set.copyOf(only).size()) {
            System.err.println("--rounds and --seconds must be at least 1, and --only must be of "
                    + LOADS.stream().map(ReplayLoad::topic).toList() + ".");
            return CommandLine.ExitCode.USAGE;
        }
        List<DisposableCluster> clusters = new ArrayList<>();
        try (var floor = Floor.start(Path.of("benchmarks/target/clusters"))) {
            List<Row> rows = new ArrayList<>();
            loads.stream()
                    .filter(load -> load.connections() == 1 && !load.idempotent())
                    .forEach(load -> rows.add(new Row(
                            load.topic(),
                            "floor",
                            floor.pids(),
                            List.of(),
                            time -> load.run(_ -> floor.port(), () -> -1L, Duration.ofSeconds(time)),
                            new ArrayList<>())));
            for (Contender contender : contenders) {
                clusters.add(new DisposableCluster(contender.start(3), System.out::println));
                rows.addAll(warmRows(contender, clusters.getLast().cluster(), loads));
            }
            rows.sort(Comparator.comparingInt(row -> only.indexOf(row.load)));
            for (int round = 0; round < rounds; round++) {
                for (Row row : rows) {
                    row.samples.add(measure(row));
                }
            }
            print(rows);
        } finally {
            clusters.forEach(DisposableCluster::close);
        }
        return CommandLine.ExitCode.OK;
    }

    private List<Row> warmRows(Contender contender, ProcessCluster cluster, List<ReplayLoad> loads) throws Exception {
        List<Long> pids = cluster.nodes().stream().map(NodeProcess::pid).toList();
        List<Row> rows = new ArrayList<>();
        for (ReplayLoad load : loads) {
            cluster.createTopic(
                    load.topic(),
                    load.connections(),
                    3,
                    Map.of(
                            "min.insync.replicas",
                            "2",
                            "segment.bytes",
                            "134217728",
                            "retention.bytes",
                            "1",
                            "file.delete.delay.ms",
                            "0"));
            cluster.awaitInSync(load.topic(), 3, ProcessCluster.START_DEADLINE);
            rows.add(new Row(
                    load.topic(),
                    contender.title(),
                    pids,
                    pids,
                    time -> replay(cluster, load, time),
                    new ArrayList<>()));
        }
        List<WarmUpRule.Load> warmUp = rows.stream()
                .<WarmUpRule.Load>map(row -> time -> {
                    CpuTime before = CpuTime.of(pids);
                    long requests = row.run.requests(time);
                    return CpuTime.of(pids).since(before).sum() / requests;
                })
                .toList();
        new WarmUpRule(Duration.ofSeconds(warmUpSeconds), _ -> {})
                .apply(cluster, warmUp, note -> System.out.println(contender.title() + ": " + note));
        return rows;
    }

    private static long replay(ProcessCluster cluster, ReplayLoad load, int seconds) throws Exception {
        var partitions = cluster.partitions(load.topic());
        long before = StoredRecords.of(cluster, load.topic(), load.connections());
        long requests = load.run(
                i -> partitions.get(i).leader().port(),
                () -> producerId(partitions.getFirst().leader().port()),
                Duration.ofSeconds(seconds));
        long stored = StoredRecords.of(cluster, load.topic(), load.connections()) - before;
        if (stored != requests * load.records()) {
            throw new IllegalStateException(
                    load.topic() + " had " + requests + " requests acknowledged, but has " + stored + " records more");
        }
        return requests;
    }

    /** A broker refuses until the controller has given it a block of ids. */
    private static long producerId(int port) throws Exception {
        try (var broker = new RawConnection(port)) {
            var response = new InitProducerIdResponseData();
            Await.until(
                    "a producer id",
                    ProcessCluster.START_DEADLINE,
                    () -> broker.call((short) 1, new InitProducerIdRequestData().setTransactionalId(null), response)
                                    .errorCode()
                            == 0);
            return response.producerId();
        }
    }

    private Sample measure(Row row) throws Exception {
        long allocated = allocatedBytes(row);
        CpuTime cpu = CpuTime.of(row.pids);
        long start = System.nanoTime();
        double requests = row.run.requests(seconds);
        double elapsed = (System.nanoTime() - start) / 1e9;
        double cpuSeconds = CpuTime.of(row.pids).since(cpu).sum();
        return new Sample(
                requests / elapsed, cpuSeconds * 1e6 / requests, (allocatedBytes(row) - allocated) / requests);
    }

    private static long allocatedBytes(Row row) throws Exception {
        long sum = 0;
        for (long pid : row.jvms) {
            sum += ProcessStats.allocatedBytes(pid);
        }
        return sum;
    }

    /** Counting slows the system calls down, so it has a run of its own. */
    private void print(List<Row> rows) throws Exception {
        System.out.printf(
                "%nThree nodes, acks=all, for each request; medians of %d rounds, and ratios to a load's first row%n%n",
                rounds);
        System.out.println(
                "| load | server | requests/s | ratio | CPU | ratio | allocated | system calls | file reads | context switches |");
        System.out.println("|---|---|---|---|---|---|---|---|---|---|");
        Row first = rows.getFirst();
        for (Row row : rows) {
            first = row.load.equals(first.load) ? first : row;
            String counts = "| | |";
            try {
                KernelCounts kernel = KernelCounts.perRequest(row.pids, () -> row.run.requests(seconds));
                counts = String.format(
                        Locale.ROOT,
                        "%.1f | %.1f | %.1f |",
                        kernel.systemCalls(),
                        kernel.fileReads(),
                        kernel.contextSwitches());
            } catch (IOException e) {
                System.err.println("No counts: " + e.getMessage());
            }
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %s | %,.0f | %.2f | %,.0f µs | %.2f | %,.0f B | %s%n",
                    row.load,
                    row.server,
                    row.median(Sample::perSecond),
                    row.median(Sample::perSecond) / first.median(Sample::perSecond),
                    row.median(Sample::cpuMicros),
                    row.median(Sample::cpuMicros) / first.median(Sample::cpuMicros),
                    row.median(Sample::allocatedBytes),
                    counts);
        }
    }
}
