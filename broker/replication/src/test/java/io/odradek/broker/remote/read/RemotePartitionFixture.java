package io.odradek.broker.remote.read;

import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.remote.TopicTierSettings;
import io.odradek.broker.replica.partition.ReplicaLogAdapter;
import io.odradek.broker.replica.partition.ShardBrokerView;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.rules.ReplicationPolicy;
import io.odradek.broker.support.ManualShard;
import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.tiering.RemoteCompaction;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimObjectStore;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import io.odradek.log.remote.DirectSource;
import io.odradek.log.remote.KeyAllocator;
import io.odradek.log.remote.ManifestEditor;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.ObjectWriter;
import io.odradek.log.remote.ReadMode;
import io.odradek.log.remote.RemotePartition;
import io.odradek.log.remote.RemoteProducers;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * The leader of a partition whose records are all in a store with a latency of 50 ms, in virtual time. Each block has
 * one batch of one record, whose timestamp is its offset.
 */
final class RemotePartitionFixture {
    static final int LATENCY_MS = 50;

    private static final PartitionKey KEY = new PartitionKey(new UUID(1, 1), 0);
    private static final String DIRECTORY = "d/";

    final ManualShard loop = new ManualShard();
    final SimObjectStore store = new SimObjectStore(
            (delayMs, task) -> {
                var _ = loop.schedule(task, delayMs * 1_000_000);
            },
            new SplittableRandom(1));
    final TierServices services;
    final PartitionTier tier;
    final List<ObjectEntry> objects = new ArrayList<>();

    private final MetadataView view = new MetadataView();
    private final TopicTierSettings settings;
    private final int blocksPerObject;
    private final int valueBytes;
    private final int epochStep;
    private RemoteLogHead head = RemoteLogHead.empty(DIRECTORY, 0, 0);

    RemotePartitionFixture(Map<String, String> brokerConfigs, int objectCount, int blocksPerObject, int valueBytes)
            throws LogException {
        this(brokerConfigs, objectCount, blocksPerObject, valueBytes, 0);
    }

    /** @param epochStep how much the leader epoch grows from each object to the next */
    RemotePartitionFixture(
            Map<String, String> brokerConfigs, int objectCount, int blocksPerObject, int valueBytes, int epochStep)
            throws LogException {
        this.epochStep = epochStep;
        this.blocksPerObject = blocksPerObject;
        this.valueBytes = valueBytes;
        TopicConfigs configs = TopicConfigs.ofBroker(brokerConfigs, 1);
        services = new TierServices(new TierServices.Context(
                1,
                new UUID(2, 2),
                store,
                loop,
                Runnable::run,
                new SplittableRandom(1),
                new FakeTransport(),
                view,
                configs,
                1L << 30));
        publish(ImageRecords.config(ConfigResource.topic("t"), "remote.storage.enable", "true"));
        settings = TopicTierSettings.of(configs, view.current(), "t", Retention.FOREVER, null);
        long end = (long) objectCount * blocksPerObject;
        var log = PartitionLog.open(
                new SimDisk(new SplittableRandom(1)), Path.of("/logs/t-0"), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        log.restartAt(end, 0, RemoteProducers.NONE.forRestart());
        var replica = new PartitionReplica(
                new ReplicationPolicy(1, Durability.SYNC, 1, 1, false),
                new ShardBrokerView(loop),
                new ReplicaLogAdapter(log),
                end);
        List<Integer> self = List.of(1);
        var _ = replica.apply(
                new PartitionImage(
                        0,
                        self,
                        self,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        1,
                        objectCount * epochStep,
                        0,
                        false),
                IsrRequirement.ofReplicas(1),
                0);
        tier = new PartitionTier(services, loop, view::current, KEY, "t", replica, log, settings);
        KeyAllocator keys = keys();
        for (int i = 0; i < objectCount; i++) {
            objects.add(write(keys, i, _ -> true));
        }
        commit(await(editor(keys).append(head.manifest(), objects, 0)), RemoteCompaction.NONE);
        store.faults().latency(LATENCY_MS, LATENCY_MS);
    }

    private KeyAllocator keys() {
        return new KeyAllocator(DIRECTORY, head.generation() + 1, 0, 1);
    }

    private ManifestEditor editor(KeyAllocator keys) {
        return new ManifestEditor(store, new DirectSource(store, Runnable::run), keys);
    }

    private ObjectEntry write(KeyAllocator keys, int index, LongPredicate keep) {
        long base = (long) index * blocksPerObject;
        var writer = new ObjectWriter(new RemotePartition(KEY.topicId(), 0), base, new ObjectWriter.Options(1, false));
        for (long offset = base; offset < base + blocksPerObject; offset++) {
            if (keep.test(offset)) {
                writer.add(new BatchBuilder()
                        .baseOffset(offset)
                        .leaderEpoch(index * epochStep)
                        .add(offset, null, ByteBuffer.allocate(valueBytes))
                        .build());
            }
        }
        return await(writer.finish(
                        keys,
                        base + blocksPerObject,
                        List.of(new EpochStart(index * epochStep, base)),
                        List.of(),
                        RemoteProducers.NONE,
                        0)
                .put(store));
    }

    /** Commits a copy of an object that has only some of its records, and returns the old object. */
    ObjectEntry rewrite(int index, LongPredicate keep, RemoteCompaction compaction) {
        KeyAllocator keys = keys();
        ObjectEntry old = objects.set(index, write(keys, index, keep));
        commit(await(editor(keys).replace(head.manifest(), List.of(objects.get(index)))), compaction);
        return old;
    }

    private void commit(ManifestRef manifest, RemoteCompaction compaction) {
        head = head.next(manifest, compaction);
        publish(TieringRecords.head(KEY.topicId(), 0, head));
        tier.update(settings);
        tier.publish();
    }

    private void publish(MetadataRecord record) {
        view.publish(ImageDelta.between(
                view.current(), view.current().apply(view.current().offset() + 1, 1, List.of(record))));
    }

    long endOffset() {
        return head.endOffset();
    }

    long gets() {
        return services.cache().stats().downloads.sum();
    }

    long downloadedBytes() {
        return services.cache().stats().downloadedBytes.sum();
    }

    List<TieringProblem.Kind> problems() {
        return services.problems().current().stream().map(TieringProblem::kind).toList();
    }

    RemoteFetch.Result read(long offset, RemoteWaiter waiter) {
        return RemoteReader.of(tier)
                .read(new RemoteFetch(ReadMode.RECORDS, offset, Long.MAX_VALUE, Long.MAX_VALUE, 1, true, 0), waiter);
    }

    /** Repeats the read whenever it is woken, until it has a result. */
    CompletableFuture<RemoteFetch.Result> fetch(long offset) {
        var result = new CompletableFuture<RemoteFetch.Result>();
        new RemoteWaiter() {
            @Override
            public void retryRemoteRead() {
                RemoteFetch.Result attempt = result.isDone() ? result.join() : read(offset, this);
                if (attempt != RemoteFetch.Unavailable.LOADING) {
                    result.complete(attempt);
                }
            }
        }.retryRemoteRead();
        return result;
    }

    <T> T await(CompletableFuture<T> future) {
        runUntil(future::isDone);
        return future.join();
    }

    void runUntil(BooleanSupplier reached) {
        loop.run();
        for (int ms = 0; !reached.getAsBoolean(); ms++) {
            if (ms == 600_000) {
                throw new AssertionError("no progress within 10 minutes");
            }
            loop.advanceMs(1);
        }
    }
}
