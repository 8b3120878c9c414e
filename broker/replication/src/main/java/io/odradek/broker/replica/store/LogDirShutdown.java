package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.common.runtime.Futures;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes one log directory: its logs, then its journal, and then writes its checkpoints and its clean shutdown marker. It waits for no
 * other directory. Confined to the control event loop.
 */
public final class LogDirShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirShutdown.class);

    /**
     * The log of a hosted replica.
     *
     * @param released completes when its event loop no longer uses it
     * @param checkpoint to be called once it is closed
     */
    public record HostedLog(PartitionLog log, CompletableFuture<Void> released, Supplier<LogCheckpoint> checkpoint) {}

    private final LogStore store;
    private final LogDirectory directory;
    private final List<HostedLog> hosted;
    private final Shard control;
    private final LogDirThreads io;

    private LogDirShutdown(
            LogStore store, LogDirectory directory, List<HostedLog> hosted, Shard control, LogDirThreads io) {
        this.store = store;
        this.directory = directory;
        this.hosted = hosted.stream().filter(each -> directory.holds(each.log)).toList();
        this.control = control;
        this.io = io;
    }

    /** @param clean whether to fsync the logs, so that the next start can skip their recovery */
    public static CompletableFuture<Void> closeAll(
            LogStore store, List<HostedLog> hosted, boolean clean, long brokerEpoch, Shard control, LogDirThreads io) {
        return Futures.all(store.directories().all().stream()
                        .map(directory ->
                                new LogDirShutdown(store, directory, hosted, control, io).run(clean, brokerEpoch))
                        .toList())
                .thenAccept(closedCleanly -> {
                    if (!closedCleanly.contains(false)) {
                        LOG.info("Closed {} partitions.", hosted.size());
                    }
                });
    }

    private CompletableFuture<Boolean> run(boolean clean, long brokerEpoch) {
        var stopped = new CompletableFuture<Void>();
        Runnable stop = () -> store.startup().stop(directory, () -> stopped.complete(null));
        if (clean) {
            // A log that is being retained may still need the journal.
            store.retained().index().whenIdle(directory, stop);
        } else {
            stop.run();
        }
        return stopped.thenCompose(_ -> CompletableFuture.allOf(
                        hosted.stream().map(HostedLog::released).toArray(CompletableFuture[]::new)))
                .thenComposeAsync(_ -> closeLogs(clean), control::execute)
                .thenComposeAsync(
                        synced -> synced ? markClean(brokerEpoch) : CompletableFuture.completedFuture(false),
                        control::execute);
    }

    /** The unclaimed logs are taken only now, after the deletions that the event loops have requested. */
    private CompletableFuture<Boolean> closeLogs(boolean clean) {
        Stream<PartitionLog> logs =
                Stream.concat(hosted.stream().map(HostedLog::log), store.recovered().takeUnclaimed(directory).stream());
        boolean interrupted = directory.hasInterruptedLogs();
        return ParallelLogCloser.closeAll(logs, clean, io)
                .thenApplyAsync(
                        closedCleanly -> {
                            boolean synced = closedCleanly && !interrupted;
                            JournalManager.close(directory, synced);
                            return synced;
                        },
                        io.of(directory.path()));
    }

    private CompletableFuture<Boolean> markClean(long brokerEpoch) {
        if (store.startup().hasUnrecoveredLogs(directory)) {
            LOG.info("Log recovery was interrupted, and continues at the next start: {}", directory);
            return CompletableFuture.completedFuture(false);
        }
        var marked = new CompletableFuture<Boolean>();
        List<LogCheckpoint> checkpoints =
                hosted.stream().map(each -> each.checkpoint.get()).toList();
        store.checkpoints().close(directory, checkpoints, brokerEpoch, () -> marked.complete(true));
        return marked;
    }
}
