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
    public static final class Opening {
        private final UUID assigned;
        private final boolean fresh;
        private boolean begun;
        private boolean abandoned;

        /**
         * @param assigned the directory that metadata gives it
         * @param fresh this broker never had it before
         */
        public Opening(UUID assigned, boolean fresh) {
            this.assigned = assigned;
            this.fresh = fresh;
        }
    }

    /** A partition that is to go, by the metadata; whoever has it says when it may. */
    public static final class Leaving {
        private final PartitionKey key;
        private final Partition at;
        private final NameTurns.Leaving name;

        private Leaving(PartitionKey key, Partition at, NameTurns.Leaving name) {
            this.key = key;
            this.at = at;
            this.name = name;
        }
    }

    /** Half of the I/O threads that a node has by default. */
    private static final int OPENED_AT_ONCE = 4;

    private final LogDirectories directories;
    private final Homes homes;
    private final DirectoryReports reports;
    private final Shard control;
    private final Executor io;
    private final IoLane deletions;
    private final IoLane openings;
    private final PartitionDirectories partitions;
    private final Checkpoints checkpoints;
    private final FutureLogs futures;
    private final RecoveredLogs recovered;
    private final Journals journals;
    private final Strays strays;
    private final OpeningProgress progress;
    private final NameTurns turns = new NameTurns();

    public LogStore(
            Disk disk, LogDirectories directories, Homes homes, DirectoryReports reports, Shard control, Executor io) {
        this.directories = directories;
        this.homes = homes;
        this.reports = reports;
        this.control = control;
        this.io = io;
        this.deletions = new IoLane(control, io, 1);
        this.openings = new IoLane(control, io, OPENED_AT_ONCE);
        this.partitions = new PartitionDirectories(disk, directories, control);
        this.checkpoints = new Checkpoints(disk, directories, homes, control, io);
        this.futures = new FutureLogs(disk, directories, partitions, homes, checkpoints, control);
        this.recovered = new RecoveredLogs(directories, partitions, homes, io);
        this.journals = new Journals(disk, directories, recovered, io);
        this.strays = new Strays(directories, partitions, homes, recovered, checkpoints, turns, control, io);
        this.progress = new OpeningProgress(control);
    }

    public LogDirectories directories() {
        return directories;
    }

    public IoLane deletions() {
        return deletions;
    }

    public Checkpoints checkpoints() {
        return checkpoints;
    }

    public FutureLogs futures() {
        return futures;
    }

    public RecoveredLogs recovered() {
        return recovered;
    }

    public Journals journals() {
        return journals;
    }

    /** Where a replica is to be that is not here. */
    public void want(String topic, int partition, LogDirectory directory) {
        homes.want(new Partition(topic, partition), directory);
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
    public void setStraysAside(ClusterImage image, int brokerId) {
        strays.setAside(image, brokerId);
    }

    // ------------------------------------------------------------------ open

    /** How a log is opened. */
    @FunctionalInterface
    public interface Way {
        void open(PartitionKey key, String topic, LogConfig config, Opening asked, Consumer<OpenedLog> done);
    }

    /**
     * Opens or creates a partition's log; {@code done} is called on any thread, unless it is
     * abandoned before.
     */
    public void open(PartitionKey key, String topic, LogConfig config, Opening asked, Consumer<OpenedLog> done) {
        open(key, topic, config, asked, false, done);
    }

    /** Opens an empty log; what there was is quarantined. */
    public void openAnew(PartitionKey key, String topic, LogConfig config, Opening asked, Consumer<OpenedLog> done) {
        open(key, topic, config, asked, true, done);
    }

    private void open(
            PartitionKey key,
            String topic,
            LogConfig config,
            Opening asked,
            boolean replace,
            Consumer<OpenedLog> done) {
        Partition at = new Partition(topic, key.partition());
        progress.begun();
        turns.inOrder(at, () -> {
            if (asked.abandoned) {
                openDone(at);
                return;
            }
            asked.begun = true;
            if (!FolderScan.isForReplica(at)) {
                done.accept(new OpenedLog.Failed(cannotBe(at)));
                openDone(at);
                return;
            }
            switch (homes.find(at, asked.assigned, asked.fresh)) {
                case Homes.Home.In(LogDirectory home) -> {
                    reports.isIn(key, home.id(), asked.assigned);
                    open(home, at, key.topicId(), config, replace, asked.fresh && !replace, done);
                }
                case Homes.Home.Offline(UUID id) -> {
                    reports.isIn(key, id, asked.assigned);
                    done.accept(new OpenedLog.Offline());
                    openDone(at);
                }
            }
        });
    }

    /** Whatever the metadata says: nothing is ever opened or renamed under such a name. */
    private static LogException cannotBe(Partition at) {
        return new LogException(
                LogException.Category.BLOCKED,
                "no replica may be kept as %s-%d; delete the topic".formatted(at.topic(), at.partition()),
                null);
    }

    private void open(
            LogDirectory directory,
            Partition at,
            UUID topicId,
            LogConfig config,
            boolean replace,
            boolean fresh,
            Consumer<OpenedLog> done) {
        @Nullable OpenedLog ready = recovered.take(at, topicId);
        if (ready != null) {
            done.accept(ready);
            openDone(at);
            return;
        }
        OpenInfo info = directory.openInfo(at);
        long watermark = directory.watermark(at);
        Consumer<OpenedLog> end = result -> {
            done.accept(result);
            control.execute(() -> openDone(at));
        };
        openings.execute(() -> {
            @Nullable LogException stuck = replace ? partitions.quarantine(directory, at) : null;
            if (stuck != null) {
                end.accept(new OpenedLog.Failed(stuck));
            } else if (partitions.holds(directory, at, topicId)) {
                end.accept(partitions.open(directory, at, topicId, config, info, watermark));
            } else {
                boolean lost = replace || (!fresh && info.expected());
                OpenInfo empty = lost ? OpenInfo.lost(info.durableOffset()) : OpenInfo.UNKNOWN;
                control.execute(() -> create(
                        directory,
                        at,
                        topicId,
                        config,
                        empty,
                        afterCreation(directory, at, fresh).andThen(end)));
            }
        });
    }

    /** @param fresh no earlier process can have had the log, so it is complete although it is empty */
    private Consumer<OpenedLog> afterCreation(LogDirectory directory, Partition at, boolean fresh) {
        return result -> {
            if (result instanceof OpenedLog.Ready created) {
                if (!fresh) {
                    created.log().integrity().unverified();
                }
                control.execute(() -> checkpoints.created(directory, at));
            }
        };
    }

    /** Begins a log, of which nothing may be known from another partition of its name. */
    private void create(
            LogDirectory directory,
            Partition at,
            UUID topicId,
            LogConfig config,
            OpenInfo info,
            Consumer<OpenedLog> end) {
        checkpoints.forget(
                directory,
                at,
                () -> openings.execute(() -> end.accept(partitions.open(directory, at, topicId, config, info, 0))),
                e -> {
                    directories.check(directory, e);
                    end.accept(new OpenedLog.Failed(PartitionDirectories.cannotOpen(directory.path(), e)));
                });
    }

    private void openDone(Partition at) {
        progress.done();
        turns.finished(at);
    }

    // ------------------------------------------------------------------ delete

    /**
     * A partition is to go, and may come back, or another of its name: that one waits until {@link
     * #delete} or {@link #release} has ended what is said here.
     */
    public Leaving leaving(PartitionKey key, String topic) {
        Partition at = new Partition(topic, key.partition());
        return new Leaving(key, at, turns.leaving(at));
    }

    /** It was not here. */
    public void release(Leaving leaving) {
        NameTurns.left(leaving.name, () -> turns.finished(leaving.at));
    }

    /**
     * Deletes a partition whose log was asked for and has not come yet. If it is being opened
     * already, it will come, and is to be deleted then; else it waits behind others' leaving, and
     * will not come.
     */
    public void abandon(Leaving leaving, Opening asked) {
        if (!asked.begun) {
            asked.abandoned = true;
            delete(leaving);
        }
    }

    /** Deletes a partition whose log is closed, or was not opened since the start. */
    public void delete(Leaving leaving) {
        Partition at = leaving.at;
        PartitionKey key = leaving.key;
        NameTurns.left(leaving.name, () -> {
            recovered.close(at);
            @Nullable LogDirectory directory = homes.remove(at);
            reports.forget(key);

            if (directory == null || !directory.isOnline()) {
                turns.finished(at);
                return;
            }
            checkpoints.beforeRemoval(directory, at, () -> io.execute(() -> remove(directory, at, key.topicId())));
        });
    }

    private void remove(LogDirectory directory, Partition at, UUID topicId) {
        // The checkpoint may have failed with the disk; the next start then finds a stray log.
        @Nullable Path doomed = directory.isOnline() ? partitions.doom(directory, at, topicId) : null;
        control.execute(() -> turns.finished(at));
        if (doomed != null) {
            deletions.execute(() -> partitions.remove(directory, doomed));
        }
    }
}
