package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.schemas.RestClient;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The schema registry's content in stored data, and a topic that is validated against it. */
final class StoredSchemas {
    private static final String VALIDATED = "validated";

    /** The topics that do not take arbitrary records. */
    static final Set<String> TOPICS = Set.of("_schemas", VALIDATED);

    private static final String LISTENER = "schema.registry.listener";
    static final String USER = "registrar";
    static final String PASSWORD = "secret";
    private static final String SUBJECT = VALIDATED + "-value";
    private static final int SOFT_DELETED_ID = 1;
    private static final int LIVE_ID = 2;

    /** The highest id. Its schema is permanently deleted. */
    private static final int DELETED_ID = 7;

    private static final List<String> SCHEMA_FIELDS =
            List.of("subject", "version", "id", "guid", "schemaType", "schema", "references", "metadata", "ruleSet");
    private static final Duration SOON = Duration.ofSeconds(60);

    private StoredSchemas() {}

    /** The registry takes the users of {@link StoredTokens}' SASL listener. */
    static ClusterSpec enable(ClusterSpec spec) {
        return spec.with(LISTENER, "127.0.0.1:{port+1}").with("super.users", "User:ANONYMOUS;User:" + USER);
    }

    static void write(ProcessCluster cluster) throws Exception {
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        cluster.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER, scram, PASSWORD)))
                .all()
                .get();
        RestClient registry = registry(cluster);
        assertEquals(SOFT_DELETED_ID, registry.register(SUBJECT, "AVRO", "\"int\""));
        assertEquals(LIVE_ID, registry.register(SUBJECT, "AVRO", "\"long\""));
        registry.delete("/subjects/" + SUBJECT + "/versions/1").ok();
        registry.register("line", "PROTOBUF", "syntax = \"proto3\"; message Line { int32 count = 1; }");
        registry.post("/subjects/order/versions", """
                {"schemaType": "PROTOBUF", "references": [{"name": "line.proto", "subject": "line", "version": 1}],
                 "schema": "syntax = \\"proto3\\"; import \\"line.proto\\"; message Order { Line line = 1; }"}""").ok();
        registry.post("/subjects/contract/versions", """
                {"schemaType": "JSON", "schema": "{}", "metadata": {"properties": {"owner": "anna"}, "tags": {"a": ["PII"]}},
                 "ruleSet": {"domainRules": [{"name": "r", "kind": "CONDITION", "type": "CEL", "expr": "true"}]}}""").ok();
        registry.register(":.other:subject", "JSON", "{\"type\": \"string\"}");
        registry.register("frozen", "AVRO", "\"bytes\"");
        assertEquals(DELETED_ID, registry.register("gone", "AVRO", "\"float\""));
        registry.delete("/subjects/gone").ok();
        registry.delete("/subjects/gone?permanent=true").ok();
        registry.put("/config/order", "{\"compatibility\": \"FULL_TRANSITIVE\", \"normalize\": true}")
                .ok();
        registry.put("/mode/frozen", "{\"mode\": \"READONLY\"}").ok();
        cluster.createTopic(VALIDATED, 1, 3, Map.of("retention.ms", "-1", "schema.validation.value.payload", "true"));
    }

    static List<String> inventory(ProcessCluster cluster) {
        var lines = new ArrayList<String>();
        if (!cluster.node(1).config().properties().containsKey(LISTENER)) {
            return lines;
        }
        RestClient registry = registry(cluster);
        for (JsonElement schema :
                registry.get("/schemas?deleted=true&subjectPrefix=:*:").ok().getAsJsonArray()) {
            lines.add("registry schema " + fields(schema.getAsJsonObject(), SCHEMA_FIELDS));
        }
        for (String path :
                List.of("/subjects/" + SUBJECT + "/versions", "/contexts", "/config/order", "/mode/frozen")) {
            lines.add("registry " + path + " " + registry.get(path).ok());
        }
        return lines;
    }

    /** Only the named fields, so that a later version may add others. */
    static String fields(JsonObject object, List<String> names) {
        return names.stream()
                .filter(name -> object.has(name) && !object.get(name).isJsonNull())
                .map(name -> name + "=" + object.get(name))
                .collect(Collectors.joining(" "));
    }

    /** Records are validated against the stored schemas, and no id is assigned a second time. */
    static void assertEnforced(ProcessCluster cluster) throws Exception {
        var bytes = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(cluster.client(Map.of()), bytes, bytes)) {
            producer.send(record(LIVE_ID)).get();
            var failure = assertThrows(
                    ExecutionException.class,
                    () -> producer.send(record(SOFT_DELETED_ID)).get());
            assertInstanceOf(InvalidRecordException.class, failure.getCause());
        }
        // An unverified election after a crash starts a new range of ids.
        assertTrue(registry(cluster).register("later", "AVRO", "\"double\"") > DELETED_ID);
    }

    private static ProducerRecord<byte[], byte[]> record(int id) {
        return new ProducerRecord<>(
                VALIDATED, ByteBuffer.allocate(6).putInt(1, id).array());
    }

    private static RestClient registry(ProcessCluster cluster) {
        var registry =
                new RestClient("http://" + cluster.node(1).config().properties().get(LISTENER)).basic(USER, PASSWORD);
        Await.until(
                "the registry has loaded", SOON, () -> registry.get("/subjects").status() == 200);
        return registry;
    }
}
