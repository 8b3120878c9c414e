package io.odradek.it.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.SecureListeners;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The life of {@code _schemas} on one node: mirrored from Confluent's registry, compacted, misconfigured and replaced. */
@ExtendWith(LogTails.class)
@SideBySide
final class SchemaStorageIT {
    private static final String TOPIC = "_schemas";
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** Not as Avro prints it, so printing it again would change the GUID. */
    private static final String ORDER = "{ \"name\": \"Order\", \"type\": \"record\", \"fields\": [] }";

    private static final String LARGE =
            "{\"type\":\"record\",\"name\":\"Large\",\"doc\":\"" + "x".repeat(1_500_000) + "\",\"fields\":[]}";

    @Test
    void idsOutliveEverythingButTheTopic(@TempDir Path keys) throws Exception {
        SecureListeners secure = SecureListeners.with(keys.resolve("keys"), Distribution.underTest());
        try (SchemaCluster schemas = new SchemaCluster(ProcessCluster.start(spec(secure)))) {
            ProcessCluster cluster = schemas.cluster();
            var oneBytePerSecond = new ClientQuotaAlteration(
                    new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "broker")),
                    List.of(
                            new ClientQuotaAlteration.Op("producer_byte_rate", 1.0),
                            new ClientQuotaAlteration.Op("consumer_byte_rate", 1.0)));
            cluster.admin().alterClientQuotas(List.of(oneBytePerSecond)).all().get();
            secure.createUser(cluster);
            RestClient registry = schemas.registry(1).basic(SecureListeners.USER, secure.password());
            Await.until(
                    "the registry has loaded",
                    DEADLINE,
                    () -> registry.get("/subjects").status() == 200);
            assertEquals(40403, registry.get("/schemas/ids/7").errorCode());
            assertFalse(cluster.admin().listTopics().names().get().contains(TOPIC), "A read has created the topic");

            mirror(cluster);
            assertMirrored(registry);
            assertEquals(7, registry.register("orders-value", "AVRO", ORDER));
            assertEquals(501, registry.register("deleted", "AVRO", "\"long\""));
            registry.delete("/subjects/deleted").ok();
            registry.delete("/subjects/deleted?permanent=true").ok();

            compact(cluster);
            restart(cluster.node(1), registry);
            assertMirrored(registry);
            assertEquals(502, registry.register("new", "AVRO", "\"float\""));

            alter(cluster, "delete.retention.ms", "1000");
            RestClient.Response refused = registry.post("/subjects/refused/versions", "{\"schema\":\"\\\"bytes\\\"\"}");
            assertTrue(
                    refused.errorCode() == 50001 && refused.body().contains("--add-config delete.retention.ms"),
                    refused::toString);
            alter(cluster, "delete.retention.ms", "86400000");
            assertEquals(40401, registry.get("/subjects/refused/versions").errorCode());

