package io.odradek.broker.mirror.fetch;

import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.config.HostPort;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.Uuids;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The fetch loop for the partitions that one broker of the source leads. It keeps one request in flight, in a fetch session
 * (KIP-227), so that idle partitions cost nothing. Confined to its event loop.
 */
final class SourceBroker {
    static final int BYTES_MAX = 8 << 20;

    private static final int WAIT_MS = 500;

    /** A partition cannot join a request that is waiting, so the wait is short while one is expected. */
    private static final int SHORT_WAIT_MS = 10;

    private static final long OVERDUE_NANOS = 2_000_000_000L;
    private static final int BY_ID_VERSION = 13;
    private static final int THROTTLED_BYTES_MIN = 4096;

    private final MirrorFetcher fetcher;
    private final Shard loop;
    private final HostPort address;
    private final Map<PartitionKey, MirroredPartition> partitions = new LinkedHashMap<>();

    /** The partitions that the source's session has, by the name or id under which it reports them. */
    private final Map<Slot, MirroredPartition> session = new HashMap<>();

    /** Those whose position or membership the session does not know yet. */
    private final Set<MirroredPartition> changed = new LinkedHashSet<>();

    private @Nullable SourceConnection connection;
    private int sessionId;
    private int sessionEpoch;
    private long sessionNanos;
    private boolean byId;
    private boolean running;
    private long timeoutMs = SourceConnection.TIMEOUT_MS;
    private long respondedMs = -1;

    private record Slot(String topic, UUID topicId, int partition) {}

    SourceBroker(MirrorFetcher fetcher, HostPort address) {
        this.fetcher = fetcher;
        this.loop = fetcher.shard().loop();
        this.address = address;
    }

    HostPort address() {
        return address;
    }

    List<MirroredPartition> partitions() {
        return List.copyOf(partitions.values());
    }

    /** When the last response arrived, in epoch milliseconds. A partition that it omitted had no news then. */
    long respondedMs() {
        return respondedMs;
    }

    boolean isUnused() {
        return !running && connection == null;
    }

    void add(MirroredPartition partition) {
        partitions.put(partition.key(), partition);
        changed.add(partition);
        if (!running) {
            running = true;
            loop.execute(this::fetch);
        }
    }

    void remove(MirroredPartition partition) {
        partitions.remove(partition.key(), partition);
        changed.add(partition);
    }

    /** The partition's fetch offset has changed. */
    void moved(MirroredPartition partition) {
        changed.add(partition);
    }

    void reconnect() {
        SourceConnection old = connection;
        connection = null;
        sessionEpoch = 0;
        if (old != null) {
            old.close();
        }
    }

    private void fetch() {
        if (partitions.isEmpty()) {
            running = false;
            changed.clear();
            session.clear();
            sessionEpoch = 0;
            if (!fetcher.expectsPartitions()) {
                reconnect();
            }
            return;
        }
        if (connection == null || connection.isClosed()) {
            connection = fetcher.client().connect(address);
            sessionEpoch = 0;
        }
        long began = loop.nanoTime();
        Shard.Timer overdue = loop.schedule(() -> fetcher.onOverdue(this), OVERDUE_NANOS);
        var _ = connection.ready().thenCompose(this::send).whenComplete((pauseNanos, failure) -> {
            overdue.cancel();
            // On a slow link a response takes longer than a lost broker should be waited for.
            boolean slow = TimeUnit.NANOSECONDS.toMillis(loop.nanoTime() - began) > SourceConnection.TIMEOUT_MS * 3 / 4;
            timeoutMs = slow ? Math.min(2 * timeoutMs, 16 * SourceConnection.TIMEOUT_MS) : SourceConnection.TIMEOUT_MS;
            if (failure != null) {
                MirrorException problem = MirrorException.of(failure);
                reconnect();
                partitions().forEach(partition -> partition.onError(problem));
            }
            if (failure == null && pauseNanos > 0) {
                Shard.Timer _ = loop.schedule(this::fetch, pauseNanos);
            } else {
                loop.execute(this::fetch);
            }
        });
    }

    private Slot slot(MirroredPartition partition) {
        SourceMetadata.Topic topic = partition.location().topic();
        return new Slot(
                byId ? "" : topic.name(),
                byId ? topic.id() : Uuids.ZERO,
                partition.key().partition());
    }

