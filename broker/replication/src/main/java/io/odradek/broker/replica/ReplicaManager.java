package io.odradek.broker.replica;

import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.DeletedTopicReportSender;
import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.metadata.ReplicaReportQueue;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.replica.disk.ByLogDir;
import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.disk.ReservedSpaceDisk;
import io.odradek.broker.replica.integrity.IntegrityStats;
import io.odradek.broker.replica.partition.AlterPartitionManager;
import io.odradek.broker.replica.partition.CleanerSettings;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.producer.ProducerEvictor;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.schedule.RecoveryBudget;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.LogDirAssignmentReporter;
import io.odradek.broker.replica.store.LogDirAssignments;
import io.odradek.broker.replica.store.LogDirFailureHandler;
import io.odradek.broker.replica.store.LogDirScanner;
import io.odradek.broker.replica.store.LogDirShutdown;
import io.odradek.broker.replica.store.LogDirStatus;
import io.odradek.broker.replica.store.LogDirectories;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.broker.replica.store.RecoveryPriority;
import io.odradek.broker.replica.store.RetainedLogIndex;
import io.odradek.broker.replica.store.RetainedLogPurger;
import io.odradek.broker.replica.store.ServedOffsetWriter;
import io.odradek.broker.replica.store.StartupRecovery;
import io.odradek.broker.replica.throttle.ReplicationQuotas;
import io.odradek.broker.validation.SchemaValidation;
import io.odradek.common.history.HistorySink;
import io.odradek.common.rack.IsrRequirement;
import io.odradek.common.runtime.Futures;
import io.odradek.config.LogKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.node.ConfiguredLogDirs;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Demotions;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.FailureMarkingDisk;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages this broker's replicas: applies metadata changes, runs the periodic tasks, and holds the
 * {@link ShardReplicas} of each event loop. Methods may be called from any thread unless noted; its own state is
 * confined to the control event loop.
 */
public final class ReplicaManager implements MetadataListener {
    /** Converted records that wait to be sent may use this fraction (1/n) of the heap. */
    private static final int CONVERSION_HEAP_DIVISOR = 8;

    /** The logs' tails may use as much direct memory as this fraction of the heap. */
    private static final int TAIL_HEAP_DIVISOR = 16;

    private static final long SPACE_REVIEW_NANOS = 500_000_000;

    private static final long QUARANTINE_CHECK_NANOS = 30_000_000_000L;
    private static final long HANDOVER_POLL_NANOS = 20_000_000;
    private static final int HANDOVER_POLLS = 25;

    private final ReplicaSettings settings;
    private final TopicSettings.Source topics;
    private final PartitionShards shards;
    private final HistorySink events;
    private final @Nullable TierServices tier;
    private final Shard control;
    private final LogDirThreads io;
    private final ByLogDir<LogDirSpace> spaces;
    private final LogDirStatus directories;
    private final ServedOffsetWriter servedOffsets;
    private final LogStore store;
    private final ConversionExecutor conversions;
    private final ReplicationQuotas throttles;
    private final AlterPartitionManager isr;
    private final List<ShardReplicas> replicas = new ArrayList<>();
    private final LogDirAssignmentReporter reports;
    private final ReplicaReportQueue replicaReports = new ReplicaReportQueue();
    private final IntegrityStats integrityStats = new IntegrityStats();
    private final BrokerCalls calls;
    private final LogCleaner cleaner;
    private final DeletedTopicReportSender deletedTopicReports;
    private final RetainedLogPurger purger;
    private Shard.Timer nextCleaning = () -> {};
    private boolean registered;
    private boolean closed;
    private volatile long brokerEpoch = -1;

