import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchema;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.rest.entities.Metadata;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import org.apache.flink.avro.shaded.com.fasterxml.jackson.databind.JsonNode;
import org.apache.flink.avro.shaded.com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.flink.avro.shaded.com.fasterxml.jackson.databind.node.ObjectNode;
import org.apache.flink.avro.shaded.org.apache.avro.Schema;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericData;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericRecord;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.formats.avro.registry.confluent.ConfluentRegistryAvroDeserializationSchema;
import org.apache.flink.formats.avro.registry.confluent.ConfluentRegistryAvroSerializationSchema;
import org.apache.flink.formats.avro.registry.confluent.RegistryAvroFormatFactory;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.StringData;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Flink's Confluent Avro format, and Confluent's Java client within it. See ../README.md for arguments and output. */
public final class FlinkClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path SCHEMAS = Path.of(System.getProperty("schemas"));

    private final Map<String, Object> kafka;
    private final String url;
    private final JsonNode records = JSON.readTree(SCHEMAS.resolve("records.json").toFile());

    private FlinkClient(String bootstrap, String url) throws Exception {
        this.kafka = Map.of("bootstrap.servers", bootstrap);
        this.url = url;
    }

    public static void main(String[] args) throws Exception {
        FlinkClient client = new FlinkClient(args[1], args[2]);
        if (args[0].equals("write")) {
            client.write();
            client.callApi();
        } else {
            client.read(List.of(args).subList(4, args.length));
        }
    }

    private void write() throws Exception {
        try (var producer = new KafkaProducer<>(kafka, new StringSerializer(), new ByteArraySerializer())) {
            send(producer, "avro.flink", "v1", serialize("1", records.get("v1")));
            send(producer, "avro.flink", "v2", serialize("2", records.get("v2")));
            refused(40901, () -> serialize("incompatible", ((ObjectNode) records.get("v1").deepCopy()).put("quantity", "three")));
            send(producer, "avro.flink.sql", "v1", serializeRow());
        }
    }

    private static void send(KafkaProducer<String, byte[]> producer, String topic, String key, byte[] value) throws Exception {
        producer.send(new ProducerRecord<>(topic, key, value)).get();
        System.out.println("wrote\t" + topic + "\t" + key);
    }

    /** Flink has no references, so its schema contains the customer's. */
    private byte[] serialize(String version, JsonNode value) throws Exception {
        Schema.Parser parser = new Schema.Parser();
        parser.parse(Files.readString(SCHEMAS.resolve("avro/customer.avsc")));
        Schema schema = parser.parse(Files.readString(SCHEMAS.resolve("avro/order-" + version + ".avsc")));
        return ConfluentRegistryAvroSerializationSchema.forGeneric("avro.flink-value", schema, url).serialize(toRecord(schema, value));
    }

    private static GenericRecord toRecord(Schema schema, JsonNode value) {
        GenericRecord record = new GenericData.Record(schema);
        for (Schema.Field field : schema.getFields()) {
            JsonNode member = value.get(field.name());
            record.put(field.name(), field.schema().getType() == Schema.Type.RECORD ? toRecord(field.schema(), member) : JSON.convertValue(member, Object.class));
        }
        return record;
    }

    /** The record v1 as a table with {@code 'format' = 'avro-confluent'} writes it, with a schema derived from the columns. */
    private byte[] serializeRow() throws Exception {
        var columns = DataTypes.ROW(
                        DataTypes.FIELD("id", DataTypes.STRING()),
                        DataTypes.FIELD("quantity", DataTypes.INT()),
                        DataTypes.FIELD("customer", DataTypes.ROW(DataTypes.FIELD("name", DataTypes.STRING()))),
                        DataTypes.FIELD("labels", DataTypes.MAP(DataTypes.STRING(), DataTypes.STRING())))
                .notNull();
        var encoder = new RegistryAvroFormatFactory()
                .createEncodingFormat(null, Configuration.fromMap(Map.of("url", url, "subject", "avro.flink.sql-value")))
                .createRuntimeEncoder(null, columns);
        encoder.open(null);
        return encoder.serialize(GenericRowData.of(
                column("/id"),
                records.at("/v1/quantity").intValue(),
                GenericRowData.of(column("/customer/name")),
                new GenericMapData(Map.of(StringData.fromString("gift"), column("/labels/gift")))));
    }

    private StringData column(String pointer) {
        return StringData.fromString(records.get("v1").at(pointer).asText());
    }

    /** Reads each record with the latest schema of its subject. */
    private void read(List<String> topics) throws Exception {
        try (var consumer = new KafkaConsumer<>(kafka, new StringDeserializer(), new ByteArrayDeserializer())) {
            var partitions = topics.stream().map(topic -> new TopicPartition(topic, 0)).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long remaining = consumer.endOffsets(partitions).values().stream().mapToLong(Long::longValue).sum();
            SchemaRegistryClient registry = client("");
            while (remaining > 0) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    remaining--;
                    String subject = record.topic() + (record.topic().endsWith(".named") ? "-shop.Order" : "-value");
                    Schema latest = registry.getById(registry.getLatestSchemaMetadata(subject).getId());
                    String name = record.topic() + "\t" + record.key();
                    try {
                        GenericRecord value = ConfluentRegistryAvroDeserializationSchema.forGeneric(latest, url).deserialize(record.value());
                        ObjectNode json = (ObjectNode) JSON.readTree(value.toString().getBytes(UTF_8));
                        if (json.path("note").isNull()) {
                            json.remove("note");
                        }
                        equal(json, records.get(record.key().split(" ")[0]));
                        System.out.println("read\t" + name);
                    } catch (Exception | AssertionError e) {
                        System.out.println("unreadable\t" + name + "\t" + e.toString().replace('\n', ' '));
                    }
                }
            }
        }
    }

    /** A client with empty caches. */
    private SchemaRegistryClient client(String path) {
        return new CachedSchemaRegistryClient(url + path, 100);
    }

    /** A client for a context of its own, so that changing the defaults affects no other check. */
    private SchemaRegistryClient api() {
        return client("/contexts/.java");
    }

    private void callApi() throws Exception {
        Metadata metadata = new Metadata(null, Map.of("release", "7"), null);
        var first = new AvroSchema("{\"type\": \"int\"}").copy(metadata, null);
        var second = new AvroSchema("\"long\"").copy(new Metadata(null, Map.of("release", "8"), null), null);
        equal(api().registerWithResponse("s", first, true).getId(), 1);
        equal(api().register("s", second), 2);
        equal(api().getSchemaById(1).metadata(), metadata);
        equal(api().getSchemaBySubjectAndId("s", 2).canonicalString(), "\"long\"");
        equal(api().getSchemas("s", false, true).size(), 1);
        equal(List.copyOf(api().getAllSubjectsById(1)), List.of(":.java:s"));
        equal(api().getAllVersionsById(2).iterator().next().getVersion(), 2);
        equal(api().getByVersion("s", -1, false).getId(), 2);
        equal(api().getSchemaMetadata("s", 1).getId(), 1);
        equal(api().getLatestWithMetadata("s", Map.of("release", "7"), false).getVersion(), 1);
        equal(List.of(api().getVersion("s", second), api().getId("s", first, true)), List.of(2, 1));
        equal(api().getAllVersions("s"), List.of(1, 2));
        equal(List.of(api().testCompatibility("s", first), api().testCompatibility("s", second)), List.of(false, true));
        equal(api().testCompatibilityVerbose("s", first).isEmpty(), false);
        equal(api().testCompatibilityVerbose("s", second), List.of());
        equal(List.copyOf(api().getAllSubjectsByPrefix("s")), List.of(":.java:s"));

        refused(40408, () -> api().getCompatibility("s"));
        for (String subject : new String[] {"s", null}) {
            equal(api().updateCompatibility(subject, "FULL"), "FULL");
            equal(api().getConfig(subject).getCompatibilityLevel(), "FULL");
            api().deleteConfig(subject);
        }
        refused(40408, () -> api().getCompatibility("s"));
        equal(client("").getCompatibility(null), "BACKWARD");
        equal(api().setMode("IMPORT", "imported"), "IMPORT");
        equal(api().getMode("imported"), "IMPORT");
        equal(api().register("imported", new AvroSchema("\"string\""), 5, 77), 77);
        equal(api().getLatestSchemaMetadata("imported").getVersion(), 5);
        api().deleteMode("imported");
        refused(40409, () -> api().getMode("imported"));

        equal(api().deleteSchemaVersion("s", "1"), 1);
        equal(api().getAllVersions("s", true), List.of(1, 2));
        equal(api().deleteSchemaVersion("s", "1", true), 1);
        equal(api().deleteSubject("s"), List.of(2));
        equal(List.of(api().getAllSubjects().size(), api().getAllSubjects(true).size()), List.of(1, 2));
        equal(api().deleteSubject("s", true), List.of(2));
        equal(List.of(api().setMode("READONLY"), api().getMode()), List.of("READONLY", "READONLY"));
    }

    private static void equal(Object actual, Object expected) {
        if (!Objects.equals(actual, expected)) {
            throw new AssertionError("Expected " + expected + ", got " + actual);
        }
    }

    private static void refused(int errorCode, Callable<?> request) throws Exception {
        try {
            request.call();
        } catch (Exception e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof RestClientException refusal) {
                    equal(refusal.getErrorCode(), errorCode);
                    return;
                }
            }
            throw e;
        }
        throw new AssertionError("Expected error " + errorCode);
    }
}
