package io.odradek.it;

import io.odradek.it.cluster.RawConnection;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Sends record batches exactly as given, including batches that no real client would send. */
public final class RawProducer {
    /** The last Produce version that identifies topics by name. */
    private static final short PRODUCE = 12;

    private static final short NOT_LEADER = 6;

    private RawProducer() {}

    /**
     * Produces to partition 0 and returns the batch's base offset, or -1 while the connected broker is not the leader.
     */
    public static long produce(RawConnection connection, String topic, MemoryRecords records) throws IOException {
        var partition = new PartitionProduceData().setIndex(0).setRecords(records);
        var named = new TopicProduceData().setName(topic).setPartitionData(List.of(partition));
        var request = new ProduceRequestData()
                .setAcks((short) -1)
                .setTimeoutMs(5_000)
                .setTopicData(new TopicProduceDataCollection(List.of(named).iterator()));
        var response = connection.call(PRODUCE, request, new ProduceResponseData());
        var found = response.responses().iterator().next().partitionResponses().getFirst();
        if (found.errorCode() != 0 && found.errorCode() != NOT_LEADER) {
            throw new AssertionError("produce was rejected: " + found);
        }
        return found.baseOffset();
    }
}
