package io.odradek.broker.replica;

import io.odradek.broker.config.LogDirs;
import io.odradek.broker.convert.Conversions;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.metadata.ReplicaReportQueue;
import io.odradek.broker.replica.partition.CleanerSettings;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.IntegrityStats;
import io.odradek.broker.replica.partition.IsrRequests;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.BrokerDirectories;
import io.odradek.broker.replica.store.DirectoryFailures;
import io.odradek.broker.replica.store.DirectoryReports;
import io.odradek.broker.replica.store.DirectoryScan;
import io.odradek.broker.replica.store.Homes;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.LogClosing;
import io.odradek.broker.replica.store.LogDirectories;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.broker.replica.store.ServedOffsets;
import io.odradek.broker.replica.store.SparingDisk;
import io.odradek.broker.replica.throttle.Throttles;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.config.LogKeys;
import io.odradek.controller.image.config.ReplicationKeys;
import io.odradek.controller.image.config.ResourceKey;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of this broker: follows metadata, and knows each shard's part. Its methods are for
 * any thread unless they say otherwise; its own state is confined to the control shard.
 */
public final class ReplicaService implements MetadataListener {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaService.class);

    /** The part of the heap that converted records waiting for sockets may take. */
    private static final int CONVERTED_MEMORY_PART = 8;

    private static final long QUARANTINE_CHECK_NANOS = 30_000_000_000L;

    private final ReplicaSettings settings;
    private final TopicSettings.Source topics;
    private final PartitionShards shards;
    private final Shard control;
    private final Executor io;
    private final BrokerDirectories directories;
    private final ServedOffsets served;
    private final LogStore store;
    private final Conversions conversions;
    private final Throttles throttles;
    private final IsrRequests isr;
    private final List<ShardReplicas> replicas = new ArrayList<>();
    private final DirectoryReports reports;
    private final ReplicaReportQueue replicaReports = new ReplicaReportQueue();
    private final IntegrityStats integrityStats = new IntegrityStats();
    private final LogCleaner cleaner;
    private Shard.Timer nextCleaning = () -> {};
    private boolean joined;
    private boolean closed;
    private volatile long brokerEpoch = -1;

    private ReplicaService(
            ReplicaGround ground,
            LogDirs dirs,
            List<LogDirectory> found,
            ReplicaSettings settings,
            TopicSettings.Source topics) {
        this.settings = settings;
        this.topics = topics;
        this.shards = ground.shards();
        this.control = ground.control();
        this.io = ground.io();
        Disk disk = new SparingDisk(ground.disk());
        ControlTransport transport = ground.transport();
        this.reports = new DirectoryReports(transport, control, settings.rules().brokerId(), () -> brokerEpoch);
        DirectoryFailures failures = new DirectoryFailures(
                found,
                directory -> dirs.vital().filter(directory.path()::equals).isPresent(),
                control,
                (failed, then) -> LogDirectories.mark(disk, io, failed, () -> control.execute(then)),
                ground.fatal());
        LogDirectories usable = new LogDirectories(found, failures);
        this.served =
                new ServedOffsets(disk, usable, control, io, settings.rules().durability());
        this.directories =
                new BrokerDirectories(dirs, usable, served, settings.rules().durability(), control);
        this.store = new LogStore(disk, usable, new Homes(found, directories.beganWithoutSome()), reports, control, io);
        this.isr = new IsrRequests(transport, control, settings.rules().brokerId(), () -> brokerEpoch);
        this.conversions = new Conversions(io, Runtime.getRuntime().maxMemory() / CONVERTED_MEMORY_PART);
        this.throttles = new Throttles(control, settings.quotaWindows(), settings.quotaWindowNanos(), topics.configs());
        ReplicaSettings each = settings.sharedBy(shards.count());
        for (Shard shard : shards.shards()) {
            replicas.add(new ShardReplicas(
                    shard,
                    ground,
                    each,
                    topics.configs(),
                    store,
                    isr,
                    conversions,
                    throttles,
                    replicaReports,
                    integrityStats));
        }
        this.cleaner = new LogCleaner(
                CleanerSettings.of(topics.configs(), ClusterImage.EMPTY).fit(settings.heapBytes()),
                shards,
                replicas.stream().map(ShardReplicas::compaction).toList(),
                control,
                () -> closed);
        failures.listen(directory -> {
            directories.tellFailure();
            everywhere(part -> part.directoryFailed(directory));
        });
    }

    /**
     * Looks through the log directories; partitions are opened when metadata names them. Blocks.
     *
     * @param dirs one that cannot be read is offline, while there are others
     */
    public static ReplicaService start(
            ReplicaGround ground, LogDirs dirs, ReplicaSettings settings, TopicConfigs configs) throws IOException {
        List<LogDirectory> found = DirectoryScan.of(ground.disk(), dirs);
        var service = new ReplicaService(ground, dirs, found, settings, new TopicSettings.Source(configs));
        service.store.finishDeletions();
        service.store.recovered().recoverAll();
        service.store.journals().begin(settings.journal());
        service.every(settings.watermarkNanos(), () -> service.checkpoint(false));
        service.every(
                TimeUnit.MILLISECONDS.toNanos(configs.ofThisBroker(ClusterImage.EMPTY, LogKeys.RECOVERY_CHECKPOINT_MS)),
                () -> service.checkpoint(true));
        service.every(
                settings.firstRetentionNanos(),
                settings.retentionNanos(),
                () -> service.everywhere(ShardReplicas::retainAll));
        service.every(
                TimeUnit.MILLISECONDS.toNanos(
                        configs.ofThisBroker(ClusterImage.EMPTY, ReplicationKeys.PRODUCER_EXPIRATION_CHECK_MS)),
                () -> service.everywhere(ShardReplicas::expireProducers));
        service.every(QUARANTINE_CHECK_NANOS, () -> service.store.purgeQuarantine(settings.quarantineRetentionMs()));
        ground.control().execute(service::clean);
        return service;
    }

    /**
     * Moves a replica to another directory of this broker, or has it stay, or remembers where it is
     * to be when it comes (KIP-113).
     *
     * @param answer told on any thread
     */
    public void moveReplica(
            String topic, int partition, Optional<UUID> topicId, String path, Consumer<ErrorCode> answer) {
        Path directory = Path.of(path);
        if (!directory.isAbsolute()) {
            answer.accept(ErrorCode.LOG_DIR_NOT_FOUND);
            return;
        }
        control.execute(() -> {
            @Nullable LogDirectory to = directories.online(directory);
            if (to == null) {
                answer.accept(
                        directories.isConfigured(directory)
                                ? ErrorCode.KAFKA_STORAGE_ERROR
                                : ErrorCode.LOG_DIR_NOT_FOUND);
                return;
            }
            if (topicId.isEmpty()) {
                store.want(topic, partition, to);
                answer.accept(ErrorCode.REPLICA_NOT_AVAILABLE);
                return;
            }
            PartitionKey key = new PartitionKey(topicId.get(), partition);
            int owner = shards.indexOf(key.topicId(), partition);
            shards.shard(owner).execute(() -> {
                ErrorCode error = replicas.get(owner).moveTo(key, to);
                if (error == ErrorCode.REPLICA_NOT_AVAILABLE) {
                    control.execute(() -> store.want(topic, partition, to));
                }
                answer.accept(error);
            });
        });
    }

    /**
     * @param countedOn whether the controllers surely count on this broker at a time, as {@link
     *     Shard#nanoTime} tells it; thread-safe
     */
    public void countedOn(LongPredicate countedOn) {
        everywhere(part -> part.countedOn(countedOn));
    }

    /** Keeps these brokers out of every ISR that is large enough without them. */
    public void demoted(Set<Integer> brokers) {
        everywhere(part -> part.demoted(brokers));
    }

    /** Has each shard do something with its part. */
    private void everywhere(Consumer<ShardReplicas> work) {
        for (int i = 0; i < shards.count(); i++) {
            ShardReplicas part = replicas.get(i);
            shards.shard(i).execute(() -> work.accept(part));
        }
    }

    /** Where records are converted and repacked. Thread-safe. */
    public Conversions conversions() {
        return conversions;
    }

    /** To be used on the control shard. */
    public ReplicaReportQueue replicaReports() {
        return replicaReports;
    }

    public IntegrityStats integrityStats() {
        return integrityStats;
    }

    public BrokerDirectories directories() {
        return directories;
    }

    public PartitionShards shards() {
        return shards;
    }

    /** Of this broker. */
    public int brokerId() {
        return settings.rules().brokerId();
    }

    /** The replicas of a shard; to be used on it only. */
    public ShardReplicas replicas(int index) {
        return replicas.get(index);
    }

    /** What a topic demands of produced batches. Thread-safe; looks up each config. */
    public BatchRules batchRules(ClusterImage image, String topic) {
        return topics.of(image, topic).log().rules();
    }

    /** What a config means for a topic. Thread-safe. */
    public <T> T topicConfig(ClusterImage image, String topic, ResourceKey<T> key) {
        return topics.configs().effective(image, topic, key);
    }

    /** Bytes per second of throttled replication that were let out of here lately. Thread-safe. */
    public double leaderThrottledRate() {
        return throttles.leading().bytesPerSecond();
    }

    /** Bytes per second of throttled replication that were fetched lately. Thread-safe. */
    public double followerThrottledRate() {
        return throttles.following().bytesPerSecond();
    }

    // ------------------------------------------------------------------ metadata

    /**
     * Acts upon metadata from when it shows this process: what comes before is history, in which
     * partitions come and go that no longer matter.
     */
    @Override
    public void onMetadata(ClusterImage newer, ImageDelta delta) {
        if (closed) {
            return;
        }
        @Nullable BrokerImage self = newer.brokers().get(settings.rules().brokerId());
        boolean mine = self != null && self.incarnationId().equals(settings.incarnationId());
        if (self != null && mine) {
            brokerEpoch = self.epoch();
        }
        if (!joined) {
            if (mine) {
                joined = true;
                configure(newer);
                store.setStraysAside(newer, settings.rules().brokerId());
                act(newer, ImageDelta.between(ClusterImage.EMPTY, newer), false);
            }
            return;
        }
        act(newer, delta, true);
    }

    /** Adopts what an administrator may change at run time. */
    private void configure(ClusterImage image) {
        throttles.configure(topics.configs(), image);
        long pause = cleaner.backoffNanos();
        cleaner.configure(CleanerSettings.of(topics.configs(), image).fit(settings.heapBytes()));
        if (cleaner.backoffNanos() != pause) {
            clean();
        }
    }

    /**
     * @param going whether what is new in it is new to this broker
     */
    private void act(ClusterImage newer, ImageDelta delta, boolean going) {
        int self = settings.rules().brokerId();
        if (PartitionUpdates.changeDefaults(delta, self)) {
            configure(newer);
        }
        Map<PartitionKey, PartitionUpdate> updates = PartitionUpdates.of(topics, self, newer, delta, going);
        List<List<PartitionUpdate>> parts = new ArrayList<>();
        for (int i = 0; i < shards.count(); i++) {
            parts.add(new ArrayList<>());
        }
        updates.forEach((key, update) -> {
            List<PartitionUpdate> part = parts.get(shards.indexOf(key.topicId(), key.partition()));
            @Nullable PartitionImage image = update.image();
            if (image == null || update.settings() == null || !image.isReplica(self)) {
                part.add(update.leaving(store.leaving(key, update.topic())));
            } else {
                reports.says(key, image.directory(self));
                part.add(update);
            }
        });
        boolean brokers = PartitionUpdates.moveBrokers(delta);
        for (int i = 0; i < shards.count(); i++) {
            ShardReplicas part = replicas.get(i);
            List<PartitionUpdate> own = parts.get(i);
            shards.shard(i).execute(() -> part.apply(newer, own, brokers));
        }
    }

    // ------------------------------------------------------------------ checkpoints

    /** Looks for partitions to compact, again and again; a new pause counts from now on. */
    private void clean() {
        nextCleaning.cancel();
        nextCleaning = control.schedule(
                () -> {
                    if (!closed) {
                        cleaner.look();
                        clean();
                    }
                },
                cleaner.backoffNanos());
    }

    /** Until this ends. */
    private void every(long nanos, Runnable work) {
        every(nanos, nanos, work);
    }

    private void every(long firstNanos, long nanos, Runnable work) {
        control.execute(() -> control.schedule(
                () -> {
                    if (closed) {
                        return;
                    }
                    work.run();
                    every(nanos, work);
                },
                firstNanos));
    }

    private void checkpoint(boolean recovery) {
        everywhere(part -> {
            List<LogCheckpoint> taken = part.takeCheckpoints(recovery);
            if (!taken.isEmpty()) {
                control.execute(() -> {
                    served.outdated();
                    store.checkpoints().note(taken);
                });
            }
        });
    }

    // ------------------------------------------------------------------ end

    /** Asks every shard. */
    public <T> CompletableFuture<List<T>> gather(Function<ShardReplicas, T> question) {
        List<CompletableFuture<T>> answers = new ArrayList<>();
        for (int i = 0; i < shards.count(); i++) {
            ShardReplicas part = replicas.get(i);
            answers.add(CompletableFuture.supplyAsync(() -> question.apply(part), shards.shard(i)::execute));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
    }

    /**
     * Ends: nothing is fetched or answered any more, and the logs are closed. A clean end flushes
     * them and says so in their directories, so that the next start need not look through them.
     */
    public CompletableFuture<Void> close(boolean clean) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        control.execute(() -> {
            if (closed) {
                done.complete(null);
                return;
            }
            closed = true;
            isr.close();
            reports.close();
            closeShards(clean, done);
        });
        return done;
    }

    private void closeShards(boolean clean, CompletableFuture<Void> done) {
        List<CompletableFuture<List<HostedPartition>>> parts = new ArrayList<>();
        for (int i = 0; i < shards.count(); i++) {
            ShardReplicas part = replicas.get(i);
            CompletableFuture<List<HostedPartition>> left = new CompletableFuture<>();
            parts.add(left);
            shards.shard(i).execute(() -> part.close(left::complete));
        }
        List<PartitionLog> unclaimed = store.recovered().takeUnclaimed();
        var _ = CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenRun(() -> closeLogs(
                        parts.stream().flatMap(part -> part.join().stream()).toList(),
                        unclaimed,
                        clean,
                        () -> done.complete(null)));
    }

    private void closeLogs(List<HostedPartition> hosted, List<PartitionLog> unclaimed, boolean clean, Runnable then) {
        Stream<PartitionLog> logs = Stream.concat(hosted.stream().map(HostedPartition::log), unclaimed.stream());
        var _ = LogClosing.closeAll(logs, clean, io).thenAccept(allClean -> {
            store.journals().close(allClean);
            if (allClean) {
                LOG.info("Closed {} partitions.", hosted.size());
                control.execute(() -> endCheckpoints(hosted, then));
            } else {
                then.run();
            }
        });
    }

    private void endCheckpoints(List<HostedPartition> hosted, Runnable then) {
        store.checkpoints().end(hosted.stream().map(HostedPartition::state).toList(), brokerEpoch, then);
    }

    /** From any thread. */
    public CleanerFigures cleanerFigures() {
        return cleaner.figures();
    }
}
