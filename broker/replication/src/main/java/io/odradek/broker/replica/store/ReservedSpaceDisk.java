package io.odradek.broker.replica.store;

import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.WrappedDisk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A {@link Disk} that rejects writes of records when it is nearly full. A node must always have free space for its
 * metadata, indexes and checkpoints; otherwise it could not restart, and no admin command could free space.
 * Thread-safe.
 */
public final class ReservedSpaceDisk extends WrappedDisk {
    private static final long MAX_RESERVE_BYTES = 64L << 20;

    /** Small disks reserve only this fraction (1/n) of their size. */
    private static final int RESERVE_DIVISOR = 16;

    /**
     * Coordinator topics may use half of the reserve, so that consumers can keep reading while producers are rejected.
     */
    private static final int COORDINATOR_RESERVE_DIVISOR = 2;

    private final Map<BudgetKey, SpaceBudget> budgets = new ConcurrentHashMap<>();

    /** Identifies the partitions that share a budget. */
    private record BudgetKey(Path directory, boolean internalTopics) {}

    public ReservedSpaceDisk(Disk delegate) {
        super(delegate);
    }

    /** The free space that producers cannot use on a file system of this size. */
    public static long reserveBytes(long totalBytes) {
        return Math.min(MAX_RESERVE_BYTES, totalBytes / RESERVE_DIVISOR);
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        DiskFile file = super.open(path, mode);
        Path partition = path.getParent();
        Path directory = partition == null ? null : partition.getParent();
        boolean records = String.valueOf(path.getFileName()).contains(SegmentFiles.LOG);
        if (mode == Mode.READ || partition == null || directory == null || !records) {
            return file;
        }
        return new SegmentLogFile(
                file, path, budgets.computeIfAbsent(budgetKey(directory, partition), SpaceBudget::new));
    }

    private static BudgetKey budgetKey(Path directory, Path partition) {
        ReplicaFolder.Replica replica = ReplicaFolder.replica(String.valueOf(partition.getFileName()));
        return new BudgetKey(directory, replica != null && CoordinatorTopics.contains(replica.topic()));
    }

    /** The space that the partitions of one log directory may still use. */
    private final class SpaceBudget {
        private final BudgetKey key;

        /** Free space is measured again once half of it is used, because other processes write there too. */
        private final AtomicLong unchecked = new AtomicLong();

        SpaceBudget(BudgetKey key) {
            this.key = key;
        }

        void consume(long bytes, Path file) throws IOException {
            if (unchecked.addAndGet(-bytes) >= 0) {
                return;
            }
            long reserve =
                    reserveBytes(totalBytes(key.directory)) / (key.internalTopics ? COORDINATOR_RESERVE_DIVISOR : 1);
            long available = usableBytes(key.directory) - reserve;
            if (available < bytes) {
                unchecked.set(0);
                throw new DiskFullException(
                        file,
                        "the last " + (reserve >> 10)
                                + " KiB are reserved for the node's metadata, indexes and checkpoints",
                        null);
            }
            unchecked.set(available / 2);
        }
    }

    /** A segment's log file. */
    private static final class SegmentLogFile extends File {
        private final Path path;
        private final SpaceBudget budget;

        SegmentLogFile(DiskFile delegate, Path path, SpaceBudget budget) {
            super(delegate);
            this.path = path;
            this.budget = budget;
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            budget.consume(src.remaining(), path);
            super.write(src, position);
        }

        @Override
        public void restore(ByteBuffer src, long position) throws IOException {
            super.write(src, position);
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            long bytes = 0;
            for (ByteBuffer source : sources) {
                bytes += source.remaining();
            }
            budget.consume(bytes, path);
            super.write(sources, position);
        }
    }
}