    private ReplicaManager(
            ReplicaContext context,
            Disk device,
            ConfiguredLogDirs dirs,
            List<LogDirectory> found,
            ReplicaSettings settings,
            TopicSettings.Source topics) {
        this.settings = settings;
        this.topics = topics;
        this.shards = context.shards();
        this.events = context.events();
        this.tier = context.tier();
        this.control = context.control();
        this.io = context.io();
        List<Path> paths = found.stream().map(LogDirectory::path).toList();
        this.spaces = new ByLogDir<>(
                paths,
                path -> new LogDirSpace(
                        context.disk(),
                        path,
                        context.io().of(path),
                        settings.heapBytes() / TAIL_HEAP_DIVISOR / paths.size()));
        Disk disk = new ReservedSpaceDisk(device, spaces);
        ControlTransport transport = context.transport();
        this.reports = new LogDirAssignmentReporter(
                transport, control, settings.rules().brokerId(), () -> brokerEpoch);
        LogDirFailureHandler failures = new LogDirFailureHandler(
                found,
                directory -> dirs.metadataDir().filter(directory.path()::equals).isPresent(),
                control,
                (failed, callback) ->
                        LogDirectories.writeFailureMarkers(disk, io, failed, () -> control.execute(callback)),
                context.fatal());
        LogDirectories usable = new LogDirectories(found, failures);
        this.servedOffsets = new ServedOffsetWriter(
                disk, usable, control, io, settings.rules().durability());
        this.directories =
                new LogDirStatus(dirs, usable, servedOffsets, settings.rules().durability(), control);
        this.store = new LogStore(
                disk, usable, new LogDirAssignments(found, directories.startedWithOfflineDirs()), reports, control, io);
        replicaReports.setOpeningLogs(() -> store.startup().remaining() > 0);
        this.deletedTopicReports = new DeletedTopicReportSender(transport);
        this.purger = new RetainedLogPurger(store, deletedTopicReports, topics.configs(), control, io);
        this.isr =
                new AlterPartitionManager(transport, control, settings.rules().brokerId(), () -> brokerEpoch);
        this.conversions = new ConversionExecutor(
                io, Runtime.getRuntime().maxMemory() / CONVERSION_HEAP_DIVISOR, control::nanoTime);
        this.throttles =
                new ReplicationQuotas(control, settings.quotaWindows(), settings.quotaWindowNanos(), topics.configs());
        ReplicaSettings perShard = settings.perShard(shards.count());
        long recoveryBytes = topics.configs().ofThisBroker(ClusterImage.EMPTY, LogKeys.RECOVERY_MAX_BYTES);
        var recoveryBudgets =
                new ByLogDir<>(paths, _ -> new RecoveryBudget(recoveryBytes, shards.count(), found.size()));
        var producers = new ProducerEvictor(settings.producerBudget(), control, this::gatherProducers);
        this.calls =
                new BrokerCalls(shards, context.peers(), settings.fetching().listener());
        for (Shard shard : shards.shards()) {
            replicas.add(new ShardReplicas(
                    shard,
                    context,
                    perShard,
                    topics.configs(),
                    store,
                    isr,
                    conversions,
                    throttles,
                    replicaReports,
                    integrityStats,
                    producers,
                    recoveryBudgets,
                    spaces,
                    calls,
                    replicas::get));
        }
        this.cleaner = new LogCleaner(
                CleanerSettings.of(topics.configs(), ClusterImage.EMPTY).fit(settings.heapBytes()),
                shards,
                replicas.stream().map(ShardReplicas::compaction).toList(),
                control,
                io,
                () -> closed);
        failures.addListener(directory -> {
            directories.notifyFailure();
            purger.onDirectoryFailure();
            onEachShard(shardReplicas -> shardReplicas.directoryFailed(directory));
        });
    }

