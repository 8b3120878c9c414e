package io.odradek.tools.web.messages;

import io.odradek.tools.web.client.Layout;
import io.odradek.tools.web.client.Link;
import io.odradek.tools.web.http.Refusal;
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

/** Fetch and Produce for one topic, as a client without a group. */
record TopicLog(Link link, Layout.Topic topic) implements SpanReader.Source {
    private static final int FETCH_VERSION = 12;
    private static final int PRODUCE_VERSION = 9;
    private static final int FETCH_BYTES = 256 << 10;
    private static final int ACKS_TIMEOUT_MS = 8_000;

    /** Where Kafka's Java producer puts this key. */
    int partitionOf(byte[] key) {
        return Utils.toPositive(Utils.murmur2(key)) % topic.partitions().size();
    }

    @Override
    public ByteBuffer fetch(int partition, long offset) {
        var wish = new FetchRequestData.FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(FETCH_BYTES);
        var request = new FetchRequestData()
                .setMaxBytes(FETCH_BYTES)
                .setTopics(List.of(
                        new FetchRequestData.FetchTopic().setTopic(topic.name()).setPartitions(List.of(wish))));
        var response =
                link.ask(topic.partition(partition).requireLeader(), request, FETCH_VERSION, FetchResponseData.class);
        Errors.forCode(response.errorCode()).maybeThrow();
        ByteBuffer batches = ByteBuffer.allocate(0);
        for (var answer : response.responses()) {
            var data = answer.partitions().getFirst();
            Errors.forCode(data.errorCode()).maybeThrow();
            batches = ((MemoryRecords) FetchResponse.recordsOrFail(data)).buffer();
        }
        if (!batches.hasRemaining() && response.throttleTimeMs() > 0) {
            throw new Refusal(
                    429,
                    "This user's quota is used up: try again in %d s."
                            .formatted(Math.ceilDiv(response.throttleTimeMs(), 1000)));
        }
        return batches;
    }

    /** With acks=all and without a retry. Returns the offset. */
    long append(int partition, ByteBuffer batch) {
        var data = new ProduceRequestData.PartitionProduceData()
                .setIndex(partition)
                .setRecords(MemoryRecords.readableRecords(batch));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(ACKS_TIMEOUT_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic.name())
                        .setPartitionData(List.of(data)));
        var response = link.ask(
                topic.partition(partition).requireLeader(), request, PRODUCE_VERSION, ProduceResponseData.class);
        var answer = response.responses().iterator().next().partitionResponses().getFirst();
        if (answer.errorCode() != Errors.NONE.code()) {
            throw Errors.forCode(answer.errorCode()).exception(answer.errorMessage());
        }
        return answer.baseOffset();
    }
}
