package io.odradek.broker.health;

import io.odradek.broker.net.LatencyHistogram;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the fsync latency of a broker's files, including fsyncs that have not returned. Thread-safe: uses concurrent
 * collections.
 */
public final class TimedDisk extends WrappedDisk {
    private final LongSupplier nanoTime;
    private final LatencyHistogram latencies = new LatencyHistogram();
    private final Queue<Long> inFlightSince = new ConcurrentLinkedQueue<>();

    /**
     * @param nanoTime must be thread-safe
     */
    public TimedDisk(Disk delegate, LongSupplier nanoTime) {
        super(delegate);
        this.nanoTime = nanoTime;
    }

    LatencyHistogram latencies() {
        return latencies;
    }

    /** The age of the oldest fsync in flight; 0 if there is none. */
    long oldestInFlightMs() {
        @Nullable Long since = inFlightSince.peek();
        return since == null ? 0 : TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - since);
    }

    @Override
    public DiskFile open(Path path, Disk.Mode mode) throws IOException {
        DiskFile file = super.open(path, mode);
        return mode == Disk.Mode.READ ? file : new TimedFile(file);
    }

    private final class TimedFile extends WrappedDisk.File {
        TimedFile(DiskFile delegate) {
            super(delegate);
        }

        @Override
        public void sync() throws IOException {
            long since = nanoTime.getAsLong();
            inFlightSince.add(since);
            try {
                super.sync();
            } finally {
                inFlightSince.remove(since);
                latencies.add(nanoTime.getAsLong() - since);
            }
        }
    }
}
