package io.odradek.broker.replica.store;

import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes down what is known of the logs, in one writing at a time: what changes meanwhile is in the
 * next. Confined to the control shard; the files are written on I/O threads.
 */
public final class Checkpoints {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);
    private static final long DELAY_MIN_NANOS = 100_000_000;
    private static final long DELAY_PER_REPLICA_NANOS = 500_000;

    /** A name that the files of its directory have to forget first. */
    private record Forgetting(LogDirectory directory, Partition at, Runnable then, Consumer<IOException> failed) {}

    private final Disk disk;
    private final LogDirectories directories;
    private final Homes homes;
    private final Shard control;
    private final Executor io;
    private final List<Forgetting> forgetting = new ArrayList<>();
    private final SequencedSet<Runnable> removals = new LinkedHashSet<>();
    private boolean writing;
    private boolean dirty;
    private boolean ended;
    private boolean writeScheduled;
    private @Nullable Runnable last;

    Checkpoints(Disk disk, LogDirectories directories, Homes homes, Shard control, Executor io) {
        this.disk = disk;
        this.directories = directories;
        this.homes = homes;
        this.control = control;
        this.io = io;
    }

    /** Takes what shards say of their logs, and writes it down. */
    public void note(List<LogCheckpoint> checkpoints) {
        if (ended) {
            return;
        }
        take(checkpoints);
        write();
    }

    private void take(List<LogCheckpoint> checkpoints) {
        for (LogCheckpoint checkpoint : checkpoints) {
            Partition at = new Partition(checkpoint.topic(), checkpoint.partition());
            @Nullable LogDirectory directory = homes.of(at);
            if (directory != null) {
                directory.note(at, checkpoint);
                dirty = true;
            }
        }
    }

    /** Checkpoints a new replica soon: only that tells a lost partition directory from one that a crash kept from being created. */
    void created(LogDirectory directory, Partition at) {
        directory.created(at);
        writeSoon(directory);
    }

    /**
     * Runs {@code removal} once the files have forgotten the replica, or cannot be written. A crash in the opposite order would
     * make a new partition of the same name look lost.
     */
    void beforeRemoval(LogDirectory directory, Partition at, Runnable removal) {
        removals.add(removal);
        Runnable once = () -> {
            if (removals.remove(removal)) {
                removal.run();
            }
        };
        forget(directory, at, once, _ -> once.run());
        if (ended) {
            once.run();
        }
    }

    private void writeSoon(LogDirectory directory) {
        if (!writeScheduled) {
            writeScheduled = true;
            // A checkpoint costs in proportion to the replicas, so the delay does too.
            Shard.Timer _ = control.schedule(
                    () -> {
                        writeScheduled = false;
                        dirty = true;
                        write();
                    },
                    Math.max(DELAY_MIN_NANOS, directory.replicaCount() * DELAY_PER_REPLICA_NANOS));
        }
    }

    /** A replica has changed its directory. */
    void moved(LogDirectory from, LogDirectory to, LogCheckpoint state) {
        Partition at = new Partition(state.topic(), state.partition());
        from.forget(at);
        to.note(at, state);
        dirty = true;
        write();
    }

    /**
     * Forgets whatever partition had that name.
     *
     * @param then run once the files have forgotten it, too
     * @param failed told if they cannot be written
     */
    void forget(LogDirectory directory, Partition at, Runnable then, Consumer<IOException> failed) {
        directory.forget(at);
        if (directory.speaksOf(at)) {
            forgetting.add(new Forgetting(directory, at, then, failed));
            dirty = true;
            write();
        } else {
            then.run();
        }
    }

    private void write() {
        if (!dirty || writing || ended) {
            return;
        }
        dirty = false;
        writing = true;
        Map<LogDirectory, LogDirectory.Writing> files = files();
        io.execute(() -> {
            Map<LogDirectory, IOException> failed = new HashMap<>();
            files.forEach((directory, file) -> {
                try {
                    file.run();
                } catch (IOException e) {
                    failed.put(directory, e);
                    LOG.warn("Cannot write checkpoints; the next will be tried.", e);
                    directories.check(directory, e);
                }
            });
            control.execute(() -> written(files, failed));
        });
    }

    private Map<LogDirectory, LogDirectory.Writing> files() {
        Map<LogDirectory, LogDirectory.Writing> files = new LinkedHashMap<>();
        directories.all().stream()
                .filter(LogDirectory::isOnline)
                .forEach(directory -> files.put(directory, directory.checkpoint()));
        return files;
    }

    private void written(Map<LogDirectory, LogDirectory.Writing> files, Map<LogDirectory, IOException> failed) {
        writing = false;
        if (last != null) {
            last.run();
            return;
        }
        files.forEach((directory, file) -> {
            if (!failed.containsKey(directory)) {
                file.written();
            }
        });
        List<Forgetting> waiting = List.copyOf(forgetting);
        forgetting.clear();
        for (Forgetting one : waiting) {
            @Nullable IOException cause = failed.get(one.directory);
            if (!one.directory.isOnline()) {
                one.failed.accept(cause == null ? new IOException(one.directory.path() + " is offline") : cause);
            } else if (cause != null) {
                one.failed.accept(cause);
            } else if (one.directory.speaksOf(one.at)) {
                forgetting.add(one);
                dirty = true;
            } else {
                one.then.run();
            }
        }
        write();
    }

    /**
     * The last act of a clean shutdown, once every log is closed. Files are written one at a time,
     * so it waits for the checkpoint that is under way.
     */
    public void end(List<LogCheckpoint> checkpoints, long brokerEpoch, Runnable then) {
        take(checkpoints);
        ended = true;
        while (!removals.isEmpty()) {
            removals.removeFirst().run();
        }
        if (writing) {
            last = () -> writeLast(brokerEpoch, then);
        } else {
            writeLast(brokerEpoch, then);
        }
    }

    private void writeLast(long brokerEpoch, Runnable then) {
        Map<LogDirectory, LogDirectory.Writing> files = files();
        io.execute(() -> {
            files.forEach((directory, file) -> {
                try {
                    file.run();
                    CleanShutdownMarker.leave(disk, directory.path(), brokerEpoch);
                } catch (IOException e) {
                    LOG.warn("{} could not be closed cleanly.", directory, e);
                }
            });
            then.run();
        });
    }
}
