package io.odradek.broker.mirror.fetch;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.common.retry.Backoff;
import io.odradek.config.HostPort;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.MetadataResponse;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds the source's leaders for one mirror's partitions on one event loop, and holds their fetch loops. Confined to that loop. */
final class MirrorFetcher {
    private final ShardMirrors shard;
    private final SourceClient client;
    private final FetchThrottle throttle;
    private final Set<MirroredPartition> partitions = new LinkedHashSet<>();
    private final Set<MirroredPartition> throttledByLog = new HashSet<>();
    private final Map<HostPort, SourceBroker> brokers = new LinkedHashMap<>();
    private final Backoff refreshDelayMs = Backoff.exponential(50, 1_000);
    private @Nullable SourceMetadata metadata;
    private @Nullable CompletableFuture<SourceMetadata> refresh;
    private long refreshedNanos;
    private boolean closed;

    /** Where a partition is fetched from. */
    record Location(
            SourceMetadata.Topic topic, MetadataResponse.MetadataResponsePartition partition, HostPort leader) {}

    MirrorFetcher(ShardMirrors shard, MirrorSettings settings, FetchThrottle throttle) {
        this.shard = shard;
        this.client = new SourceClient(shard.host(), settings, shard.loop());
        this.throttle = throttle;
    }

    ShardMirrors shard() {
        return shard;
    }

    SourceClient client() {
        return client;
    }

    MirrorSettings settings() {
        return client.settings();
    }

    FetchThrottle throttle() {
        return throttle;
    }

    void add(MirroredPartition partition) {
        partitions.add(partition);
    }

    void remove(MirroredPartition partition) {
        partitions.remove(partition);
        throttledByLog.remove(partition);
    }

    /** Notes whether a partition waits for its own log, and will be back in a moment. */
    void setThrottledByLog(MirroredPartition partition, boolean waits) {
        var _ = waits ? throttledByLog.add(partition) : throttledByLog.remove(partition);
    }

    boolean expectsPartitions() {
        return !throttledByLog.isEmpty();
    }

    void reconfigure(ClusterImage image) {
        if (client.reconfigure(image)) {
            metadata = null;
            List.copyOf(brokers.values()).forEach(SourceBroker::reconnect);
        }
    }

    /** Empty if the cached metadata does not have the partition's leader. */
    Optional<Location> cached(String topic, int partition) {
        return Optional.ofNullable(metadata).flatMap(known -> find(known, topic, partition));
    }

    private static Optional<Location> find(SourceMetadata known, String name, int index) {
        return Optional.ofNullable(known.topics().get(name))
                .filter(topic -> index < topic.partitions().size())
                .flatMap(topic -> Optional.ofNullable(known.brokers()
                                .get(topic.partitions().get(index).leaderId()))
                        .map(leader -> new Location(topic, topic.partitions().get(index), leader)));
    }

    /** Asks the source. Fails if the partition has no leader there. */
    CompletableFuture<Location> locate(String topic, int partition) {
        return refresh()
                .thenApply(known -> find(known, topic, partition).orElseThrow(() -> {
                    client.rotate();
                    return switch (known.errors().getOrDefault(topic, ErrorCode.NONE)) {
                        case UNKNOWN_TOPIC_OR_PARTITION ->
                            new MirrorException(
                                    ErrorCode.RESOURCE_NOT_FOUND,
                                    "The topic no longer exists at the source. Its records stay here; stop it with --force to write to it or delete it.");
                        case TOPIC_AUTHORIZATION_FAILED -> denied();
                        default -> MirrorException.retriable("The partition has no leader at the source.");
                    };
                }));
    }

    static MirrorException denied() {
        return new MirrorException(
                ErrorCode.TOPIC_AUTHORIZATION_FAILED, "The source's ACLs do not let the mirror's user read the topic.");
    }

    /** One request serves all partitions that ask before it is sent. */
    private CompletableFuture<SourceMetadata> refresh() {
        if (refresh != null) {
            return refresh;
        }
        Shard loop = shard.loop();
        if (loop.nanoTime() - refreshedNanos > TimeUnit.SECONDS.toNanos(5)) {
            refreshDelayMs.reset();
        }
        var result = new CompletableFuture<SourceMetadata>();
        refresh = result;
        var _ = Async.sleep(loop, metadata == null && refreshDelayMs.total() == 0 ? 0 : refreshDelayMs.next())
                .thenCompose(_ -> client.metadata(partitions.stream()
                        .map(MirroredPartition::topic)
                        .distinct()
                        .toList()))
                .whenComplete((known, failure) -> {
                    refresh = null;
                    refreshedNanos = loop.nanoTime();
                    if (failure != null) {
                        result.completeExceptionally(failure);
                    } else {
                        metadata = known;
                        result.complete(known);
                    }
                });
        return result;
    }

    /** A fetch is overdue, so its partitions may have new leaders. */
    void onOverdue(SourceBroker broker) {
        client.rotate();
        var _ = refresh()
                .thenAccept(known -> broker.partitions().stream()
                        .filter(partition -> find(
                                        known,
                                        partition.topic(),
                                        partition.key().partition())
                                .filter(found -> !found.leader().equals(broker.address()))
                                .isPresent())
                        .forEach(partition ->
                                partition.onError(MirrorException.retriable("The source's leader has changed."))));
    }

    SourceBroker broker(HostPort address) {
        brokers.values().removeIf(broker -> !broker.address().equals(address) && broker.isUnused());
        return brokers.computeIfAbsent(address, _ -> new SourceBroker(this, address));
    }

    boolean closeIfUnused() {
        if (partitions.isEmpty() && !closed) {
            closed = true;
            client.close();
            brokers.values().forEach(SourceBroker::reconnect);
        }
        return closed;
    }
}
