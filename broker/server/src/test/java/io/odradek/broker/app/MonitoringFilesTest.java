package io.odradek.broker.app;

import static com.nimbusds.jose.util.JSONObjectUtils.getJSONObject;
import static com.nimbusds.jose.util.JSONObjectUtils.getJSONObjectArray;
import static com.nimbusds.jose.util.JSONObjectUtils.getString;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shipped alerts and dashboards use only metrics, labels and label values that a running node exports. */
final class MonitoringFilesTest {
    private static final Path FILES = Path.of("../../deploy/src/config/monitoring");

    private static ScrapedSeries series = new ScrapedSeries("");

    /** Some series exist only after a client was served, rejected or throttled. */
    @BeforeAll
    @Timeout(180)
    static void scrapeAnActiveNode(@TempDir Path directory, @TempDir Path source) throws Exception {
        TestNode.format(directory, TestNode.CLUSTER_ID, 1);
        Map<String, String> properties = TestNode.propertiesWithTls(directory);
        properties.put("remote.log.storage.system.enable", "true");
        try (Node node = TestNode.start(properties)) {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers",
                    "127.0.0.1:" + node.kafkaPort("PLAINTEXT"),
                    // An alert names this group.
                    "group.id",
                    "odradek-iceberg",
                    "auto.offset.reset",
                    "earliest");
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                producer.send(new ProducerRecord<>("wool", "thread")).get();
                consumer.assign(List.of(new TopicPartition("wool", 0)));
                int read = 0;
                while (read == 0) {
                    read = consumer.poll(Duration.ofSeconds(1)).count();
                }
                consumer.commitSync();
                TestNode.createTable(node);
                TestNode.triggerThrottleAndError(node);
                try (Node _ = TestNode.startMirror(node, source)) {
                    // A scrape omits the sources that time out on a busy node.
                    series = new ScrapedSeries(TestNode.scrape(node) + TestNode.scrape(node) + TestNode.scrape(node));
                }
            }
        }
    }

    private static List<String> findAll(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void alertsUseOnlyExportedSeries() throws Exception {
        List<String> rules =
                findAll("(?s)- alert:(.*?)(?=- alert:|\\z)", Files.readString(FILES.resolve("alerts.yml")));
        assertTrue(rules.size() >= 10, rules::toString);
        for (String rule : rules) {
            String query = findAll("(?s)expr:(.*?)\\n +\\w+:", rule).getFirst();
            assertEquals(List.of(), series.findMissing(query, findAll("\\$labels\\.(\\w+)", rule)), rule);
            for (String mentioned : findAll("\\b(kafka_\\w+)", rule)) {
                assertEquals(List.of(), series.findMissing(mentioned, List.of()), rule);
            }
        }
    }

    @Test
    void dashboardsUseOnlyExportedSeries() throws Exception {
        List<String> missing = new ArrayList<>();
        int queries = 0;
        try (var files = Files.newDirectoryStream(FILES.resolve("dashboards"))) {
            for (Path file : files) {
                Map<String, Object> dashboard = JSONObjectUtils.parse(Files.readString(file));
                for (var variable : getJSONObjectArray(getJSONObject(dashboard, "templating"), "list")) {
                    if (getString(variable, "type").equals("query")) {
                        String query = getString(variable, "query");
                        missing.addAll(series.findMissing(
                                findAll("^label_values\\((.*),", query).getFirst(), findAll("(\\w+)\\)$", query)));
                    }
                }
                for (var panel : getJSONObjectArray(dashboard, "panels")) {
                    for (var target : getJSONObjectArray(panel, "targets")) {
                        List<String> legend = findAll(
                                "\\{\\{ *(\\w+)",
                                target.getOrDefault("legendFormat", "").toString());
                        missing.addAll(series.findMissing(getString(target, "expr"), legend));
                        queries++;
                    }
                }
            }
        }
        assertEquals(List.of(), missing);
        assertTrue(queries > 40, "queries found: " + queries);
    }

    @Test
    void aWrongNameLabelOrValueIsFound() {
        assertEquals(List.of("kafak_size"), series.findMissing("up or rate(kafak_size[5m]) > 1e9", List.of()));
        assertEquals(List.of("up{topic}"), series.findMissing("up{topic=~\"$topic\"}", List.of()));
        assertEquals(List.of("up{topik}"), series.findMissing("up{topik=\"\"}", List.of()));
        assertEquals(List.of("up{node}"), series.findMissing("sum by (job, node) (up)", List.of()));
        assertEquals(List.of("up{node}"), series.findMissing("up", List.of("node")));
        assertEquals(List.of("by instance"), series.findMissing("sum by (job) (up)", List.of("instance")));
        String misspelt = "kafka_network_requests_total{request=\"produce\"}";
        assertEquals(List.of(misspelt), series.findMissing(misspelt, List.of()));
    }
}
