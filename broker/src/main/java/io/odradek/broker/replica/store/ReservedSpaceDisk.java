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
 * A disk that takes no more records when it is nearly full: a node must always find room for its
 * metadata, indexes and checkpoints, or it could not start again, and nobody could make room by its
 * commands. Thread-safe.
 */
public final class ReservedSpaceDisk extends WrappedDisk {
    private static final long MAX_RESERVE_BYTES = 64L << 20;

    /** Small disks keep less. */
    private static final int RESERVE_DIVISOR = 16;

    /** Coordinators may go deeper, for consumers shall read on when producers must wait. */
    private static final int COORDINATOR_RESERVE_DIVISOR = 2;

    private final Map<BudgetKey, SpaceBudget> budgets = new ConcurrentHashMap<>();

    /** Partitions that share a room. */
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
        return new SegmentLogFile(file, path, budgets.computeIfAbsent(budgetKey(directory, partition), SpaceBudget::new));
    }

    private static BudgetKey budgetKey(Path directory, Path partition) {
        ReplicaFolder.Replica replica = ReplicaFolder.replica(String.valueOf(partition.getFileName()));
        return new BudgetKey(directory, replica != null && CoordinatorTopics.contains(replica.topic()));
    }

    /** What partitions of one log directory may still take. */
    private final class SpaceBudget {
        private final BudgetKey key;

        /** Looked at again when half of what there was is used, for others write there, too. */
        private final AtomicLong unchecked = new AtomicLong();

        SpaceBudget(BudgetKey key) {
            this.key = key;
        }

        void consume(long bytes, Path file) throws IOException {
            if (unchecked.addAndGet(-bytes) >= 0) {
                return;
            }
            long reserve = reserveBytes(totalBytes(key.directory)) / (key.internalTopics ? COORDINATOR_RESERVE_DIVISOR : 1);
            long available = usableBytes(key.directory) - reserve;
            if (available < bytes) {
                unchecked.set(0);
                throw new DiskFullException(
                        file, "the last " + (reserve >> 10) + " KiB are kept for what the node itself needs", null);
            }
            unchecked.set(available / 2);
        }
    }

    /** A file of records. */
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
