package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens, creates and deletes this broker's partition logs, like Apache's LogManager. Confined to the control event
 * loop; disk work runs on I/O threads, in order for each partition name.
 */
public final class LogStore {

    /** A request to open a log; confined to the control event loop. */
    public static final class OpenRequest {
        private final UUID assigned;
        private final boolean isNew;
        private final long firstOffset;

        /** Its directory as far as the controller has been told. */
        private UUID reported;

        private boolean started;
        private boolean abandoned;

        /**
         * @param assigned its directory according to the metadata
         * @param isNew whether this broker has never hosted it before
         * @param firstOffset where the log starts if it has to be created
         */
        public OpenRequest(UUID assigned, boolean isNew, long firstOffset) {
            this.firstOffset = firstOffset;
            this.assigned = assigned;
            this.reported = assigned;
            this.isNew = isNew;
        }
    }

    /**
     * A partition that the metadata has removed from this broker. It is deleted, or retained for a restore, once its event loop has released it.
     */
    public static final class Removal {
        private final PartitionKey key;
        private final Partition topicPartition;
        private final PartitionTaskSerializer.Reservation reservation;

        /** Null unless the log is retained. */
        private final RetainedLogIndex.@Nullable Turn retention;

        private Removal(
                PartitionKey key,
                Partition topicPartition,
                PartitionTaskSerializer.Reservation reservation,
                RetainedLogIndex.@Nullable Turn retention) {
            this.retention = retention;
            this.key = key;
            this.topicPartition = topicPartition;
            this.reservation = reservation;
        }

        /** Whether an open log must be passed to {@link LogStore#retain}. */
        public boolean retainsLog() {
            return retention != null;
        }
    }

    private final Disk disk;
    private final LogDirectories directories;
    private final LogDirAssignments assignments;
    private final LogDirAssignmentReporter reports;
    private final Shard control;
    private final LogDirThreads io;

    private final PartitionDirOperations partitions;
    private final CheckpointWriter checkpoints;
    private final FutureLogManager futures;
    private final SuspendedLogWorker suspendedLogs;
    private final RecoveredLogs recovered = new RecoveredLogs();
    private final StartupRecovery startup;
    private final JournalManager journals;
    private final DataFormatUpdater formats;
    private final RetainedLogs retained;
    private final StrayPartitionHandler strays;
    private final Map<LogDirectory, PurgedTopicEraser> erasers = new LinkedHashMap<>();
    private final LogOpenProgressLogger progress;
    private final PartitionTaskSerializer serializer = new PartitionTaskSerializer();
    private boolean opensStopped;

    public LogStore(
            Disk disk,
            LogDirectories directories,
            LogDirAssignments assignments,
            LogDirAssignmentReporter reports,
            Shard control,
            LogDirThreads io) {
        this.disk = disk;
        this.directories = directories;
        this.assignments = assignments;
        this.reports = reports;
        this.control = control;
        this.io = io;

        this.partitions = new PartitionDirOperations(disk, directories, control, io::deletions);
        this.checkpoints = new CheckpointWriter(disk, directories, assignments, control, io);
        this.futures = new FutureLogManager(disk, directories, partitions, assignments, checkpoints, control, io);
        this.suspendedLogs = new SuspendedLogWorker(disk, directories, checkpoints, control, io);
        directories
                .all()
                .forEach(each -> erasers.put(each, new PurgedTopicEraser(disk, directories, each, control, io)));
        this.journals = new JournalManager(
                disk,
                directories,
                control,
                io,
                each -> Objects.requireNonNull(erasers.get(each)).onRecovered());
        this.startup =
                new StartupRecovery(directories, partitions, assignments, serializer, recovered, journals, control, io);
        this.retained =
                new RetainedLogs(disk, directories, partitions, assignments, checkpoints, recovered, control, io);
        this.strays = new StrayPartitionHandler(
                directories,
                partitions,
                assignments,
                startup,
                recovered,
                checkpoints,
                retained,
                serializer,
                control,
                io);
        this.formats = new DataFormatUpdater(directories, partitions, io);
        this.progress = new LogOpenProgressLogger(control);
    }

    public LogDirectories directories() {
        return directories;
    }

