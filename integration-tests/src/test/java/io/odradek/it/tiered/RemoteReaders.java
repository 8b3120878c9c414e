package io.odradek.it.tiered;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/** Checks the other ways to read a tiered topic whose first records are only in the bucket. */
record RemoteReaders(ProcessCluster cluster, ChecksummedTopic topic) {
    private static final TopicPartition FIRST = new TopicPartition(ChecksummedTopic.NAME, 0);
    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final int SHARED_RECORDS = 50;

    private long offset(OffsetSpec spec) throws Exception {
        return cluster.admin()
                .listOffsets(Map.of(FIRST, spec))
                .partitionResult(FIRST)
                .get()
                .offset();
    }

    void checkOffsets() throws Exception {
        long end = topic.endOffset();
        Await.until("everything is uploaded", DEADLINE, () -> offset(OffsetSpec.latestTiered()) == end - 1);
        assertEquals(0, offset(OffsetSpec.earliest()));
        assertEquals(end, offset(OffsetSpec.earliestPendingUpload()));
        long localStart = offset(OffsetSpec.earliestLocal());
        assertTrue(localStart > end / 2 && localStart <= end, localStart + " of " + end);
        for (long offset : List.of(0L, 1L, localStart / 2, localStart - 1, end - 1)) {
            assertEquals(offset, offset(OffsetSpec.forTimestamp(topic.timestamp(offset))));
        }
        assertEquals(-1, offset(OffsetSpec.forTimestamp(topic.timestamp(end))));
        assertEquals(end - 1, offset(OffsetSpec.maxTimestamp()));
    }

    /** Fetches as a Kafka 0.9 client does, which understands only message format 0. */
    void checkOldFormat() {
        long offset = 7;
        ByteBuffer messages = Await.value(
                "messages in format 0",
                DEADLINE,
                () -> Optional.of(fetchVersion1(offset)).filter(ByteBuffer::hasRemaining));
        assertEquals(offset, messages.getLong());
        messages.position(messages.position() + 2 * Integer.BYTES); // size, CRC
        assertEquals(0, messages.get(), "magic");
        assertEquals(0, messages.get(), "attributes");
        assertEquals(-1, messages.getInt(), "key length");
        int length = messages.getInt();
        assertEquals(topic.value(0, offset), messages.slice(messages.position(), length));
    }

    private ByteBuffer fetchVersion1(long offset) throws IOException {
        var partition = FetchPartition.builder()
                .partition(FIRST.partition())
                .fetchOffset(offset)
                .partitionMaxBytes(1 << 20);
        var fetched = FetchTopic.builder().topic(FIRST.topic()).partitions(List.of(partition.build()));
        var request = FetchRequest.builder().maxWaitMs(1_000).minBytes(1).topics(List.of(fetched.build()));
        try (var client = new RawKafkaClient(cluster.leader(FIRST).config().kafkaPort(), "old-client")) {
            var response = client.call(request.build(), 1, FetchResponse.class)
                    .responses()
                    .getFirst();
            assertEquals(FIRST.topic(), response.topic());
            var data = response.partitions().getFirst();
            if (data.errorCode() != 0) {
                throw new IOException("error code " + data.errorCode());
            }
            assertEquals(topic.endOffset(), data.highWatermark());
            return ((ByteRecords) Objects.requireNonNull(data.records())).buffer();
        }
    }

    void checkShareGroup() throws Exception {
        String group = "workers";
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(earliest)))
                .all()
                .get();
        var received = new BitSet();
        try (var consumer = new KafkaShareConsumer<>(
                cluster.client(Map.of("group.id", group)),
                new ByteBufferDeserializer(),
                new ByteBufferDeserializer())) {
            consumer.subscribe(List.of(FIRST.topic()));
            Await.until("a share consumer receives the first records", DEADLINE, () -> {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    assertEquals(topic.value(record.partition(), record.offset()), record.value());
                    if (record.partition() == FIRST.partition()) {
                        received.set((int) record.offset());
                    }
                }
                return received.nextClearBit(0) >= SHARED_RECORDS;
            });
        }
    }
}
