package io.odradek.benchmarks;

import io.odradek.benchmarks.load.HistoryClients;
import io.odradek.benchmarks.load.PacedProducer;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Measures tiered storage against the same cluster without it. One large partition is first moved and read as an untiered
 * one, and then again after it has been uploaded.
 *
 * @param gigabytes the size of that partition
 * @param seconds the duration of each latency measurement
 */
record TieredBenchmark(double gigabytes, int seconds) implements Benchmark {
    private static final TopicPartition HISTORY = new TopicPartition("history", 0);
    private static final Duration DEADLINE = Duration.ofMinutes(20);
    private static final long MAX_READ_BYTES = 1_000_000_000;
    private static final double CATCH_UP_MB_PER_SECOND = 40;
    private static final int LIVE_RECORD_BYTES = 1_000;
    private static final int LIVE_RECORDS_PER_SECOND = 5_000;
    private static final int WARM_UP_SECONDS = 10;

    /** Leads the large partition and the producer's topic while latency and reads are measured. */
    private static final int BROKER = 2;

    /** Apache Kafka uploads whole segments; this is the size of Odradek's objects. */
    private static final String LIVE_SEGMENT_BYTES = Integer.toString(16 << 20);

    private static final Map<String, String> TIERED =
            Map.of("remote.storage.enable", "true", "local.retention.bytes", "1");

    @Override
    public void run(Trial trial) throws Exception {
        long records = (long) (gigabytes * 1e9 / HistoryClients.RECORD_BYTES);
        int segmentBytes = Math.clamp(records * HistoryClients.RECORD_BYTES / 16, 1 << 20, 128 << 20);
        long readRecords = Math.min(records * 3 / 4, MAX_READ_BYTES / HistoryClients.RECORD_BYTES);
        try (var store = new TieredStore();
                ProcessCluster cluster = trial.contender().start(3, store.settings(trial.contender()))) {
            var history = new HistoryClients(cluster.bootstrap(), HISTORY);
            create(cluster, HISTORY.topic(), List.of(1), Map.of("segment.bytes", Integer.toString(segmentBytes)));
            history.write(records);
            trial.add("move a partition, untiered", Unit.SECONDS, move(cluster, BROKER));
            var _ = latency(cluster, "warm-up", TIERED);
            latencies(trial, cluster, history, readRecords, "untiered", Map.of());

            long start = System.nanoTime();
            enableTiering(cluster);
            awaitLocalStart(cluster, records - 2L * segmentBytes / HistoryClients.RECORD_BYTES);
            trial.add("upload", Unit.MB_PER_SECOND, gigabytes * 1e12 / (System.nanoTime() - start));
            latencies(trial, cluster, history, readRecords, "tiered", TIERED);
            trial.add("historical read", Unit.MB_PER_SECOND, history.read(readRecords));
            trial.add(
                    "bare parallel download",
                    Unit.MB_PER_SECOND,
                    store.download(readRecords * HistoryClients.RECORD_BYTES));
            trial.add("move a partition, tiered", Unit.SECONDS, move(cluster, 3));
        }
    }

    private static void create(
            ProcessCluster cluster, String topic, List<Integer> replicas, Map<String, String> configs)
            throws Exception {
        cluster.admin()
                .createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)).configs(configs)))
                .all()
                .get();
        cluster.awaitInSync(topic, replicas.size(), DEADLINE);
    }

    private static void enableTiering(ProcessCluster cluster) throws Exception {
        var operations = TIERED.entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        cluster.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, HISTORY.topic()), operations))
                .all()
                .get();
    }

    private static void awaitLocalStart(ProcessCluster cluster, long offset) {
        Await.until("the local log starts at " + offset, DEADLINE, () -> {
            Thread.sleep(200);
            return cluster.admin()
                            .listOffsets(Map.of(HISTORY, OffsetSpec.earliestLocal()))
                            .partitionResult(HISTORY)
                            .get()
                            .offset()
                    >= offset;
        });
    }

    /** Returns the seconds until that broker has the only replica. */
    private static double move(ProcessCluster cluster, int broker) throws Exception {
        long start = System.nanoTime();
        cluster.admin()
                .alterPartitionReassignments(
                        Map.of(HISTORY, Optional.of(new NewPartitionReassignment(List.of(broker)))))
                .all()
                .get();
        Await.until("broker " + broker + " has taken over " + HISTORY, DEADLINE, () -> {
            Thread.sleep(30);
            var partition = cluster.partitions(HISTORY.topic()).getFirst();
            return partition.replicas().size() == 1 && partition.leader().id() == broker;
        });
        return (System.nanoTime() - start) / 1e9;
    }

    private void latencies(
            Trial trial,
            ProcessCluster cluster,
            HistoryClients history,
            long readRecords,
            String kind,
            Map<String, String> configs)
            throws Exception {
        trial.add("producer p99, " + kind, Unit.MS, latency(cluster, kind, configs));
        var measuring = new AtomicBoolean(true);
        try (var threads = Executors.newSingleThreadExecutor()) {
            var rate = threads.submit(() -> history.keepReading(readRecords, CATCH_UP_MB_PER_SECOND, measuring::get));
            try {
                trial.add(
                        "producer p99 beside catch-up reads, " + kind,
                        Unit.MS,
                        latency(cluster, kind + "-catch-up", configs));
            } finally {
                measuring.set(false);
            }
            trial.add("those catch-up reads, " + kind, Unit.MB_PER_SECOND, rate.get());
        }
    }

    private double latency(ProcessCluster cluster, String topic, Map<String, String> more) throws Exception {
        Map<String, String> configs = new HashMap<>(more);
        configs.putAll(Map.of("segment.bytes", LIVE_SEGMENT_BYTES, "min.insync.replicas", "2"));
        create(cluster, topic, List.of(BROKER, 3, 1), configs);
        return new PacedProducer.Order(
                        cluster.bootstrap(),
                        topic,
                        1,
                        LIVE_RECORD_BYTES,
                        LIVE_RECORDS_PER_SECOND,
                        5,
                        Math.min(WARM_UP_SECONDS, seconds),
                        seconds)
                .run()
                .acknowledged()
                .p99Ms();
    }
}
