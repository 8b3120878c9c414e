package io.odradek.it.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.oracle.TopicReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A running and a stopped mirror in stored data. Each has the name of its one topic, and their source is stored too. */
final class StoredMirrors {
    /** The source's directory, beside those of the nodes. */
    static final String SOURCE = "source";

    static final String RUNNING = "mirror-running";
    private static final String STOPPED = "mirror-stopped";

    /** The stored mirrors keep connecting to their recorded port, which another test may have on 127.0.0.1. */
    private static final String SOURCE_HOST = "127.0.0.40";

    private static final Duration SOON = Duration.ofSeconds(60);

    private StoredMirrors() {}

    static ClusterSpec sourceSpec(ProcessCluster cluster) {
        String listeners = "PLAINTEXT://127.0.0.1:{port},MIRROR://" + SOURCE_HOST + ":{port+1}";
        return ClusterSpec.combined(StoredData.home(cluster).getFileName() + "/" + SOURCE, 1)
                .withFastCoordinators()
                .with("listeners", listeners + ",CONTROLLER://127.0.0.1:{controller}")
                .with("advertised.listeners", listeners)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,MIRROR:PLAINTEXT");
    }

    static void write(ProcessCluster cluster) throws Exception {
        try (var source = ProcessCluster.start(sourceSpec(cluster), cluster.distribution())) {
            for (String name : List.of(RUNNING, STOPPED)) {
                source.createTopic(name, 1, 1, Map.of("retention.ms", "-1"));
                send(source, name, "copied");
                start(cluster, name, address(source));
                awaitEqual(source, cluster, name);
            }
            mirrors(cluster, "--mirror", STOPPED, "--stop");
            send(cluster, STOPPED, "after-the-switch");
            Await.until(
                    "a cut is recorded",
                    SOON,
                    () -> mirrors(cluster, "--mirror", RUNNING, "--describe").contains("keep transactions whole"));
            source.stopAll(SOON);
        }
    }

    static List<String> inventory(ProcessCluster cluster) {
        var lines = new ArrayList<String>();
        for (JsonObject mirror : list(JsonParser.parseString(mirrors(cluster, "--describe", "--json")), "mirrors")) {
            lines.add(line(mirror, "name", "sourceClusterId", "configs", "rules", "hasCut"));
            for (JsonObject topic : list(mirror, "topics")) {
                lines.add(line(topic, "name", "sourceTopicId", "upstream", "state", "forced"));
                if (list(topic, "partitions").getFirst().get("end") instanceof JsonObject end) {
                    lines.add(line(end, "sourceSeenMs", "sharedOffset", "sharedStableOffset"));
                }
            }
        }
        return lines;
    }

    /** The running mirror is read-only and copies new records, and the stopped one allows a failback. */
    static void assertUsable(ProcessCluster cluster, ProcessCluster source) throws Exception {
        var refusal = assertThrows(ExecutionException.class, () -> send(cluster, RUNNING, "refused"));
        assertTrue(refusal.toString().contains("read-only"), refusal::toString);
        source.node(1).start();
        source.awaitWhole();
        send(source, RUNNING, "new");
        mirrors(cluster, "--mirror", RUNNING, "--alter", config(cluster, address(source)));
        start(source, STOPPED, cluster.bootstrap());
        awaitEqual(source, cluster, RUNNING);
        awaitEqual(cluster, source, STOPPED);
    }

    private static void start(ProcessCluster cluster, String name, String servers) throws IOException {
        mirrors(cluster, "--mirror", name, "--create", config(cluster, servers));
        mirrors(cluster, "--mirror", name, "--start", "--topics", name);
    }

    private static String address(ProcessCluster source) {
        return SOURCE_HOST + ":" + (source.node(1).config().kafkaPort() + 1);
    }

    private static String config(ProcessCluster cluster, String servers) throws IOException {
        Path file = StoredData.home(cluster).resolve("mirror.properties");
        Files.writeString(file, """
                bootstrap.servers=%s
                replication.factor=%d
                sync.interval.ms=300
                acls.enable=false
                schemas.enable=false
                """.formatted(servers, cluster.nodes().size()));
        return "--mirror-config=" + file;
    }

    private static String mirrors(ProcessCluster cluster, String... args) {
        return new Tools(Distribution.underTest(), cluster.bootstrap())
                .command("kafka-cluster-mirrors.sh", args)
                .run()
                .ok();
    }

    private static List<JsonObject> list(JsonElement parent, String name) {
        return parent.getAsJsonObject().getAsJsonArray(name).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static String line(JsonObject object, String... fields) {
        return "mirror " + StoredSchemas.fields(object, List.of(fields));
    }

    private static void send(ProcessCluster cluster, String topic, String value) throws Exception {
        try (var producer = MigrationDataSet.producer(cluster.bootstrap(), Map.of())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    private static void awaitEqual(ProcessCluster from, ProcessCluster to, String topic) {
        List<String> expected = read(from, topic);
        Await.until(topic + " has " + expected, SOON, () -> read(to, topic).equals(expected));
    }

    private static List<String> read(ProcessCluster cluster, String topic) {
        return TopicReader.readAll(cluster.client(Map.of("allow.auto.create.topics", "false")), topic, 1)
                .getFirst()
                .stream()
                .map(record -> record.offset() + " " + new String(record.value(), UTF_8))
                .toList();
    }
}