    /**
     * Scans the log directories, and starts opening their logs in the background. Blocks.
     *
     * @param dirs an unreadable directory goes offline, provided that another is usable
     */
    public static ReplicaManager start(
            ReplicaContext context, ConfiguredLogDirs dirs, ReplicaSettings settings, TopicConfigs configs)
            throws IOException {

        Disk device = new FailureMarkingDisk(context.disk(), dirs.usable().keySet());
        // The scan may rewrite records in place, which the reserve must not refuse.
        List<LogDirectory> found = LogDirScanner.scan(device, dirs, context.io());
        var service = new ReplicaManager(context, device, dirs, found, settings, new TopicSettings.Source(configs));
        service.spaces.all().forEach(LogDirSpace::measure);
        service.schedulePeriodic(SPACE_REVIEW_NANOS, service::reviewFreeSpace);
        service.store.finishDeletions();
        service.store.retained().scan();
        service.store.startup().start(settings.journal(), settings.rules().durability());
        service.schedulePeriodic(settings.watermarkCheckpointNanos(), () -> service.checkpoint(false));
        service.schedulePeriodic(
                TimeUnit.MILLISECONDS.toNanos(configs.ofThisBroker(ClusterImage.EMPTY, LogKeys.RECOVERY_CHECKPOINT_MS)),
                () -> service.checkpoint(true));
        service.schedulePeriodic(
                settings.firstRetentionCheckNanos(),
                settings.retentionCheckNanos(),
                () -> service.onEachShard(ShardReplicas::enforceRetention));
        service.schedulePeriodic(
                TimeUnit.MILLISECONDS.toNanos(
                        configs.ofThisBroker(ClusterImage.EMPTY, ReplicationKeys.PRODUCER_EXPIRATION_CHECK_MS)),
                () -> service.onEachShard(ShardReplicas::expireProducers));
        service.schedulePeriodic(
                QUARANTINE_CHECK_NANOS, () -> service.store.purgeQuarantine(settings.quarantineRetentionMs()));
        context.control().execute(service::scheduleCleaning);
        return service;
    }

    /**
     * Handles AlterReplicaLogDirs (KIP-113): moves a replica to another log directory, cancels a move, or records the
     * preferred directory of a replica that does not exist yet.
     *
     * @param callback called on any thread
     */
    public void moveReplica(
            String topic, int partition, Optional<UUID> topicId, String path, Consumer<ErrorCode> callback) {
        Path directory;
        try {
            directory = Path.of(path);
        } catch (InvalidPathException e) {
            callback.accept(ErrorCode.LOG_DIR_NOT_FOUND);
            return;
        }
        if (!directory.isAbsolute()) {
            callback.accept(ErrorCode.LOG_DIR_NOT_FOUND);
            return;
        }
        control.execute(() -> {
            @Nullable LogDirectory destination = directories.online(directory);
            if (destination == null) {
                callback.accept(
                        directories.isConfigured(directory)
                                ? ErrorCode.KAFKA_STORAGE_ERROR
                                : ErrorCode.LOG_DIR_NOT_FOUND);
                return;
            }
            if (topicId.isEmpty()) {
                store.preferDirectory(topic, partition, destination);
                callback.accept(ErrorCode.REPLICA_NOT_AVAILABLE);
                return;
            }
            PartitionKey key = new PartitionKey(topicId.get(), partition);
            int owner = shards.indexOf(key.topicId(), partition);
            shards.shard(owner).execute(() -> {
                ErrorCode error = replicas.get(owner).moveTo(key, destination);
                if (error == ErrorCode.REPLICA_NOT_AVAILABLE) {
                    control.execute(() -> store.preferDirectory(topic, partition, destination));
                }
                callback.accept(error);
            });
        });
    }

    /**
     * @param hasLease tests whether this broker holds its controller lease at a given {@link Shard#nanoTime};
     *     must be thread-safe
     */
    public void setLeaseCheck(LongPredicate hasLease) {
        onEachShard(shardReplicas -> shardReplicas.setLeaseCheck(hasLease));
    }

