package io.odradek.broker.replica.disk;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.SpaceReserve;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import io.odradek.log.tail.TailMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides whether one log directory accepts more records. The last part of its free space is withheld from them, and a
 * {@link SpaceReserve} covers those that are accepted but still in a log's tail. Thread-safe. Event loops rely on the last
 * measurement, which I/O threads repeat.
 */
public final class LogDirSpace {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirSpace.class);

    private static final long MAX_WITHHELD_BYTES = 64L << 20;

    /** Small disks withhold only this fraction (1/n) of their size. */
    private static final int WITHHELD_DIVISOR = 16;

    /** Coordinator topics may use half of what is withheld, so that consumers can keep reading while producers are rejected. */
    private static final int COORDINATOR_DIVISOR = 2;

    /** The reserve grows to this multiple of the most that was unwritten. */
    private static final int HEADROOM = 8;

    /** For a tiny disk. */
    private static final long MIN_RESERVE_BYTES = 64 << 10;

    private static final long USAGE_TIMEOUT_NANOS = 1_000_000_000;

    /** The size and the free space of a file system. */
    public record Usage(long totalBytes, long usableBytes) {
        public static final Usage UNKNOWN = new Usage(-1, -1);
    }

    private final Disk disk;
    private final Path directory;
    private final Executor io;
    private final TailMemory memory;
    private final SpaceReserve reserve;
    private final AtomicBoolean measuring = new AtomicBoolean();
    private final AtomicLong admittedSinceMeasurement = new AtomicLong();
    private final AtomicLong wantedBytes = new AtomicLong();

    /** The reserve's size before the disk filled up. No records are accepted until it is back, because a quota does not show in the free space. */
    private final AtomicLong owedBytes = new AtomicLong();

    private final AtomicReference<@Nullable CompletableFuture<Usage>> query = new AtomicReference<>();
    private volatile Usage measured = Usage.UNKNOWN;
    private volatile long freeBytes;
    private volatile long withheldBytes;
    private volatile boolean refused;
    private volatile boolean failing;

    public LogDirSpace(Disk disk, Path directory, Executor io, long memoryBytes) {
        this.disk = disk;
        this.directory = directory;
        this.io = io;
        this.memory = new TailMemory(memoryBytes);
        this.reserve = new SpaceReserve(disk, directory);
    }

    /** The free space that producers cannot use on a file system of this size. */
    public static long withheldBytes(long totalBytes) {
        return Math.min(MAX_WITHHELD_BYTES, totalBytes / WITHHELD_DIVISOR);
    }

    public TailMemory memory() {
        return memory;
    }

    /** Whether the reserve is at least this many times what the tails will need. */
    public boolean covers(int times) {
        return memory.unwrittenBytes() * times <= reserve.heldBytes();
    }

    /** For records that go into a tail. Does not block. */
    public void admit(int bytes, boolean ofCoordinator) throws DiskFullException {
        long wanted = Math.min(
                Math.max(withheldBytes, SpaceReserve.STARTUP_BYTES),
                Long.highestOneBit(2 * HEADROOM * (memory.unwrittenBytes() + bytes)));
        boolean grows = wanted > wantedBytes.get() && wanted > wantedBytes.getAndAccumulate(wanted, Math::max);
        if (grows || isOutdated(bytes, ofCoordinator)) {
            measureLater();
        }
        consume(bytes, ofCoordinator);
    }

    /** For records that are written at once. Blocks. */
    void admitBlocking(long bytes, boolean ofCoordinator) throws IOException {
        if (isOutdated(bytes, ofCoordinator)) {
            measureFreeSpace();
        }
        consume(bytes, ofCoordinator);
    }

    /** Free space is measured again once half of it is used, because other programs write there too. */
    private boolean isOutdated(long bytes, boolean ofCoordinator) {
        return isShort() || admittedSinceMeasurement.get() + bytes > (freeBytes - withheld(ofCoordinator)) / 2;
    }

    private boolean isShort() {
        return reserve.heldBytes() < owedBytes.get();
    }

    private long withheld(boolean ofCoordinator) {
        return withheldBytes / (ofCoordinator ? COORDINATOR_DIVISOR : 1);
    }

    private void consume(long bytes, boolean ofCoordinator) throws DiskFullException {
        if (isShort() || admittedSinceMeasurement.get() + bytes > freeBytes - withheld(ofCoordinator)) {
            refused = true;
            throw new DiskFullException(
                    directory,
                    "the last " + (withheld(ofCoordinator) >> 10)
                            + " KiB are reserved for the node's metadata, indexes and checkpoints",
                    null);
        }
        admittedSinceMeasurement.addAndGet(bytes);
    }

    /** See {@link SpaceReserve#release}. */
    void release(IOException shortage, int earlierAttempts) throws IOException {
        owedBytes.accumulateAndGet(reserve.heldBytes(), Math::max);
        reserve.release(shortage, earlierAttempts);
    }

    /** Call it periodically. It does nothing in an idle directory with free space. */
    public void review() {
        if (refused
                || admittedSinceMeasurement.get() > 0
                || reserve.heldBytes() < wantedBytes.get()
                || isOutdated(SpaceReserve.STARTUP_BYTES, false)) {
            measureLater();
        }
    }

    /** Measures it again. While the disk does not respond, the result is that of the last measurement. */
    public CompletableFuture<Usage> usage(Shard timers) {
        var result = new CompletableFuture<Usage>();
        CompletableFuture<Usage> inFlight = query.compareAndExchange(null, result);
        if (inFlight != null) {
            return inFlight;
        }
        timers.execute(() -> timers.schedule(() -> result.complete(measured), USAGE_TIMEOUT_NANOS));
        io.execute(() -> {
            Usage found = Usage.UNKNOWN;
            try {
                measureFreeSpace();
                found = measured;
            } catch (IOException e) {
                LOG.warn("Failed to read the free space of {}: {}", directory, LogException.reason(e));
            } finally {
                query.set(null);
                result.complete(found);
            }
        });
        return result;
    }

    private void measureLater() {
        if (measuring.compareAndSet(false, true)) {
            io.execute(() -> {
                long wanted = wantedBytes.get();
                try {
                    measure();
                } finally {
                    measuring.set(false);
                }
                if (wantedBytes.get() > wanted) {
                    measureLater();
                }
            });
        }
    }

    /** Reads the free space, and grows the reserve if that leaves the coordinators some of theirs. Blocks. */
    public void measure() {
        try {
            measureFreeSpace();
            long base = Math.clamp(withheldBytes / HEADROOM, MIN_RESERVE_BYTES, SpaceReserve.STARTUP_BYTES);
            long wanted = wantedBytes.accumulateAndGet(Math.max(base, owedBytes.get()), Math::max);
            if (reserve.heldBytes() < wanted) {
                reserve.growTo(wanted, freeBytes - (withheld(false) + withheld(true)) / 2);
                measureFreeSpace();
            }
            failing = false;
        } catch (IOException e) {
            // Whether a directory has failed is decided by the I/O on its logs.
            LOG.atLevel(failing ? Level.DEBUG : Level.WARN)
                    .log(
                            "Failed to reserve space in {}; flushes there may be slower: {}",
                            directory,
                            LogException.reason(e));
            failing = true;
            owedBytes.set(0);
        }
    }

    /** Blocks. */
    public synchronized void measureFreeSpace() throws IOException {
        long admitted = admittedSinceMeasurement.get();
        long unwritten = memory.unwrittenBytes();
        long total = disk.totalBytes(directory);
        long usable = disk.usableBytes(directory);
        measured = new Usage(total, usable);
        withheldBytes = withheldBytes(total);
        admittedSinceMeasurement.addAndGet(-admitted);
        freeBytes = usable - unwritten;
        refused = false;
    }
}
