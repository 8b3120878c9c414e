package io.odradek.benchmarks.micro;

import io.odradek.sim.FaultFreeCluster;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ProduceRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures an incremental fetch that names one partition of its session and returns one batch. The time must not depend
 * on the number of other partitions in the session. Uses a complete broker with a simulated network and disk.
 */
@State(Scope.Thread)
public class FetchSessionBenchmark {
    private static final int BROKER = 1;
    private static final String TOPIC = "fetched";
    private static final short PRODUCE_VERSION = 12;
    private static final short FETCH_VERSION = 12;

    @Param({"1", "10000"})
    public int partitions;

    private @Nullable FaultFreeCluster cluster;
    private int session;
    private int epoch;

    @Setup
    public void open() {
        cluster = new FaultFreeCluster(1);
        cluster.createTopic(TOPIC, partitions, 1);
        // Let the broker open all logs; topic creation does not wait for that.
        cluster.run(TimeUnit.SECONDS.toNanos(10));
        cluster.call(BROKER, oneBatch(), PRODUCE_VERSION);
        session = fetch(IntStream.range(0, partitions).boxed().toList()).sessionId();
        if (session == 0) {
            throw new IllegalStateException("The broker did not create a fetch session");
        }
    }

    private static ProduceRequest oneBatch() {
        return ProduceRequest.builder()
                .acks((short) -1)
                .timeoutMs(1_000)
                .topicData(List.of(ProduceRequest.TopicProduceData.builder()
                        .name(TOPIC)
                        .partitionData(List.of(
                                new ProduceRequest.PartitionProduceData(0, new ByteRecords(Batches.of(1, 100)))))
                        .build()))
                .build();
    }

    private FetchResponse fetch(List<Integer> named) {
        if (cluster == null) {
            throw new IllegalStateException("The benchmark is not set up");
        }
        var request = FetchRequest.builder()
                .replicaId(-1)
                .maxWaitMs(100)
                .minBytes(1)
                .maxBytes(1 << 20)
                .sessionId(session)
                .sessionEpoch(epoch++)
                .topics(List.of(FetchRequest.FetchTopic.builder()
                        .topic(TOPIC)
                        .partitions(
                                named.stream().map(FetchSessionBenchmark::begin).toList())
                        .build()))
                .build();
        return (FetchResponse) cluster.call(BROKER, request, FETCH_VERSION);
    }

    private static FetchRequest.FetchPartition begin(int partition) {
        return FetchRequest.FetchPartition.builder()
                .partition(partition)
                .currentLeaderEpoch(-1)
                .fetchOffset(0)
                .lastFetchedEpoch(-1)
                .partitionMaxBytes(1 << 16)
                .build();
    }

    @Benchmark
    public FetchResponse oneOfMany() {
        FetchResponse response = fetch(List.of(0));
        if (response.responses().size() != 1) {
            throw new IllegalStateException("Unexpected fetch response: " + response);
        }
        return response;
    }
}
