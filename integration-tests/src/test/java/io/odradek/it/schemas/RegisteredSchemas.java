package io.odradek.it.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Schemas and a validated topic, for tests that move a cluster's contents. Validation shows which ids a cluster knows, so
 * the cluster needs no HTTP listener.
 */
public final class RegisteredSchemas {
    public static final String TOPIC = "validated";
    public static final int ID = 7;

    /** Was registered before {@link #ID}, and is permanently deleted. */
    public static final int DELETED_ID = 6;

    /** The number of records in {@code _schemas}. */
    public static final int RECORDS = 3;

    public static final String VALIDATION = "schema.validation.value.payload";
    private static final ConfigResource RESOURCE = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);

    private RegisteredSchemas() {}

    /** Writes {@code _schemas} as Confluent's registry does, and one record that predates the validation. */
    public static void populate(ProcessCluster cluster) throws Exception {
        int replicas = cluster.brokers().size();
        cluster.createTopic("_schemas", 1, replicas, Map.of("cleanup.policy", "compact"));
        cluster.createTopic(TOPIC, 1, replicas, Map.of());
        try (var producer = producer(cluster)) {
            producer.send(version(1, DELETED_ID)).get();
            producer.send(version(2, ID)).get();
            producer.send(version(1, null)).get();
            producer.send(new ProducerRecord<>(TOPIC, "no schema".getBytes(UTF_8)))
                    .get();
        }
        enableValidation(cluster);
    }

    private static ProducerRecord<byte[], byte[]> version(int version, @Nullable Integer id) {
        String name = "\"subject\":\"" + TOPIC + "-value\",\"version\":" + version;
        String key = "{\"keytype\":\"SCHEMA\"," + name + ",\"magic\":1}";
        String value = "{" + name + ",\"id\":" + id + ",\"schema\":\"\\\"int\\\"\",\"deleted\":false}";
        return new ProducerRecord<>("_schemas", key.getBytes(UTF_8), id == null ? null : value.getBytes(UTF_8));
    }

    public static void enableValidation(ProcessCluster cluster) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(VALIDATION, "true"), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(RESOURCE, List.of(change)))
                .all()
                .get();
        Await.until("validation is enabled", Duration.ofSeconds(60), () -> isValidated(cluster));
    }

    public static boolean isValidated(ProcessCluster cluster) throws Exception {
        var configs = cluster.admin().describeConfigs(List.of(RESOURCE)).all().get();
        return configs.values().iterator().next().get(VALIDATION) != null;
    }

    /** The topic accepts the registered id, and rejects the deleted one. */
    public static void assertKept(ProcessCluster cluster) throws Exception {
        try (var producer = producer(cluster)) {
            producer.send(record(ID)).get();
            var failure = assertThrows(
                    ExecutionException.class,
                    () -> producer.send(record(DELETED_ID)).get());
            assertInstanceOf(InvalidRecordException.class, failure.getCause());
        }
    }

    private static ProducerRecord<byte[], byte[]> record(int id) {
        return new ProducerRecord<>(TOPIC, ByteBuffer.allocate(6).putInt(1, id).array());
    }

    private static KafkaProducer<byte[], byte[]> producer(ProcessCluster cluster) {
        return new KafkaProducer<>(cluster.client(Map.of()), new ByteArraySerializer(), new ByteArraySerializer());
    }
}