            cluster.admin().deleteTopics(List.of(TOPIC)).all().get();
            cluster.createTopic(TOPIC, 1, 1, Map.of("cleanup.policy", "compact"));
            Await.until(
                    "the registry has forgotten the old topic",
                    DEADLINE,
                    () -> registry.get("/schemas/ids/7").errorCode() == 40403);
            assertEquals(10_100_001, registry.register("first", "AVRO", "\"string\""));
        }
    }

    /** The broker reaches {@code _schemas} over SASL_SSL, as the user "broker", whose quota must not apply. */
    private static ClusterSpec spec(SecureListeners secure) {
        ClusterSpec spec = ClusterSpec.combined("schema-storage", 1);
        for (var setting : secure.settings().entrySet()) {
            spec = spec.with(setting.getKey(), setting.getValue());
        }
        return spec.with("inter.broker.listener.name", "SEALED")
                .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .with("listener.name.sealed.sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.sealed.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required"
                                + " username=broker password=secret user_broker=secret;")
                .with("offsets.topic.replication.factor", "1")
                .with("transaction.state.log.num.partitions", "1")
                .with("log.cleaner.backoff.ms", "100")
                .with("super.users", "User:ANONYMOUS;User:" + SecureListeners.USER)
                .with("schema.registry.listener", "127.0.0.1:{port+5}")
                .with("schema.registry.authentication.listener", "NAMED");
    }

    /** Writes as MirrorMaker does with exactly-once support. The producer's Metadata request creates the topic. */
    private static void mirror(ProcessCluster cluster) {
        Map<String, Object> settings = cluster.client(
                Map.of("transactional.id", "mirror", "compression.type", "zstd", "max.request.size", "4000000"));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "aborted", 900, "\"boolean\"");
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, "{\"keytype\":\"NOOP\",\"magic\":0}", null);
            send(
                    producer,
                    "{\"keytype\":\"CONFIG\",\"subject\":null,\"magic\":0}",
                    "{\"compatibilityLevel\":\"FULL\"}");
            send(producer, "orders-value", 7, ORDER);
            send(producer, "large", 500, LARGE);
            producer.commitTransaction();
        }
        // The commit's marker follows its response.
        Await.until(
                "the transaction has ended",
                DEADLINE,
                () ->
                        cluster
                                .admin()
                                .describeProducers(List.of(new TopicPartition(TOPIC, 0)))
                                .all()
                                .get()
                                .values()
                                .stream()
                                .flatMap(state -> state.activeProducers().stream())
                                .allMatch(producer ->
                                        producer.currentTransactionStartOffset().isEmpty()));
    }

    private static void send(KafkaProducer<String, String> producer, String subject, int id, String schema) {
        JsonObject value = new JsonObject();
        value.addProperty("subject", subject);
        value.addProperty("version", 1);
        value.addProperty("id", id);
        value.addProperty("schema", schema);
        value.addProperty("deleted", false);
        send(
                producer,
                "{\"keytype\":\"SCHEMA\",\"subject\":\"" + subject + "\",\"version\":1,\"magic\":1}",
                value.toString());
    }

    private static void send(KafkaProducer<String, String> producer, String key, @Nullable String value) {
        var _ = producer.send(new ProducerRecord<>(TOPIC, key, value));
    }

    private static void assertMirrored(RestClient registry) throws NoSuchAlgorithmException {
        assertEquals(
                "[\"large\",\"orders-value\"]", registry.get("/subjects").ok().toString());
        assertEquals(ORDER, field(registry.get("/schemas/ids/7"), "schema"));
        ByteBuffer md5 = ByteBuffer.wrap(MessageDigest.getInstance("MD5").digest(ORDER.getBytes(UTF_8)));
        assertEquals(ORDER, field(registry.get("/schemas/guids/" + new UUID(md5.getLong(), md5.getLong())), "schema"));
        assertTrue(LARGE.equals(field(registry.get("/schemas/ids/500"), "schema")));
        assertEquals("FULL", field(registry.get("/config"), "compatibilityLevel"));
        assertEquals(40403, registry.get("/schemas/ids/900").errorCode());
        assertEquals(40403, registry.get("/schemas/ids/501").errorCode());
    }

    private static String field(RestClient.Response response, String name) {
        return response.ok().getAsJsonObject().get(name).getAsString();
    }

    /** Waits until no record of the deleted schema is left. */
    private static void compact(ProcessCluster cluster) throws Exception {
        alter(cluster, "max.compaction.lag.ms", "100");
        var partition = List.of(new TopicPartition(TOPIC, 0));
        try (var consumer =
                new KafkaConsumer<>(cluster.client(Map.of()), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partition);
            long end = consumer.endOffsets(partition).values().iterator().next();
            Await.until("the topic is compacted", DEADLINE, () -> {
                consumer.seekToBeginning(partition);
                while (consumer.position(partition.getFirst()) < end) {
                    for (var record : consumer.poll(Duration.ofMillis(100))) {
                        if (String.valueOf(record.value()).contains("long")) {
                            return false;
                        }
                    }
                }
                return true;
            });
        }
    }

    /** The first response that is not an error of the server must already come from the whole topic. */
    private static void restart(NodeProcess node, RestClient registry) {
        node.kill();
        node.start();
        RestClient.Response first = Await.value("the registry responds", DEADLINE, () -> {
            try {
                return Optional.of(registry.get("/subjects/large/versions"))
                        .filter(response -> response.status() < 500);
            } catch (UncheckedIOException e) {
                return Optional.empty();
            }
        });
        assertEquals("[1]", first.ok().toString());
    }

    private static void alter(ProcessCluster cluster, String key, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(change)))
                .all()
                .get();
    }
}
