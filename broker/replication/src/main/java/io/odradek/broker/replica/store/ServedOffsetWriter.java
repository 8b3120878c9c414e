package io.odradek.broker.replica.store;

import io.odradek.broker.metadata.ServedOffsetStore;
import io.odradek.broker.replica.disk.HungDisks;
import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.common.runtime.Futures;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogException.Category;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Persists each log directory's {@link ServedOffset}, the metadata offset as of which it was last in use, together with
 * its flush policy and metadata history. Confined to the control event loop.
 */
public final class ServedOffsetWriter implements ServedOffsetStore {
    private static final Logger LOG = LoggerFactory.getLogger(ServedOffsetWriter.class);

    private final Disk disk;
    private final LogDirectories directories;
    private final Shard control;
    private final IoExecutor io;
    private final Durability durability;
    private boolean outdated;
    /** The directories in which the last write failed. */
    private final Map<LogDirectory, IOException> failures = new LinkedHashMap<>();

    /** Each directory's part of the last {@link #persist}, with whether it succeeded. */
    private final Map<LogDirectory, CompletableFuture<Boolean>> writes = new LinkedHashMap<>();

    private long startNanos;

    private final List<String> foundHistories;
    private volatile String history = "";

    /** Blocks. */
    public ServedOffsetWriter(
            Disk disk, LogDirectories directories, Shard control, IoExecutor io, Durability durability) {
        this.durability = durability;
        this.disk = disk;
        this.directories = directories;
        this.control = control;
        this.io = io;
        this.foundHistories = HistoryFile.ofPartitionsIn(disk, directories.all());
    }

    @Override
    public List<String> histories() {
        return history.isEmpty() ? foundHistories : List.of(history);
    }

    @Override
    public void setHistory(String accepted) {
        history = accepted;
    }

    /** Records that some directory has received new records. */
    public void markOutdated() {
        outdated = true;
    }

    @Override
    public boolean hasNewRecords() {
        return outdated;
    }

    @Override
    public void persist(long metadataOffset, Consumer<Boolean> done) {
        outdated = false;
        startNanos = control.nanoTime();
        writes.clear();
        // The controller records the offset for each of these.
        for (LogDirectory directory : directories.notReportedOffline()) {
            writes.put(
                    directory,
                    directory.isOnline()
                            ? startWrite(directory, metadataOffset)
                            : CompletableFuture.completedFuture(false));
        }
        var _ = Futures.all(List.copyOf(writes.values()))
                .thenAccept(results -> control.execute(() -> {
                    boolean all = !results.contains(false);
                    outdated |= !all;
                    done.accept(all);
                }));
    }

    private CompletableFuture<Boolean> startWrite(LogDirectory directory, long metadataOffset) {
        var written = new CompletableFuture<Boolean>();
        Level level = failures.containsKey(directory) ? Level.DEBUG : Level.WARN;
        io.of(directory.path()).execute(() -> {
            @Nullable IOException failure = write(directory, metadataOffset, level);
            control.execute(() -> {
                if (failure == null) {
                    failures.remove(directory);
                } else {
                    failures.put(directory, failure);
                }
                written.complete(failure == null);
            });
        });
        return written;
    }

    @Override
    public void dropUnwritableDirectories() {
        if (control.nanoTime() - startNanos >= HungDisks.STARTUP_TIMEOUT.toNanos()) {
            String cause = "a write did not return within %d s".formatted(HungDisks.STARTUP_TIMEOUT.toSeconds());
            writes.forEach((directory, write) -> {
                if (!write.isDone()) {
                    failures.put(directory, new LogException(Category.BLOCKED, cause, null));
                }
            });
        }
        failures.keySet().removeIf(directory -> !directory.isOnline());
        boolean lasting = failures.values().stream()
                .map(LogException::categoryOf)
                .allMatch(category -> category == Category.FULL || category == Category.BLOCKED);
        if (lasting && directories.canServeWithout(failures.keySet())) {
            failures.forEach(directories::fail);
        }
        writes.forEach((directory, write) -> {
            if (!directory.isOnline()) {
                write.complete(false);
            }
        });
    }

    /** Blocks. Returns the failure, if any. */
    private @Nullable IOException write(LogDirectory directory, long metadataOffset, Level failureLevel) {
        try {
            // Only now: the registration has reported what the previous policy may have lost.
            directory.markFlushPolicy(durability);
            if (!history.isEmpty()) {
                HistoryFile.update(disk, directory.path(), history);
            }
            ServedOffset.write(disk, directory.path(), metadataOffset);
            return null;
        } catch (IOException e) {
            LOG.atLevel(failureLevel)
                    .log(
                            "Failed to write .served-offset in {}; retrying, and a broker that is starting stays fenced meanwhile: {}",
                            directory,
                            e.getMessage());
            directories.check(directory, e);
            return e;
        }
    }
}
