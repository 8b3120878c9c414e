package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.FirstWrites;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures crash recovery: after kill -9 of all nodes, the time from their restart until each partition acknowledges a
 * record. Every amount of data has a new cluster.
 *
 * @param gigabytes the amounts of data on each node, in ascending order
 * @param brief whether Apache Kafka gets only the smallest amount
 */
record RecoveryBenchmark(List<Double> gigabytes, int partitions, boolean brief) implements Benchmark {
    private static final int RECORD_BYTES = 10_000;
    private static final ProducerLoad DATA =
            new ProducerLoad("data", RECORD_BYTES, List.of("acks=all", "batch.size=131072"));

    static String label(int partitions, double gigabytes) {
        return String.format(
                Locale.ROOT,
                "kill -9 of all nodes, %,d partitions, %s GB a node: start to a record in each",
                partitions,
                show(gigabytes));
    }

    static String show(double gigabytes) {
        return new DecimalFormat("0.0##", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(gigabytes);
    }

    @Override
    public void run(Trial trial) throws Exception {
        for (double amount : brief && trial.contender().isApache() ? gigabytes.subList(0, 1) : gigabytes) {
            try (var started = trial.startDisposable()) {
                trial.add(label(partitions, amount), Unit.SECONDS, recoverySeconds(started.cluster(), amount));
            }
        }
    }

    private double recoverySeconds(ProcessCluster cluster, double amount) throws Exception {
        checkFreeSpace(cluster, amount);
        cluster.createTopic(DATA.topic(), partitions, 3, Map.of("min.insync.replicas", "2"));
        long written = new ApacheTools(cluster)
                .produce(DATA, (long) (amount * 1e9 / RECORD_BYTES))
                .records();
        cluster.killAll();

        long start = System.nanoTime();
        cluster.nodes().forEach(NodeProcess::start);
        FirstWrites.await(cluster, DATA.topic(), partitions);
        double seconds = (System.nanoTime() - start) / 1e9;
        checkRecordCount(cluster, written + partitions);
        return seconds;
    }

    private static void checkFreeSpace(ProcessCluster cluster, double amount) throws IOException {
        double free = Files.getFileStore(cluster.node(1).config().dir()).getUsableSpace() / 1e9;
        double needed = 1.1 * amount * cluster.nodes().size();
        if (free < needed) {
            throw new IllegalStateException(
                    "%.0f GB of disk space are needed, but %.0f GB are free".formatted(needed, free));
        }
    }

    private void checkRecordCount(ProcessCluster cluster, long acknowledged) throws Exception {
        var ends = new HashMap<TopicPartition, OffsetSpec>();
        for (int partition = 0; partition < partitions; partition++) {
            ends.put(new TopicPartition(DATA.topic(), partition), OffsetSpec.latest());
        }
        long found = cluster.admin().listOffsets(ends).all().get().values().stream()
                .mapToLong(end -> end.offset())
                .sum();
        if (found < acknowledged) {
            throw new IllegalStateException(
                    "%d records were acknowledged, but the partitions have only %d".formatted(acknowledged, found));
        }
    }
}