    /**
     * Has {@code initializer} attach its part to every new {@link PartitionTier}. It runs on the partition's event loop,
     * with the head and settings in place, and before the role change of the same image. Call before the broker starts.
     */
    public void onTieredPartition(BiConsumer<HostedPartition, PartitionTier> initializer) {
        onEachShard(shardReplicas -> shardReplicas.addTierInitializer(initializer));
    }

    @Override
    public void onDrainingBrokers(Set<Integer> brokers) {
        onEachShard(shardReplicas -> shardReplicas.setDraining(brokers));
    }

    /** Keeps these brokers out of every ISR that is large enough without them. */
    public void setDemotions(Demotions demotions) {
        onEachShard(shardReplicas -> shardReplicas.setDemotions(demotions));
    }

    /** Runs the action on every event loop, with its replicas. */
    private void onEachShard(Consumer<ShardReplicas> work) {
        for (int i = 0; i < shards.count(); i++) {
            ShardReplicas shardReplicas = replicas.get(i);
            shards.shard(i).execute(() -> work.accept(shardReplicas));
        }
    }

    /** Until this is called, batches for validated topics fail with a retriable error. */
    public void startValidation(SchemaValidation validation) {
        onEachShard(shardReplicas -> shardReplicas.startValidation(validation));
    }

    /** The executor for format conversion and recompression. Thread-safe. */
    public ConversionExecutor conversions() {
        return conversions;
    }

    /** Use only on the control event loop. */
    public ReplicaReportQueue replicaReports() {
        return replicaReports;
    }

    public IntegrityStats integrityStats() {
        return integrityStats;
    }

    public HeapBudget producerBudget() {
        return settings.producerBudget();
    }

    public long heapBytes() {
        return settings.heapBytes();
    }

    /** Only its totals may be read outside the control event loop. */
    public RetainedLogIndex retainedLogs() {
        return store.retained().index();
    }

    public DeletedTopicReportSender deletedTopicReports() {
        return deletedTopicReports;
    }

    /** The opening of the logs that were found at startup. */
    public StartupRecovery startup() {
        return store.startup();
    }

    public LogDirStatus directories() {
        return directories;
    }

    public PartitionShards shards() {
        return shards;
    }

    public LogDirThreads io() {
        return io;
    }

