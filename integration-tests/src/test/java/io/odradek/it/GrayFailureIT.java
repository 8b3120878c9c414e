package io.odradek.it;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.disk.FailingDisk;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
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
            writeToAll(producer);
            NodeProcess slowNode = cluster.activeController();
            Path hang = Files.writeString(Path.of(slowNode.config().dataDir() + ".slow"), "600000");
            try {
                writeToAll(producer);
                await(slowNode, "/health/ready?verbose", 503, "its disk is much slower");
                await(slowNode, "/health/safe-to-stop", 200, "safe to stop");
                await(slowNode, "/metrics", 200, "odradek_broker_demoted 1");
                slowNode.awaitLog("This broker is demoted");
            } finally {
                Files.delete(hang);
            }
        }
    }

    private static String classesOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().getPath();
    }

    private static void writeToAll(KafkaProducer<String, String> producer) throws Exception {
        var sent = IntStream.range(0, 3)
                .mapToObj(p -> producer.send(new ProducerRecord<>("t", p, "k", "v")))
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