    public CheckpointWriter checkpoints() {
        return checkpoints;
    }

    public FutureLogManager futures() {
        return futures;
    }

    public SuspendedLogWorker suspendedLogs() {
        return suspendedLogs;
    }

    public Disk disk() {
        return disk;
    }

    public StartupRecovery startup() {
        return startup;
    }

    public RecoveredLogs recovered() {
        return recovered;
    }

    public RetainedLogs retained() {
        return retained;
    }

    public JournalManager journals() {
        return journals;
    }

    public DataFormatUpdater formats() {
        return formats;
    }

    /** Records the preferred directory of a replica that does not exist yet. */
    public void preferDirectory(String topic, int partition, LogDirectory directory) {
        assignments.prefer(new Partition(topic, partition), directory);
    }

    /** Finishes the deletions that a crash interrupted. */
    public void finishDeletions() {
        for (LogDirectory directory : directories.all()) {
            directory
                    .leftovers()
                    .forEach(path -> io.deletions(directory.path()).execute(() -> partitions.remove(directory, path)));
        }
    }

    /** Deletes quarantined records that have expired, or whose disk needs the space. */
    public void purgeQuarantine(long retentionMs) {
        directories.all().stream()
                .filter(LogDirectory::isOnline)
                .forEach(directory -> io.deletions(directory.path())
                        .execute(() -> partitions.purgeQuarantine(directory, retentionMs)));
    }

    /** See {@link PurgedTopicEraser#onMetadata}. */
    public void eraseDeletedTopics(ImageDelta delta, boolean incremental) {
        erasers.values().forEach(eraser -> eraser.onMetadata(delta, incremental));
    }

    /** Renames the partition directories that the metadata does not assign to this broker, and deletes those of purged topics. */
    public void renameStrays(ClusterImage image, int brokerId) {
        strays.renameStrays(image, brokerId);
    }

    // ------------------------------------------------------------------ open

    /**
     * Drops the open requests that have not started. The shutdown closes the unclaimed logs: none of them may be opened
     * a second time, or go to an event loop that has closed and would not fsync it. Changes that fail are no longer repeated.
     */
    public void stopOpening() {
        opensStopped = true;
        partitions.stopRepeating();
        erasers.values().forEach(PurgedTopicEraser::stop);
    }

    /** A method that opens a log. */
    @FunctionalInterface
    public interface LogOpener {
        void open(PartitionKey key, String topic, LogConfig config, OpenRequest request, Consumer<LogOpenResult> done);
    }

    /**
     * Opens or creates a partition's log. {@code done} is called on any thread, unless the request is abandoned or
     * {@link #stopOpening dropped} first.
     */
    public void open(
            PartitionKey key, String topic, LogConfig config, OpenRequest request, Consumer<LogOpenResult> done) {
        open(key, topic, config, request, false, done);
    }

    /** Quarantines the existing log and opens an empty one. */
    public void quarantineAndOpen(
            PartitionKey key, String topic, LogConfig config, OpenRequest request, Consumer<LogOpenResult> done) {
        open(key, topic, config, request, true, done);
    }

    private void open(
            PartitionKey key,
            String topic,
            LogConfig config,
            OpenRequest request,
            boolean replace,
            Consumer<LogOpenResult> done) {
        Partition topicPartition = new Partition(topic, key.partition());
        progress.onStarted();
        RetainedLogIndex.@Nullable Turn turn = retained.index().restoreTurn(key);
        if (turn != null) {
            startup.prioritize(topic, key.partition(), RecoveryPriority.BLOCKING);
        }
        Consumer<@Nullable LogException> proceed = failure -> {
            if (turn != null) {
                turn.end();
            }
            if (request.abandoned || opensStopped) {
                openDone(topicPartition);
            } else if (failure != null) {
                done.accept(new LogOpenResult.Failed(failure));
                openDone(topicPartition);
            } else {
                locateAndOpen(key, topicPartition, config, request, replace, done);
            }
        };
        Shard.Timer watch = reportIfHeldUp(key, topicPartition, request);
        Runnable prepare = () -> {
            watch.cancel();
            request.started = !request.abandoned;
            if (!PartitionDirScan.isValidReplicaName(topicPartition)) {
                proceed.accept(invalidName(topicPartition));
            } else if (turn == null || request.abandoned || opensStopped) {
                proceed.accept(null);
            } else {
                retained.restore(key, topicPartition, request.assigned, proceed);
            }
        };
        serializer.submit(topicPartition, turn == null ? prepare : () -> turn.run(prepare));
    }

