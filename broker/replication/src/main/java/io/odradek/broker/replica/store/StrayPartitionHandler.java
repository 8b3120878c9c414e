package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DeletedTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renames the partition directories found at startup that the metadata does not assign to this broker to
 * {@code ...-stray}, retains them if their topic was deleted and can be restored, or deletes them if it was purged.
 * Confined to the control event loop; directories are renamed on I/O threads.
 */
final class StrayPartitionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(StrayPartitionHandler.class);

    private final LogDirectories directories;
    private final PartitionDirOperations partitions;
    private final LogDirAssignments assignments;
    private final StartupRecovery startup;
    private final RecoveredLogs recovered;
    private final CheckpointWriter checkpoints;
    private final RetainedLogs retained;
    private final PartitionTaskSerializer serializer;
    private final Shard control;
    private final LogDirThreads io;

    StrayPartitionHandler(
            LogDirectories directories,
            PartitionDirOperations partitions,
            LogDirAssignments assignments,
            StartupRecovery startup,
            RecoveredLogs recovered,
            CheckpointWriter checkpoints,
            RetainedLogs retained,
            PartitionTaskSerializer serializer,
            Shard control,
            LogDirThreads io) {
        this.directories = directories;
        this.partitions = partitions;
        this.assignments = assignments;
        this.startup = startup;
        this.recovered = recovered;
        this.checkpoints = checkpoints;
        this.retained = retained;
        this.serializer = serializer;
        this.control = control;
        this.io = io;
    }

    /** Renames every stray directory. Only the record of a purge deletes one, never the absence of its topic. */
    void renameStrays(ClusterImage image, int brokerId) {
        assignments.resolveDuplicates(
                (partition, directory) -> Optional.ofNullable(
                                directory.partitionDir().get(partition))
                        .filter(found -> isAssignedHere(image, brokerId, partition, found.topicId()))
                        .isPresent(),
                partition -> image.topic(partition.topic())
                        .flatMap(t -> image.partition(t.id(), partition.partition()))
                        .map(p -> p.directory(brokerId))
                        .orElse(PartitionImage.UNASSIGNED));
        for (LogDirectory directory : directories.all()) {
            new LinkedHashMap<>(directory.partitionDir()).forEach((partition, found) -> {
                if (assignments.of(partition) == directory
                        && isAssignedHere(image, brokerId, partition, found.topicId())) {
                    return;
                }
                Optional<PartitionKey> deleted = found.topicId()
                        .map(id -> new PartitionKey(id, partition.partition()))
                        .filter(key -> retained.shouldRetain(key, partition, directory));
                if (deleted.isPresent()) {
                    retain(deleted.get(), directory, partition);
                } else if (found.readable()) {
                    UUID topicId = found.topicId().orElse(Uuids.ZERO);
                    remove(directory, partition, topicId, DeletedTopics.isPurged(image, topicId));
                } else {
                    LOG.warn(
                            "Ignoring the unreadable directory {}, because its topic" + " cannot be determined.",
                            directory.pathOf(partition));
                }
            });
        }
    }

    private static boolean isAssignedHere(
            ClusterImage image, int brokerId, Partition partition, Optional<UUID> topicId) {
        Optional<UUID> id =
                topicId.isPresent() ? topicId : image.topic(partition.topic()).map(t -> t.id());
        return id.isPresent()
                && image.topic(id.get())
                        .filter(t -> t.name().equals(partition.topic()))
                        .isPresent()
                && image.partition(id.get(), partition.partition())
                        .filter((PartitionImage p) -> p.isReplica(brokerId))
                        .isPresent();
    }

    /** The topic was deleted while this broker was down, and may have been restored under another name since. */
    private void retain(PartitionKey key, LogDirectory directory, Partition partition) {
        startup.prioritize(partition.topic(), partition.partition(), RecoveryPriority.BLOCKING);
        RetainedLogIndex.Turn turn = retained.index().nextTurn(key, directory);
        serializer.submit(
                partition,
                () -> turn.run(() -> {
                    @Nullable
                    PartitionLog open = assignments.remove(partition, directory)
                            ? recovered.takeLog(partition, key.topicId())
                            : null;
                    retained.retain(key, partition, directory, open, 0, () -> {
                        turn.end();
                        serializer.finished(partition);
                    });
                }));
    }

    private void remove(LogDirectory directory, Partition partition, UUID topicId, boolean purged) {
        Path path = directory.pathOf(partition);
        Runnable done = () -> control.execute(() -> serializer.finished(partition));
        Runnable removal = purged
                ? () -> partitions.delete(directory, path, topicId, done)
                : () -> partitions.change(
                        directory,
                        "rename " + path,
                        _ -> done.run(),
                        _ -> partitions.renameAsStray(directory, path, topicId));
        serializer.submit(partition, () -> {
            boolean chosen = assignments.remove(partition, directory);
            if (chosen) {
                recovered.close(partition);
            }
            checkpoints.beforeRemoval(
                    directory, partition, () -> io.of(directory.path()).execute(removal));
        });
    }
}
