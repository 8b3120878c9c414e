package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.dir.RetainedReplicaFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the logs of deleted topics, and hands them back when a topic is restored. Confined to the control event loop;
 * disk work runs on I/O threads.
 */
public final class RetainedLogs {
    private final RetainedLogIndex index = new RetainedLogIndex();
    private final LogDirectories directories;
    private final RetainedDirOperations files;
    private final PartitionDirOperations partitions;
    private final LogDirAssignments assignments;
    private final CheckpointWriter checkpoints;
    private final RecoveredLogs recovered;
    private final Shard control;

    private final LogDirThreads io;
    private ClusterImage image = ClusterImage.EMPTY;
    private int brokerId = -1;

    RetainedLogs(
            Disk disk,
            LogDirectories directories,
            PartitionDirOperations partitions,
            LogDirAssignments assignments,
            CheckpointWriter checkpoints,
            RecoveredLogs recovered,
            Shard control,
            LogDirThreads io) {
        this.directories = directories;
        this.files = new RetainedDirOperations(disk, directories, partitions);
        this.partitions = partitions;
        this.assignments = assignments;
        this.checkpoints = checkpoints;
        this.recovered = recovered;
        this.control = control;

        this.io = io;
    }

    /** Indexes the retained logs that were found at startup. Their sizes and states are read later. */
    public void scan() {
        for (LogDirectory directory : directories.all()) {
            for (RetainedReplicaFiles.Found found : directory.takeRetained()) {
                PartitionKey key = new PartitionKey(found.topicId(), found.partition());
                // A second copy, from a directory that was offline, is found again once the first is gone.
                if (index.get(key) == null) {
                    index.add(new RetainedLog(key, directory, found.path()));
                }
            }
        }
    }

    public RetainedLogIndex index() {
        return index;
    }

    RetainedDirOperations files() {
        return files;
    }

    ClusterImage image() {
        return image;
    }

    int brokerId() {
        return brokerId;
    }

    /** Call before the image's partitions are opened or removed. */
    public void onMetadata(ClusterImage newImage, int self) {
        image = newImage;
        brokerId = self;
    }

    /** Whether the metadata needs this broker's log of that partition: its topic is deleted, or assigned to it again. */
    public boolean isNeeded(PartitionKey key) {
        return image.deletedTopics().retainsReplica(key.topicId(), key.partition(), brokerId)
                || image.partition(key.topicId(), key.partition())
                        .filter(partition -> partition.isReplica(brokerId))
                        .isPresent();
    }

    /** Whether its topic is deleted, and the controller knows that this broker no longer has the log. */
    boolean isReportedMissing(PartitionKey key) {
        return image.deletedTopics()
                .retained(key.topicId())
                .filter(topic -> topic.replicasOf(brokerId).missing().contains(key.partition()))
                .isPresent();
    }

    /**
     * Whether a log that was found at startup under a name that the metadata does not give it must be retained. Of
     * several copies, that in the assigned directory is.
     */
    boolean shouldRetain(PartitionKey key, Partition name, LogDirectory directory) {
        if (!isNeeded(key)) {
            return false;
        }
        Optional<TopicImage> live = image.topic(key.topicId());
        UUID assigned = live.map(TopicImage::partitions)
                .<List<PartitionImage>>map(all -> all)
                .orElseGet(() -> image.deletedTopics()
                        .retained(key.topicId())
                        .orElseThrow()
                        .partitions())
                .get(key.partition())
                .directory(brokerId);
        @Nullable RetainedLog retained = index.get(key);
        boolean assignedHasCopy = directories.all().stream()
                .filter(other -> other.id().equals(assigned) && !other.equals(directory))
                .anyMatch(
                        other -> wasFound(other, name, key) || (retained != null && retained.directory.equals(other)));
        return !assignedHasCopy
                && live.filter(topic -> topic.name().equals(name.topic())).isEmpty();
    }

    private static boolean wasFound(LogDirectory directory, Partition name, PartitionKey key) {
        PartitionDirScan.@Nullable PartitionDir found = directory.partitionDir().get(name);
        return found != null && found.topicId().equals(Optional.of(key.topicId()));
    }

    /** Whether this broker had the partition when its topic was deleted, so that a missing log means lost records. */
    boolean wasRetainedHere(PartitionKey key) {
        @Nullable DeletedTopic topic = image.deletedTopics().byId().get(key.topicId());
        return topic != null && topic.hadReplica(key.partition(), brokerId);
    }

    // ------------------------------------------------------------------ retain

    /**
     * Closes a log and moves it out of its name's way. The caller holds the name and the replica's turn.
     *
     * @param open the log, if it is open; nothing else may use it
     * @param highWatermark of the open log, if that is newer than its checkpoint
     */
    void retain(
            PartitionKey key,
            Partition name,
            LogDirectory directory,
            @Nullable PartitionLog open,
            long highWatermark,
            Runnable done) {
        OpenInfo info = directory.openInfo(name);
        long watermark = Math.max(highWatermark, directory.watermark(name));
        RetainedLog target = new RetainedLog(
                key,
                directory,
                RetainedReplicaFiles.logPath(directory.path(), key.topicId(), name.topic(), key.partition()));
        target.expiresMs = image.deletedTopics()
                .retained(key.topicId())
                .map(DeletedTopic::expiresMs)
                .orElse(0L);
        target.history = MetadataHistory.of(image);
        io.openings(target.path).execute(() -> {
            Optional<RetainedReplicaFiles.State> state = close(target, name, open, info, watermark);
            control.execute(() -> checkpoints.beforeRemoval(directory, name, () -> {
                if (state.isEmpty()) {
                    done.run();
                } else {
                    moveIn(target, name, state.get(), done);
                }
            }));
        });
    }

