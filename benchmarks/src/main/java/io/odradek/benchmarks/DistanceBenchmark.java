package io.odradek.benchmarks;

import io.odradek.benchmarks.delay.DelayedNetwork;
import io.odradek.benchmarks.delay.SlowFsync;
import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.Latency;
import io.odradek.benchmarks.load.LongRunningClients;
import io.odradek.benchmarks.load.PacedProducer;
import io.odradek.benchmarks.load.ProducerFleet;
import io.odradek.benchmarks.load.ProducerFleet.Routing;
import io.odradek.benchmarks.load.ProducerFleet.Sending;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Measures latency and throughput with a round trip between the nodes and with a slow fsync, as in a cloud. The floor of
 * an acknowledgement is the client's round trip, one round trip between nodes, and one fsync.
 *
 * @param roundTripMs between any two nodes
 */
record DistanceBenchmark(int roundTripMs, int seconds) implements Benchmark {
    static final String RELATIVE_LATENCY = "acknowledged: p50 relative to the floor";
    static final String DEFAULT_BATCHES = "1 partition";
    static final String LARGE_BATCHES = "1 partition, batches of 512 KiB";

    private static final int NODES = 3;
    private static final int CLIENT_ROUND_TRIP_MS = 1;
    private static final int FSYNC_MS = 2;
    private static final int RECORD_BYTES = 1_000;
    private static final int PARTITIONS = 6;
    private static final Map<String, String> TOPIC = Map.of("min.insync.replicas", "2");

    /**
     * Requests in flight during the latency measurement. A producer allows five for each broker; beyond that, records
     * would wait in the client.
     */
    private static final int CONCURRENT_REQUESTS = 4;

    /** Above this many records per second, cold JVMs on few cores fall behind, and their queue would be measured. */
    private static final int MAX_COLD_RATE = 200;

    /** @param recordsPerFloor sizes a run: about the records that the slowest server acknowledges in one floor time */
    private record Load(String name, int recordsPerFloor, ProducerLoad load) {}

    private static final List<Load> LOADS = List.of(
            new Load(DEFAULT_BATCHES, 25, new ProducerLoad("default", RECORD_BYTES, List.of("acks=all"))),
            new Load(
                    LARGE_BATCHES,
                    250,
                    new ProducerLoad("large", RECORD_BYTES, List.of("acks=all", "batch.size=524288"))));

    @Override
    public void run(Trial trial) throws Exception {
        try (var network =
                DelayedNetwork.create(NODES, Duration.ofMillis(roundTripMs), Duration.ofMillis(CLIENT_ROUND_TRIP_MS))) {
            ClusterSpec spec = SlowFsync.apply(trial.contender().spec(NODES).at(network), Duration.ofMillis(FSYNC_MS));
            try (var cluster = ProcessCluster.start(spec, trial.contender().distribution())) {
                if (pacedRate() > MAX_COLD_RATE) {
                    measureWarm(trial, cluster);
                } else {
                    var _ = pacedLatency(cluster, "warm-up", 0);
                    measureThroughput(trial, cluster);
                    add(trial, pacedLatency(cluster, "paced", seconds));
                }
            }
        }
    }

    private int floorMs() {
        return CLIENT_ROUND_TRIP_MS + roundTripMs + FSYNC_MS;
    }

    private int pacedRate() {
        return CONCURRENT_REQUESTS * 1000 / floorMs();
    }

    /** Warms up the nodes and the producers, which then each wait for their acknowledgement. */
    private void measureWarm(Trial trial, ProcessCluster cluster) throws Exception {
        var load = new ProducerLoad("single", RECORD_BYTES, List.of("acks=all"));
        cluster.createTopic(load.topic(), PARTITIONS, NODES, TOPIC);
        var fleet = new ProducerFleet(load, PARTITIONS, CONCURRENT_REQUESTS, Sending.SINGLE_RECORD, Routing.FIXED);
        WarmUpRule.Load warmUp = duration -> fleet.run(cluster, duration).cpuPerRecord();
        try {
            trial.untilSteady(cluster, List.of(warmUp));
            add(trial, fleet.run(cluster, seconds).latency());
        } finally {
            LongRunningClients.close(cluster);
        }
        measureThroughput(trial, cluster);
    }

    private void measureThroughput(Trial trial, ProcessCluster cluster) throws Exception {
        for (Load load : LOADS) {
            cluster.createTopic(load.load.topic(), 1, NODES, TOPIC);
            long records = load.recordsPerFloor * 1000L * seconds / floorMs();
            var produced = new ApacheTools(cluster).produce(load.load, records);
            trial.add(load.name, Unit.RECORDS_PER_SECOND, produced.perSecond());
        }
    }

    private Latency pacedLatency(ProcessCluster cluster, String topic, int warmUpSeconds) throws Exception {
        cluster.createTopic(topic, PARTITIONS, NODES, TOPIC);
        return new PacedProducer.Order(
                        cluster.bootstrap(), topic, PARTITIONS, RECORD_BYTES, pacedRate(), 0, warmUpSeconds, seconds)
                .run()
                .acknowledged();
    }

    private void add(Trial trial, Latency latency) {
        trial.add("acknowledged: p50", Unit.MS, latency.p50Ms());
        trial.add("acknowledged: p99", Unit.MS, latency.p99Ms());
        trial.add(RELATIVE_LATENCY, Unit.RATIO, latency.p50Ms() / floorMs());
    }
}
