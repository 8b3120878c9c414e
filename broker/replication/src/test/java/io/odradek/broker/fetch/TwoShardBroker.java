package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.UsageTracker;
import io.odradek.broker.replica.HostLimits;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaContext;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ReplicaSettings;
import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.request.DeleteRecordsSink;
import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.request.ShardAppendRequest;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.stats.TopicTraffic;
import io.odradek.broker.support.ManualShard;
import io.odradek.common.history.HistorySink;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.ConfiguredLogDirs;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.LogException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePVector;

/**
 * A broker's partitions on two manually driven event loops, with virtual time and an in-memory disk. The broker has id
 * 1 and leads every partition.
 */
final class TwoShardBroker {
    static final int FOLLOWER = 2;
    static final int LEADER_EPOCH = 3;
    static final int PARTITIONS = 8;
    private static final Path LOGS = Path.of("/logs");
    private static final int ITERATIONS = 20;

    private final ManualShard local = new ManualShard();
    private final ManualShard remote = new ManualShard();
    private final PartitionShards shards = new PartitionShards(List.of(local, remote));
    private final MetadataView view = new MetadataView();
    private final UUID incarnation = new UUID(1, 1);
    private final ReplicaManager service;
    private final FetchSessionCache sessions;
    private final SimDisk disk = new SimDisk(new SplittableRandom(1));
    private final LogDirThreads threads =
            new LogDirThreads(local, this::io, List.of(LOGS, Path.of("/other")), _ -> this::io);
    private int partitionEpoch;
    private boolean onIoThread;

    /** I/O tasks queued while the disk is blocked; null while it is not. */
    private @Nullable List<Runnable> blockedIo;

    TwoShardBroker() throws IOException {
        disk.onColdRead(file -> assertTrue(onIoThread, () -> "an event loop blocked on reading " + file));
        disk.createDirectories(LOGS);
        BrokerConfig config = BrokerConfig.of(Map.of("log.flush.policy", "page-cache"));
        var context = new ReplicaContext(
                disk,
                shards,
                local,
                threads,
                new FakeTransport(),
                (host, _, _, _) -> {
                    throw new AssertionError("a leader connects to " + host);
                },
                HistorySink.NONE,
                reason -> {
                    throw new AssertionError(reason);
                },
                null,
                new UsageTracker());
        service = ReplicaManager.start(
                context,
                ConfiguredLogDirs.of(LOGS, new UUID(1, 2)),
                ReplicaSettings.of(config, 1, incarnation, "PLAINTEXT", new HostLimits(100, 1 << 30, 1L << 30)),
                TopicConfigs.ofBroker(config.given(), 1));
        view.addListener(service);
        sessions = caches(new FetchSessionLimits(100, 1 << 30)).getFirst();
        publish(List.of());
    }

    private void io(Runnable task) {
        if (blockedIo != null) {
            blockedIo.add(task);
            return;
        }
        local.execute(() -> {
            onIoThread = true;
            task.run();
            onIoThread = false;
        });
    }

    /** The number of partition reads for fetches. */
    long fetchCount() {
        return traffic().fetches();
    }

    TopicTraffic.Totals traffic() {
        return service.replicas(0)
                .traffic()
                .totals()
                .plus(service.replicas(1).traffic().totals());
    }

    /** Advances time and empties the page cache. */
    void dropPageCache() {
        for (int i = 0; i < 10; i++) {
            advanceMs(500); // The tails in memory take several sweeps to expire.
        }
        disk.dropCaches();
    }

    /** I/O threads do nothing until {@link #unblockDisk}. */
    void blockDisk() {
        blockedIo = new ArrayList<>();
    }

    /** Reports the blocked disk as hung, as the health monitor does after a while. */
    void reportHung() {
        threads.setHung(List.of(LOGS));
    }

    int blockedTasks() {
        return Objects.requireNonNull(blockedIo).size();
    }

    void unblockDisk() {
        threads.setHung(List.of());
        List<Runnable> blocked = Objects.requireNonNull(blockedIo);
        blockedIo = null;
        blocked.forEach(this::io);
        run();
    }

    /** The fetch sessions of the first event loop. */
    FetchSessionCache sessions() {
        return sessions;
    }

    /** New caches, one for each event loop. */
    List<FetchSessionCache> caches(FetchSessionLimits limits) {
        List<FetchSessionCache> all = IntStream.range(0, shards.count())
                .mapToObj(
                        index -> new FetchSessionCache(index, service, view, new SplittableRandom(2), limits, 1 << 20))
                .toList();
        FetchSessionCache.linkPeers(all);
        return all;
    }

