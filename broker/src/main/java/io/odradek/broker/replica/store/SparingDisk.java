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
public final class SparingDisk extends WrappedDisk {
    private static final long RESERVE_MAX = 64L << 20;

    /** Small disks keep less. */
    private static final int RESERVE_PART = 16;

    /** Coordinators may go deeper, for consumers shall read on when producers must wait. */
    private static final int COORDINATORS_LEAVE = 2;

    private final Map<Kind, Room> rooms = new ConcurrentHashMap<>();

    /** Partitions that share a room. */
    private record Kind(Path directory, boolean ofCoordinators) {}

    public SparingDisk(Disk real) {
        super(real);
    }

    /** The free space that producers cannot use on a file system of this size. */
    public static long reserveBytes(long totalBytes) {
        return Math.min(RESERVE_MAX, totalBytes / RESERVE_PART);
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
        return new Records(file, path, rooms.computeIfAbsent(kind(directory, partition), Room::new));
    }

    private static Kind kind(Path directory, Path partition) {
        ReplicaFolder.Replica replica = ReplicaFolder.replica(String.valueOf(partition.getFileName()));
        return new Kind(directory, replica != null && CoordinatorTopics.has(replica.topic()));
    }

    /** What partitions of one log directory may still take. */
    private final class Room {
        private final Kind kind;

        /** Looked at again when half of what there was is used, for others write there, too. */
        private final AtomicLong unchecked = new AtomicLong();

        Room(Kind kind) {
            this.kind = kind;
        }

        void take(long bytes, Path file) throws IOException {
            if (unchecked.addAndGet(-bytes) >= 0) {
                return;
            }
            long reserve = reserveBytes(totalBytes(kind.directory)) / (kind.ofCoordinators ? COORDINATORS_LEAVE : 1);
            long spare = usableBytes(kind.directory) - reserve;
            if (spare < bytes) {
                unchecked.set(0);
                throw new DiskFullException(
                        file, "the last " + (reserve >> 10) + " KiB are kept for what the node itself needs", null);
            }
            unchecked.set(spare / 2);
        }
    }

    /** A file of records. */
    private static final class Records extends File {
        private final Path path;
        private final Room room;

        Records(DiskFile real, Path path, Room room) {
            super(real);
            this.path = path;
            this.room = room;
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            room.take(src.remaining(), path);
            super.write(src, position);
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            long bytes = 0;
            for (ByteBuffer source : sources) {
                bytes += source.remaining();
            }
            room.take(bytes, path);
            super.write(sources, position);
        }
    }
}
