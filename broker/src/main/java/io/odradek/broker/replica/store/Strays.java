package io.odradek.broker.replica.store;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.shard.Shard;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the start found in the log directories that is no partition of this broker. Confined to the
 * control shard; directories are renamed on I/O threads.
 */
final class Strays {
    private static final Logger LOG = LoggerFactory.getLogger(Strays.class);

    private final LogDirectories directories;
    private final PartitionDirectories partitions;
    private final Homes homes;
    private final RecoveredLogs recovered;
    private final Checkpoints checkpoints;
    private final NameTurns turns;
    private final Shard control;
    private final Executor io;

    Strays(
            LogDirectories directories,
            PartitionDirectories partitions,
            Homes homes,
            RecoveredLogs recovered,
            Checkpoints checkpoints,
            NameTurns turns,
            Shard control,
            Executor io) {
        this.directories = directories;
        this.partitions = partitions;
        this.homes = homes;
        this.recovered = recovered;
        this.checkpoints = checkpoints;
        this.turns = turns;
        this.control = control;
        this.io = io;
    }

    /** Sets aside what no metadata explains; nothing of it is deleted. */
    void setAside(ClusterImage image, int brokerId) {
        homes.settle(
                (at, directory) -> Optional.ofNullable(directory.found().get(at))
                        .filter(found -> isMine(image, brokerId, at, found.topicId()))
                        .isPresent(),
                at -> image.topic(at.topic())
                        .flatMap(t -> image.partition(t.id(), at.partition()))
                        .map(p -> p.directory(brokerId))
                        .orElse(PartitionImage.UNASSIGNED));
        for (LogDirectory directory : directories.all()) {
            new LinkedHashMap<>(directory.found()).forEach((at, found) -> {
                if (homes.of(at) == directory && isMine(image, brokerId, at, found.topicId())) {
                    return;
                }
                if (found.readable()) {
                    setAside(directory, at, found);
                } else {
                    LOG.warn("{} may not be read and is left alone, for it may be" + " anybody's.", found.path());
                }
            });
        }
    }

    private static boolean isMine(ClusterImage image, int brokerId, Partition at, Optional<UUID> topicId) {
        Optional<UUID> id =
                topicId.isPresent() ? topicId : image.topic(at.topic()).map(t -> t.id());
        return id.isPresent()
                && image.topic(id.get())
                        .filter(t -> t.name().equals(at.topic()))
                        .isPresent()
                && image.partition(id.get(), at.partition())
                        .filter((PartitionImage p) -> p.isReplica(brokerId))
                        .isPresent();
    }

    private void setAside(LogDirectory directory, Partition at, FolderScan.Found found) {
        turns.inOrder(at, () -> {
            boolean chosen = homes.remove(at, directory);
            if (chosen) {
                recovered.close(at);
            }
            checkpoints.beforeRemoval(
                    directory,
                    at,
                    () -> io.execute(() -> {
                        if (directory.isOnline()) {
                            partitions.setAside(
                                    directory, found.path(), found.topicId().orElse(Uuids.ZERO));
                        }
                        control.execute(() -> turns.finished(at));
                    }));
        });
    }
}