    static UUID id(String topic) {
        return UUID.nameUUIDFromBytes(topic.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    /**
     * Makes these the cluster's topics.
     *
     * @param replicas of each partition; all are in sync
     */
    void topics(List<Integer> replicas, String... names) {
        publish(records(replicas, replicas, names));
    }

    /** Makes this the cluster's topic, with an out-of-sync follower and throttled replication to it. */
    void throttledTopic(String name, long bytesPerSecond) {
        List<MetadataRecord> records = records(List.of(1, FOLLOWER), List.of(1), name);
        records.add(ImageRecords.config(ConfigResource.topic(name), "leader.replication.throttled.replicas", "*"));
        records.add(ImageRecords.config(
                ConfigResource.broker(1), "leader.replication.throttled.rate", Long.toString(bytesPerSecond)));
        publish(records);
    }

    /** Makes this the cluster's topic, which this broker follows from outside the ISR. */
    void topicOutOfSync(String name) {
        publish(records(List.of(FOLLOWER, 1), List.of(FOLLOWER), name));
    }

    /** Makes this the cluster's topic, with one replica and one config. */
    void configuredTopic(String name, String key, String value) {
        List<MetadataRecord> records = records(List.of(1), List.of(1), name);
        records.add(ImageRecords.config(ConfigResource.topic(name), key, value));
        publish(records);
    }

    private List<MetadataRecord> records(List<Integer> replicas, List<Integer> isr, String... names) {
        partitionEpoch++;
        List<MetadataRecord> records = new ArrayList<>();
        for (String name : names) {
            List<PartitionImage> partitions = new ArrayList<>();
            for (int i = 0; i < PARTITIONS; i++) {
                partitions.add(new PartitionImage(
                        i,
                        replicas,
                        isr,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        isr.getFirst(),
                        LEADER_EPOCH,
                        partitionEpoch,
                        false));
            }
            records.addAll(ImageRecords.topic(new TopicImage(id(name), name, TreePVector.from(partitions))));
        }
        return records;
    }

    private void publish(List<MetadataRecord> topics) {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(ImageRecords.broker(broker(1, incarnation)));
        records.add(ImageRecords.broker(broker(FOLLOWER, new UUID(2, 1))));
        records.addAll(topics);
        view.publish(ImageDelta.between(view.current(), ClusterImage.EMPTY.apply(10, 1, records)));
        run();
    }

    private static BrokerImage broker(int id, UUID incarnation) {
        return new BrokerImage(id, epoch(id), incarnation, List.of(), "", false, false, List.of());
    }

    static long epoch(int broker) {
        return 100L + broker;
    }

    /** The nth partition of {@code topic} on the sessions' own event loop, or on the other one. */
    int partition(String topic, boolean onOwnShard, int nth) {
        int left = nth;
        for (int i = 0; i < PARTITIONS; i++) {
            if ((shards.indexOf(id(topic), i) == 0) == onOwnShard && left-- == 0) {
                return i;
            }
        }
        throw new AssertionError("too few partitions");
    }

    /** Writes a batch of one record, and returns its size. */
    int append(String topic, int partition) {
        int bytes = appendOnly(topic, partition);
        run();
        return bytes;
    }

    /** Like {@link #append}, but takes effect only when the partition's event loop runs. */
    int appendOnly(String topic, int partition) {
        return appendOnly(topic, partition, 10);
    }

    int appendOnly(String topic, int partition, int valueBytes) {
        BatchBuilder builder = new BatchBuilder();
        builder.add(1000, null, ByteBuffer.allocate(valueBytes));
        return appendOnly(
                topic, partition, builder.build(), response -> assertEquals(ErrorCode.NONE, response.error()));
    }

    int appendOnly(String topic, int partition, ByteBuffer records, Consumer<PartitionAppendResult> onResult) {
        int bytes = records.remaining();
        ShardAppendRequest batch =
                new ShardAppendRequest((_, result) -> onResult.accept(result), (short) 1, 1_000_000_000);
        batch.add(0, new PartitionKey(id(topic), partition), records);
        int owner = shards.indexOf(id(topic), partition);
        shards.shard(owner).execute(() -> service.replicas(owner).append(batch));
        return bytes;
    }

    /** Appends the control batch of a mirror that stops. */
    void appendProducerReset(String topic, int partition) throws LogException {
        int owner = shards.indexOf(id(topic), partition);
        HostedPartition hosted =
                Objects.requireNonNull(service.replicas(owner).hosted(new PartitionKey(id(topic), partition)));
        var _ = hosted.asLeader()
                .appendMirrored(ProducerReset.batch(hosted.log().logEndOffset(), 1000));
        run();
    }

    void deleteRecords(String topic, int partition, long before) {
        int owner = shards.indexOf(id(topic), partition);
        var key = new PartitionKey(id(topic), partition);
        DeleteRecordsSink confirmed = (_, error, _) -> assertEquals(ErrorCode.NONE, error);
        shards.shard(owner).execute(() -> service.replicas(owner).deleteRecords(key, before, 0, confirmed));
        run();
    }

    /** Runs both event loops until they are idle. */
    void run() {
        for (int i = 0; i < ITERATIONS; i++) {
            local.run();
            remote.run();
        }
    }

    /** Runs only the sessions' own event loop. */
    void runOwnShard() {
        local.run();
    }

    void runOtherShard() {
        remote.run();
    }

    void advanceMs(long ms) {
        local.advanceMs(ms);
        remote.advanceMs(ms);
        run();
    }
}
