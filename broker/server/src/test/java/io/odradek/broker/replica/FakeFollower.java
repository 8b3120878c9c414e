package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Sends fetch requests to broker 1 as broker 2, and produces records to broker 1. */
record FakeFollower(DataPathCluster cluster, UUID topic) {
    /** Produces one small record with acks=1. */
    void write(int partition) throws Exception {
        try (RawKafkaClient client = new RawKafkaClient(cluster.broker(1).port())) {
            var batch = new BatchBuilder().add(1000, null, ByteBuffer.allocate(10));
            var records = new PartitionProduceData(partition, new ByteRecords(batch.build()));
            var request = new ProduceRequest(
                    null, (short) 1, 5000, List.of(new TopicProduceData("", topic, List.of(records))));
            ProduceResponse response = client.call(request, 13, ProduceResponse.class);
            assertEquals(
                    0,
                    response.responses()
                            .getFirst()
                            .partitionResponses()
                            .getFirst()
                            .errorCode());
        }
    }

    /**
     * @param bytesMax 0 to only report the follower's progress
     */
    FetchPartition fetchPartition(int partition, long offset, int bytesMax) {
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

    FetchResponse fetch(
            RawKafkaClient follower, int session, int sessionEpoch, int waitMs, FetchPartition... partitions)
            throws Exception {
        return fetchAs(epoch(), follower, session, sessionEpoch, waitMs, partitions);
    }

    /** Broker 2's current broker epoch. */
    long epoch() {
        return Objects.requireNonNull(cluster.image().brokers().get(2)).epoch();
    }

    FetchResponse fetchAs(
            long epoch,
            RawKafkaClient follower,
            int session,
            int sessionEpoch,
            int waitMs,
            FetchPartition... partitions)
            throws Exception {
        return follower.call(
                FetchRequest.builder()
                        .replicaState(new FetchRequest.ReplicaState(2, epoch))
                        .maxWaitMs(waitMs)
                        .minBytes(1)
                        .maxBytes(1 << 20)
                        .sessionId(session)
                        .sessionEpoch(sessionEpoch)
                        .topics(
                                partitions.length == 0
                                        ? List.of()
                                        : List.of(new FetchTopic("", topic, List.of(partitions))))
                        .build(),
                FetchRequest.MAX_VERSION,
                FetchResponse.class);
    }
}
