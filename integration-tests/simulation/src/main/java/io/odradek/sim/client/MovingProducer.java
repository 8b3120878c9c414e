package io.odradek.sim.client;

import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * An idempotent producer that keeps its id and sequence when it moves to another cluster, and reacts to errors like the Java
 * client. It sends one record at a time.
 */
public final class MovingProducer {
    private static final long MS = SimClient.MS;

    /** @param offset -1 if the broker no longer knew it */
    public record Acknowledgement(RecordId record, int broker, long offset) {}

    private final SimClient client;
    private final SimPartition at;
    private final List<Acknowledgement> acknowledged = new ArrayList<>();
    private long producerId = -1;
    private short epoch;
    private int sequence;
    private long number;
    private long writingUntilNanos;
    private boolean busy;

    public MovingProducer(SimClient client, SimPartition at) {
        this.client = client;
        this.at = at;
        initialize();
    }

    public SimClient client() {
        return client;
    }

    /** -1 until it has one. */
    public long producerId() {
        return producerId;
    }

    public List<Acknowledgement> acknowledged() {
        return acknowledged;
    }

    /** A record that has been sent is retried in any case. */
    public void writeUntil(long nanos) {
        writingUntilNanos = nanos;
    }

    public boolean isWriting() {
        return client.nowNanos() < writingUntilNanos;
    }

    public boolean isIdle() {
        return !busy;
    }

    private void initialize() {
        client.call(
                client.anyBroker(),
                InitProducerIdRequest.builder().transactionalId(null).build(),
                4,
                response -> {
                    var result = (InitProducerIdResponse) response;
                    if (result.errorCode() == 0) {
                        producerId = result.producerId();
                        next();
                    } else {
                        client.after(100 * MS, this::initialize);
                    }
                },
                _ -> client.after(100 * MS, this::initialize));
    }

    private void next() {
        busy = false;
        client.after(client.random().nextLong(300) * MS, () -> {
            if (isWriting()) {
                busy = true;
                send(new RecordId(client.host(), number++), ShareGroupPlan.BEGIN_MS + client.nowNanos() / MS);
            } else {
                next();
            }
        });
    }

    private void send(RecordId record, long timestampMs) {
        Runnable retry = () -> {
            client.refresh(List.of(at.topic()));
            client.after((20 + client.random().nextInt(80)) * MS, () -> send(record, timestampMs));
        };
        OptionalInt leader = client.leader(at);
        if (leader.isEmpty()) {
            retry.run();
            return;
        }
        var batch = new BatchBuilder().producer(producerId, epoch, sequence).add(timestampMs, null, record.bytes());
        var data = new ProduceRequest.PartitionProduceData(at.partition(), new ByteRecords(batch.build()));
        client.call(
                leader.getAsInt(),
                new ProduceRequest(
                        null,
                        (short) -1,
                        1500,
                        List.of(new ProduceRequest.TopicProduceData(at.topic(), Uuids.ZERO, List.of(data)))),
                11,
                response -> onResponse(record, leader.getAsInt(), (ProduceResponse) response, retry),
                _ -> retry.run());
    }

    private void onResponse(RecordId record, int broker, ProduceResponse response, Runnable retry) {
        var result = response.responses().getFirst().partitionResponses().getFirst();
        ErrorCode error = ErrorCode.forCode(result.errorCode());
        switch (error) {
            case NONE, DUPLICATE_SEQUENCE_NUMBER -> {
                acknowledged.add(new Acknowledgement(record, broker, result.baseOffset()));
                sequence++;
                next();
            }
            case OUT_OF_ORDER_SEQUENCE_NUMBER -> {
                bumpEpoch();
                retry.run();
            }
            default -> {
                if (error.retriable()) {
                    retry.run();
                } else {
                    // The application learns that this record has failed.
                    bumpEpoch();
                    client.refresh(List.of(at.topic()));
                    next();
                }
            }
        }
    }

    private void bumpEpoch() {
        epoch++;
        sequence = 0;
    }
}
