package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MirrorCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures how fast MirrorMaker, configured for a migration, copies a topic from a single Apache Kafka node, and how
 * fast the copy is verified.
 */
record MirrorBenchmark(int seconds) implements Benchmark {
    static final String TOPIC = "mirrored";
    static final int PARTITIONS = 6;
    static final int RECORD_BYTES = 1_000;
    private static final int RECORDS_PER_SECOND = 100_000;

    /** MirrorMaker is restarted for every trial, so this fraction of the copy counts as warm-up. */
    private static final double UNMEASURED = 0.2;

    record CatchUp(double mbPerSecond, double cpuSecondsPerGb) {}

    private record Rates(CatchUp copied, double verifiedMb) {}

    @Override
    public void run(Trial trial) throws Exception {
        ProcessCluster source = trial.clusters().source(this::fill);
        ProcessCluster target = trial.warm(
                Map.of("min.insync.replicas", "2", "group.initial.rebalance.delay.ms", "0"),
                cluster -> copy(source, cluster, 0));
        Rates rates = copy(source, target, trial.round());
        trial.add("from Apache Kafka", Unit.MB_PER_SECOND, rates.copied.mbPerSecond);
        trial.add("from Apache Kafka: the target's nodes", Unit.CPU_SECONDS_PER_GB, rates.copied.cpuSecondsPerGb);
        trial.add("kafka-verify-mirror.sh", Unit.MB_PER_SECOND, rates.verifiedMb);
    }

    void fill(ProcessCluster source) throws Exception {
        source.createTopic(TOPIC, PARTITIONS, 1, Map.of());
        new ApacheTools(source)
                .produce(
                        new ApacheTools.ProducerLoad(
                                TOPIC, RECORD_BYTES, List.of("batch.size=131072", "send.buffer.bytes=-1")),
                        records());
    }

    private Rates copy(ProcessCluster source, ProcessCluster target, int round) throws Exception {
        var mirror = new MirrorCommands(
                new Distribution(Path.of("deploy/target/odradek")), source.bootstrap(), target.bootstrap());
        Path file = mirror.migration(target.node(1).config().dir().resolveSibling("mirror.properties"), 3);
        // A new cluster alias makes MirrorMaker copy the source from the beginning.
        Files.writeString(file, Files.readString(file).replaceAll("\\bold\\b", "round" + round));
        try (var maker = mirror.start(file)) {
            MirrorCommands.awaitTopics(maker, target, List.of(TOPIC));
            CatchUp catchUp = catchUp(
                    target, target.nodes().stream().map(NodeProcess::pid).toList());
            long copied = System.nanoTime();
            maker.kill();
            mirror.verify("--skip", "settings").ok();
            long verified = System.nanoTime();
            target.admin().deleteTopics(List.of(TOPIC)).all().get();
            return new Rates(catchUp, megabytes(records()) * 1e9 / (verified - copied));
        }
    }

    /** Waits until the topic is copied, and counts the CPU time of the processes {@code pids}. */
    CatchUp catchUp(ProcessCluster target, List<Long> pids) {
        double megabytes = megabytes(records() - awaitCopied(target, (long) (records() * UNMEASURED)));
        long start = System.nanoTime();
        CpuTime before = CpuTime.of(pids);
        awaitCopied(target, records());
        double rate = megabytes * 1e9 / (System.nanoTime() - start);
        return new CatchUp(rate, CpuTime.of(pids).since(before).sum() * 1e3 / megabytes);
    }

    private static long awaitCopied(ProcessCluster target, long records) {
        var latest = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(p -> new TopicPartition(TOPIC, p), _ -> OffsetSpec.latest()));
        return Await.value(records + " records are copied", Duration.ofMinutes(10), () -> {
            // Poll rarely, because these requests count towards the nodes' CPU time.
            Thread.sleep(80);
            long copied = target.admin().listOffsets(latest).all().get().values().stream()
                    .mapToLong(end -> end.offset())
                    .sum();
            return copied >= records ? Optional.of(copied) : Optional.empty();
        });
    }

    private long records() {
        return (long) seconds * RECORDS_PER_SECOND;
    }

    private static double megabytes(long records) {
        return records * RECORD_BYTES / 1e6;
    }
}
