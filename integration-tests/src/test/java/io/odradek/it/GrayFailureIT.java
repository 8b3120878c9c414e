package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.disk.FailingDisk;
import io.odradek.it.oracle.TopicReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code LivenessSimulationTest} bounds the time for which a hung disk stalls writes. */
@ExtendWith(LogTails.class)
@SideBySide
final class GrayFailureIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final int port = Ports.free();

    @Test
    void aNodeWhoseFsyncHangsGivesUpItsPartitionsAndReportsIt() throws Exception {
        ClusterSpec spec = LongTimeouts.of(ClusterSpec.combined("gray", 3))
                .with("broker.slow.fsync.ms", "500")
                .with("metrics.listener", "127.0.0.{node}:" + port)
                .withEnvironment("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Dodradek.disk=" + FailingDisk.class.getName())
                .withEnvironment("CLASSPATH", classesOf(FailingDisk.class));
        try (var cluster = ProcessCluster.start(spec);
                var producer = new KafkaProducer<>(
                        cluster.client(LongTimeouts.CLIENT), new StringSerializer(), new StringSerializer())) {
            cluster.createTopic("t", 3, 3, Map.of("min.insync.replicas", "2"));
            writeToAll(producer, "t");
            NodeProcess slowNode = cluster.activeController();
            Path hang = Files.writeString(Path.of(slowNode.config().dataDir() + ".slow"), "600000");
            try {
                writeToAll(producer, "t");
                await(slowNode, "/health/ready?verbose", 503, "its disk is much slower");
                await(slowNode, "/health/safe-to-stop", 200, "safe to stop");
                await(slowNode, "/metrics", 200, "odradek_broker_demoted 1");
                slowNode.awaitLog("This broker is demoted");
            } finally {
                Files.delete(hang);
            }
        }
    }

    /** The hung directory has more partitions than I/O threads, and all share one event loop with the healthy one. */
    @Test
    void aHungDirectoryHoldsUpOnlyItsOwnPartitions() throws Exception {
        ClusterSpec spec = ClusterSpec.combined("hung-directory", 1)
                .with("log.dirs", "{dir}/data,{dir}/more")
                .with("num.io.threads", "2")
                .with("num.network.threads", "1")
                .withEnvironment("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Dodradek.disk=" + FailingDisk.class.getName())
                .withEnvironment("CLASSPATH", classesOf(FailingDisk.class));
        try (var cluster = ProcessCluster.start(spec);
                var stuck = producer(cluster, "0");
                var healthy = producer(cluster, "all")) {
            cluster.createTopic("t", 8, 1, Map.of("segment.bytes", "1048576"));
            for (int p = 0; p < 8; p++) {
                healthy.send(new ProducerRecord<>("t", p, "k", "v")).get();
            }
            Path more = cluster.node(1).config().dataDir().resolveSibling("more");
            Map<Boolean, List<Integer>> inMore = IntStream.range(0, 8)
                    .boxed()
                    .collect(Collectors.partitioningBy(p -> Files.exists(more.resolve("t-" + p))));
            assertEquals(4, inMore.getOrDefault(true, List.of()).size());
            Path hang = Files.createFile(Path.of(more + ".hung"));
            try {
                for (int round = 0; round < 16; round++) {
                    String value = "x".repeat(round % 2 == 0 ? 16_000 : 200_000);
                    for (int p : inMore.getOrDefault(true, List.of())) {
                        var _ = stuck.send(new ProducerRecord<>("t", p, "k", value));
                    }
                    for (int p : inMore.getOrDefault(false, List.of())) {
                        healthy.send(new ProducerRecord<>("t", p, "k", value))
                                .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                    }
                }
                assertEquals(8, cluster.partitions("t").size());
            } finally {
                Files.delete(hang);
            }
            for (int p = 0; p < 8; p++) {
                healthy.send(new ProducerRecord<>("t", p, "k", "v")).get();
            }
            var records = TopicReader.readAll(cluster.client(Map.of()), "t", 8);
            inMore.getOrDefault(false, List.of())
                    .forEach(p -> assertEquals(18, records.get(p).size()));
            // Those that found the tail full may have been refused.
            inMore.getOrDefault(true, List.of())
                    .forEach(p -> assertTrue(records.get(p).size() > 2));
        }
    }

    @Test
    void workThatSpansDirectoriesGoesOnWithoutAHungOne() throws Exception {
        ClusterSpec spec = LongTimeouts.of(ClusterSpec.combined("hung-work", 2))
                .with("log.dirs", "{dir}/data,{dir}/more")
                .with("broker.slow.fsync.ms", "2000")
                .with("log.cleaner.backoff.ms", "100")
                .with("num.io.threads", "2")
                .withEnvironment("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Dodradek.disk=" + FailingDisk.class.getName())
                .withEnvironment("CLASSPATH", classesOf(FailingDisk.class));
        try (var cluster = ProcessCluster.start(spec);
                var admin = Admin.create(cluster.client(Map.of()));
                var producer = producer(cluster, "all")) {
            admin.createTopics(List.of(topic("t", 2, 1), topic("c", 2).configs(Map.of("segment.ms", "1"))))
                    .all()
                    .get();
            for (int i = 0; i < 3; i++) {
                writeToAll(producer, "c");
            }
            NodeProcess node = cluster.node(2);
            Path more = node.config().dataDir().resolveSibling("more");
            int healthy = Files.exists(more.resolve("c-0")) ? 1 : 0;
            Path hang = Files.createFile(Path.of(more + ".hung"));
            try {
                var compact = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "c"), List.of(compact)))
                        .all()
                        .get();
                node.awaitLog("This broker is demoted");
                for (int i = 0; i < 6; i++) {
                    producer.send(new ProducerRecord<>("c", healthy, System.currentTimeMillis() + 10L * i, "k", "v"))
                            .get();
                }
                Await.until(
                        "the healthy directory is compacted",
                        TIMEOUT,
                        () -> Files.readString(node.logFile())
                                .matches("(?s).*Compacted c-" + healthy + " to offset [4-9].*"));

                var directories = admin.describeLogDirs(List.of(2))
                        .descriptions()
                        .values()
                        .iterator()
                        .next()
                        .get();
                directories.forEach((path, directory) -> directory
                        .replicaInfos()
                        .forEach((partition, replica) ->
                                assertEquals(path.endsWith("more"), replica.size() < 0, partition + " in " + path)));

                admin.deleteTopics(List.of("t")).all().get();
                admin.createTopics(List.of(topic("t", 2, 1), topic("new", 2)))
                        .all()
                        .get();
                writeToAll(producer, "new");
                writeToAll(producer, "t");
            } finally {
                Files.delete(hang);
            }
            Await.until(
                    "the replicas that had to wait are in sync",
                    TIMEOUT,
                    () -> cluster.partitions("t").stream()
                            .allMatch(partition -> partition.isr().size() == 2));
        }
    }

    private static NewTopic topic(String name, Integer... brokers) {
        return new NewTopic(name, Map.of(0, List.of(brokers), 1, List.of(brokers), 2, List.of(brokers)));
    }

    private static KafkaProducer<String, String> producer(ProcessCluster cluster, String acks) {
        return new KafkaProducer<>(
                cluster.client(Map.of("acks", acks)), new StringSerializer(), new StringSerializer());
    }

    private static String classesOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().getPath();
    }

    private static void writeToAll(KafkaProducer<String, String> producer, String topic) throws Exception {
        var sent = IntStream.range(0, 3)
                .mapToObj(p -> producer.send(new ProducerRecord<>(topic, p, "k", "v")))
                .toList();
        for (var record : sent) {
            record.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private void await(NodeProcess node, String path, int status, String text) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.%d:%d%s".formatted(node.id(), port, path)))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            Await.until(text + " at " + path, TIMEOUT, () -> {
                var response = client.send(request, HttpResponse.BodyHandlers.ofString());
                return response.statusCode() == status && response.body().contains(text);
            });
        }
    }
}
