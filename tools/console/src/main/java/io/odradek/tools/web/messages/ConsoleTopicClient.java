package io.odradek.tools.web.messages;

import io.odradek.tools.web.client.BoundedKafkaClient;
import io.odradek.tools.web.client.ClusterLayout;
import io.odradek.tools.web.http.ConsoleException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Utils;

/** Sends Fetch and Produce requests for one topic on behalf of the console, without a consumer group. */
record ConsoleTopicClient(BoundedKafkaClient kafka, ClusterLayout.Topic topic) implements SearchRangeReader.Source {
    private static final int FETCH_VERSION = 12;
    private static final int PRODUCE_VERSION = 9;
    private static final int FETCH_BYTES = 256 << 10;
    private static final int ACKS_TIMEOUT_MS = 8_000;

    /** The partition that Kafka's Java producer chooses for this key. */
    int partitionOf(byte[] key) {
        return Utils.toPositive(Utils.murmur2(key)) % topic.partitions().size();
    }

    @Override
    public ByteBuffer fetch(int partition, long offset) {
        var fetchPartition = new FetchRequestData.FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(FETCH_BYTES);
        var request = new FetchRequestData()
                .setMaxBytes(FETCH_BYTES)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(topic.name())
                        .setPartitions(List.of(fetchPartition))));
        var response =
                kafka.send(topic.partition(partition).requireLeader(), request, FETCH_VERSION, FetchResponseData.class);
        Errors.forCode(response.errorCode()).maybeThrow();
        ByteBuffer batches = ByteBuffer.allocate(0);
        for (var result : response.responses()) {
            var data = result.partitions().getFirst();
            Errors.forCode(data.errorCode()).maybeThrow();
            batches = ((MemoryRecords) FetchResponse.recordsOrFail(data)).buffer();
        }
        if (!batches.hasRemaining() && response.throttleTimeMs() > 0) {
            throw new ConsoleException(
                    429,
                    "This user's fetch quota is exceeded: try again in %d s."
                            .formatted(Math.ceilDiv(response.throttleTimeMs(), 1000)));
        }
        return batches;
    }

    /** Produces with acks=all and no retries; returns the offset. */
    long append(int partition, ByteBuffer batch) {
        var data = new ProduceRequestData.PartitionProduceData()
                .setIndex(partition)
                .setRecords(MemoryRecords.readableRecords(batch));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(ACKS_TIMEOUT_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic.name())
                        .setPartitionData(List.of(data)));
        var response = kafka.send(
                topic.partition(partition).requireLeader(), request, PRODUCE_VERSION, ProduceResponseData.class);
        var result = response.responses().iterator().next().partitionResponses().getFirst();
        if (result.errorCode() != Errors.NONE.code()) {
            throw Errors.forCode(result.errorCode()).exception(result.errorMessage());
        }
        return result.baseOffset();
    }
}
