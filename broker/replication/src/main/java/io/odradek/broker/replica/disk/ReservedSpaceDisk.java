package io.odradek.broker.replica.disk;

import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.RetryingDisk;
import io.odradek.log.io.WrappedDisk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Applies each log directory's {@link LogDirSpace} to the writes of I/O threads. New records are rejected when the disk is nearly
 * full. Accepted records and the node's own files draw on the reserve when it is completely full; otherwise the node could not
 * restart, and no admin command could free space. Thread-safe.
 */
public final class ReservedSpaceDisk extends WrappedDisk {

    private final Disk device;
    private final RetryingDisk drawing;
    private final ByLogDir<LogDirSpace> spaces;

    public ReservedSpaceDisk(Disk device, ByLogDir<LogDirSpace> spaces) {
        this(device, spaces, new RetryingDisk(device, (shortage, attempts) -> {
            LogDirSpace space = shortage instanceof DiskFullException full ? spaces.find(full.path()) : null;
            if (space == null) {
                throw shortage;
            }
            space.release(shortage, attempts);
        }));
    }

    private ReservedSpaceDisk(Disk device, ByLogDir<LogDirSpace> spaces, RetryingDisk drawing) {
        super(drawing);
        this.device = device;
        this.spaces = spaces;
        this.drawing = drawing;
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        Path partition = path.getParent();
        boolean records =
                mode != Mode.READ && String.valueOf(path.getFileName()).contains(SegmentFiles.LOG);
        LogDirSpace space = records ? spaces.find(partition) : null;
        if (partition == null || space == null) {
            return super.open(path, mode);
        }
        ReplicaFolder.Replica replica = ReplicaFolder.replica(String.valueOf(partition.getFileName()));
        return new SegmentLogFile(
                drawing.retry(() -> device.open(path, mode)),
                space,
                replica != null && CoordinatorTopics.contains(replica.topic()));
    }

    /** A segment's log file. */
    private final class SegmentLogFile extends File {
        private final LogDirSpace space;
        private final boolean ofCoordinator;

        SegmentLogFile(DiskFile delegate, LogDirSpace space, boolean ofCoordinator) {
            super(delegate);
            this.space = space;
            this.ofCoordinator = ofCoordinator;
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            space.admitBlocking(src.remaining(), ofCoordinator);
            super.write(src, position);
        }

        @Override
        public void restore(ByteBuffer src, long position) throws IOException {
            int from = src.position();
            var _ = drawing.retry(() -> {
                super.write(src.position(from), position);
                return src;
            });
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            long bytes = 0;
            for (ByteBuffer source : sources) {
                bytes += source.remaining();
            }
            space.admitBlocking(bytes, ofCoordinator);
            super.write(sources, position);
        }
    }
}
