package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that {@code docs/reference/metrics.md} matches the metrics that a node exports. After a change, regenerate it with
 * {@code ./test broker MetricsReferenceTest -Dreference.write=true}.
 */
final class MetricsReferenceTest {
    private static final Path PAGE = Path.of("../../docs/reference/metrics.md");

    @Test
    void pageListsEveryExportedMetric(@TempDir Path directory, @TempDir Path source) throws Exception {
        TestNode.format(directory, TestNode.CLUSTER_ID, 1);
        String scraped;
        Map<String, String> properties = TestNode.propertiesWithTls(directory);
        properties.put("remote.log.storage.system.enable", "true");
        properties.put("broker.rack", "a");
        try (Node node = TestNode.start(properties)) {
            Map<String, Object> settings = Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort("PLAINTEXT"));
            try (Admin admin = Admin.create(settings);
                    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("wool", "thread")).get();
                admin.alterConsumerGroupOffsets(
                                "weavers", Map.of(new TopicPartition("wool", 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
            TestNode.createTable(node);
            TestNode.triggerThrottleAndError(node);
            try (Node _ = TestNode.startMirror(node, source)) {
                scraped = TestNode.scrape(node);
            }
        }
        String page = MetricsReference.page(scraped);
        if (Boolean.getBoolean("reference.write")) {
            Files.writeString(PAGE, page);
        }
        assertEquals(page, Files.readString(PAGE), PAGE + " is outdated: see this test's comment");
    }
}
