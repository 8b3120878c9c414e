package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.testing.Eventually;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Consumers of Fetch version 4 are not sent the producer resets that are in tiered storage. */
final class TieredProducerResetTest {
    private static final String TOPIC = "switched";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

    /** R is a reset, and d has one record. */
    private static final String LAYOUT = "RddRRdR";

    @Test
    void versionFourReadsAroundRemoteResetsAndOnIntoTheLocalLog(@TempDir Path directory) throws Exception {
        Path logs = directory.resolve("logs");
        TestNode.format(logs, TestNode.CLUSTER_ID, 1);
        Map<String, String> properties = TestNode.propertiesWithTls(logs);
        properties.putAll(Map.of(
                "remote.log.storage.system.enable", "true",
                "remote.log.storage.url", directory.resolve("bucket").toString(),
                "remote.log.manager.task.interval.ms", "100",
                "log.remote.copy.max.age.ms", "500",
                "log.retention.check.interval.ms", "100"));
        try (Node node = TestNode.start(properties);
                var client = new RawKafkaClient(node.kafkaPort("PLAINTEXT"))) {
            Map<String, Object> settings = Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort("PLAINTEXT"));
            writeSegment(logs.resolve(PARTITION.toString()));
            offload(settings);

            assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 5L, 6L), fetch(client, 5, 0, 10_000));
            assertEquals(List.of(1L, 2L), fetch(client, 4, 0, 10_000));
            assertEquals(List.of(5L), fetch(client, 4, 3, 10_000));
            assertEquals(List.of(), fetch(client, 4, 6, 100));

            client.send(request(6, 20_000), 4);
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>(TOPIC, "after the switch")).get();
            }
            assertEquals(List.of(7L), baseOffsets((FetchResponse) client.receive()));
        }
    }

    /** The broker adopts it when it creates the topic. */
    private static void writeSegment(Path directory) throws IOException {
        long nowMs = System.currentTimeMillis();
        try (FileChannel segment = FileChannel.open(
                Files.createDirectory(directory).resolve("%020d.log".formatted(0)),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE)) {
            for (int offset = 0; offset < LAYOUT.length(); offset++) {
                ByteBuffer batch = LAYOUT.charAt(offset) == 'R'
                        ? ProducerReset.batch(offset, nowMs)
                        : new BatchBuilder()
                                .baseOffset(offset)
                                .add(nowMs, null, ByteBuffer.allocate(10))
                                .build();
                new RecordBatchView().wrap(batch, 0).setLeaderEpoch(0);
                segment.write(batch);
            }
        }
    }

    private static void offload(Map<String, Object> settings) throws Exception {
        try (Admin admin = Admin.create(settings)) {
            var configs = Map.of("remote.storage.enable", "true", "local.retention.ms", "1");
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1).configs(configs)))
                    .all()
                    .get();
            Eventually.await(
                    "the local log is empty",
                    () -> admin.listOffsets(Map.of(PARTITION, OffsetSpec.earliestLocal()))
                                    .partitionResult(PARTITION)
                                    .get()
                                    .offset()
                            == LAYOUT.length());
        }
    }

    private static FetchRequest request(long offset, int waitMs) {
        var partition = FetchPartition.builder().fetchOffset(offset).partitionMaxBytes(1 << 20);
        var topic = FetchTopic.builder().topic(TOPIC).partitions(List.of(partition.build()));
        return FetchRequest.builder()
                .maxWaitMs(waitMs)
                .minBytes(1)
                .topics(List.of(topic.build()))
                .build();
    }

    private static List<Long> fetch(RawKafkaClient client, int version, long offset, int waitMs) throws IOException {
        return baseOffsets(client.call(request(offset, waitMs), version, FetchResponse.class));
    }

    private static List<Long> baseOffsets(FetchResponse response) {
        FetchResponse.PartitionData data =
                response.responses().getFirst().partitions().getFirst();
        assertEquals(0, data.errorCode());
        var records = Objects.requireNonNull(data.records());
        ByteBuffer bytes = ByteBuffer.allocate(records.sizeInBytes());
        records.copyTo(bytes);
        List<Long> offsets = new ArrayList<>();
        for (var cursor = new BatchCursor(bytes.flip()); cursor.next(); ) {
            offsets.add(cursor.view().baseOffset());
        }
        return offsets;
    }
}
