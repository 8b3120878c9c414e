package io.odradek.it.released;

import static java.util.Objects.requireNonNull;

import io.odradek.it.RawProducer;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Simulates an idempotent producer that got no response and resends its batch, possibly to a later version. The broker
 * must return the original offset and append nothing.
 */
final class Repeat {
    static final String TOPIC = "idempotent";

    /** In the year 2100. */
    private static final long YOUNG_MS = 4_102_444_800_000L;

    private static final short FETCH = 12;
    private static final int ENOUGH = 1 << 20;
    private static final int BATCHES = 2;

    private Repeat() {}

    static void writeFirst(ProcessCluster cluster) throws IOException {
        try (var connection = toLeader(cluster)) {
            var request =
                    new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000);
            var producer = connection.call((short) 4, request, new InitProducerIdResponseData());
            for (int sequence = 0; sequence < BATCHES; sequence++) {
                var record = new SimpleRecord(YOUNG_MS, ("once-" + sequence).getBytes(StandardCharsets.UTF_8));
                long offset = RawProducer.produce(
                        connection,
                        TOPIC,
                        MemoryRecords.withIdempotentRecords(
                                Compression.NONE, producer.producerId(), producer.producerEpoch(), sequence, record));
                if (offset != sequence) {
                    throw new AssertionError("written at " + offset + ", not " + sequence);
                }
            }
        }
    }

    /** Resends the first batches unchanged, and fails unless the broker detects them as duplicates. */
    static void isNoticed(ProcessCluster cluster) throws IOException {
        try (var connection = toLeader(cluster)) {
            int repeated = 0;
            for (var batch : fetch(connection).batches()) {
                if (batch.maxTimestamp() != YOUNG_MS) {
                    continue;
                }
                var copy = ByteBuffer.allocate(batch.sizeInBytes());
                batch.writeTo(copy);
                copy.flip();
                long offset = RawProducer.produce(connection, TOPIC, MemoryRecords.readableRecords(copy));
                if (offset != batch.baseOffset()) {
                    throw new AssertionError("what is at " + batch.baseOffset() + " was written again at " + offset);
                }
                repeated++;
            }
            if (repeated != BATCHES) {
                throw new AssertionError(repeated + " batches of " + BATCHES + " are there");
            }
        }
    }

    private static MemoryRecords fetch(RawConnection connection) throws IOException {
        var partition = new FetchPartition().setPartition(0).setPartitionMaxBytes(ENOUGH);
        var topic = new FetchTopic().setTopic(TOPIC).setPartitions(List.of(partition));
        var request =
                new FetchRequestData().setMaxBytes(ENOUGH).setSessionEpoch(-1).setTopics(List.of(topic));
        var answer = connection.call(FETCH, request, new FetchResponseData());
        var fetched = answer.responses().getFirst().partitions().getFirst();
        return (MemoryRecords) requireNonNull(fetched.records());
    }

    private static RawConnection toLeader(ProcessCluster cluster) throws IOException {
        var leader = cluster.leader(new TopicPartition(TOPIC, 0));
        return new RawConnection(leader.config().kafkaPort());
    }
}