    /** A replica that waits for the removal of its namesake from a hung directory counts as one of that directory, and is demoted with it. */
    private Shard.Timer reportIfHeldUp(PartitionKey key, Partition topicPartition, OpenRequest request) {
        @Nullable LogDirectory directory = serializer.removingFrom(topicPartition);
        if (directory == null) {
            return () -> {};
        }
        return io.whenHung(control, directory.path(), () -> {
            if (!request.abandoned) {
                reports.setActual(key, directory.id(), request.reported);
                request.reported = directory.id();
            }
        });
    }

    private void locateAndOpen(
            PartitionKey key,
            Partition topicPartition,
            LogConfig config,
            OpenRequest request,
            boolean replace,
            Consumer<LogOpenResult> done) {
        switch (assignments.find(topicPartition, request.assigned, request.isNew)) {
            case LogDirAssignments.Location.Online(LogDirectory directory) -> {
                reports.setActual(key, directory.id(), request.reported);
                open(directory, topicPartition, key.topicId(), config, request, replace, done);
            }
            case LogDirAssignments.Location.Offline(UUID id) -> {
                reports.setActual(key, id, request.reported);
                done.accept(new LogOpenResult.Offline());
                openDone(topicPartition);
            }
        }
    }

    /** Regardless of the metadata, nothing is ever opened or renamed under such a name. */
    private static LogException invalidName(Partition topicPartition) {
        return new LogException(
                LogException.Category.BLOCKED,
                "%s-%d is not a valid name for a replica directory; delete the topic"
                        .formatted(topicPartition.topic(), topicPartition.partition()),
                null);
    }

    private void open(
            LogDirectory directory,
            Partition topicPartition,
            UUID topicId,
            LogConfig config,
            OpenRequest request,
            boolean replace,
            Consumer<LogOpenResult> done) {
        boolean isNew = request.isNew && !replace;
        @Nullable LogOpenResult ready = recovered.take(topicPartition, topicId);
        if (ready != null) {
            done.accept(ready);
            openDone(topicPartition);
            return;
        }
        OpenInfo info = directory.openInfo(topicPartition);
        long watermark = directory.watermark(topicPartition);
        boolean expected =
                info.expected() || retained.wasRetainedHere(new PartitionKey(topicId, topicPartition.partition()));
        Consumer<LogOpenResult> finish = result -> {
            if (result instanceof LogOpenResult.Ready) {
                directory.opened(topicPartition);
            }
            done.accept(result);
            control.execute(() -> openDone(topicPartition));
        };
        Consumer<@Nullable IOException> openOrCreate = failure -> {
            if (failure != null) {
                finish.accept(new LogOpenResult.Failed(PartitionDirOperations.cannotOpen(directory.path(), failure)));
            } else if (partitions.holds(directory, topicPartition, topicId)) {
                finish.accept(partitions.open(directory, topicPartition, topicId, config, info, watermark));
            } else {
                boolean lost = replace || (!isNew && expected);
                OpenInfo empty = lost ? OpenInfo.lost(info.durableOffset()) : OpenInfo.UNKNOWN;
                control.execute(() -> create(
                        directory,
                        topicPartition,
                        topicId,
                        config,
                        empty.startingAt(request.firstOffset),
                        afterCreation(directory, topicPartition, isNew).andThen(finish)));
            }
        };
        io.openings(directory.path())
                .execute(
                        replace
                                ? () -> partitions.quarantine(directory, topicPartition, openOrCreate)
                                : () -> openOrCreate.accept(null));
    }

    /** @param isNew no earlier process can have had the log, so it is complete although it is empty */
    private Consumer<LogOpenResult> afterCreation(LogDirectory directory, Partition topicPartition, boolean isNew) {
        return result -> {
            if (result instanceof LogOpenResult.Ready created) {
                if (!isNew) {
                    created.log().integrity().unverified();
                }
                control.execute(() -> checkpoints.created(directory, topicPartition));
            }
        };
    }

