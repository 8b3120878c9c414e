package io.odradek.sim.tier;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.model.FetchedRecords;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Keeps rereading old parts of a partition that never loses a record, and looks up offsets in it. Every read must return
 * what the first one did, without a gap, whichever tier serves it.
 */
final class HistoryReader {
    private static final long MS = 1_000_000;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;
    private static final Set<ErrorCode> RETRIABLE = EnumSet.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.LEADER_NOT_AVAILABLE,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.UNKNOWN_LEADER_EPOCH,
            ErrorCode.OFFSET_NOT_AVAILABLE,
            ErrorCode.REPLICA_NOT_AVAILABLE,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.KAFKA_STORAGE_ERROR);

    private record Seen(RecordId id, long timestamp) {}

    private final SimClient client;
    private final ClientHistory history;
    private final SimPartition at;
    private final boolean transactional;
    private final LongSupplier uploadedEnd;

    /** Every visible record below {@link #frontier}. */
    private final NavigableMap<Long, Seen> seen = new TreeMap<>();

    private long frontier;
    private long position;
    private int fetchesLeft;
    private long lookups;
    private boolean stopped;
    private boolean paused;
    private boolean atRest;
    private boolean done;

    /**
     * @param transactional whether the partition has transactions, so that it is read with read_committed
     * @param uploadedEnd the highest end offset that a head of the partition has had
     */
    HistoryReader(
            SimClient client, ClientHistory history, SimPartition at, boolean transactional, LongSupplier uploadedEnd) {
        this.client = client;
        this.history = history;
        this.at = at;
        this.transactional = transactional;
        this.uploadedEnd = uploadedEnd;
    }

    /** Pauses, and then reads from the beginning, from where no read has been yet, or from between. */
    void begin() {
        client.refresh(List.of(at.topic()));
        client.after(client.random().nextLong(100, atRest ? 200 : 2_500) * MS, () -> {
            int choice = client.random().nextInt(5);
            position =
                    choice == 0 ? 0 : choice <= 2 ? frontier : client.random().nextLong(frontier + 1);
            fetchesLeft = 1 + client.random().nextInt(position == frontier ? 16 : 5);
            fetch();
        });
    }

    void stop() {
        stopped = true;
    }

    /** Looks up the largest timestamp once more. Call it when every record is committed. */
    void finish() {
        atRest = true;
        if (paused) {
            begin();
        }
    }

    boolean isDone() {
        return done;
    }

    SimPartition at() {
        return at;
    }

    /** A prefix of the partition's visible records. */
    List<RecordId> records() {
        return seen.values().stream().map(Seen::id).toList();
    }

    long lookups() {
        return lookups;
    }

    private void fetch() {
        paused = stopped && !atRest;
        if (done || paused) {
            return;
        }
        OptionalInt leader = client.leader(at);
        if (leader.isEmpty()) {
            begin();
            return;
        }
        var request = fetchRequest(at, position, client.random().nextInt(4) == 0 ? 100 : 1 << 16)
                .maxWaitMs(client.random().nextInt(8) == 0 ? 0 : 500)
                .minBytes(client.random().nextInt(8) == 0 ? 2_000 : 1)
                .isolationLevel((byte) (transactional ? 1 : 0))
                .build();
        int broker = leader.getAsInt();
        int version = client.random().nextInt(4, 13);
        client.call(broker, request, version, body -> onFetched(broker, (FetchResponse) body), _ -> begin());
    }

    /** A consumer's request for one partition, without a session. */
    static FetchRequest.Builder fetchRequest(SimPartition at, long offset, int maxBytes) {
        var partition = FetchPartition.builder()
                .partition(at.partition())
                .currentLeaderEpoch(-1)
                .fetchOffset(offset)
                .lastFetchedEpoch(-1)
                .partitionMaxBytes(maxBytes)
                .build();
        return FetchRequest.builder()
                .replicaId(-1)
                .maxWaitMs(500)
                .minBytes(1)
                .maxBytes(1 << 20)
                .sessionEpoch(-1)
                .topics(List.of(FetchTopic.builder()
                        .topic(at.topic())
                        .partitions(List.of(partition))
                        .build()));
    }

    private void onFetched(int broker, FetchResponse response) {
        PartitionData data = response.responses().getFirst().partitions().getFirst();
        // A change of ACLs ends a waiting fetch before it has any offsets.
        if (!succeeded(data.errorCode(), "a fetch at offset " + position) || data.highWatermark() < 0) {
            begin();
            return;
        }
        if (data.logStartOffset() > 0) {
            throw violation("broker %d reports the log start offset %d".formatted(broker, data.logStartOffset()));
        }
        RecordData records = data.records();
        if (records != null && records.sizeInBytes() > 0) {
            ByteBuffer batches = ByteBuffer.allocate(records.sizeInBytes());
            records.copyTo(batches);
            requireNoGap(batches.flip().duplicate());
            compare(FetchedRecords.decodeBatches(
                    batches, position, Objects.requireNonNullElse(data.abortedTransactions(), List.of())));
        }
        if (--fetchesLeft > 0 && position < data.highWatermark()) {
            client.after(client.random().nextLong(40) * MS, this::fetch);
        } else {
            lookUp(broker, data.highWatermark());
        }
    }

    private void requireNoGap(ByteBuffer batches) {
        long next = position;
        for (var cursor = new BatchCursor(batches); cursor.next(); ) {
            if (cursor.view().baseOffset() > next || cursor.view().nextOffset() <= next) {
                throw violation("a fetch at offset %d returned %s for %d".formatted(position, cursor.view(), next));
            }
            next = cursor.view().nextOffset();
        }
    }

    private void compare(FetchedRecords fetched) {
        NavigableMap<Long, Seen> now = new TreeMap<>();
        for (LogRecord record : fetched.records()) {
            RecordId id = RecordId.read(Objects.requireNonNull(record.value()));
            now.put(record.offset(), new Seen(id, record.timestamp()));
            if (!transactional) {
                history.read(at, record.offset(), id);
            }
        }
        Map<Long, Seen> before = seen.subMap(position, fetched.next());
        if (!before.equals(now.headMap(frontier))) {
            throw violation("a fetch at offset %d returned %s, and an earlier one %s".formatted(position, now, before));
        }
        seen.putAll(now);
        position = fetched.next();
        frontier = Math.max(frontier, position);
    }

    /** The broker has just reported {@code highWatermark}, so it must find everything below. */
    private void lookUp(int broker, long highWatermark) {
        var known = seen.floorEntry(client.random().nextLong(Math.min(frontier, highWatermark) + 1) - 1);
        // A lookup by time may also find markers and aborted records, which this reader has not seen.
        long drawn = known == null || transactional || client.random().nextBoolean()
                ? client.random().nextLong(EARLIEST_PENDING_UPLOAD, EARLIEST + 1)
                : known.getValue().timestamp() - client.random().nextInt(2);
        boolean last = atRest;
        long target = last ? MAX_TIMESTAMP : drawn;
        var partition = ListOffsetsPartition.builder()
                .partitionIndex(at.partition())
                .timestamp(target)
                .build();
        var request = new ListOffsetsRequest(
                -1, (byte) 0, List.of(new ListOffsetsTopic(at.topic(), List.of(partition))), 2_000);
        client.call(
                broker,
                request,
                11,
                body -> {
                    var result = ((ListOffsetsResponse) body)
                            .topics()
                            .getFirst()
                            .partitions()
                            .getFirst();
                    if (succeeded(result.errorCode(), "a lookup of " + target)) {
                        lookups++;
                        done |= last;
                        if (!isCorrect(target, result, highWatermark, last)) {
                            throw violation("broker %d responded to a lookup of %d with %s; read to %d, uploaded to %d"
                                    .formatted(broker, target, result, frontier, uploadedEnd.getAsLong()));
                        }
                    }
                    begin();
                },
                _ -> begin());
    }

    private boolean isCorrect(long target, ListOffsetsPartitionResponse result, long highWatermark, boolean last) {
        // A leader with a slower clock may still hide a delayed record.
        boolean mayHide = at.topic().equals(ShareGroupPlan.TOPIC);
        if (target >= 0) {
            var first = seen.entrySet().stream()
                    .filter(record -> record.getValue().timestamp() >= target)
                    .findFirst()
                    .orElseThrow();
            return (result.offset() == first.getKey()
                            && result.timestamp() == first.getValue().timestamp())
                    || (mayHide && result.offset() == -1);
        }
        if (target == MAX_TIMESTAMP) {
            // Nothing is returned while the record with the largest timestamp is above the high watermark.
            if (result.offset() == -1 && !last) {
                return true;
            }
            Seen named = seen.get(result.offset());
            return (named == null || named.timestamp() == result.timestamp())
                    && (mayHide
                            || seen.headMap(highWatermark).values().stream()
                                    .allMatch(record -> record.timestamp() <= result.timestamp()));
        }
        if (target == EARLIEST) {
            return result.offset() == 0;
        }
        if (target == EARLIEST_LOCAL) {
            return result.offset() >= 0 && result.offset() <= uploadedEnd.getAsLong();
        }
        return result.offset() <= uploadedEnd.getAsLong() - (target == LATEST_TIERED ? 1 : 0);
    }

    private boolean succeeded(short code, String request) {
        ErrorCode error = ErrorCode.forCode(code);
        if (error != ErrorCode.NONE && !RETRIABLE.contains(error)) {
            throw violation(request + " failed with " + error);
        }
        return error == ErrorCode.NONE;
    }

    private Violation violation(String what) {
        return new Violation(HistoryReader.class, at + ": " + what);
    }
}
