package io.odradek.broker.share;

import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.share.rules.SharePartitionSettings;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The entry point for ShareFetch and ShareAcknowledge: manages the share partitions that this broker leads and their
 * members' share sessions. Thread-safe.
 */
public final class SharePartitionManager {
    private final SharePartitionStats stats = new SharePartitionStats();
    private final SharePartitionRouter router;
    private final List<ShareSessionCache> sessions;
    private final SharePartitionSettings settings;

    /**
     * @param io runs blocking disk reads
     */
    public SharePartitionManager(
            ReplicaManager replicas,
            MetadataView metadata,
            SharePartitionSettings settings,
            ShareTopicCreation topics,
            IoExecutor io) {
        PartitionShards shards = replicas.shards();
        List<ShardSharePartitions> parts = new ArrayList<>();
        for (int i = 0; i < shards.count(); i++) {
            ShardReplicas shardReplicas = replicas.replicas(i);
            ShareStateClient states = new ShareStateClient(shardReplicas.calls(), metadata, topics);
            parts.add(new ShardSharePartitions(new SharePartitionContext(
                    shards.shard(i), io, shardReplicas, metadata, settings, topics, states, stats)));
        }
        this.settings = settings;
        this.router = new SharePartitionRouter(shards, List.copyOf(parts));
        this.sessions = parts.stream()
                .map(part -> new ShareSessionCache(part.context(), router))
                .toList();
        metadata.addListener((_, delta) -> {
            if (!delta.configs().isEmpty()) {
                parts.forEach(part -> part.context().shard().execute(() -> part.configsChanged(delta.configs())));
            }
        });
    }

    /**
     * @param done called on any event loop
     */
    public void serve(ShareCall call, Consumer<ShareCallResult> done) {
        int index = shardIndexOf(call.member());
        router.on(index, _ -> sessions.get(index).serve(call, done));
    }

    /** Starts or renews a standby for the share partition, at the request of its leader in that epoch. */
    public void standBy(SharePartitionKey key, int leaderEpoch) {
        PartitionKey partition = key.partitionKey();
        router.on(partition, part -> part.standBy(key, partition, leaderEpoch));
    }

    /** The event loop that owns the member's session. */
    public Shard shardOf(String member) {
        return router.shards().shard(shardIndexOf(member));
    }

    private int shardIndexOf(String member) {
        return Math.floorMod(member.hashCode(), sessions.size());
    }

    /** Runs {@code work} with a share coordinator client, on the event loop that is passed to it. */
    public void withStateClient(BiConsumer<ShareStateClient, Shard> work) {
        router.on(0, part -> work.accept(part.context().states(), part.context().shard()));
    }

    /** The group's acquisition lock duration. */
    public int lockMs(ClusterImage image, String group) {
        return settings.lockMs().of(image, group);
    }

    public SharePartitionStats stats() {
        return stats;
    }

    /** The state of the share partitions that this broker leads; one future per event loop. */
    public List<CompletableFuture<List<SharePartitionStatus>>> status() {
        return router.parts().stream()
                .map(part -> CompletableFuture.supplyAsync(
                        part::status, part.context().shard()::execute))
                .toList();
    }
}
