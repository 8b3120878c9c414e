package io.odradek.broker.api;

import io.odradek.broker.net.Responder;
import io.odradek.broker.replica.partition.DeleteRecordsSink;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.DeleteRecordsRequest;
import io.odradek.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.odradek.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.odradek.wire.message.DeleteRecordsResponse;
import io.odradek.wire.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.odradek.wire.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A DeleteRecords request until its last partition is answered or its time is up. Each partition's
 * answer has its index, in the order of the request. Thread-safe: each place is taken once, by its
 * shard or by the timer, and the count publishes them.
 */
final class DeleteRecordsCall implements DeleteRecordsSink {
    private record PartitionResult(ErrorCode error, long lowWatermark) {}

    private static final PartitionResult TIMED_OUT = new PartitionResult(ErrorCode.REQUEST_TIMED_OUT, -1);

    private final DeleteRecordsRequest request;
    private final Responder responder;
    private final AtomicReferenceArray<@Nullable PartitionResult> results;

    /** Parts to be answered, and one for the handler, which still distributes. */
    private final AtomicInteger remaining;

    DeleteRecordsCall(DeleteRecordsRequest request, Responder responder) {
        this.request = request;
        this.responder = responder;
        int parts =
                request.topics().stream().mapToInt(t -> t.partitions().size()).sum();
        this.results = new AtomicReferenceArray<>(parts);
        this.remaining = new AtomicInteger(parts + 1);
    }

    @Override
    public void deleted(int index, ErrorCode error, long lowWatermark) {
        complete(index, new PartitionResult(error, lowWatermark));
    }

    /** Every partition was asked; waits for them as long as the request says. */
    void dispatched(Shard timers) {
        if (remaining.decrementAndGet() == 0) {
            responder.reply(response());
            return;
        }
        Shard.Timer _ = timers.schedule(this::onTimeout, TimeUnit.MILLISECONDS.toNanos(Math.max(0, request.timeoutMs())));
    }

    private void onTimeout() {
        for (int index = 0; index < results.length(); index++) {
            complete(index, TIMED_OUT);
        }
    }

    private void complete(int index, PartitionResult result) {
        if (results.compareAndSet(index, null, result) && remaining.decrementAndGet() == 0) {
            responder.reply(response());
        }
    }

    private DeleteRecordsResponse response() {
        List<DeleteRecordsTopicResult> topics = new ArrayList<>(request.topics().size());
        int index = 0;
        for (DeleteRecordsTopic topic : request.topics()) {
            List<DeleteRecordsPartitionResult> partitions =
                    new ArrayList<>(topic.partitions().size());
            for (DeleteRecordsPartition partition : topic.partitions()) {
                @Nullable PartitionResult result = results.get(index++);
                if (result == null) {
                    throw new IllegalStateException(topic.name() + " was not answered for");
                }
                partitions.add(new DeleteRecordsPartitionResult(
                        partition.partitionIndex(),
                        result.lowWatermark(),
                        result.error().code()));
            }
            topics.add(new DeleteRecordsTopicResult(topic.name(), partitions));
        }
        return new DeleteRecordsResponse(0, topics);
    }
}
