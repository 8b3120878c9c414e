package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/** Real producers write to validated topics on node 2, which has no registry listener. Schemas are registered on node 1. */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class SchemaValidationIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String PAYLOADS = "schema.validation.value.payload";
    private static final String GOOD = "{\"count\":1}";
    private static final String BAD = "{\"count\":\"secret\"}";

    private final ProcessCluster cluster = ProcessCluster.formatted(
            SchemaCluster.withListeners(ClusterSpec.combined("schema-validation", 2))
                    .with("metrics.listener", "127.0.0.1:{port+7}")
                    .with("offsets.topic.replication.factor", "1")
                    .with("transaction.state.log.replication.factor", "1")
                    .with("transaction.state.log.min.isr", "1")
                    .with("transaction.state.log.num.partitions", "1"),
            Distribution.underTest());
    private final RestClient registry = new SchemaCluster(cluster).registry(1);
    private final NodeProcess leader = cluster.node(2);

    @BeforeAll
    void start() throws IOException {
        Files.writeString(
                leader.config().file(),
                "\nschema.registry.listener=\nrest.proxy.listener=\n",
                StandardOpenOption.APPEND);
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        new SchemaCluster(cluster).awaitRegistry(1);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void theJavaProducerLearnsTheRecordAndTheFieldAndContinues() throws Exception {
        String topic = createTopic("codecs", Map.of(PAYLOADS, "true", "cleanup.policy", "compact"));
        List<String> accepted = new ArrayList<>();
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            try (var producer = producer(Map.of("compression.type", codec, "linger.ms", "60000"))) {
                producer.partitionsFor(topic);
                int id = register(topic, codec);
                var first = send(producer, topic, framed(id, GOOD));
                var tombstone = send(producer, topic, null);
                producer.flush();
                assertEquals(first.get().offset() + 1, tombstone.get().offset());

                var innocent = send(producer, topic, framed(id, GOOD));
                var invalid = send(producer, topic, framed(id, BAD));
                var unknown = send(producer, topic, framed(9_999, GOOD));
                producer.flush();
                assertThrows(ExecutionException.class, innocent::get);
                assertInvalid(
                        "Record 1 has an invalid value: it does not match schema " + id + ": field count:", invalid);
                assertInvalid("Record 2 has an invalid value: schema 9999 is not registered.", unknown);

                var next = send(producer, topic, framed(id, GOOD));
                producer.flush();
                assertEquals(tombstone.get().offset() + 1, next.get().offset());
                accepted.addAll(List.of(GOOD, "null", GOOD));
            }
        }
        assertEquals(accepted, read(topic));
        assertEquals(5, metric("invalid_records_total{reason=\"invalid_payload\",topic=\"codecs\"}"));
        assertEquals(30, metric("checked_records_total{topic=\"codecs\"}"));
        leader.awaitLog("Schema validation failed in");
        assertFalse(Files.readString(leader.logFile()).contains("secret"));
    }

    @Test
    void pipelinedBatchesKeepTheirOrderAroundRefusedOnes() throws Exception {
        String topic = createTopic("pipelined", Map.of(PAYLOADS, "true"));
        int id = register(topic, "v1");
        List<String> valid = new ArrayList<>();
        List<Future<RecordMetadata>> results = new ArrayList<>();
        try (var producer = producer(Map.of("batch.size", "0", "linger.ms", "0", "retry.backoff.ms", "10"))) {
            for (int i = 0; i < 200; i++) {
                String json = i % 40 == 0 ? BAD : "{\"count\":" + i + "}";
                var result = send(producer, topic, framed(id, json));
                if (!json.equals(BAD)) {
                    valid.add(json);
                    results.add(result);
                }
            }
        }
        for (Future<RecordMetadata> result : results) {
            result.get();
        }
        assertEquals(valid, read(topic));
    }

    @Test
    void anInvalidRecordAbortsItsTransaction() throws Exception {
        String topic = createTopic("transactions", Map.of(PAYLOADS, "true"));
        int id = register(topic, "v1");
        try (var producer = producer(Map.of("transactional.id", "app"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, topic, framed(id, "{\"count\":0}")).get();
            assertInvalid("Record 0", send(producer, topic, framed(id, BAD)));
            assertThrows(KafkaException.class, producer::commitTransaction);
            producer.abortTransaction();
            producer.beginTransaction();
            var committed = send(producer, topic, framed(id, GOOD));
            producer.commitTransaction();
            assertEquals(2, committed.get().offset());
        }
        Await.until("the commit marker is written", TIMEOUT, () -> read(topic).equals(List.of(GOOD)));
    }

    @Test
    void everyProduceVersionAndAcks0AreValidated() throws Exception {
        String topic = createTopic("versions", Map.of(PAYLOADS, "true"));
        int id = register(topic, "v1");
        try (var producer = producer(Map.of())) {
            send(producer, topic, framed(id, GOOD)).get();
        }
        int written = 1;
        for (int version = 0; version <= 12; version++) {
            for (Compression codec :
                    List.of(Compression.NONE, Compression.gzip().build())) {
                assertEquals(
                        version < 3 ? ErrorCode.CORRUPT_MESSAGE : ErrorCode.INVALID_RECORD,
                        produce(topic, version, 1, codec, framed(id, BAD)),
                        "version " + version);
                assertEquals(ErrorCode.NONE, produce(topic, version, 1, codec, framed(id, GOOD)));
                written++;
            }
        }
        // Without acknowledgements, closing the connection is the only possible response.
        assertThrows(EOFException.class, () -> produce(topic, 9, 0, Compression.NONE, framed(id, BAD)));
        assertEquals(Collections.nCopies(written, GOOD), read(topic));
    }

    @Test
    void auditModeOnlyCountsUntilItIsSwitchedOff() throws Exception {
        String mode = "schema.validation.mode";
        String topic = createTopic("audited", Map.of("confluent.value.schema.validation", "true", mode, "audit"));
        int id = register(topic, "v1");
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (var producer = producer(Map.of())) {
            Await.until("the leader has loaded the registry", TIMEOUT, () -> {
                send(producer, topic, framed(id, BAD)).get();
                return metric("checked_records_total{topic=\"audited\"}") > 0;
            });
            send(producer, topic, "plain".getBytes(StandardCharsets.UTF_8)).get();
            assertEquals(1, metric("invalid_records_total{reason=\"no_schema_id\",topic=\"audited\"}"));

            var enforce = new AlterConfigOp(new ConfigEntry(mode, "enforce"), AlterConfigOp.OpType.SET);
            cluster.admin()
                    .incrementalAlterConfigs(Map.of(resource, List.of(enforce)))
                    .all()
                    .get();
            var described =
                    cluster.admin().describeConfigs(List.of(resource)).all().get();
            assertEquals(
                    "enforce", described.values().iterator().next().get(mode).value());
            assertInvalid("Record 0 has an invalid value: unknown magic byte", send(producer, topic, new byte[] {9}));
            send(producer, topic, framed(id, BAD)).get();
        }
    }

    private String createTopic(String name, Map<String, String> configs) throws Exception {
        var topic = new NewTopic(name, Map.of(0, List.of(leader.id()))).configs(configs);
        cluster.admin().createTopics(List.of(topic)).all().get();
        return name;
    }

    private int register(String topic, String comment) {
        return registry.register(
                topic + "-value",
                "JSON",
                "{\"description\":\"" + topic + comment
                        + "\",\"type\":\"object\",\"properties\":{\"count\":{\"type\":\"integer\"}}}");
    }

    private static byte[] framed(int id, String json) {
        byte[] payload = json.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(5 + payload.length)
                .put((byte) 0)
                .putInt(id)
                .put(payload)
                .array();
    }

    private KafkaProducer<byte[], byte[]> producer(Map<String, String> settings) {
        return new KafkaProducer<>(cluster.client(settings), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static Future<RecordMetadata> send(
            KafkaProducer<byte[], byte[]> producer, String topic, byte @Nullable [] value) {
        return producer.send(new ProducerRecord<>(topic, new byte[] {1}, value));
    }

    private static void assertInvalid(String start, Future<RecordMetadata> result) {
        var cause = assertInstanceOf(
                InvalidRecordException.class,
                assertThrows(ExecutionException.class, result::get).getCause());
        assertTrue(String.valueOf(cause.getMessage()).startsWith(start), cause::toString);
    }

    /** Sends one record in the newest format that the version has. */
    private ErrorCode produce(String topic, int version, int acks, Compression codec, byte[] value) throws IOException {
        byte magic = (byte) Math.clamp(version - 1, 0, 2);
        var records = MemoryRecords.withRecords(magic, codec, new SimpleRecord(System.currentTimeMillis(), value));
        var data = TopicProduceData.builder()
                .name(topic)
                .partitionData(List.of(new PartitionProduceData(0, new ByteRecords(records.buffer()))));
        var request = new ProduceRequest(null, (short) acks, 30_000, List.of(data.build()));
        try (var client = new RawKafkaClient(leader.config().kafkaPort(), "raw")) {
            client.timeoutMs((int) TIMEOUT.toMillis());
            return ErrorCode.forCode(client.call(request, version, ProduceResponse.class)
                    .responses()
                    .getFirst()
                    .partitionResponses()
                    .getFirst()
                    .errorCode());
        }
    }

    /** The committed payloads. */
    private List<String> read(String topic) {
        var bytes = new ByteArrayDeserializer();
        var partition = new TopicPartition(topic, 0);
        List<String> payloads = new ArrayList<>();
        var settings = cluster.client(Map.of("isolation.level", "read_committed", "fetch.max.wait.ms", "10"));
        try (var consumer = new KafkaConsumer<>(settings, bytes, bytes)) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            Await.until(topic + " is read", TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(50))
                        .forEach(record -> payloads.add(
                                record.value() == null
                                        ? "null"
                                        : new String(
                                                record.value(), 5, record.value().length - 5, StandardCharsets.UTF_8)));
                return consumer.position(partition) >= end;
            });
        }
        return payloads;
    }

    private double metric(String series) {
        String prefix = "odradek_schema_validation_" + series + " ";
        return new RestClient("http://" + leader.config().properties().get("metrics.listener"))
                .get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(prefix.length())))
                .sum();
    }
}
