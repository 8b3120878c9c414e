package io.odradek.broker.replica.store;

import io.odradek.broker.metadata.ServedOffsetStore;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogException.Category;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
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
    private final Executor io;
    private final Durability durability;
    private boolean outdated;
    /** The online directories in which the last write failed. */
    private Map<LogDirectory, IOException> failures = Map.of();

    private final List<String> foundHistories;
    private volatile String history = "";

    /** Blocks. */
    public ServedOffsetWriter(
            Disk disk, LogDirectories directories, Shard control, Executor io, Durability durability) {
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
        // The controller records the offset for each of these.
        List<LogDirectory> expected = directories.notReportedOffline();
        Level level = failures.isEmpty() ? Level.WARN : Level.DEBUG;
        io.execute(() -> {
            List<LogDirectory> online =
                    expected.stream().filter(LogDirectory::isOnline).toList();
            Map<LogDirectory, IOException> failed = write(online, metadataOffset, level);
            boolean all = failed.isEmpty() && online.size() == expected.size();
            control.execute(() -> {
                outdated |= !all;
                failures = failed;
                done.accept(all);
            });
        });
    }

    @Override
    public void dropUnwritableDirectories() {
        boolean lasting = failures.values().stream()
                .map(LogException::categoryOf)
                .allMatch(category -> category == Category.FULL || category == Category.BLOCKED);
        if (lasting && directories.canServeWithout(failures.keySet())) {
            failures.forEach(directories::fail);
        }
    }

    private Map<LogDirectory, IOException> write(List<LogDirectory> online, long metadataOffset, Level failureLevel) {
        Map<LogDirectory, IOException> failed = new LinkedHashMap<>();
        for (LogDirectory directory : online) {
            try {
                // Only now: the registration has reported what the previous policy may have lost.
                directory.markFlushPolicy(durability);
                if (!history.isEmpty()) {
                    HistoryFile.update(disk, directory.path(), history);
                }
                ServedOffset.write(disk, directory.path(), metadataOffset);
            } catch (IOException e) {
                failed.put(directory, e);
                LOG.atLevel(failureLevel)
                        .log(
                                "Failed to write .served-offset in {}; retrying, and a broker that is starting stays fenced meanwhile: {}",
                                directory,
                                e.getMessage());
                directories.check(directory, e);
            }
        }
        return failed;
    }
}
