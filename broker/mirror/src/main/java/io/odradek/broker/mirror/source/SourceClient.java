package io.odradek.broker.mirror.source;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.common.runtime.Futures;
import io.odradek.config.HostPort;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Uuids;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends one mirror's requests to its source. It does not retry, but tries another broker after a failure. Futures complete
 * on its event loop, and fail with a {@link MirrorException}. Confined to that loop.
 */
public final class SourceClient {
    public static final long EARLIEST = -2;
    public static final long LATEST = -1;

    private static final int CONSUMER = -1;
    private static final int DEBUGGING_REPLICA = -2;

    /** A new connection reads the keystore and truststore again if they were read that long ago. */
    private static final long RELOAD_NANOS = 10_000_000_000L;

    private final MirrorHost host;
    private final Shard loop;
    private final Map<HostPort, SourceConnection> connections = new LinkedHashMap<>();
    private MirrorSettings settings;
    private Map<Integer, HostPort> brokers = Map.of();
    private @Nullable CompletableFuture<SourceAccess> access;
    private long accessNanos;
    private int nextCandidate;
    private @Nullable SourceConnection preferred;
    private boolean closed;

    /** One partition of a topic of the source. */
    public record Partition(String topic, int index) {}

    public SourceClient(MirrorHost host, MirrorSettings settings, Shard loop) {
        this.host = host;
        this.settings = settings;
        this.loop = loop;
    }

    public MirrorSettings settings() {
        return settings;
    }

    /** Applies the mirror's settings in {@code image}. Returns whether its configs changed, which ends all connections. */
    public boolean reconfigure(ClusterImage image) {
        MirrorSettings old = settings;
        settings = old.in(image);
        if (old.configs().equals(settings.configs())) {
            return false;
        }
        access = null;
        brokers = Map.of();
        disconnect();
        return true;
    }

    /** A connection of the caller's own, for requests that wait at the source. */
    public SourceConnection connect(HostPort address) {
        CompletableFuture<SourceAccess> current = access;
        if (current == null || loop.nanoTime() - accessNanos >= RELOAD_NANOS) {
            current = SourceAccess.open(host, settings.configs(), loop);
            access = current;
            accessNanos = loop.nanoTime();
        }
        var connection = new SourceConnection(loop, address, current);
        if (closed) {
            connection.close();
        }
        return connection;
    }

    private SourceConnection shared(HostPort address) {
        connections.values().removeIf(SourceConnection::isClosed);
        return connections.computeIfAbsent(address, this::connect);
    }

    public CompletableFuture<SourceConnection> broker(int id) {
        @Nullable HostPort address = brokers.get(id);
        return address == null
                ? CompletableFuture.failedFuture(MirrorException.retriable("A partition of the source has no leader."))
                : shared(address).ready();
    }

    /** The broker that was used last, or else the first one that can be reached. */
    public CompletableFuture<SourceConnection> any() {
        SourceConnection current = preferred;
        return current != null && !current.isClosed()
                ? current.ready()
                : next(candidates().size());
    }

    private List<HostPort> candidates() {
        return Stream.concat(settings.get(MirrorKeys.SERVERS).stream(), brokers.values().stream())
                .distinct()
                .toList();
    }

    private CompletableFuture<SourceConnection> next(int attempts) {
        List<HostPort> candidates = candidates();
        SourceConnection connection = shared(candidates.get(Math.floorMod(nextCandidate++, candidates.size())));
        preferred = connection;
        return connection
                .ready()
                .exceptionallyCompose(failure ->
                        attempts > 1 && !closed && !MirrorException.of(failure).needsOperator()
                                ? next(attempts - 1)
                                : CompletableFuture.failedFuture(failure));
    }

    /** Makes {@link #any} choose another broker, because this one's metadata may be out of date. */
    public void rotate() {
        preferred = null;
    }

    /** A connection that is known to lead to the source. Its bootstrap name may have moved to another cluster. */
    public CompletableFuture<SourceConnection> verified() {
        CompletableFuture<SourceConnection> connection = any();
        return metadata(connection, List.of()).thenCompose(_ -> connection);
    }

    /** The name under which it logs in; empty without SASL. */
    public CompletableFuture<String> user() {
        return Async.on(
                loop,
                SourceAccess.open(host, settings.configs(), loop)
                        .thenCompose(opened -> Optional.ofNullable(opened.login())
                                .map(login -> login.current().thenApply(SaslLogin::user))
                                .orElseGet(() -> CompletableFuture.completedFuture(""))));
    }

    /** @param topics null for all */
    public CompletableFuture<SourceMetadata> metadata(@Nullable Collection<String> topics) {
        return metadata(any(), topics);
    }

    private CompletableFuture<SourceMetadata> metadata(
            CompletableFuture<SourceConnection> broker, @Nullable Collection<String> topics) {
        var request = MetadataRequest.builder()
                .topics(
                        topics == null
                                ? null
                                : topics.stream()
                                        .map(name -> new MetadataRequest.MetadataRequestTopic(Uuids.ZERO, name))
                                        .toList())
                .allowAutoTopicCreation(false)
                .build();
        return call(broker, request, 7, 12, MetadataResponse.class).thenApply(response -> {
            SourceMetadata metadata = SourceMetadata.of(response);
            String expected = settings.record().getSourceClusterId();
            if (metadata.clusterId().isEmpty() || metadata.brokers().isEmpty()) {
                rotate();
                throw MirrorException.retriable("The source is still starting.");
            }
            if (!expected.isEmpty() && !expected.equals(metadata.clusterId())) {
                rotate();
                throw new MirrorException(
                        ErrorCode.INCONSISTENT_CLUSTER_ID,
                        "The source is cluster %s, but the mirror was started from cluster %s: correct its bootstrap.servers."
                                .formatted(metadata.clusterId(), expected));
            }
            brokers = metadata.brokers();
            return metadata;
        });
    }

