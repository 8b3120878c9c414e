package io.odradek.broker.queue;

import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.queue.rules.ShareSettings;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaService;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The share partitions that this broker leads, and the sessions of their members. Thread-safe. */
public final class Queues {
    private final QueueFigures figures = new QueueFigures();
    private final QueueShards queues;
    private final List<ShareSessions> sessions;
    private final ShareSettings settings;

    /** @param io runs what waits for a disk */
    public Queues(
            ReplicaService replicas, MetadataView metadata, ShareSettings settings, QueueTopics topics, Executor io) {
        PartitionShards shards = replicas.shards();
        List<ShardQueues> parts = new ArrayList<>();
        for (int i = 0; i < shards.count(); i++) {
            ShardReplicas own = replicas.replicas(i);
            ShareStates states = new ShareStates(own.calls(), metadata, topics);
            parts.add(new ShardQueues(
                    new QueueTools(shards.shard(i), io, own, metadata, settings, topics, states, figures)));
        }
        this.settings = settings;
        this.queues = new QueueShards(shards, List.copyOf(parts));
        this.sessions = parts.stream()
                .map(part -> new ShareSessions(part.tools(), queues))
                .toList();
        metadata.addListener((_, delta) -> {
            if (!delta.configs().isEmpty()) {
                parts.forEach(part -> part.tools().shard().execute(() -> part.configsChanged(delta.configs())));
            }
        });
    }

    /** @param done told on any shard */
    public void serve(ShareCall call, Consumer<ShareAnswer> done) {
        int home = home(call.member());
        queues.on(home, _ -> sessions.get(home).serve(call, done));
    }

    /** The partition's leader in that epoch wants this broker to keep the share partition ready. */
    public void standBy(ShareKey key, int leaderEpoch) {
        PartitionKey partition = key.partitionKey();
        queues.on(partition, part -> part.standBy(key, partition, leaderEpoch));
    }

    /** Where the member's session is. */
    public Shard shardOf(String member) {
        return queues.shards().shard(home(member));
    }

    private int home(String member) {
        return Math.floorMod(member.hashCode(), sessions.size());
    }

    /** Has {@code work} ask share coordinators, on a shard that it is also given. */
    public void withStates(BiConsumer<ShareStates, Shard> work) {
        queues.on(0, part -> work.accept(part.tools().states(), part.tools().shard()));
    }

    /** How long the group's members have a record to themselves. */
    public int lockMs(ClusterImage image, String group) {
        return settings.lockMs().of(image, group);
    }

    public QueueFigures figures() {
        return figures;
    }
}
