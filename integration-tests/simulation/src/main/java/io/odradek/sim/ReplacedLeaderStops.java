package io.odradek.sim;

import io.odradek.controller.image.PartitionImage;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * While two racks have lost each other, only a partition's leader acknowledges a write with {@code acks=1}. Exempt are the brokers of
 * a site that reaches neither the active controller nor a broker that does: they cannot know that they were replaced.
 */
record ReplacedLeaderStops(ScriptedCluster cluster, ZoneLayout layout, String topic) {
    void check() {
        for (PartitionImage partition : cluster.partitions(topic)) {
            for (int replica : partition.replicas()) {
                boolean canKnow = layout.racks().size() > 2 || ScriptedCluster.serves(cluster.hosts.get(replica - 1));
                if (replica != partition.leader() && canKnow) {
                    requireRefusal(replica, partition.partition());
                }
            }
        }
    }

    private void requireRefusal(int broker, int partition) {
        var records = new ByteRecords(
                new BatchBuilder().add(1, null, ByteBuffer.allocate(1)).build());
        var request = ProduceRequest.builder()
                .acks((short) 1)
                .timeoutMs(1_000)
                .topicData(List.of(ProduceRequest.TopicProduceData.builder()
                        .name(topic)
                        .partitionData(List.of(new ProduceRequest.PartitionProduceData(partition, records)))
                        .build()))
                .build();
        boolean[] refused = {false};
        cluster.client()
                .call(
                        broker,
                        request,
                        11,
                        response -> {
                            var result = ((ProduceResponse) response)
                                    .responses()
                                    .getFirst()
                                    .partitionResponses()
                                    .getFirst();
                            if (result.errorCode() == 0) {
                                throw new Violation(
                                        getClass(),
                                        "broker %d acknowledged a write to %s-%d, which it does not lead"
                                                .formatted(broker, topic, partition));
                            }
                            refused[0] = true;
                        },
                        _ -> refused[0] = true);
        cluster.await("the write is refused", 10_000, () -> refused[0]);
    }
}
