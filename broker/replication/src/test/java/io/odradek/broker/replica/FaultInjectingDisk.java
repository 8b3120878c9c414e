package io.odradek.broker.replica;

import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.InterceptedDisk;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A real disk that a test can make full or blocked. A file counts as uncached until it is read or written through this
 * disk.
 */
final class FaultInjectingDisk extends InterceptedDisk {
    private final AtomicInteger rejectedWrites = new AtomicInteger();
    private volatile boolean full;
    private volatile CountDownLatch syncing = new CountDownLatch(0);
    private volatile CountDownLatch reading = new CountDownLatch(0);
    private final Set<Path> cached = ConcurrentHashMap.newKeySet();
    private final List<String> coldReaders = new CopyOnWriteArrayList<>();

    FaultInjectingDisk() {
        super(new NioDisk());
    }

    void setFull(boolean now) {
        full = now;
    }

    /** Blocks every fsync until the returned latch is counted down. */
    CountDownLatch holdSyncs() {
        CountDownLatch latch = new CountDownLatch(1);
        syncing = latch;
        return latch;
    }

    /** Blocks every read of an uncached file until the returned latch is counted down. */
    CountDownLatch holdColdReads() {
        CountDownLatch latch = new CountDownLatch(1);
        reading = latch;
        return latch;
    }

    /** The thread name and file of each read of an uncached file. */
    List<String> coldReaders() {
        return List.copyOf(coldReaders);
    }

    private static void await(CountDownLatch latch) throws IOException {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    /** The number of writes that failed because the disk was full. */
    int rejectedWrites() {
        return rejectedWrites.get();
    }

    @Override
    protected void before(Call call, Path path) throws IOException {
        if (call == Call.SYNC) {
            await(syncing);
        } else if (call == Call.WRITE && full) {
            rejectedWrites.incrementAndGet();
            throw new DiskFullException(path, "simulated full disk", null);
        } else if (call == Call.WRITE) {
            cached.add(path);
        } else if (call == Call.READ && !cached.contains(path)) {
            coldReaders.add(Thread.currentThread().getName() + " " + path);
            await(reading);
            cached.add(path);
        }
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        return new File(super.open(path, mode)) {
            @Override
            public boolean isCached(long position, int bytes) {
                return cached.contains(path);
            }
        };
    }
}
