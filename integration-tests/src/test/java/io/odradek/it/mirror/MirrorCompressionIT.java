package io.odradek.it.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import io.odradek.it.migrate.MirrorCommands;
import io.odradek.it.schemas.RegisteredSchemas;
import io.odradek.it.schemas.SchemaCluster;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * With the shipped migration settings, compressed topics stay small, and a record that fitted the source topic's size
 * limit is accepted by its copy. Schemas keep their ids, and the switch names the validation that was not copied.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class MirrorCompressionIT {
    private static final List<String> CODECS = List.of("gzip", "snappy", "lz4", "zstd");
    private static final String LIMIT = "max.message.bytes";

    private final Random random = new Random(1);
    private final Map<String, Long> records = new TreeMap<>();

    @Test
    void everyCodecAndSizeLimitIsMirrored() throws Exception {
        try (var source = ProcessCluster.start(ApacheKafka.spec("codecs-old", 1));
                var target = ProcessCluster.start(
                        ApacheKafka.spec("codecs-new", 1).with("schema.registry.listener", "127.0.0.1:{port+5}"))) {
            for (String codec : CODECS) {
                write(
                        source,
                        codec,
                        codec,
                        Map.of(),
                        Stream.generate(() -> text(40, 26).repeat(25))
                                .limit(1_000)
                                .toList());
                write(source, "large-" + codec, codec, Map.of(), List.of("x".repeat(3 << 20)));
            }
            write(source, "huge", "zstd", Map.of(), List.of("x".repeat(17 << 20)));
            write(
                    source,
                    "narrow",
                    "none",
                    Map.of(LIMIT, "20000"),
                    Stream.generate(() -> text(1_000, 256)).limit(300).toList());
            // With the batch overhead this record is exactly at the limit, and any codec makes it larger.
            write(source, "full", "none", Map.of(LIMIT, "50072"), List.of(text(50_000, 256)));
            RegisteredSchemas.populate(source);
            records.put("_schemas", (long) RegisteredSchemas.RECORDS);
            records.put(RegisteredSchemas.TOPIC, 1L);
            // Reading the new registry leaves the topic's creation to the mirror.
            SchemaCluster schemas = new SchemaCluster(target);
            schemas.awaitRegistry(1);

            MirrorCommands mirror = MirrorCommands.of(source, target);
            try (var maker = mirror.start(mirror.migration(MigrationIT.fileNextTo(target, "mm2.properties"), 1))) {
                MirrorCommands.awaitTopics(maker, target, records.keySet());
                Await.until("all records are copied", Duration.ofMinutes(2), () -> {
                    assertFalse(
                            maker.output().contains("RecordTooLargeException"),
                            "a MirrorMaker task failed on an oversized record");
                    return records.equals(endOffsets(target));
                });
                maker.kill();
            }
            for (String codec : CODECS) {
                assertTrue(bytes(target, codec) < 1.5 * bytes(source, codec), codec + ": " + bytes(target, codec));
                assertEquals(limit(source, "large-" + codec), limit(target, "large-" + codec));
            }
            assertFalse(RegisteredSchemas.isValidated(target), "The mirror has copied the validation");
            String report = mirror.switchOver(
                            "--topic=full,narrow,huge,_schemas," + RegisteredSchemas.TOPIC, "--execute")
                    .ok();
            assertEquals("50072", limit(target, "full"));
            assertTrue(report.contains(RegisteredSchemas.VALIDATION), report);
            RegisteredSchemas.enableValidation(target);
            RegisteredSchemas.assertKept(target);
            assertEquals(RegisteredSchemas.ID + 1, schemas.registry(1).register("new-value", "AVRO", "\"long\""));
        }
    }

    private String text(int length, int alphabet) {
        return new String(random.ints(length, 0, alphabet).toArray(), 0, length);
    }

    private void write(
            ProcessCluster cluster, String topic, String codec, Map<String, String> configs, List<String> values)
            throws Exception {
        cluster.createTopic(topic, 1, 1, configs);
        var settings = cluster.client(Map.of("compression.type", codec, "max.request.size", 32 << 20));
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            values.stream()
                    .map(value ->
                            producer.send(new ProducerRecord<>(topic, value.getBytes(StandardCharsets.ISO_8859_1))))
                    .toList()
                    .getLast()
                    .get();
        }
        records.put(topic, (long) values.size());
    }

    private Map<String, Long> endOffsets(ProcessCluster cluster) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        records.keySet().forEach(topic -> latest.put(new TopicPartition(topic, 0), OffsetSpec.latest()));
        Map<String, Long> ends = new TreeMap<>();
        cluster.admin().listOffsets(latest).all().get().forEach((at, end) -> ends.put(at.topic(), end.offset()));
        return ends;
    }

    private static long bytes(ProcessCluster cluster, String topic) throws IOException {
        return Files.size(
                SegmentFiles.of(cluster.node(1).config().dataDir().resolve(topic + "-0"), 0, SegmentFiles.LOG));
    }

    private static String limit(ProcessCluster cluster, String topic) throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return cluster.admin()
                .describeConfigs(List.of(resource))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get(LIMIT)
                .value();
    }
}
