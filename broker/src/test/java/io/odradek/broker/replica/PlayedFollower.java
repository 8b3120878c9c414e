package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Speaks to broker 1 in the name of broker 2, and writes there. */
record PlayedFollower(TestCluster cluster, UUID topic) {
    void write(int partition) throws Exception {
        BatchBuilder batch = new BatchBuilder();
        batch.add(1000, null, ByteBuffer.allocate(10));
        ProduceRequest request = new ProduceRequest(
                null,
                (short) 1,
                5000,
                List.of(new ProduceRequest.TopicProduceData(
                        "",
                        topic,
                        List.of(new ProduceRequest.PartitionProduceData(partition, new ByteRecords(batch.build()))))));
        try (WireClient client = new WireClient(cluster.broker(1).port())) {
            assertEquals(
                    0,
                    client.call(request, 13, ProduceResponse.class)
                            .responses()
                            .getFirst()
                            .partitionResponses()
                            .getFirst()
                            .errorCode());
        }
    }

    /**
     * @param bytesMax 0 only to tell how far the follower has come
     */
    FetchPartition mention(int partition, long offset, int bytesMax) {
        return FetchPartition.builder()
                .partition(partition)
                .currentLeaderEpoch(cluster.partition(topic, partition).leaderEpoch())
                .fetchOffset(offset)
                .lastFetchedEpoch(-1)
                .logStartOffset(0)
                .flushedOffset(offset)
                .partitionMaxBytes(bytesMax)
                .build();
    }

    FetchResponse fetch(WireClient follower, int session, int sessionEpoch, int waitMs, FetchPartition... mentioned)
            throws Exception {
        long epoch = Objects.requireNonNull(cluster.image().brokers().get(2)).epoch();
        return follower.call(
                FetchRequest.builder()
                        .replicaState(new FetchRequest.ReplicaState(2, epoch))
                        .maxWaitMs(waitMs)
                        .minBytes(1)
                        .maxBytes(1 << 20)
                        .sessionId(session)
                        .sessionEpoch(sessionEpoch)
                        .topics(
                                mentioned.length == 0
                                        ? List.of()
                                        : List.of(new FetchTopic("", topic, List.of(mentioned))))
                        .build(),
                FetchRequest.MAX_VERSION,
                FetchResponse.class);
    }
}
