package io.odradek.it;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;

/**
 * Starts three containers with the environment variables that compose files use for other Kafka images
 * ({@code src/test/environments}). They must form one cluster in which every broker accepts a record and serves it to a
 * consumer group.
 */
final class OtherImagesIT {
    private static final int NODES = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String TOPIC = "through-each";

    @BeforeAll
    static void requireImage() {
        TestImage.require();
    }

    @ParameterizedTest
    @ValueSource(strings = {"apache", "confluent", "bitnami", "wurstmeister"})
    void threeBrokersAreACluster(String image) throws Exception {
        List<Integer> ports =
                IntStream.range(0, NODES).mapToObj(_ -> Ports.free()).toList();
        var nodes = new ArrayList<GenericContainer<?>>();
        try (Network network = Network.newNetwork()) {
            try {
                for (int n = 1; n <= NODES; n++) {
                    int port = ports.get(n - 1);
                    nodes.add(TestImage.container(port, TestImage.environment(image, n, port, gateway(network)))
                            .withNetwork(network)
                            .withNetworkAliases("kafka-" + n));
                    nodes.getLast().start();
                }
                String bootstrap = ports.stream().map(p -> "localhost:" + p).collect(Collectors.joining(","));
                Map<String, Object> client = Map.of("bootstrap.servers", bootstrap);
                requireRecordThroughEach(client);
                if (image.equals("wurstmeister")) {
                    requireTopicOfTheEnvironment(client);
                }
            } catch (Exception | AssertionError e) {
                nodes.forEach(node -> System.out.println(node.getLogs()));
                throw e;
            } finally {
                nodes.forEach(GenericContainer::stop);
            }
        }
    }

    /** The host's address as seen from the containers. */
    private static String gateway(Network network) {
        var found = DockerClientFactory.instance()
                .client()
                .inspectNetworkCmd()
                .withNetworkId(network.getId())
                .exec();
        return Objects.requireNonNull(found.getIpam().getConfig().getFirst().getGateway(), "no gateway");
    }

    private static void requireRecordThroughEach(Map<String, Object> client) throws Exception {
        try (var admin = Admin.create(client)) {
            Await.until(
                    "three brokers",
                    TIMEOUT,
                    () -> admin.describeCluster().nodes().get().size() == NODES);
            // Partition p is led by broker p + 1.
            Map<Integer, List<Integer>> replicas =
                    Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
            admin.createTopics(List.of(new NewTopic(TOPIC, replicas))).all().get();
        }
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(client, text, text)) {
            for (int p = 0; p < NODES; p++) {
                producer.send(new ProducerRecord<>(TOPIC, p, null, "by broker " + (p + 1)))
                        .get();
            }
        }
        try (var member = new CommittingMember(client, "readers", "classic", TOPIC)) {
            Await.until("three records read", TIMEOUT, () -> member.read().size() == NODES);
        }
    }

    /** The topic needs replicas on all brokers, and the last broker started after the first one requested it. */
    private static void requireTopicOfTheEnvironment(Map<String, Object> client) {
        try (var admin = Admin.create(client)) {
            Await.until(
                    "KAFKA_CREATE_TOPICS",
                    TIMEOUT,
                    () -> admin.listTopics().names().get().contains("orders"));
        }
    }
}
