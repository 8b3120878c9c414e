package io.odradek.it.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A process of {@code kafka-iceberg.sh --run}. */
public record TableWorker(BackgroundProcess process) implements AutoCloseable {
    private static final AtomicInteger COUNT = new AtomicInteger();

    /** Adds the registry, an object store in a directory unless there is one, and the embedded catalog. */
    public static ClusterSpec withTables(ClusterSpec spec, Path bucket) {
        return spec.with("schema.registry.listener", "127.0.0.1:{port+5}")
                .with("iceberg.catalog.listener", "127.0.0.1:{port+8}")
                .with("remote.log.storage.system.enable", "true")
                .with("remote.log.storage.url", spec.config().getOrDefault("remote.log.storage.url", bucket.toString()))
                .with("group.initial.rebalance.delay.ms", "0")
                .with("group.min.session.timeout.ms", "1000");
    }

    public static String url(ProcessCluster cluster, String service) {
        return "http://" + cluster.nodes().getFirst().config().properties().get(service + ".listener");
    }

    /** Its output goes to the first node's directory. */
    public static TableWorker start(
            ProcessCluster cluster, Map<String, String> settings, Map<String, String> environment) {
        List<String> line = new ArrayList<>(
                List.of(cluster.distribution().script("kafka-iceberg.sh").toString(), "--run"));
        Map<String, String> all = new TreeMap<>(Map.of(
                "bootstrap.servers", cluster.bootstrap(), "schema.registry.url", url(cluster, "schema.registry")));
        all.putAll(settings);
        all.forEach((key, value) -> line.addAll(List.of("--command-property", key + "=" + value)));
        Path directory = cluster.nodes().getFirst().config().dir();
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("AWS_EC2_METADATA_DISABLED", "true");
        return new TableWorker(BackgroundProcess.start(
                line, directory, variables, directory.resolve("worker-" + COUNT.incrementAndGet() + ".log")));
    }

    public void signal(String name) {
        var _ = Command.of("kill", "-s", name, Long.toString(process.pid()))
                .run()
                .ok();
    }

    /** Whether the workers' group, and so the tables, have all that the topics have. */
    public static boolean isCaughtUp(Admin admin, Map<String, Integer> partitionCounts)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitionCounts.forEach((topic, count) -> IntStream.range(0, count)
                .forEach(index -> latest.put(new TopicPartition(topic, index), OffsetSpec.latest())));
        var ends = admin.listOffsets(latest).all().get();
        var committed = admin.listConsumerGroupOffsets("odradek-iceberg")
                .partitionsToOffsetAndMetadata()
                .get();
        return ends.entrySet().stream().allMatch(end -> {
            OffsetAndMetadata offset = committed.get(end.getKey());
            return offset != null && offset.offset() == end.getValue().offset();
        });
    }

    @Override
    public void close() {
        process.close();
    }
}
