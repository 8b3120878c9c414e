package io.odradek.sim.client;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.AbortedTransaction;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Continuously reads one partition with {@code isolation.level=read_committed}. */
public final class CommittedReader {
    private static final long MS = SimClient.MS;
    private static final short FETCH_VERSION = 12;

    private final SimClient client;
    private final ClientHistory history;
    private final SimPartition at;
    private final List<RecordId> seen = new ArrayList<>();
    private long position;
    private boolean atEnd;

    public CommittedReader(SimClient client, ClientHistory history, SimPartition at) {
        this.client = client;
        this.history = history;
        this.at = at;
    }

    public void begin() {
        client.refresh(List.of(at.topic()));
        later(20);
    }

    /** Whether the last fetch found it at the high watermark, with no transaction open. */
    public boolean isAtEnd() {
        return atEnd;
    }

    public SimPartition at() {
        return at;
    }

    /** The committed records that it has read, in order. */
    public List<RecordId> seen() {
        return seen;
    }

    private void later(long ms) {
        client.after((ms + client.random().nextLong(ms + 1)) * MS, this::fetch);
    }

    private void fetch() {
        OptionalInt leader = client.leader(at);
        if (leader.isEmpty()) {
            client.refresh(List.of(at.topic()));
            later(100);
            return;
        }
        FetchPartition partition = FetchPartition.builder()
                .partition(at.partition())
                .currentLeaderEpoch(-1)
                .fetchOffset(position)
                .lastFetchedEpoch(-1)
                .partitionMaxBytes(client.random().nextBoolean() ? 300 : 1 << 16)
                .build();
        FetchRequest request = FetchRequest.builder()
                .replicaId(-1)
                .maxWaitMs(300)
                .minBytes(1)
                .maxBytes(1 << 20)
                .isolationLevel((byte) 1)
                .sessionId(0)
                .sessionEpoch(-1)
                .topics(List.of(FetchTopic.builder()
                        .topic(at.topic())
                        .partitions(List.of(partition))
                        .build()))
                .build();
        client.call(leader.getAsInt(), request, FETCH_VERSION, this::onResponse, reason -> {
            client.refresh(List.of(at.topic()));
            later(50);
        });
    }

    private void onResponse(Response body) {
        FetchResponse response = (FetchResponse) body;
        if (response.errorCode() != 0 || response.responses().isEmpty()) {
            later(50);
            return;
        }
        PartitionData part = response.responses().getFirst().partitions().getFirst();
        ErrorCode error = ErrorCode.forCode(part.errorCode());
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            history.unexpected(
                    "committed reader of " + at,
                    "received OFFSET_OUT_OF_RANGE for offset %d with high watermark %d"
                            .formatted(position, part.highWatermark()));
        }
        if (error == ErrorCode.NONE) {
            process(part);
            later(10);
        } else {
            client.refresh(List.of(at.topic()));
            later(50);
        }
    }

    /** Like a real consumer, skips an aborted transaction from its first offset to its marker. */
    private void process(PartitionData part) {
        @Nullable RecordData records = part.records();
        @Nullable List<AbortedTransaction> abortedInResponse = part.abortedTransactions();
        Deque<AbortedTransaction> aborted = new ArrayDeque<>();
        if (abortedInResponse != null) {
            abortedInResponse.stream()
                    .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                    .forEach(aborted::add);
        }
        if (records == null || records.sizeInBytes() == 0) {
            atEnd = position >= part.highWatermark() && part.lastStableOffset() == part.highWatermark();
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate(records.sizeInBytes());
        records.copyTo(bytes);
        Set<Long> abortingProducers = new HashSet<>();
        BatchCursor cursor = new BatchCursor(bytes.flip());
        while (cursor.next()) {
            RecordBatchView batch = cursor.view();
            while (!aborted.isEmpty() && aborted.element().firstOffset() <= batch.lastOffset()) {
                abortingProducers.add(aborted.remove().producerId());
            }
            if (batch.isControl()) {
                boolean commit = TransactionMarker.find(batch)
                        .map(TransactionMarker::commit)
                        .orElse(false);
                if (!commit) {
                    abortingProducers.remove(batch.producerId());
                }
            } else if (!abortingProducers.contains(batch.producerId())) {
                read(batch);
            }
            position = Math.max(position, batch.nextOffset());
        }
    }

    private void read(RecordBatchView batch) {
        RecordIterator all = new RecordIterator(batch, 1 << 20);
        while (all.hasNext()) {
            LogRecord record = all.next();
            @Nullable ByteBuffer value = record.value();
            if (record.offset() >= position && value != null) {
                seen.add(RecordId.read(value));
            }
        }
    }
}
