package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.testing.Eventually;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A topic of one partition in a {@link DataPathCluster}. */
record TestTopic(DataPathCluster cluster, UUID id) {

    static TestTopic create(DataPathCluster cluster, String name, List<Integer> replicas, Map<String, String> configs)
            throws Exception {
        var topic = new TestTopic(cluster, cluster.createTopic(name, 1, replicas, configs));
        for (int broker : replicas) {
            topic.await(broker, "is open", _ -> true);
        }
        return topic;
    }

    static ByteBuffer utf8(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    void put(String key, @Nullable String value) throws Exception {
        produce(new BatchBuilder().add(System.currentTimeMillis(), utf8(key), value == null ? null : utf8(value)));
    }

    /** With {@code acks=all}. */
    void produce(BatchBuilder batch) throws Exception {
        int leader = cluster.partition(id, 0).leader();
        int epoch = cluster.partition(id, 0).leaderEpoch();
        Eventually.holds(
                () -> cluster.broker(leader)
                        .query(
                                new PartitionKey(id, 0),
                                access -> access.replica().leaderEpoch() == epoch)
                        .orElse(false),
                () -> "no leader");
        var data = new ProduceRequest.TopicProduceData(
                "", id, List.of(new ProduceRequest.PartitionProduceData(0, new ByteRecords(batch.build()))));
        try (var client = new RawKafkaClient(cluster.broker(leader).port())) {
            var response =
                    client.call(new ProduceRequest(null, (short) -1, 20_000, List.of(data)), 13, ProduceResponse.class);
            assertEquals(
                    0,
                    response.responses()
                            .getFirst()
                            .partitionResponses()
                            .getFirst()
                            .errorCode());
        }
    }

    boolean holds(int broker, Predicate<PartitionLog> condition) throws Exception {
        return cluster.broker(broker)
                .query(new PartitionKey(id, 0), access -> condition.test(access.log()))
                .orElse(false);
    }

    void await(int broker, String what, Predicate<PartitionLog> condition) throws Exception {
        Eventually.holds(
                () -> holds(broker, condition), () -> "expected that the log of broker " + broker + " " + what);
    }

    /** The offsets of a key's records. */
    static List<Long> offsets(PartitionLog log, String key) {
        List<Long> offsets = new ArrayList<>();
        long position = log.logStartOffset();
        try {
            while (log.read(position, 1, Long.MAX_VALUE, true) instanceof LogSlice slice) {
                ByteBuffer batch = ByteBuffer.allocate(slice.sizeInBytes());
                try (slice) {
                    slice.copyTo(batch);
                }
                position = slice.nextOffset();
                new RecordIterator(new RecordBatchView().wrap(batch.flip(), 0), 1 << 20).forEachRemaining(record -> {
                    if (utf8(key).equals(record.key())) {
                        offsets.add(record.offset());
                    }
                });
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return offsets;
    }
}
