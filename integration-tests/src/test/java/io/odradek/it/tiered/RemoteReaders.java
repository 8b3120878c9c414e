package io.odradek.it.tiered;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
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
        var bytes = new ByteArrayOutputStream();
        var request = new DataOutputStream(bytes);
        request.writeShort(ApiKeys.FETCH.id);
        request.writeShort(1);
        request.writeInt(1); // correlation id
        request.writeUTF("old-client");
        request.writeInt(-1); // replica id
        request.writeInt(1_000); // maximum wait
        request.writeInt(1); // minimum bytes
        request.writeInt(1); // topics
        request.writeUTF(FIRST.topic());
        request.writeInt(1); // partitions
        request.writeInt(FIRST.partition());
        request.writeLong(offset);
        request.writeInt(1 << 20);
        try (var socket = new Socket(
                InetAddress.getLoopbackAddress(), cluster.leader(FIRST).config().kafkaPort())) {
            socket.setSoTimeout(10_000);
            new DataOutputStream(socket.getOutputStream()).writeInt(bytes.size());
            bytes.writeTo(socket.getOutputStream());
            var response = new DataInputStream(socket.getInputStream());
            response.skipNBytes(4 * Integer.BYTES); // size, correlation id, throttle time, topics
            assertEquals(FIRST.topic(), response.readUTF());
            response.skipNBytes(2 * Integer.BYTES); // partitions, partition
            short error = response.readShort();
            if (error != 0) {
                throw new IOException("error code " + error);
            }
            assertEquals(topic.endOffset(), response.readLong());
            return ByteBuffer.wrap(response.readNBytes(response.readInt()));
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
