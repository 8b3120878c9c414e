package io.odradek.broker.health;

import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and fsyncs one byte in each log directory. Unlike log fsyncs, this is the same work on every broker whatever
 * its load, so the results are comparable, and it continues on a broker that no longer receives records. Confined to
 * the control event loop.
 */
public final class DiskProbe {
    private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);
    public static final String FILE = ".disk-probe";

    /** A disk is full once a batch of the default maximum size no longer fits. */
    private static final long BATCH_BYTES = 1 << 20;

    private static final int GROWTH_BYTES = 64 << 10;

    private record Result(long ms, boolean full) {}

    private final Disk disk;
    private final Shard control;
    private final IoExecutor io;
    private final Map<Path, Result> results = new HashMap<>();

    /** Directories whose last probe failed. Shared by the probes in flight. */
    private final Set<Path> failing = ConcurrentHashMap.newKeySet();

    /** Directories that have rejected a write. Their probe grows its file, because a quota never prevents an overwrite. */
    private final Set<Path> suspects = new HashSet<>();

    /** When each probe in flight began. */
    private final Map<Path, Long> sinceNanos = new HashMap<>();

    /** @param io has a thread for each directory and runs nothing else, so that a wait for a thread does not look like a slow disk */
    public DiskProbe(Disk disk, Shard control, IoExecutor io) {
        this.disk = disk;
        this.control = control;
        this.io = io;
    }

    /** Probes each of the directories whose previous probe has returned. */
    void probe(List<Path> directories) {
        results.keySet().retainAll(directories);
        for (Path directory : directories) {
            if (sinceNanos.putIfAbsent(directory, control.nanoTime()) == null) {
                start(directory);
            }
        }
    }

    void suspect(Path directory) {
        suspects.add(directory);
    }

    long latencyMs(Path directory) {
        return Math.max(result(directory).ms, inFlightMs(directory));
    }

    boolean isFull(Path directory) {
        return result(directory).full;
    }

    private Result result(Path directory) {
        return results.getOrDefault(directory, new Result(0, false));
    }

    private long inFlightMs(Path directory) {
        long now = control.nanoTime();
        return TimeUnit.NANOSECONDS.toMillis(now - sinceNanos.getOrDefault(directory, now));
    }

    private void start(Path directory) {
        boolean grow = suspects.remove(directory);
        io.of(directory).execute(() -> {
            boolean full = syncAndCheckFull(directory, grow);
            control.execute(() -> {
                results.put(directory, new Result(inFlightMs(directory), full));
                sinceNanos.remove(directory);
                if (full) {
                    suspect(directory);
                }
            });
        });
    }

    private boolean syncAndCheckFull(Path directory, boolean grow) {
        try (DiskFile file = disk.open(directory.resolve(FILE), Disk.Mode.CREATE)) {
            if (disk.usableBytes(directory) < LogDirSpace.withheldBytes(disk.totalBytes(directory)) + BATCH_BYTES) {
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