    /** Runs on an I/O thread. Empty if the directory has no log of that topic. */
    private Optional<RetainedReplicaFiles.State> close(
            RetainedLog target, Partition name, @Nullable PartitionLog open, OpenInfo info, long watermark) {
        LogDirectory directory = target.directory;
        UUID topicId = target.key.topicId();
        @Nullable PartitionLog log = open;
        if (log == null && !(directory.isOnline() && partitions.holds(directory, name, topicId))) {
            return Optional.empty();
        }
        // Opening replays the journal, which will not have the log's entries for long.
        if (log == null
                && partitions.open(directory, name, topicId, LogConfig.DEFAULT, info, watermark)
                        instanceof LogOpenResult.Ready(PartitionLog opened, long _)) {
            log = opened;
        }
        boolean clean = log != null && files.close(directory, log) == null;
        LogCheckpoint offsets = log == null
                ? new LogCheckpoint(
                        name.topic(),
                        name.partition(),
                        watermark,
                        info.recoveryPoint(),
                        info.logStartOffset(),
                        info.cleanedTo())
                : LogCheckpoint.of(name.topic(), name.partition(), log, watermark);
        return Optional.of(new RetainedReplicaFiles.State(
                clean,
                watermark,
                offsets.recoveryPoint(),
                offsets.logStartOffset(),
                offsets.cleanedTo(),
                target.expiresMs,
                target.history));
    }

    private void moveIn(RetainedLog target, Partition name, RetainedReplicaFiles.State state, Runnable done) {
        @Nullable RetainedLog outdated = index.get(target.key);
        if (outdated != null) {
            index.remove(outdated);
        }
        // As in a purge for space, the controller must first know that it cannot count on the log for a restore.
        var dispensable = new AtomicBoolean();
        BooleanSupplier mayDelete = () -> {
            control.execute(() -> {
                index.stalled(target.key);
                dispensable.set(!isNeeded(target.key) || isReportedMissing(target.key));
            });
            return dispensable.get();
        };
        Runnable move = () -> files.moveIn(target, name, state, mayDelete, moved -> {
            long bytes = moved ? files.measure(target) : 0;
            control.execute(() -> {
                if (moved) {
                    target.bytes = bytes;
                    target.setEndOffset(state);
                    index.add(target);
                }
                done.run();
            });
        });
        io.openings(target.path).execute(outdated == null ? move : () -> files.delete(outdated, move));
    }

    // ------------------------------------------------------------------ restore

    /**
     * Gives a retained log, if there is one, the name of its partition. The caller holds the name and the replica's
     * turn.
     *
     * @param assigned the replica's directory according to the metadata
     * @param done receives the failure, or null if the partition can now be opened
     */
    void restore(PartitionKey key, Partition name, UUID assigned, Consumer<@Nullable LogException> done) {
        @Nullable RetainedLog log = index.get(key);
        if (log == null) {
            done.accept(null);
            return;
        }
        LogDirectory directory = log.directory;
        @Nullable LogDirectory current = assignments.of(name);
        if (current != null
                && wasFound(current, name, key)
                && (current.equals(directory) || !directory.id().equals(assigned))) {
            // The replica was created again while this copy was offline, or by an earlier release.
            purge(log, () -> {});
            done.accept(null);
            return;
        }
        recovered.close(name);
        assignments.put(name, directory);
        if (directory.isOnline()) {
            checkpoints.remove(
                    directory,
                    name,
                    () -> io.openings(log.path).execute(() -> moveBack(log, name, done)),
                    e -> done.accept(failure(log, e)));
        } else {
            done.accept(null);
        }
    }

    private void moveBack(RetainedLog log, Partition name, Consumer<@Nullable LogException> done) {
        try {
            Optional<RetainedReplicaFiles.State> state = files.moveBack(log, name);
            control.execute(() -> {
                index.remove(log);
                log.directory.restored(name, state);
                checkpoints.created(log.directory, name);
                done.accept(null);
            });
        } catch (IOException e) {
            directories.check(log.directory, e);
            control.execute(() -> done.accept(failure(log, e)));
        }
    }

    private static LogException failure(RetainedLog log, IOException cause) {
        return PartitionDirOperations.cannotOpen(log.path, cause);
    }

    // ------------------------------------------------------------------ purge

    /** Forgets a log immediately, and deletes it in its turn. {@code done} runs once its space is free. */
    void purge(RetainedLog log, Runnable done) {
        index.remove(log);
        RetainedLogIndex.Turn turn = index.nextTurn(log.key, log.directory);
        turn.run(() -> io.openings(log.path)
                .execute(() -> files.delete(log, () -> {
                    control.execute(turn::end);
                    io.deletions(log.path).execute(() -> control.execute(done));
                })));
    }

    /** Reads the sizes and states of a topic's logs that {@link #scan} found. */
    void load(UUID topicId, Runnable done) {
        List<RetainedLog> logs = index.of(topicId);
        io.deletions(null).execute(() -> {
            List<Optional<RetainedReplicaFiles.State>> states =
                    logs.stream().map(files::readState).toList();
            List<Long> sizes = logs.stream().map(files::measure).toList();
            control.execute(() -> {
                for (int i = 0; i < logs.size(); i++) {
                    RetainedLog log = logs.get(i);
                    states.get(i).ifPresent(state -> {
                        log.expiresMs = state.expiresMs();
                        log.history = state.history();
                        log.setEndOffset(state);
                    });
                    index.measured(log, sizes.get(i));
                }
                done.run();
            });
        });
    }
}
