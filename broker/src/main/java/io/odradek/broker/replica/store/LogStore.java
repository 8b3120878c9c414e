package io.odradek.broker.replica.store;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.shard.Shard;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The logs of this broker, by partition: opens, begins and deletes them. Confined to the control
 * shard; what touches the disk runs on I/O threads, for one partition name in order.
 */
public final class LogStore {
    /** A log that somebody asked for; confined to the control shard. */
    public static final class OpenRequest {
        private final UUID assigned;
        private final boolean isNew;
        private boolean started;
        private boolean abandoned;

        /**
         * @param assigned the directory that metadata gives it
         * @param isNew this broker never had it before
         */
        public OpenRequest(UUID assigned, boolean isNew) {
            this.assigned = assigned;
            this.isNew = isNew;
        }
    }

    /** A partition that is to go, by the metadata; whoever has it says when it may. */
    public static final class Removal {
        private final PartitionKey key;
        private final Partition topicPartition;
        private final PartitionTaskSerializer.Reservation reservation;

        private Removal(PartitionKey key, Partition topicPartition, PartitionTaskSerializer.Reservation reservation) {
            this.key = key;
            this.topicPartition = topicPartition;
            this.reservation = reservation;
        }
    }

    /** Half of the I/O threads that a node has by default. */
    private static final int MAX_CONCURRENT_OPENS = 4;

    private final LogDirectories directories;
    private final LogDirAssignments assignments;
    private final LogDirAssignmentReporter reports;
    private final Shard control;
    private final Executor io;
    private final BoundedExecutor deletions;
    private final BoundedExecutor openings;
    private final PartitionDirOperations partitions;
    private final CheckpointWriter checkpoints;
    private final FutureLogManager futures;
    private final RecoveredLogs recovered;
    private final JournalManager journals;
    private final StrayPartitionHandler strays;
    private final LogOpenProgressLogger progress;
    private final PartitionTaskSerializer serializer = new PartitionTaskSerializer();

    public LogStore(
            Disk disk, LogDirectories directories, LogDirAssignments assignments, LogDirAssignmentReporter reports, Shard control, Executor io) {
        this.directories = directories;
        this.assignments = assignments;
        this.reports = reports;
        this.control = control;
        this.io = io;
        this.deletions = new BoundedExecutor(control, io, 1);
        this.openings = new BoundedExecutor(control, io, MAX_CONCURRENT_OPENS);
        this.partitions = new PartitionDirOperations(disk, directories, control);
        this.checkpoints = new CheckpointWriter(disk, directories, assignments, control, io);
        this.futures = new FutureLogManager(disk, directories, partitions, assignments, checkpoints, control);
        this.recovered = new RecoveredLogs(directories, partitions, assignments, io);
        this.journals = new JournalManager(disk, directories, recovered, io);
        this.strays = new StrayPartitionHandler(directories, partitions, assignments, recovered, checkpoints, serializer, control, io);
        this.progress = new LogOpenProgressLogger(control);
    }

    public LogDirectories directories() {
        return directories;
    }

    public BoundedExecutor deletions() {
        return deletions;
    }

    public CheckpointWriter checkpoints() {
        return checkpoints;
    }

    public FutureLogManager futures() {
        return futures;
    }

    public RecoveredLogs recovered() {
        return recovered;
    }

    public JournalManager journals() {
        return journals;
    }

    /** Where a replica is to be that is not here. */
    public void preferDirectory(String topic, int partition, LogDirectory directory) {
        assignments.prefer(new Partition(topic, partition), directory);
    }

    /** Deletes what a crash left half deleted. */
    public void finishDeletions() {
        for (LogDirectory directory : directories.all()) {
            directory.leftovers().forEach(path -> deletions.execute(() -> partitions.remove(directory, path)));
        }
    }

    /** Deletes quarantined records that have expired, or whose disk needs the space. */
    public void purgeQuarantine(long retentionMs) {
        directories.all().stream()
                .filter(LogDirectory::isOnline)
                .forEach(directory -> deletions.execute(() -> partitions.purgeQuarantine(directory, retentionMs)));
    }

    /** Sets aside what no metadata explains; nothing of it is deleted. */
    public void renameStrays(ClusterImage image, int brokerId) {
        strays.renameStrays(image, brokerId);
    }

    // ------------------------------------------------------------------ open

    /** How a log is opened. */
    @FunctionalInterface
    public interface LogOpener {
        void open(PartitionKey key, String topic, LogConfig config, OpenRequest request, Consumer<LogOpenResult> done);
    }

    /**
     * Opens or creates a partition's log; {@code done} is called on any thread, unless it is
     * abandoned before.
     */
    public void open(PartitionKey key, String topic, LogConfig config, OpenRequest request, Consumer<LogOpenResult> done) {
        open(key, topic, config, request, false, done);
    }

