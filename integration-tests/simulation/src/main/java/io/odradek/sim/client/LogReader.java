package io.odradek.sim.client;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.util.List;
import java.util.OptionalInt;

/** Continuously reads one partition from its beginning, like a consumer without a group. */
public final class LogReader {
    private static final long MS = SimClient.MS;
    private static final short FETCH_VERSION = 12;
    private static final int LEADER = -1;

    private final SimClient client;
    private final ClientHistory history;
    private final SimPartition at;
    private final long pauseMs;
    private String rack = "";
    private int readReplica = LEADER;
    private long position;
    private boolean toEnd;
    private boolean done;

    public LogReader(SimClient client, ClientHistory history, SimPartition at) {
        this(client, history, at, 0);
    }

    public LogReader(SimClient client, ClientHistory history, SimPartition at, long from) {
        this(client, history, at, from, 10);
    }

    /**
     * @param from the first offset to read
     * @param pauseMs the minimum time between two fetches
     */
    LogReader(SimClient client, ClientHistory history, SimPartition at, long from, long pauseMs) {
        this.client = client;
        this.history = history;
        this.at = at;
        this.position = from;
        this.pauseMs = pauseMs;
    }

    /** Makes it read from the replica that the leader names for this rack (KIP-392), until that one fails it. */
    public LogReader inRack(String clientRack) {
        rack = clientRack;
        return this;
    }

    /** Stops fetching. */
    void stop() {
        done = true;
    }

    public void begin() {
        client.refresh(List.of(at.topic()));
        later(20);
    }

    /** Makes the reader stop, and report to the history, when it next reaches the high watermark. */
    public void finish() {
        toEnd = true;
    }

    public boolean isDone() {
        return done;
    }

    public SimPartition at() {
        return at;
    }

    public long position() {
        return position;
    }

    private void later(long ms) {
        client.after((ms + client.random().nextLong(ms + 1)) * MS, this::fetch);
    }

    private void fetch() {
        if (done) {
            return;
        }
        OptionalInt broker = readReplica == LEADER ? client.leader(at) : OptionalInt.of(readReplica);
        if (broker.isEmpty()) {
            client.refresh(List.of(at.topic()));
            later(100);
            return;
        }
        client.call(
                broker.getAsInt(),
                FetchRequest.builder()
                        .rackId(rack)
                        .replicaId(-1)
                        .maxWaitMs(300)
                        .minBytes(1)
                        .maxBytes(1 << 20)
                        .sessionId(0)
                        .sessionEpoch(-1)
                        .topics(List.of(FetchTopic.builder()
                                .topic(at.topic())
                                .partitions(List.of(FetchPartition.builder()
                                        .partition(at.partition())
                                        .currentLeaderEpoch(-1)
                                        .fetchOffset(position)
                                        .lastFetchedEpoch(-1)
                                        .partitionMaxBytes(client.random().nextBoolean() ? 500 : 1 << 16)
                                        .build()))
                                .build()))
                        .build(),
                FETCH_VERSION,
                this::onResponse,
                reason -> {
                    readReplica = LEADER;
                    client.refresh(List.of(at.topic()));
                    later(50);
                });
    }

    private void onResponse(Response body) {
        if (done) {
            return;
        }
        FetchResponse response = (FetchResponse) body;
        if (response.errorCode() != 0 || response.responses().isEmpty()) {
            later(50);
            return;
        }
        PartitionData part = response.responses().getFirst().partitions().getFirst();
        ErrorCode error = ErrorCode.forCode(part.errorCode());
        if (error != ErrorCode.NONE && readReplica != LEADER) {
            readReplica = LEADER;
            client.refresh(List.of(at.topic()));
            later(50);
            return;
        }
        switch (error) {
            case NONE -> {
                readReplica = part.preferredReadReplica() < 0 ? readReplica : part.preferredReadReplica();
                process(part);
                later(pauseMs);
            }
            // This error would trigger a real consumer's {@code auto.offset.reset}.
            case OFFSET_OUT_OF_RANGE -> {
                history.unexpected(
                        "reader of " + at,
                        "received OFFSET_OUT_OF_RANGE for offset %d with high watermark %d"
                                .formatted(position, part.highWatermark()));
                later(100);
            }
            case NOT_LEADER_OR_FOLLOWER,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    FENCED_LEADER_EPOCH,
                    UNKNOWN_LEADER_EPOCH,
                    OFFSET_NOT_AVAILABLE,
                    REPLICA_NOT_AVAILABLE,
                    KAFKA_STORAGE_ERROR -> {
                client.refresh(List.of(at.topic()));
                later(50);
            }
            default -> {
                history.unexpected("reader of " + at, error.name());
                later(100);
            }
        }
    }

    private void process(PartitionData part) {
        int size = RecordDecoder.each(
                part.records(),
                (offset, record) -> {
                    if (offset >= position) {
                        history.read(at, offset, record);
                        position = offset + 1;
                    }
                },
                () -> history.unexpected("reader of " + at, "received a corrupt batch"));
        if (toEnd && size == 0 && position >= part.highWatermark()) {
            done = true;
            history.readToEnd(at, position);
        }
    }
}
