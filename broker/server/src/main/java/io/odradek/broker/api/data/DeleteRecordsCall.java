package io.odradek.broker.api.data;

import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.request.DeleteRecordsSink;
import io.odradek.controller.image.event.Cause;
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
 * Tracks a DeleteRecords request until all its partitions have a result or it times out. Results are indexed in request
 * order. Thread-safe: each slot is set once, by the partition's event loop or by the timer, and the counter publishes
 * the slots.
 */
final class DeleteRecordsCall implements DeleteRecordsSink {
    private record PartitionResult(ErrorCode error, long lowWatermark) {}

    /** To a client, the timeout concerns replication, and not the leader's own work. */
    private static final int TIMEOUT_MS_MIN = 1_000;

    private static final PartitionResult TIMED_OUT = new PartitionResult(ErrorCode.REQUEST_TIMED_OUT, -1);

    private final DeleteRecordsRequest request;
    private final Cause cause;
    private final Responder responder;
    private final AtomicReferenceArray<@Nullable PartitionResult> results;

    /** Partitions without a result, plus one while the handler is still dispatching. */
    private final AtomicInteger remaining;

    DeleteRecordsCall(DeleteRecordsRequest request, Cause cause, Responder responder) {
        this.cause = cause;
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

    @Override
    public Cause cause() {
        return cause;
    }

    /** Called once all partitions are dispatched. Starts the request's timeout. */
    void dispatched(Shard timers) {
        if (remaining.decrementAndGet() == 0) {
            responder.reply(response());
            return;
        }
        Shard.Timer _ = timers.schedule(
                this::onTimeout, TimeUnit.MILLISECONDS.toNanos(Math.max(TIMEOUT_MS_MIN, request.timeoutMs())));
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
                    throw new IllegalStateException(topic.name() + " has a partition without a DeleteRecords result");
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
