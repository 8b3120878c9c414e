package io.odradek.it.schemas;

import static io.odradek.it.schemas.SchemaClient.CONFLUENT_JS;
import static io.odradek.it.schemas.SchemaClient.FLINK;
import static io.odradek.it.schemas.SchemaClient.KAFKAJS;
import static io.odradek.it.schemas.SchemaClient.PYTHON;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Unmodified registry clients register and evolve schemas, call their whole API, write to topics whose payloads the broker
 * validates, and read each other's records. {@code schema-clients/README.md} describes the programs.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class SchemaClientsIT {
    private static final List<String> FORMATS = List.of("avro", "protobuf", "json");
    private static final List<SchemaClient> ALL_FORMATS_CLIENTS = List.of(PYTHON, CONFLUENT_JS, KAFKAJS);

    /** KafkaJS's client omits Protobuf's message path, so only the ids of its records can be validated. */
    private static final String WITHOUT_PATHS = "protobuf.kafkajs";

    /** KafkaJS's client checks that the validation of payloads refuses such records here. */
    private static final String REFUSED = "protobuf.refused";

    private static final List<String> TOPICS = Stream.of(
                    ALL_FORMATS_CLIENTS.stream()
                            .flatMap(client -> FORMATS.stream().map(format -> format + "." + client.label)),
                    Stream.of(PYTHON, CONFLUENT_JS)
                            .flatMap(client -> Stream.of(
                                    "protobuf." + client.label + ".events",
                                    "protobuf." + client.label + ".normalized",
                                    "avro." + client.label + ".bytes")),
                    FORMATS.stream().map(format -> format + ".python.named"),
                    Stream.of("avro.confluent-js.inferred", "json.confluent-js.inferred"),
                    Stream.of("avro.flink", "avro.flink.sql"))
            .flatMap(Function.identity())
            .toList();

    private record Written(String topic, String key) {}

    private final List<String> problems = new ArrayList<>();

    @Test
    void clientsEvolveSchemasAndReadEachOthersRecords() throws Exception {
        SchemaClient.install();
        SchemaClient.build();
        ClusterSpec spec = ClusterSpec.combined("schema-clients", 1)
                .with("offsets.topic.replication.factor", "1")
                .with("group.initial.rebalance.delay.ms", "0");
        try (SchemaCluster cluster = SchemaCluster.start(spec)) {
            createTopics(cluster.cluster().admin());
            List<Written> written = runAll(cluster, "write").values().stream()
                    .flatMap(output -> reported(output, "wrote"))
                    .toList();
            assertEquals("", String.join("\n", problems));
            assertEquals(
                    Set.copyOf(TOPICS), written.stream().map(Written::topic).collect(Collectors.toSet()));
            checkSharedIds(cluster.registry(1));

            runAll(cluster, "read").forEach((reader, output) -> checkRead(reader, output, written));
            assertEquals("", String.join("\n", problems));
        }
    }

    private static void createTopics(Admin admin) throws Exception {
        admin.createTopics(Stream.concat(TOPICS.stream(), Stream.of(REFUSED))
                        .map(topic -> new NewTopic(topic, 1, (short) 1).configs(validation(topic)))
                        .toList())
                .all()
                .get();
    }

    private static Map<String, String> validation(String topic) {
        return Map.of(
                topic.equals(WITHOUT_PATHS) ? "confluent.value.schema.validation" : "schema.validation.value.payload",
                "true",
                "confluent.value.subject.name.strategy",
                "io.confluent.kafka.serializers.subject."
                        + (topic.endsWith(".named") ? "TopicRecordNameStrategy" : "TopicNameStrategy"));
    }

    /** Runs the clients at once, and returns their standard output. */
    private Map<SchemaClient, String> runAll(SchemaCluster cluster, String step) {
        Map<SchemaClient, CompletableFuture<Command.Result>> running = new EnumMap<>(SchemaClient.class);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (SchemaClient client : SchemaClient.values()) {
                List<String> topics =
                        TOPICS.stream().filter(topic -> supports(client, topic)).toList();
                running.put(
                        client,
                        CompletableFuture.supplyAsync(
                                () -> client.run(
                                        step,
                                        cluster.cluster().bootstrap(),
                                        cluster.registry(1).url(),
                                        topics),
                                threads));
            }
        }
        Map<SchemaClient, String> outputs = new EnumMap<>(SchemaClient.class);
        running.forEach((client, future) -> {
            Command.Result result = future.join();
            if (result.status() != 0) {
                problems.add(client + " failed to " + step + ":\n" + result.err());
            }
            outputs.put(client, result.out());
        });
        return outputs;
    }

    /** Each client spells the schemas in its own way: as text, or as a descriptor with or without JSON names. */
    private void checkSharedIds(RestClient registry) {
        for (String format : FORMATS) {
            Set<String> ids = new TreeSet<>();
            for (SchemaClient client : ALL_FORMATS_CLIENTS) {
                String versions = "/subjects/" + format + "." + client.label + "-value/versions";
                assertEquals("[1,2]", registry.get(versions).ok().toString(), versions);
                ids.add(registry.get(versions + "/2")
                        .ok()
                        .getAsJsonObject()
                        .get("id")
                        .toString());
            }
            if (ids.size() != 1) {
                problems.add("The clients got different ids for one " + format + " schema: " + ids);
            }
        }
    }

    private void checkRead(SchemaClient reader, String output, List<Written> written) {
        Set<Written> read = reported(output, "read").collect(Collectors.toSet());
        System.out.println(reader + " read " + read.size() + " of " + written.size() + " records");
        for (Written record : written) {
            boolean expected = supports(reader, record.topic()) && !isBeyond(reader, record);
            if (read.contains(record) != expected) {
                String line = "unreadable\t" + record.topic() + "\t" + record.key() + "\t";
                problems.add(reader
                        + (expected ? " did not read " : " unexpectedly read ")
                        + record
                        + output.lines().filter(text -> text.startsWith(line)).toList());
            }
        }
    }

    /** Flink's format has only Avro records. KafkaJS's client has no unnamed Avro types and no Protobuf imports of its own. */
    private static boolean supports(SchemaClient client, String topic) {
        return switch (client) {
            case PYTHON, CONFLUENT_JS -> true;
            case KAFKAJS -> !topic.matches(".*\\.(bytes|events|normalized)");
            case FLINK -> topic.startsWith("avro.") && !topic.endsWith(".bytes");
        };
    }

    /** The limits of the clients themselves, which docs/use/schemas.md lists. */
    private static boolean isBeyond(SchemaClient reader, Written record) {
        if (record.topic().equals(WITHOUT_PATHS)) {
            return reader != KAFKAJS;
        }
        return switch (reader) {
            case PYTHON -> false;
            case KAFKAJS, FLINK -> record.key().endsWith(" header");
            // It takes an empty value for null, and does not count map entries in a message path, as Python's client
            // does.
            case CONFLUENT_JS ->
                record.key().equals("Heartbeat header")
                        || (record.key().startsWith("Event.") && record.topic().startsWith("protobuf.python."));
        };
    }

    private static Stream<Written> reported(String output, String verb) {
        return output.lines()
                .map(line -> line.split("\t"))
                .filter(fields -> fields[0].equals(verb))
                .map(fields -> new Written(fields[1], fields[2]));
    }
}
