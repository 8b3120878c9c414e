package io.odradek.benchmarks;

import io.odradek.benchmarks.delay.LimitedVolumes;
import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.DeviceWrites;
import io.odradek.benchmarks.load.ProducerFleet;
import io.odradek.benchmarks.load.ProducerFleet.Routing;
import io.odradek.benchmarks.load.ProducerFleet.Sending;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Measures unthrottled writes to disks with limited bandwidth and IOPS.
 *
 * @param seconds for this long a load fills the page cache, and then for as long its throughput is measured
 */
record VolumeBenchmark(int megabytesPerSecond, int iops, Set<Load> loads, int seconds) implements Benchmark {
    private static final int NODES = 3;
    private static final int RECORD_BYTES = 1_000;

    /** For the file system, the journal, and what the producers still have buffered when a load ends. */
    private static final int SPARE_MEGABYTES = 4_000;

    /** Not measured: each partition creates files for its first records, and Odradek's journal grows to its size. */
    private static final int FIRST_WRITES_SECONDS = 15;

    /** Each producer has at most 5 batches of 16 KiB in flight for a partition. */
    enum Load {
        ONE(1, 16, Routing.DEFAULT),
        SIX(6, 16, Routing.ROUND_ROBIN),
        SIX_LIGHT(6, 2, Routing.ROUND_ROBIN),
        THOUSAND(1_000, 4, Routing.ROUND_ROBIN);

        private final int partitions;
        private final int producers;
        private final Routing routing;

        Load(int partitions, int producers, Routing routing) {
            this.partitions = partitions;
            this.producers = producers;
            this.routing = routing;
        }

        private String label() {
            return String.format(
                    Locale.ROOT, "%,d partition%s, %d producers", partitions, partitions == 1 ? "" : "s", producers);
        }

        private ProducerFleet fleet(ProcessCluster cluster, String topic) throws Exception {
            cluster.createTopic(topic, partitions, NODES, Map.of("min.insync.replicas", "2"));
            cluster.awaitInSync(topic, NODES, Duration.ofMinutes(5));
            var load = new ProducerLoad(topic, RECORD_BYTES, List.of("acks=all"));
            return new ProducerFleet(load, partitions, producers, Sending.BATCHED, routing);
        }
    }

    @Override
    public void run(Trial trial) throws Exception {
        int megabytes = SPARE_MEGABYTES + 4 * loads.size() * (seconds + FIRST_WRITES_SECONDS) * megabytesPerSecond;
        var limits = new LimitedVolumes.Limits(megabytes, megabytesPerSecond, iops);
        Contender contender = trial.contender();
        try (var volumes = LimitedVolumes.create(NODES, limits);
                var nodes = new DisposableCluster(
                        ProcessCluster.start(contender.spec(NODES).at(volumes), contender.distribution()),
                        trial::note)) {
            for (Load load : loads) {
                measure(trial, nodes.cluster(), load);
            }
        }
    }

    private void measure(Trial trial, ProcessCluster cluster, Load load) throws Exception {
        ProducerFleet fleet = load.fleet(cluster, load.name());
        var _ = fleet.run(cluster, FIRST_WRITES_SECONDS);
        DeviceWrites before = DeviceWrites.of(cluster).orElseThrow();
        long storedBefore = storedBytes(cluster);
        ProducerFleet.Report report = fleet.run(cluster, Duration.ofSeconds(seconds), seconds);
        DeviceWrites written = DeviceWrites.of(cluster).orElseThrow().since(before);
        trial.add(load.label(), Unit.MB_PER_SECOND, report.perSecond() * RECORD_BYTES / 1e6);
        trial.add(load.label(), written, (double) (storedBytes(cluster) - storedBefore));
    }

    private static long storedBytes(ProcessCluster cluster) throws Exception {
        List<Integer> ids = cluster.nodes().stream().map(NodeProcess::id).toList();
        return cluster.admin().describeLogDirs(ids).allDescriptions().get().values().stream()
                .flatMap(directories -> directories.values().stream())
                .flatMap(directory -> directory.replicaInfos().values().stream())
                .mapToLong(replica -> replica.size())
                .sum();
    }
}
