package io.odradek.tools.mirror.read;

import io.odradek.client.ClientLibrary;
import io.odradek.client.KafkaConnections;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.SourceBatches;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Fetches one cluster's batches as they are stored, which a {@code KafkaConsumer} does not show. Confined to one thread. */
final class BatchReader implements AutoCloseable {
    /** The last version that identifies topics by name. */
    private static final int VERSION = 12;

    private static final int FETCH_BYTES = 1 << 20;
    private static final Duration BACKOFF = Duration.ofMillis(100);

    private final MirrorCluster side;
    private @Nullable KafkaConnections connections;

    BatchReader(MirrorCluster side) {
        this.side = side;
    }

    /** The batches that have an offset in the range, converted as a mirror converts them. */
    Iterator<ByteBuffer> read(TopicPartition partition, long from, long to) {
        return new Batches(partition, from, to);
    }

    private final class Batches implements Iterator<ByteBuffer> {
        private final TopicPartition partition;
        private final long end;
        private final Deque<ByteBuffer> fetched = new ArrayDeque<>();
        private long position;
        private @Nullable Node leader;

        Batches(TopicPartition partition, long from, long to) {
            this.partition = partition;
            this.position = from;
            this.end = to;
        }

        @Override
        public boolean hasNext() {
            long deadlineNanos = System.nanoTime() + side.timeout().toNanos();
            while (fetched.isEmpty() && position < end) {
                try {
                    fetch();
                } catch (KafkaException | MalformedRecordException e) {
                    if (!(e instanceof RetriableException) || System.nanoTime() - deadlineNanos > 0) {
                        throw side.failure("read the batches of %s at offset %d".formatted(partition, position), e);
                    }
                    leader = null;
                    LockSupport.parkNanos(BACKOFF.toNanos());
                }
            }
            return !fetched.isEmpty();
        }

        @Override
        public ByteBuffer next() {
            var _ = hasNext();
            return fetched.removeFirst();
        }

        private void fetch() {
            FetchResponse.PartitionData data = send();
            if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
                throw new OffsetOutOfRangeException(Map.of(partition, position));
            }
            ClientLibrary.throwIfError(data.errorCode(), null);
            ByteBuffer batches = SourceBatches.from(
                    data.records() instanceof ByteRecords(ByteBuffer bytes) ? bytes : ByteBuffer.allocate(0), position);
            if (!batches.hasRemaining()) {
                throw new TimeoutException("the leader returns no batch");
            }
            var cursor = new BatchCursor(batches);
            for (int start = 0; cursor.next(); start = cursor.position()) {
                if (cursor.view().baseOffset() < end) {
                    fetched.add(batches.slice(start, cursor.position() - start));
                }
                position = cursor.view().nextOffset();
            }
        }

        private FetchResponse.PartitionData send() {
            if (connections == null) {
                connections = new KafkaConnections(side.properties(), "kafka-verify-mirror");
            }
            if (leader == null) {
                leader = side.leader(partition).orElseThrow(() -> new LeaderNotAvailableException("it has no leader"));
            }
            var wanted = FetchRequest.FetchPartition.builder()
                    .partition(partition.partition())
                    .fetchOffset(position)
                    .partitionMaxBytes(FETCH_BYTES);
            var request = FetchRequest.builder()
                    .maxBytes(FETCH_BYTES)
                    .topics(List.of(
                            new FetchRequest.FetchTopic(partition.topic(), Limits.ZERO_UUID, List.of(wanted.build()))));
            FetchResponse response =
                    connections.call(leader, request.build(), VERSION, FetchResponse.class, side.timeout());
            return response.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .findFirst()
                    .orElseThrow(() -> new TimeoutException("the leader throttles the fetch"));
        }
    }

    @Override
    public void close() {
        if (connections != null) {
            connections.close();
        }
    }
}