    /** Measures the file systems of the online log directories. */
    public CompletableFuture<Map<Path, LogDirSpace.Usage>> diskUsage() {
        return Futures.all(store.directories().online().stream()
                        .map(path -> spaces.of(path).usage(control).thenApply(usage -> Map.entry(path, usage)))
                        .toList())
                .thenApply(all -> all.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** Blocks. */
    public void measureFreeSpace() throws IOException {
        for (LogDirSpace space : spaces.all()) {
            space.measureFreeSpace();
        }
    }

    private void reviewFreeSpace() {
        store.directories().online().forEach(path -> spaces.of(path).review());
    }

    /** The sink of the replicas' state changes. */
    public HistorySink events() {
        return events;
    }

    /** Null while tiered storage is off. */
    public @Nullable TierServices tier() {
        return tier;
    }

    public int brokerId() {
        return settings.rules().brokerId();
    }

    /** The replicas of one event loop; use them only on that loop. */
    public ShardReplicas replicas(int index) {
        return replicas.get(index);
    }

    /** The validation rules for batches produced to a topic. Thread-safe; looks up each config on every call. */
    public BatchRules batchRules(ClusterImage image, String topic) {
        return topics.of(image, topic).log().rules();
    }

    /** The effective value of a topic config. Thread-safe. */
    public <T> T topicConfig(ClusterImage image, String topic, ResourceKey<T> key) {
        return topics.configs().effective(image, topic, key);
    }

    /** Thread-safe. */
    public IsrRequirement isrRequirement(ClusterImage image, String topic) {
        return topics.configs().isrRequirement(image, topic);
    }

    /** The recent rate of throttled replication sent by this broker, in bytes per second. Thread-safe. */
    public double leaderThrottledRate() {
        return throttles.leader().bytesPerSecond();
    }

    /** The recent rate of throttled replication fetched by this broker, in bytes per second. Thread-safe. */
    public double followerThrottledRate() {
        return throttles.follower().bytesPerSecond();
    }

    // ------------------------------------------------------------------ metadata

    /**
     * Ignores metadata until it contains this incarnation's registration. Earlier changes are history, and may assign
     * partitions that no longer matter.
     */
    @Override
    public void onMetadata(ClusterImage newImage, ImageDelta delta) {
        if (closed) {
            return;
        }
        @Nullable BrokerImage self = newImage.brokers().get(settings.rules().brokerId());
        boolean isThisIncarnation = self != null && self.incarnationId().equals(settings.incarnationId());
        if (self != null && isThisIncarnation) {
            brokerEpoch = self.epoch();
        }
        store.retained().onMetadata(newImage, settings.rules().brokerId());
        if (!registered) {
            if (isThisIncarnation) {
                registered = true;
                configure(newImage);
                store.renameStrays(newImage, settings.rules().brokerId());
                applyDelta(newImage, ImageDelta.between(ClusterImage.EMPTY, newImage), false);
            }
            return;
        }
        applyDelta(newImage, delta, true);
    }

    /** Applies dynamic broker configs. */
    private void configure(ClusterImage image) {
        throttles.configure(topics.configs(), image);
        int fetchers = topics.configs().ofThisBroker(image, ReplicationKeys.FETCHERS);
        onEachShard(shardReplicas -> shardReplicas.setFetcherCount(fetchers));
        long previousBackoff = cleaner.backoffNanos();
        cleaner.configure(CleanerSettings.of(topics.configs(), image).fit(settings.heapBytes()));
        if (cleaner.backoffNanos() != previousBackoff) {
            scheduleCleaning();
        }
    }

    /**
     * @param incremental whether partitions added by the delta are new to this broker; false for the first image
     *     after startup
     */
    private void applyDelta(ClusterImage newImage, ImageDelta delta, boolean incremental) {
        store.formats().onMetadata();
        calls.setImage(newImage);
        int self = settings.rules().brokerId();
        if (PartitionUpdateCollector.changesBrokerConfigs(delta, self)) {
            configure(newImage);
        }
        Map<PartitionKey, PartitionUpdate> updates =
                PartitionUpdateCollector.of(topics, self, newImage, delta, incremental);
        List<List<PartitionUpdate>> parts = new ArrayList<>();
        for (int i = 0; i < shards.count(); i++) {
            parts.add(new ArrayList<>());
        }
        Stream.concat(PartitionUpdateCollector.renamed(delta, self).stream(), updates.values().stream())
                .forEach(update -> {
                    PartitionKey key = update.key();
                    List<PartitionUpdate> shardReplicas = parts.get(shards.indexOf(key.topicId(), key.partition()));
                    @Nullable PartitionImage image = update.image();
                    if (image == null || update.settings() == null || !image.isReplica(self)) {
                        shardReplicas.add(update.removal(store.beginRemoval(key, update.topic())));
                    } else {
                        reports.onAssignment(key, image.directory(self));
                        store.startup()
                                .prioritize(
                                        update.topic(),
                                        key.partition(),
                                        RecoveryPriority.of(
                                                image,
                                                self,
                                                update.settings()
                                                        .isrRequirement()
                                                        .minReplicas()));
                        shardReplicas.add(update);
                    }
                });
        purger.onMetadata(delta);
        store.eraseDeletedTopics(delta, incremental);
        boolean brokers = PartitionUpdateCollector.changesBrokers(delta);
        Map<Integer, List<PartitionKey>> heads = PartitionUpdateCollector.changedHeads(delta, self)
                .collect(Collectors.groupingBy(key -> shards.indexOf(key.topicId(), key.partition())));
        for (int i = 0; i < shards.count(); i++) {
            ShardReplicas shardReplicas = replicas.get(i);
            List<PartitionUpdate> shardUpdates = parts.get(i);
            List<PartitionKey> shardHeads = heads.getOrDefault(i, List.of());
            shards.shard(i).execute(() -> shardReplicas.apply(newImage, shardUpdates, shardHeads, brokers));
        }
    }

    // ------------------------------------------------------------------ checkpoints

    /** Schedules the periodic scan for partitions to compact; a changed backoff starts from now. */
    private void scheduleCleaning() {
        nextCleaning.cancel();
        nextCleaning = control.schedule(
                () -> {
                    if (!closed) {
                        cleaner.scan();
                        scheduleCleaning();
                    }
                },
                cleaner.backoffNanos());
    }

    /** Repeats until this service is closed. */
    private void schedulePeriodic(long nanos, Runnable work) {
        schedulePeriodic(nanos, nanos, work);
    }

    private void schedulePeriodic(long firstNanos, long nanos, Runnable work) {
        control.execute(() -> control.schedule(
                () -> {
                    if (closed) {
                        return;
                    }
                    work.run();
                    schedulePeriodic(nanos, work);
                },
                firstNanos));
    }

    private void checkpoint(boolean recovery) {
        onEachShard(shardReplicas -> {
            List<LogCheckpoint> taken = shardReplicas.takeCheckpoints(recovery);
            if (!taken.isEmpty()) {
                control.execute(() -> {
                    servedOffsets.markOutdated();
                    store.checkpoints().update(taken);
                });
            }
        });
    }

    // ------------------------------------------------------------------ shutdown

    /** Runs a query on every event loop and collects the results. */
    public <T> CompletableFuture<List<T>> gather(Function<ShardReplicas, T> query) {
        List<CompletableFuture<T>> results = new ArrayList<>();
        for (int i = 0; i < shards.count(); i++) {
            ShardReplicas shardReplicas = replicas.get(i);
            results.add(CompletableFuture.supplyAsync(() -> query.apply(shardReplicas), shards.shard(i)::execute));
        }
        return Futures.all(results);
    }

    private <T> CompletableFuture<List<T>> gatherProducers(Function<List<ProducerEvictor.Producers>, T> query) {
        return gather(shardReplicas -> query.apply(shardReplicas.producers()));
    }

    /** After a controlled shutdown has moved leadership away, gives the last appends a moment to get their results. */
    public CompletableFuture<Void> finishHandover() {
        var done = new CompletableFuture<Void>();
        pollPendingAcks(HANDOVER_POLLS, done);
        return done;
    }

    private void pollPendingAcks(int pollsLeft, CompletableFuture<Void> done) {
        var _ = gather(ShardReplicas::hasPendingAcks)
                .thenAcceptAsync(
                        pending -> {
                            if (pollsLeft == 0 || !pending.contains(true)) {
                                done.complete(null);
                            } else {
                                Shard.Timer _ = control.schedule(
                                        () -> pollPendingAcks(pollsLeft - 1, done), HANDOVER_POLL_NANOS);
                            }
                        },
                        control::execute);
    }

    /**
     * Stops fetching and serving, and closes the logs. A clean shutdown fsyncs them and marks their directories, so
     * that the next start can skip log recovery.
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
            purger.close();
            store.stopOpening();
            var _ = gather(ShardReplicas::close)
                    .thenApply(byShard -> byShard.stream().flatMap(List::stream).toList())
                    .thenComposeAsync(
                            hosted -> LogDirShutdown.closeAll(store, hosted, clean, brokerEpoch, control, io),
                            control::execute)
                    .whenComplete((_, failure) -> {
                        if (failure == null) {
                            done.complete(null);
                        } else {
                            done.completeExceptionally(failure);
                        }
                    });
        });
        return done;
    }

    /** May be called from any thread. */
    public LogCleanerStats cleanerStats() {
        return cleaner.stats();
    }
}
