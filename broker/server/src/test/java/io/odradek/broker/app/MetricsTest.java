package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's metrics count the activity of Apache's clients. */
final class MetricsTest {
    private static final String TRAFFIC = "kafka_server_brokertopicmetrics_";

    private static double value(String scraped, String series) {
        return scraped.lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(series + " is not exported:\n" + scraped));
    }

    @Test
    void clientActivityIsCounted(@TempDir Path directory) throws Exception {
        TestNode.format(directory, TestNode.CLUSTER_ID, 1);
        try (Node node = TestNode.start(TestNode.properties(directory, FreePort.next()))) {
            Map<String, Object> settings = Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort("PLAINTEXT"));
            try (Admin admin = Admin.create(settings);
                    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                admin.createTopics(List.of(new NewTopic("wool", 2, (short) 1), new NewTopic("idle", 3, (short) 1)))
                        .all()
                        .get();
                // A produce request that arrives before the partition is online is rejected, and its retry would be
                // counted again.
                admin.listOffsets(Map.of(
                                new TopicPartition("wool", 0),
                                OffsetSpec.latest(),
                                new TopicPartition("wool", 1),
                                OffsetSpec.latest()))
                        .all()
                        .get();
                for (int i = 0; i < 10; i++) {
                    producer.send(new ProducerRecord<>("wool", i % 2, null, "thread"))
                            .get();
                }
                admin.alterConsumerGroupOffsets(
                                "weavers",
                                Map.of(
                                        new TopicPartition("wool", 0),
                                        new OffsetAndMetadata(4),
                                        new TopicPartition("wool", 1),
                                        new OffsetAndMetadata(2)))
                        .all()
                        .get();
            }
            String scraped = TestNode.scrape(node);
            assertEquals(10, value(scraped, TRAFFIC + "messagesin_total{topic=\"wool\"}"));
            assertEquals(10, value(scraped, TRAFFIC + "totalproducerequests_total{topic=\"wool\"}"));
            assertEquals(0, value(scraped, TRAFFIC + "failedproducerequests_total"));
            double bytes = value(scraped, TRAFFIC + "bytesin_total{topic=\"wool\"}");
            assertTrue(bytes > 600, scraped);
            assertEquals(bytes, value(scraped, "kafka_log_log_size{topic=\"wool\"}"));
            assertTrue(!scraped.contains(TRAFFIC + "bytesin_total{topic=\"idle\"}"), scraped);
            assertEquals(4, value(scraped, "kafka_consumergroup_lag{consumergroup=\"weavers\",topic=\"wool\"}"));
            assertEquals(0, value(scraped, "kafka_consumergroup_members{consumergroup=\"weavers\"}"));
            assertEquals(1, value(scraped, "kafka_controller_kafkacontroller_activecontrollercount"));
            assertEquals(0, value(scraped, "kafka_server_replicamanager_underreplicatedpartitions"));
            double partitions = value(scraped, "kafka_controller_kafkacontroller_globalpartitioncount");
            assertEquals(partitions, value(scraped, "kafka_server_replicamanager_leadercount"));
            assertEquals(partitions, value(scraped, "odradek_assigned_replicas{broker=\"1\"}"));
            assertEquals(
                    10, value(scraped, "kafka_network_requestmetrics_totaltime_seconds_count{request=\"Produce\"}"));

            TestNode.triggerThrottleAndError(node);
            scraped = TestNode.scrape(node);
            assertEquals(
                    1,
                    value(
                            scraped,
                            "kafka_network_requestmetrics_errors_total{error=\"MESSAGE_TOO_LARGE\",request=\"Produce\"}"));
            assertEquals(
                    2,
                    value(
                            scraped,
                            "kafka_server_quota_throttle_time_seconds_total{client_id=\"greedy\",quota=\"producer_byte_rate\",user=\"\"}"),
                    1);
        }
    }

    @Test
    void logDirectoryReportsItsSizeAndCordonState(@TempDir Path directory) throws Exception {
        TestNode.format(directory, TestNode.CLUSTER_ID, 1);
        Map<String, String> properties = TestNode.properties(directory, FreePort.next());
        properties.put("cordoned.log.dirs", "*");
        try (Node node = TestNode.start(properties);
                Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort("PLAINTEXT")))) {
            LogDirDescription description = admin.describeLogDirs(List.of(1))
                    .allDescriptions()
                    .get()
                    .getOrDefault(1, Map.of())
                    .values()
                    .iterator()
                    .next();
            assertTrue(description.isCordoned());
            assertEquals(
                    Files.getFileStore(directory).getTotalSpace(),
                    description.totalBytes().orElseThrow());
        }
    }
}
