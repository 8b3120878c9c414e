package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Await;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Starts the image through each of Testcontainers' unmodified Kafka classes. Each class has its own variables and start
 * script, and waits for its own log line.
 */
final class TestcontainersKafkaIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String TOPIC = "orders";
    private static final DockerImageName AS_APACHE =
            DockerImageName.parse(TestImage.NAME).asCompatibleSubstituteFor("apache/kafka");
    private static final DockerImageName AS_CONFLUENT =
            DockerImageName.parse(TestImage.NAME).asCompatibleSubstituteFor("confluentinc/cp-kafka");

    @BeforeAll
    static void requireImage() {
        TestImage.require();
    }

    @Test
    void kafkaContainerWithAListenerForOtherContainers() throws Exception {
        try (Network network = Network.newNetwork();
                var kafka = new KafkaContainer(AS_APACHE)
                        .withListener("kafka:19092")
                        .withNetwork(network)) {
            startAndUse(kafka, kafka::getBootstrapServers);
            var topics = kafka.execInContainer(
                    "kafka-topics.sh", "--bootstrap-server", "kafka:19092", "--list", "--exclude-internal");
            assertEquals(TOPIC, topics.getStdout().strip(), topics.getStderr());
        }
    }

    @Test
    void confluentKafkaContainer() throws Exception {
        try (var kafka = new ConfluentKafkaContainer(AS_CONFLUENT)) {
            startAndUse(kafka, kafka::getBootstrapServers);
        }
    }

    @Test
    @SuppressWarnings("deprecation") // Still the most widely used class.
    void olderKafkaContainerThatExpectsZooKeeper() throws Exception {
        try (var kafka = new org.testcontainers.containers.KafkaContainer(AS_CONFLUENT)) {
            startAndUse(kafka, kafka::getBootstrapServers);
        }
    }

    @Test
    @SuppressWarnings("deprecation") // As above.
    void olderKafkaContainerWithKraft() throws Exception {
        try (var kafka = new org.testcontainers.containers.KafkaContainer(AS_CONFLUENT).withKraft()) {
            startAndUse(kafka, kafka::getBootstrapServers);
        }
    }

    /** A transaction and a consumer group need the internal topics, whose settings the classes override. */
    private static void startAndUse(GenericContainer<?> kafka, Supplier<String> bootstrapServers) throws Exception {
        var log = new ConcurrentLinkedQueue<String>();
        try {
            kafka.withLogConsumer(frame -> log.add(frame.getUtf8String())).start();
            String servers = bootstrapServers.get();
            var text = new StringSerializer();
            Map<String, Object> config = Map.of("bootstrap.servers", servers, "transactional.id", "writer");
            try (var producer = new KafkaProducer<>(config, text, text)) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(TOPIC, "first")).get();
                producer.commitTransaction();
            }
            Map<String, Object> client = Map.of("bootstrap.servers", servers, "isolation.level", "read_committed");
            try (var member = new CommittingMember(client, "readers", "classic", TOPIC)) {
                Await.until("the committed record", TIMEOUT, () -> member.read().equals(Set.of("first")));
            }
        } catch (Exception | AssertionError e) {
            log.forEach(System.out::print);
            throw e;
        }
    }
}