    /** Sends the request in the highest version from {@code min} to {@code max} that the broker has. */
    public static <R extends Response> CompletableFuture<R> call(
            CompletableFuture<SourceConnection> broker, Request request, int min, int max, Class<R> type) {
        return broker.thenCompose(connection -> connection.send(
                request, connection.version(request.apiKey(), min, max), SourceConnection.TIMEOUT_MS, type));
    }

    /**
     * The offsets of all partitions of the topics, by topic. A topic is left out if one of its partitions is unavailable.
     *
     * @param stable whether LATEST means the last stable offset, rather than the high watermark
     */
    public CompletableFuture<Map<String, List<Long>>> offsets(
            Collection<SourceMetadata.Topic> topics, long timestamp, boolean stable) {
        return offsets(topics, timestamp, stable, CONSUMER);
    }

    /** Like the latest {@link #offsets}, but with the records above the high watermark, which acks=1 has acknowledged. */
    public CompletableFuture<Map<String, List<Long>>> logEnds(Collection<SourceMetadata.Topic> topics) {
        return offsets(topics, LATEST, false, DEBUGGING_REPLICA)
                .thenCombine(offsets(topics, LATEST, false), (ends, watermarks) -> {
                    // Some services do not answer for a debugging replica.
                    Map<String, List<Long>> all = new TreeMap<>(watermarks);
                    all.putAll(ends);
                    return all;
                });
    }

    private CompletableFuture<Map<String, List<Long>>> offsets(
            Collection<SourceMetadata.Topic> topics, long timestamp, boolean stable, int replicaId) {
        Map<Integer, Map<String, List<ListOffsetsRequest.ListOffsetsPartition>>> byLeader = new TreeMap<>();
        topics.forEach(topic -> topic.partitions()
                .forEach(partition -> byLeader.computeIfAbsent(partition.leaderId(), _ -> new TreeMap<>())
                        .computeIfAbsent(topic.name(), _ -> new ArrayList<>())
                        .add(query(partition, timestamp))));
        Map<Partition, Long> found = new HashMap<>();
        List<CompletableFuture<Boolean>> calls = new ArrayList<>();
        byLeader.forEach((leader, queries) ->
                calls.add(list(leader, queries, stable, replicaId).handle((offsets, _) -> {
                    found.putAll(offsets == null ? Map.of() : offsets);
                    return true;
                })));
        return Futures.all(calls).thenApply(_ -> {
            Map<String, List<Long>> offsets = new TreeMap<>();
            for (SourceMetadata.Topic topic : topics) {
                List<Long> all = topic.partitions().stream()
                        .flatMap(each ->
                                Stream.ofNullable(found.get(new Partition(topic.name(), each.partitionIndex()))))
                        .toList();
                if (all.size() == topic.partitions().size()) {
                    offsets.put(topic.name(), all);
                }
            }
            return offsets;
        });
    }

    /** The log start offset or the high watermark of one partition. */
    public CompletableFuture<Long> offset(
            String topic, MetadataResponse.MetadataResponsePartition partition, long timestamp) {
        return list(partition.leaderId(), Map.of(topic, List.of(query(partition, timestamp))), false, CONSUMER)
                .thenApply(found -> found.values().stream()
                        .findFirst()
                        .orElseThrow(() -> MirrorException.retriable("The source's leader is changing.")));
    }

    private static ListOffsetsRequest.ListOffsetsPartition query(
            MetadataResponse.MetadataResponsePartition partition, long timestamp) {
        return ListOffsetsRequest.ListOffsetsPartition.builder()
                .partitionIndex(partition.partitionIndex())
                .currentLeaderEpoch(partition.leaderEpoch())
                .timestamp(timestamp)
                .build();
    }

    private CompletableFuture<Map<Partition, Long>> list(
            int leader,
            Map<String, List<ListOffsetsRequest.ListOffsetsPartition>> queries,
            boolean stable,
            int replicaId) {
        var request = ListOffsetsRequest.builder()
                .replicaId(replicaId)
                .isolationLevel((byte) (stable ? 1 : 0))
                .topics(queries.entrySet().stream()
                        .map(topic -> new ListOffsetsRequest.ListOffsetsTopic(topic.getKey(), topic.getValue()))
                        .toList())
                .build();
        return call(broker(leader), request, 4, 7, ListOffsetsResponse.class).thenApply(response -> {
            Map<Partition, Long> found = new HashMap<>();
            response.topics()
                    .forEach(topic -> topic.partitions().stream()
                            .filter(partition -> partition.errorCode() == 0 && partition.offset() >= 0)
                            .forEach(partition -> found.put(
                                    new Partition(topic.name(), partition.partitionIndex()), partition.offset())));
            return found;
        });
    }

    private void disconnect() {
        List<SourceConnection> open = List.copyOf(connections.values());
        connections.clear();
        open.forEach(SourceConnection::close);
    }

    public void close() {
        closed = true;
        disconnect();
    }
}