    /** Creates a log, after removing the checkpoints of any earlier partition with the same name. */
    private void create(
            LogDirectory directory,
            Partition topicPartition,
            UUID topicId,
            LogConfig config,
            OpenInfo info,
            Consumer<LogOpenResult> finish) {
        checkpoints.remove(
                directory,
                topicPartition,
                () -> io.openings(directory.path())
                        .execute(() ->
                                finish.accept(partitions.open(directory, topicPartition, topicId, config, info, 0))),
                e -> finish.accept(new LogOpenResult.Failed(PartitionDirOperations.cannotOpen(directory.path(), e))));
    }

    private void openDone(Partition topicPartition) {
        progress.onDone();
        serializer.finished(topicPartition);
    }

    // ------------------------------------------------------------------ delete

    /**
     * Begins removing a partition. If it is assigned again, or another topic reuses its name, opening that log waits
     * until {@link #delete} or {@link #release} has completed the removal.
     */
    public Removal beginRemoval(PartitionKey key, String topic) {
        Partition topicPartition = new Partition(topic, key.partition());
        startup.prioritize(topic, key.partition(), RecoveryPriority.BLOCKING);
        return new Removal(
                key,
                topicPartition,
                serializer.reserve(topicPartition, assignments.of(topicPartition)),
                retained.isNeeded(key) ? retained.index().nextTurn(key, assignments.of(topicPartition)) : null);
    }

    /** Completes the removal of a partition that was not hosted here. */
    public void release(Removal removal) {
        RetainedLogIndex.@Nullable Turn turn = removal.retention;
        if (turn != null) {
            turn.run(turn::end);
        }
        PartitionTaskSerializer.complete(removal.reservation, () -> serializer.finished(removal.topicPartition));
    }

    /**
     * Deletes a partition whose log was requested but is not open yet. If opening has started, it completes and the
     * caller must delete the log then; otherwise the request is queued behind other removals and is dropped.
     */
    public void abandon(Removal removal, OpenRequest request) {
        if (!request.started) {
            request.abandoned = true;
            delete(removal);
        }
    }

    /**
     * Completes a removal that {@link Removal#retainsLog retains the log}.
     *
     * @param open the log, if it is open; the caller must not use it any more
     */
    public void retain(Removal removal, @Nullable PartitionLog open, long highWatermark) {
        Partition topicPartition = removal.topicPartition;
        RetainedLogIndex.Turn turn = Objects.requireNonNull(removal.retention);
        Runnable done = () -> {
            turn.end();
            serializer.finished(topicPartition);
        };
        PartitionTaskSerializer.complete(
                removal.reservation,
                () -> turn.run(() -> {
                    @Nullable
                    PartitionLog log = open != null ? open : recovered.takeLog(topicPartition, removal.key.topicId());
                    @Nullable LogDirectory assigned = assignments.remove(topicPartition);
                    @Nullable LogDirectory directory = log != null ? directories.of(log) : assigned;
                    reports.forget(removal.key);
                    if (directory == null) {
                        done.run();
                    } else {
                        retained.retain(removal.key, topicPartition, directory, log, highWatermark, done);
                    }
                }));
    }

    /** Deletes or retains a partition whose log is closed, or has not been opened since startup. */
    public void delete(Removal removal) {
        if (removal.retainsLog()) {
            retain(removal, null, 0);
            return;
        }
        Partition topicPartition = removal.topicPartition;
        PartitionKey key = removal.key;
        PartitionTaskSerializer.complete(removal.reservation, () -> {
            recovered.close(topicPartition);
            @Nullable LogDirectory directory = assignments.remove(topicPartition);
            reports.forget(key);

            if (directory == null || !directory.isOnline()) {
                serializer.finished(topicPartition);
                return;
            }
            checkpoints.beforeRemoval(
                    directory,
                    topicPartition,
                    () -> io.of(directory.path())
                            .execute(() -> partitions.delete(
                                    directory,
                                    directory.pathOf(topicPartition),
                                    key.topicId(),
                                    () -> control.execute(() -> serializer.finished(topicPartition)))));
        });
    }
}
