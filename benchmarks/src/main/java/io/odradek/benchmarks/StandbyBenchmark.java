package io.odradek.benchmarks;

import static io.odradek.benchmarks.MirrorBenchmark.PARTITIONS;
import static io.odradek.benchmarks.MirrorBenchmark.RECORD_BYTES;
import static io.odradek.benchmarks.MirrorBenchmark.TOPIC;

import io.odradek.benchmarks.delay.DelayedNetwork;
import io.odradek.benchmarks.load.Latency;
import io.odradek.benchmarks.load.PacedProducer;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MirrorCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Copies from one Apache Kafka node that is 40 ms away into three nodes, with a cluster mirror and with MirrorMaker in turn. It
 * measures catching up, with the CPU time of all processes, and then the time from a record's send until it is read at the target.
 */
record StandbyBenchmark(int seconds) implements Benchmark {
    private static final Duration ROUND_TRIP = Duration.ofMillis(40);
    private static final int LIVE_RECORDS_PER_SECOND = 1_000;

    /** The first one is the warm-up. */
    private static final int ROUNDS = 3;

    /** One copy, with the processes that it adds. */
    private record Copy(String method, List<Long> pids, AutoCloseable stop) {}

    private record Clusters(ProcessCluster source, ProcessCluster target) {}

    @Override
    public void run(Trial trial) throws Exception {
        try (var network = DelayedNetwork.create(1, Duration.ZERO, ROUND_TRIP);
                var source = new DisposableCluster(
                        ProcessCluster.start(
                                Contender.APACHE
                                        .spec(1)
                                        .with("socket.receive.buffer.bytes", "-1")
                                        .at(network),
                                Contender.APACHE.distribution()),
                        trial::note);
                var target = trial.startDisposable()) {
            var clusters = new Clusters(source.cluster(), target.cluster());
            new MirrorBenchmark(seconds).fill(clusters.source);
            for (int run = 0; run < 2 * ROUNDS; run++) {
                String live = "live" + run;
                clusters.source.createTopic(live, PARTITIONS, 1, Map.of());
                Copy copy = run % 2 == 0 ? mirror(clusters, live) : mirrorMaker(clusters, live);
                try (var _ = copy.stop) {
                    measure(trial, clusters, copy, live, run >= 2);
                }
                clusters.target.admin().deleteTopics(List.of(TOPIC)).all().get();
            }
        }
    }

    private static Copy mirror(Clusters clusters, String live) throws IOException {
        Path file = Files.writeString(
                clusters.target.node(1).config().dir().resolveSibling("source.properties"),
                "bootstrap.servers=%s\nreplication.factor=3\n".formatted(clusters.source.bootstrap()));
        mirrors(clusters.target, "--create", "--mirror-config=" + file);
        mirrors(clusters.target, "--start", "--topics=" + TOPIC + "|" + live);
        return new Copy("cluster mirror", List.of(), () -> {
            mirrors(clusters.target, "--stop", "--force");
            mirrors(clusters.target, "--delete");
        });
    }

    private static void mirrors(ProcessCluster target, String... action) {
        String[] line = Stream.concat(
                        Stream.of("--bootstrap-server", target.bootstrap(), "--mirror=m"), Stream.of(action))
                .toArray(String[]::new);
        Command.script(target.distribution(), "kafka-cluster-mirrors.sh", line)
                .run()
                .ok();
    }

    /** Like the cluster mirror, it does not compress, and lets the kernel size its socket buffers. */
    private static Copy mirrorMaker(Clusters clusters, String live) throws IOException {
        var commands = new MirrorCommands(
                clusters.target.distribution(), clusters.source.bootstrap(), clusters.target.bootstrap());
        Path file = commands.migration(
                clusters.target.node(1).config().dir().resolveSibling("mirror.properties"),
                3,
                "topics = " + TOPIC + "," + live,
                "new.producer.compression.type = none",
                "old.consumer.receive.buffer.bytes = -1");
        // A new cluster alias makes MirrorMaker copy the source from the beginning.
        Files.writeString(file, Files.readString(file).replaceAll("\\bold\\b", live));
        BackgroundProcess maker = commands.start(file);
        MirrorCommands.awaitTopics(maker, clusters.target, List.of(TOPIC, live));
        return new Copy("MirrorMaker", List.of(maker.pid()), () -> {
            try (maker) {
                maker.kill();
            }
        });
    }

    private void measure(Trial trial, Clusters clusters, Copy copy, String live, boolean warm) {
        List<Long> pids = Stream.concat(
                        copy.pids.stream(),
                        Stream.of(clusters.source, clusters.target)
                                .flatMap(cluster -> cluster.nodes().stream())
                                .map(NodeProcess::pid))
                .toList();
        MirrorBenchmark.CatchUp catchUp = new MirrorBenchmark(seconds).catchUp(clusters.target, pids);
        Latency delivered = new PacedProducer.Order(
                        clusters.source.bootstrap(),
                        clusters.target.bootstrap(),
                        live,
                        PARTITIONS,
                        RECORD_BYTES,
                        LIVE_RECORDS_PER_SECOND,
                        0,
                        seconds / 2,
                        seconds)
                .run()
                .delivered();
        if (warm) {
            trial.add(copy.method + ": catching up", Unit.MB_PER_SECOND, catchUp.mbPerSecond());
            trial.add(copy.method + ": all processes", Unit.CPU_SECONDS_PER_GB, catchUp.cpuSecondsPerGb());
            trial.add(copy.method + ": sent to read, p50", Unit.MS, delivered.p50Ms());
            trial.add(copy.method + ": sent to read, p99", Unit.MS, delivered.p99Ms());
        }
    }
}
