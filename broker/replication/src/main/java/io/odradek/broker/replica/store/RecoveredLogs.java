package io.odradek.broker.replica.store;

import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers all logs at startup and holds them until the metadata assigns their partitions. Confined to the control
 * event loop after {@link #recoverAll}, whose work runs on I/O threads.
 */
public final class RecoveredLogs {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveredLogs.class);

    private record Recovered(UUID topicId, LogOpenResult result) {}

    private final LogDirectories directories;
    private final PartitionDirOperations partitions;
    private final LogDirAssignments assignments;
    private final Executor io;
    private final Map<Partition, Recovered> recovered = new HashMap<>();

    RecoveredLogs(
            LogDirectories directories, PartitionDirOperations partitions, LogDirAssignments assignments, Executor io) {
        this.directories = directories;
        this.partitions = partitions;
        this.assignments = assignments;
        this.io = io;
    }

    /**
     * Opens every existing log in parallel, so that the broker can lead as soon as it has registered. Blocks and logs
     * its progress; call before anything else.
     */
    public void recoverAll() {
        Map<Partition, CompletableFuture<Recovered>> pending = new LinkedHashMap<>();
        for (LogDirectory directory : directories.all()) {
            directory.partitionDir().forEach((partition, found) -> {
                if (!assignments.hasDuplicates(partition) && found.topicId().isPresent()) {
                    pending.put(
                            partition,
                            recover(directory, partition, found.topicId().get()));
                }
            });
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(pending.values().toArray(CompletableFuture[]::new));
        while (!all.isDone()) {
            try {
                all.get(LogOpenProgressLogger.PROGRESS_NANOS, TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                long done = pending.values().stream()
                        .filter(CompletableFuture::isDone)
                        .count();
                LOG.info("Recovering logs: {} of {} done.", done, pending.size());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }
        pending.forEach((partition, log) -> recovered.put(partition, log.join()));
        if (!pending.isEmpty()) {
            LOG.info("Opened the logs of {} partitions.", pending.size());
        }
    }

    private CompletableFuture<Recovered> recover(LogDirectory directory, Partition partition, UUID topicId) {
        OpenInfo info = directory.openInfo(partition);
        long watermark = directory.watermark(partition);
        return CompletableFuture.supplyAsync(
                () -> new Recovered(
                        topicId, partitions.open(directory, partition, topicId, LogConfig.DEFAULT, info, watermark)),
                io);
    }

    /** Whether the log was opened successfully at startup. */
    boolean isOpen(Partition partition) {
        @Nullable Recovered log = recovered.get(partition);
        return log != null && log.result instanceof LogOpenResult.Ready;
    }

    /** Hands over the result of opening the log, once. A log of another topic is closed instead. */
    @Nullable
    LogOpenResult take(Partition partition, UUID topicId) {
        @Nullable Recovered ready = recovered.remove(partition);
        if (ready != null && ready.topicId.equals(topicId)) {
            return ready.result;
        }
        close(ready);
        return null;
    }

    /** Like {@link #take}, for a caller that needs only an open log. */
    @Nullable
    PartitionLog takeLog(Partition partition, UUID topicId) {
        return take(partition, topicId) instanceof LogOpenResult.Ready(PartitionLog opened, long _) ? opened : null;
    }

    /** Closes a log that will not be claimed. */
    void close(Partition partition) {
        close(recovered.remove(partition));
    }

    private static void close(@Nullable Recovered unclaimed) {
        if (unclaimed != null && unclaimed.result instanceof LogOpenResult.Ready(PartitionLog opened, long _)) {
            try {
                opened.close(false);
            } catch (LogException e) {
                LOG.warn("Failed to close {}.", opened, e);
            }
        }
    }

    /** Hands over the logs that the metadata has not claimed. */
    public List<PartitionLog> takeUnclaimed() {
        List<PartitionLog> logs = new ArrayList<>();
        for (Recovered log : recovered.values()) {
            if (log.result instanceof LogOpenResult.Ready(PartitionLog opened, long _)) {
                logs.add(opened);
            }
        }
        recovered.clear();
        return logs;
    }
}