    /** Opens an empty log; what there was is quarantined. */
    public void quarantineAndOpen(PartitionKey key, String topic, LogConfig config, OpenRequest request, Consumer<LogOpenResult> done) {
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
        serializer.submit(topicPartition, () -> {
            if (request.abandoned) {
                openDone(topicPartition);
                return;
            }
            request.started = true;
            if (!PartitionDirScan.isValidReplicaName(topicPartition)) {
                done.accept(new LogOpenResult.Failed(invalidName(topicPartition)));
                openDone(topicPartition);
                return;
            }
            switch (assignments.find(topicPartition, request.assigned, request.isNew)) {
                case LogDirAssignments.Location.Online(LogDirectory directory) -> {
                    reports.setActual(key, directory.id(), request.assigned);
                    open(directory, topicPartition, key.topicId(), config, replace, request.isNew && !replace, done);
                }
                case LogDirAssignments.Location.Offline(UUID id) -> {
                    reports.setActual(key, id, request.assigned);
                    done.accept(new LogOpenResult.Offline());
                    openDone(topicPartition);
                }
            }
        });
    }

    /** Whatever the metadata says: nothing is ever opened or renamed under such a name. */
    private static LogException invalidName(Partition topicPartition) {
        return new LogException(
                LogException.Category.BLOCKED,
                "no replica may be kept as %s-%d; delete the topic".formatted(topicPartition.topic(), topicPartition.partition()),
                null);
    }

    private void open(
            LogDirectory directory,
            Partition topicPartition,
            UUID topicId,
            LogConfig config,
            boolean replace,
            boolean isNew,
            Consumer<LogOpenResult> done) {
        @Nullable LogOpenResult ready = recovered.take(topicPartition, topicId);
        if (ready != null) {
            done.accept(ready);
            openDone(topicPartition);
            return;
        }
        OpenInfo info = directory.openInfo(topicPartition);
        long watermark = directory.watermark(topicPartition);
        Consumer<LogOpenResult> finish = result -> {
            done.accept(result);
            control.execute(() -> openDone(topicPartition));
        };
        openings.execute(() -> {
            @Nullable LogException quarantineFailure = replace ? partitions.quarantine(directory, topicPartition) : null;
            if (quarantineFailure != null) {
                finish.accept(new LogOpenResult.Failed(quarantineFailure));
            } else if (partitions.holds(directory, topicPartition, topicId)) {
                finish.accept(partitions.open(directory, topicPartition, topicId, config, info, watermark));
            } else {
                boolean lost = replace || (!isNew && info.expected());
                OpenInfo empty = lost ? OpenInfo.lost(info.durableOffset()) : OpenInfo.UNKNOWN;
                control.execute(() -> create(
                        directory,
                        topicPartition,
                        topicId,
                        config,
                        empty,
                        afterCreation(directory, topicPartition, isNew).andThen(finish)));
            }
        });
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

    /** Begins a log, of which nothing may be known from another partition of its name. */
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
                () -> openings.execute(() -> finish.accept(partitions.open(directory, topicPartition, topicId, config, info, 0))),
                e -> {
                    directories.check(directory, e);
                    finish.accept(new LogOpenResult.Failed(PartitionDirOperations.cannotOpen(directory.path(), e)));
                });
    }

    private void openDone(Partition topicPartition) {
        progress.onDone();
        serializer.finished(topicPartition);
    }

    // ------------------------------------------------------------------ delete

    /**
     * A partition is to go, and may come back, or another of its name: that one waits until {@link
     * #delete} or {@link #release} has ended what is said here.
     */
    public Removal beginRemoval(PartitionKey key, String topic) {
        Partition topicPartition = new Partition(topic, key.partition());
        return new Removal(key, topicPartition, serializer.reserve(topicPartition));
    }

    /** It was not here. */
    public void release(Removal removal) {
        PartitionTaskSerializer.complete(removal.reservation, () -> serializer.finished(removal.topicPartition));
    }

    /**
     * Deletes a partition whose log was asked for and has not come yet. If it is being opened
     * already, it will come, and is to be deleted then; else it waits behind others' leaving, and
     * will not come.
     */
    public void abandon(Removal removal, OpenRequest request) {
        if (!request.started) {
            request.abandoned = true;
            delete(removal);
        }
    }

    /** Deletes a partition whose log is closed, or was not opened since the start. */
    public void delete(Removal removal) {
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
            checkpoints.beforeRemoval(directory, topicPartition, () -> io.execute(() -> remove(directory, topicPartition, key.topicId())));
        });
    }

    private void remove(LogDirectory directory, Partition topicPartition, UUID topicId) {
        // The checkpoint may have failed with the disk; the next start then finds a stray log.
        @Nullable Path toDelete = directory.isOnline() ? partitions.renameForDeletion(directory, topicPartition, topicId) : null;
        control.execute(() -> serializer.finished(topicPartition));
        if (toDelete != null) {
            deletions.execute(() -> partitions.remove(directory, toDelete));
        }
    }
}
