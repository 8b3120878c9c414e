package io.odradek.sim.client;

import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.OffsetForLeaderEpochRequest;
import io.odradek.wire.message.OffsetForLeaderEpochResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A consumer with {@code assign()} that keeps its position when it moves to another cluster. Like the Java client, it checks
 * the position with every new leader (KIP-320), and falls back on {@code auto.offset.reset=latest}. With a group, it also
 * commits its position, and now and then continues at the committed one, as after a rebalance.
 */
public final class MovingConsumer {
    private static final long MS = SimClient.MS;
    private static final long LATEST = -1;

    public record Delivery(long offset, RecordId record) {}

    public enum Kind {
        ASSIGNED,
        IN_GROUP,
        /** Like librdkafka before 2.1, it never checks its position. */
        WITHOUT_EPOCHS
    }

    private record Leader(int broker, int epoch) {}

    private final SimClient client;
    private final SimPartition at;
    private final Kind kind;
    private final @Nullable MovingGroup group;
    private final List<Delivery> delivered = new ArrayList<>();
    private Leader validatedBy = new Leader(-1, -1);
    private long position;

    /** That of the last batch. */
    private int epoch = -1;

    public MovingConsumer(SimClient client, SimPartition at, Kind kind) {
        this.client = client;
        this.at = at;
        this.kind = kind;
        this.group = kind == Kind.IN_GROUP ? new MovingGroup(client, at) : null;
        later();
    }

    public SimClient client() {
        return client;
    }

    public Kind kind() {
        return kind;
    }

    public List<Delivery> delivered() {
        return delivered;
    }

    /** Whether that broker has confirmed its position, and it has read up to {@code end}. */
    public boolean hasReached(int broker, long end) {
        return validatedBy.broker == broker && position >= end;
    }

    private void later() {
        client.after((20 + client.random().nextInt(100)) * MS, this::poll);
    }

    private void retry() {
        client.refresh(List.of(at.topic()));
        later();
    }

    private void poll() {
        int choice = client.random().nextInt(20);
        if (group != null && choice == 0) {
            group.fetch(this::seek, this::later);
        } else if (group != null && choice < 5 && position != LATEST) {
            group.commit(new MovingGroup.Position(position, epoch), this::later);
        } else {
            consume();
        }
    }

    private void seek(MovingGroup.Position committed) {
        position = committed.offset();
        epoch = committed.leaderEpoch();
        validatedBy = new Leader(-1, -1);
    }

    private void consume() {
        var leader = new Leader(client.leader(at).orElse(-1), client.leaderEpoch(at));
        if (leader.broker < 0) {
            retry();
        } else if (leader.equals(validatedBy) || epoch < 0 || kind == Kind.WITHOUT_EPOCHS) {
            fetch(leader);
        } else {
            validate(leader);
        }
    }

    private void call(Leader leader, Request request, int version, Consumer<Response> onResponse) {
        client.call(leader.broker, request, version, onResponse, _ -> retry());
    }

    private void validate(Leader leader) {
        var partition = new OffsetForLeaderEpochRequest.OffsetForLeaderPartition(at.partition(), leader.epoch, epoch);
        var request = new OffsetForLeaderEpochRequest(
                -1, List.of(new OffsetForLeaderEpochRequest.OffsetForLeaderTopic(at.topic(), List.of(partition))));
        call(leader, request, 4, response -> {
            var end = ((OffsetForLeaderEpochResponse) response)
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst();
            if (end.errorCode() != 0) {
                retry();
                return;
            }
            if (end.endOffset() < position) {
                position = end.endOffset() < 0 ? LATEST : end.endOffset();
                epoch = end.leaderEpoch();
            }
            validatedBy = leader;
            later();
        });
    }

    private void fetch(Leader leader) {
        var wanted = FetchRequest.FetchPartition.builder()
                .partition(at.partition())
                .currentLeaderEpoch(leader.epoch)
                .fetchOffset(Math.max(0, position))
                .partitionMaxBytes(1 << 16)
                .build();
        var request = FetchRequest.builder()
                .maxWaitMs(300)
                .minBytes(1)
                .maxBytes(1 << 20)
                .topics(List.of(new FetchRequest.FetchTopic(at.topic(), Uuids.ZERO, List.of(wanted))))
                .build();
        call(leader, request, 12, response -> {
            List<FetchResponse.FetchableTopicResponse> topics = ((FetchResponse) response).responses();
            if (topics.isEmpty()) {
                retry();
            } else {
                onFetched(leader, topics.getFirst().partitions().getFirst());
            }
        });
    }

    private void onFetched(Leader leader, FetchResponse.PartitionData data) {
        if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
            position = LATEST;
            epoch = -1;
        }
        if (data.errorCode() != 0) {
            retry();
            return;
        }
        validatedBy = leader;
        if (position == LATEST) {
            position = data.highWatermark();
        } else if (data.records() instanceof ByteRecords(ByteBuffer bytes)) {
            for (var cursor = new BatchCursor(bytes); cursor.next(); ) {
                read(cursor.view());
            }
        }
        later();
    }

    private void read(RecordBatchView batch) {
        new RecordIterator(batch, 1 << 20).forEachRemaining(record -> {
            ByteBuffer value = record.value();
            if (!batch.isControl() && value != null && record.offset() >= position) {
                delivered.add(new Delivery(record.offset(), RecordId.read(value)));
            }
        });
        position = Math.max(position, batch.nextOffset());
        epoch = batch.leaderEpoch();
    }
}
