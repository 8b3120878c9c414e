package io.odradek.broker.health;

import io.odradek.broker.replica.store.ReservedSpaceDisk;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and fsyncs one byte in each log directory. Unlike log fsyncs, this is the same work on every broker whatever
 * its load, so the results are comparable, and it continues on a broker that no longer receives records. Confined to
 * the control event loop.
 */
public final class DiskProbe {
    private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);
    private static final String FILE = ".disk-probe";

    /** A disk is full once a batch of the default maximum size no longer fits. */
    private static final long BATCH_BYTES = 1 << 20;

    private static final int GROWTH_BYTES = 64 << 10;

    private record Result(long ms, boolean full) {}

    private final Disk disk;
    private final Shard control;
    private final Executor io;
    private final Map<Path, Result> results = new HashMap<>();

    /** Directories whose last probe failed. Used by the one probe in flight. */
    private final Set<Path> failing = new HashSet<>();

    /** Directories that have rejected a write. Their probe grows its file, because a quota never prevents an overwrite. */
    private final Set<Path> suspects = new HashSet<>();

    private @Nullable Path inFlight;
    private long sinceNanos;

    /** @param io runs nothing else, so that a busy I/O pool does not look like a slow disk */
    public DiskProbe(Disk disk, Shard control, Executor io) {
        this.disk = disk;
        this.control = control;
        this.io = io;
    }

    /** Starts a round of probes, unless the previous round is still in flight. */
    void probe(List<Path> directories) {
        if (inFlight == null) {
            results.keySet().retainAll(directories);
            next(directories.iterator());
        }
    }

    void suspect(Path directory) {
        suspects.add(directory);
    }

    long latencyMs(Path directory) {
        return Math.max(result(directory).ms, directory.equals(inFlight) ? inFlightMs() : 0);
    }

    boolean isFull(Path directory) {
        return result(directory).full;
    }

    private Result result(Path directory) {
        return results.getOrDefault(directory, new Result(0, false));
    }

    private long inFlightMs() {
        return TimeUnit.NANOSECONDS.toMillis(control.nanoTime() - sinceNanos);
    }

    private void next(Iterator<Path> directories) {
        inFlight = null;
        if (directories.hasNext()) {
            Path directory = directories.next();
            boolean grow = suspects.remove(directory);
            inFlight = directory;
            sinceNanos = control.nanoTime();
            io.execute(() -> {
                boolean full = syncAndCheckFull(directory, grow);
                control.execute(() -> {
                    results.put(directory, new Result(inFlightMs(), full));
                    if (full) {
                        suspect(directory);
                    }
                    next(directories);
                });
            });
        }
    }

    private boolean syncAndCheckFull(Path directory, boolean grow) {
        try (DiskFile file = disk.open(directory.resolve(FILE), Disk.Mode.CREATE)) {
            if (disk.usableBytes(directory)
                    < ReservedSpaceDisk.reserveBytes(disk.totalBytes(directory)) + BATCH_BYTES) {
                return true;
            }
            if (grow) {
                try {
                    file.write(ByteBuffer.allocate(GROWTH_BYTES), 0);
                } finally {
                    file.truncate(1);
                }
            }
            file.write(ByteBuffer.allocate(1), 0);
            file.sync();
            failing.remove(directory);
            return false;
        } catch (IOException e) {
            if (LogException.isTransient(e)) {
                return true;
            }
            // Whether a directory has failed is decided by the I/O on its logs.
            if (failing.add(directory)) {
                LOG.warn(
                        "Failed to write {} in {}; a slow disk there cannot be detected until the write"
                                + " succeeds: {}",
                        FILE,
                        directory,
                        e.getMessage());
            }
            return false;
        }
    }
}
