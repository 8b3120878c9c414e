package io.odradek.it.iceberg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ExternalCatalog;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.TableWorker;
import io.odradek.it.cluster.Tools;
import io.odradek.it.schemas.RestClient;
import io.odradek.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** One node with the embedded catalog in a directory. The tests take turns, because they share the workers' group. */
@ExtendWith(LogTails.class)
@SideBySide
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class IcebergIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    @SuppressWarnings("NullAway.Init")
    private ProcessCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private TableReader reader;

    @SuppressWarnings("NullAway.Init")
    private Path bucket;

    @BeforeAll
    void start(@TempDir Path directory) {
        TableReader.install("python");
        bucket = directory;
        cluster = ProcessCluster.start(
                TableWorker.withTables(ClusterSpec.combined("iceberg", 1).withFastCoordinators(), bucket));
        reader = new TableReader(TableWorker.url(cluster, "iceberg.catalog"), Map.of());
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private void awaitTables(String... topics) {
        Map<String, Integer> counts = Stream.of(topics).collect(Collectors.toMap(topic -> topic, _ -> 1));
        Await.until("the tables have all records", DEADLINE, () -> TableWorker.isCaughtUp(cluster.admin(), counts));
    }

    private String tool(String... arguments) {
        return Tools.scriptsOf(cluster)
                .command("kafka-iceberg.sh", arguments)
                .run()
                .ok();
    }

    /** Each format has its schema, a record and that record's row in {@code iceberg/types}. */
    @Test
    void pyIcebergReadsEveryTypeOfEveryFormat() throws Exception {
        List<String> formats = List.of("avro", "protobuf", "json-schema");
        try (var _ = TableWorker.start(cluster, Map.of(), Map.of())) {
            for (String format : formats) {
                cluster.createTopic(
                        format, 1, 1, Map.of("iceberg.mode", "value_schema_id_prefix", "iceberg.target.lag.ms", "100"));
                var _ = Tools.scriptsOf(cluster)
                        .command(
                                "kafka-" + format + "-console-producer.sh",
                                "--topic",
                                format,
                                "--property",
                                "schema.registry.url=" + TableWorker.url(cluster, "schema.registry"),
                                "--property",
                                "value.schema=" + types(format + ".schema"))
                        .input(types(format + ".record").replace("\n", "") + "\n")
                        .run()
                        .ok();
            }
            awaitTables(formats.toArray(String[]::new));
        }
        for (String format : formats) {
            assertEquals(
                    List.of(types(format + ".row").replace("\n", "")),
                    reader.rows("kafka." + format).stream()
                            .map(row -> row.replaceFirst("\"kafka\":\\{.*?\\[]},", ""))
                            .toList(),
                    format);
        }
    }

    private static String types(String file) throws IOException {
        return Files.readString(ExternalCatalog.SOURCES.resolve("types").resolve(file));
    }

    /** Each batch has a few kilobytes, and all of them are more than the heap, also in one file. */
    @Test
    void recordsThatDecompressToMoreThanTheHeapAreWrittenAndMerged() throws Exception {
        cluster.createTopic("sparse", 1, 1, Map.of("iceberg.mode", "key_value", "iceberg.target.lag.ms", "100"));
        Map<String, Object> settings = cluster.client(Map.of("compression.type", "zstd", "max.request.size", 8 << 20));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            byte[] value = new byte[4 << 20];
            for (int i = 0; i < 80; i++) {
                value[0]++;
                producer.send(new ProducerRecord<>("sparse", value)).get();
            }
        }
        var catalog = new RestClient(reader.url());
        try (var worker = TableWorker.start(cluster, Map.of(), Map.of("KAFKA_HEAP_OPTS", "-Xmx256m"))) {
            Await.until("the table is written and merged", DEADLINE, () -> {
                assertTrue(worker.process().isAlive(), worker.process()::output);
                String metadata =
                        catalog.get("/v1/namespaces/kafka/tables/sparse").body();
                return metadata.contains("\"total-records\":\"80\"") && metadata.contains("\"operation\":\"replace\"");
            });
        }
    }

    @Test
    void theTablesEqualTheTopicsWhateverHappensToTheWorkers() throws Exception {
        try (var chaos = new WorkerChaos(cluster, Map.of(), Seeds.first())) {
            chaos.run(3);
            chaos.check(reader::rows, "Replay: ./test integration-tests IcebergIT -Dodradek.seed=" + Seeds.first());
        }
    }

    @Test
    void aTableHasTieredHistoryStopsAtAGapAndEndsWithItsTopic() throws Exception {
        Admin admin = cluster.admin();
        var partition = new TopicPartition("life", 0);
        cluster.createTopic(
                "life",
                1,
                1,
                Map.of(
                        "remote.storage.enable",
                        "true",
                        "local.retention.ms",
                        "1",
                        "segment.ms",
                        "100",
                        "remote.copy.lag.ms",
                        "0",
                        "iceberg.target.lag.ms",
                        "100",
                        "iceberg.delete",
                        "true"));
        produce("life", 3);
        Await.until(
                "the records are only in the bucket",
                DEADLINE,
                () -> admin.listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                                .partitionResult(partition)
                                .get()
                                .offset()
                        > 0);
        try (var worker = TableWorker.start(cluster, Map.of(), Map.of())) {
            setMode("life", "key_value");
            awaitTables("life");
            setMode("life", "disabled");
            Await.until(
                    "the worker has left the topic",
                    DEADLINE,
                    () -> admin.describeConsumerGroups(List.of("odradek-iceberg")).all().get().values().stream()
                            .flatMap(group -> group.members().stream())
                            .noneMatch(member ->
                                    member.assignment().topicPartitions().contains(partition)));
            produce("life", 3);
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(5)))
                    .all()
                    .get();
            setMode("life", "key_value");
            Await.until(
                    "the table is stopped",
                    DEADLINE,
                    () -> worker.process().output().contains("Offsets 3 to 4 of life-0")
                            && tool("--describe", "--topic", "life").contains("STOPPED"));
            assertTrue(tool("--resume", "--topic", "life").startsWith("Partition 0 continues at offset 5"));
            awaitTables("life");
            assertEquals(List.of("0:0", "0:1", "0:2", "0:5"), TableReader.origins(reader.rows("kafka.life")));

            Uuid id = admin.describeTopics(List.of("life"))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .topicId();
            admin.deleteTopics(List.of("life")).all().get();
            assertTrue(tool("--describe", "--topic", "life").contains("RETAINED"));
            admin.deleteTopics(List.of("deleted:life:" + id)).all().get();
            Await.until(
                    "the table is deleted",
                    DEADLINE,
                    () -> worker.process().output().contains("Deleted table kafka.life"));
            try (Stream<Path> files = Files.walk(bucket)) {
                assertEquals(
                        List.of(),
                        files.filter(file -> file.toString().contains("kafka.life") && Files.isRegularFile(file))
                                .toList());
            }
        }
    }

    private void produce(String topic, int count) throws Exception {
        try (var producer =
                new KafkaProducer<>(cluster.client(Map.of()), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(topic, "value")).get();
            }
        }
    }

    private void setMode(String topic, String mode) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry("iceberg.mode", mode), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all()
                .get();
    }
}
