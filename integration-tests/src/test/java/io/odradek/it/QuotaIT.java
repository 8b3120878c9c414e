package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import io.odradek.it.oracle.TopicReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/** Clients with a quota of 100 kB/s transfer 1.5 MB: a burst of 1 MB, and the rest in 5 s or more. */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class QuotaIT {
    private static final String TOPIC = "load";
    private static final double RATE = 100_000;
    private static final int RECORDS = 1_500;
    private static final int RECORD_BYTES = 1_000;

    /** Less than 5 s, because the client does not wait out the last throttle time. */
    private static final double SECONDS_MIN = 4;

    private final ProcessCluster cluster = ProcessCluster.shared(1);

    @BeforeAll
    void createTopic() throws Exception {
        cluster.createTopic(TOPIC, 1, 1, Map.of());
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    /**
     * @param rate null removes the quota
     */
    private void setQuota(String type, String name, String quota, @Nullable Double rate) throws Exception {
        var entity = new ClientQuotaEntity(Map.of(type, name));
        cluster.admin()
                .alterClientQuotas(
                        List.of(new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(quota, rate)))))
                .all()
                .get();
    }

    /** Returns the client's maximum throttle time in milliseconds. */
    private double write(String client, int records) {
        var bytes = new ByteArraySerializer();
        var settings = cluster.client(Map.of("client.id", client, "compression.type", "none"));
        try (var producer = new KafkaProducer<>(settings, bytes, bytes)) {
            for (int i = 0; i < records; i++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, new byte[RECORD_BYTES]));
            }
            producer.flush();
            return producer.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("produce-throttle-time-max"))
                    .mapToDouble(metric -> (Double) metric.metricValue())
                    .max()
                    .orElseThrow();
        }
    }

    @Test
    void clientThatCreatesTooManyPartitionsIsThrottled() throws Exception {
        setQuota(ClientQuotaEntity.CLIENT_ID, "creator", "controller_mutation_rate", 1.0);
        create("many", 100);
        var rejected = assertThrows(ExecutionException.class, () -> create("one-more", 1));
        var wait = assertInstanceOf(ThrottlingQuotaExceededException.class, rejected.getCause());
        assertTrue(wait.throttleTimeMs() > 60_000, () -> wait.throttleTimeMs() + " ms");
        cluster.createTopic("one-more", 1, 1, Map.of());
    }

    @Test
    void addressAboveTheConnectionRateIsDisconnected() throws Exception {
        setQuota(ClientQuotaEntity.IP, "127.0.0.1", "connection_creation_rate", 1.0);
        long startNanos = System.nanoTime();
        assertThrows(IOException.class, () -> {
            // A burst of 10, and 1 more for each second.
            for (int accepted = 0; accepted < 12 + (int) secondsSince(startNanos); accepted++) {
                connect(1);
            }
        });
        setQuota(ClientQuotaEntity.IP, "127.0.0.1", "connection_creation_rate", null);
        connect(12);
    }

    private void connect(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            try (var connection = new RawConnection(cluster.node(1).config().kafkaPort())) {
                connection.call((short) 0, new ApiVersionsRequestData(), new ApiVersionsResponseData());
            }
        }
    }

    /** Uses a new client each time, because a throttled client would wait before sending. */
    private void create(String topic, int partitions) throws Exception {
        try (Admin creator = Admin.create(cluster.client(Map.of("client.id", "creator")))) {
            creator.createTopics(
                            List.of(new NewTopic(topic, partitions, (short) 1)),
                            new CreateTopicsOptions().retryOnQuotaViolation(false))
                    .all()
                    .get();
        }
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    @Test
    void clientsAreHeldToTheirQuotas() throws Exception {
        assertEquals(0, write("unlimited", 1));

        setQuota(ClientQuotaEntity.CLIENT_ID, "writer", "producer_byte_rate", RATE);
        long startNanos = System.nanoTime();
        assertTrue(write("writer", RECORDS) > 0);
        double writing = secondsSince(startNanos);
        assertTrue(writing > SECONDS_MIN, () -> "written in %.1f s".formatted(writing));

        setQuota(ClientQuotaEntity.CLIENT_ID, "reader", "consumer_byte_rate", RATE);
        startNanos = System.nanoTime();
        var read = TopicReader.readAll(
                cluster.client(Map.of("client.id", "reader", "max.partition.fetch.bytes", "50000")), TOPIC, 1);
        double reading = secondsSince(startNanos);
        assertEquals(RECORDS + 1, read.getFirst().size());
        System.out.printf("QuotaIT: written in %.1f s, read in %.1f s%n", writing, reading);
        assertTrue(reading > SECONDS_MIN, () -> "read in %.1f s".formatted(reading));
    }
}