    private CompletableFuture<Long> send(SourceConnection ready) {
        // A session would not repeat the offsets that it has reported to a partition's predecessor.
        // In Odradek 0.4.0 it does not report that an idle partition's log start has moved.
        if (sessionEpoch == 0
                || loop.nanoTime() - sessionNanos
                        >= TimeUnit.MILLISECONDS.toNanos(fetcher.settings().get(MirrorKeys.REFRESH_MS))
                || changed.stream()
                        .anyMatch(each -> isMember(each)
                                && (!each.equals(session.getOrDefault(slot(each), each)) || (byId && !hasId(each))))) {
            sessionEpoch = 0;
            session.clear();
            changed.clear();
            changed.addAll(partitions.values());
            sessionNanos = loop.nanoTime();
            byId = ready.highest(ApiKey.FETCH) >= BY_ID_VERSION
                    && changed.stream().allMatch(SourceBroker::hasId);
        }
        long rate = fetcher.settings().get(MirrorKeys.THROTTLE);
        int bytesMax = rate == 0 ? BYTES_MAX : Math.clamp(rate / 4, THROTTLED_BYTES_MIN, BYTES_MAX);
        Map<Slot, List<FetchRequest.FetchPartition>> fetched = new LinkedHashMap<>();
        List<FetchRequest.ForgottenTopic> forgotten = new ArrayList<>();
        for (MirroredPartition partition : changed) {
            Slot slot = slot(partition);
            if (isMember(partition)) {
                session.put(slot, partition);
                fetched.computeIfAbsent(new Slot(slot.topic, slot.topicId, 0), _ -> new ArrayList<>())
                        .add(FetchRequest.FetchPartition.builder()
                                .partition(slot.partition)
                                .currentLeaderEpoch(
                                        partition.location().partition().leaderEpoch())
                                .fetchOffset(partition.fetchOffset())
                                .partitionMaxBytes(bytesMax)
                                .build());
            } else if (session.remove(slot, partition)) {
                forgotten.add(new FetchRequest.ForgottenTopic(slot.topic, slot.topicId, List.of(slot.partition)));
            }
        }
        changed.clear();
        var request = FetchRequest.builder()
                .maxWaitMs(fetcher.expectsPartitions() ? SHORT_WAIT_MS : WAIT_MS)
                .minBytes(1)
                .maxBytes(bytesMax)
                .sessionId(sessionId)
                .sessionEpoch(sessionEpoch)
                .topics(fetched.entrySet().stream()
                        .map(topic -> new FetchRequest.FetchTopic(
                                topic.getKey().topic, topic.getKey().topicId, topic.getValue()))
                        .toList())
                .forgottenTopicsData(forgotten)
                .build();
        int version = ready.version(ApiKey.FETCH, 10, byId ? BY_ID_VERSION : BY_ID_VERSION - 1);
        return ready.send(request, version, timeoutMs, FetchResponse.class).thenApply(response -> {
            long throttled = fetcher.throttle().charge(onResponse(response), rate, loop.nanoTime());
            return Math.max(throttled, TimeUnit.MILLISECONDS.toNanos(response.throttleTimeMs()));
        });
    }

    private boolean isMember(MirroredPartition partition) {
        return partition.equals(partitions.get(partition.key()));
    }

    private static boolean hasId(MirroredPartition partition) {
        return !partition.location().topic().id().equals(Uuids.ZERO);
    }

    /** Returns the size of its records. */
    private long onResponse(FetchResponse response) {
        if (response.errorCode() != 0 && sessionEpoch != 0) {
            sessionId = 0;
            sessionEpoch = 0;
            return 0;
        }
        MirrorException.check(response.errorCode(), "fetch from " + address);
        sessionId = response.sessionId();
        sessionEpoch = sessionId == 0 ? 0 : Math.max(1, sessionEpoch + 1);
        long bytes = 0;
        for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponse.PartitionData data : topic.partitions()) {
                ByteBuffer records =
                        data.records() instanceof ByteRecords(ByteBuffer buffer) ? buffer : ByteBuffer.allocate(0);
                bytes += records.remaining();
                @Nullable
                MirroredPartition partition =
                        session.get(new Slot(topic.topic(), topic.topicId(), data.partitionIndex()));
                if (partition != null && !changed.contains(partition)) {
                    partition.onResponse(data, records);
                } else if (partition != null) {
                    // It has left since the request. If it returns, it needs what this response says.
                    sessionEpoch = 0;
                }
            }
        }
        respondedMs = loop.wallClockMs();
        return bytes;
    }
}
