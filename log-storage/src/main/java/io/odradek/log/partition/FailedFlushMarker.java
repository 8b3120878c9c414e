package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code .flush-failed}, which records that an fsync failed in a log directory. The kernel may then mark pages
 * as clean that never reached the disk: the next process reads them from the page cache, no fsync writes them, and a
 * power loss drops them. The next startup therefore rewrites everything that was not known to be durable. The marker
 * itself need not be durable, because it only matters while the page cache survives. Stateless.
 */
public final class FailedFlushMarker {
    private static final Logger LOG = LoggerFactory.getLogger(FailedFlushMarker.class);
    private static final String NAME = ".flush-failed";
    private static final int CHUNK_BYTES = 1 << 20;

    private FailedFlushMarker() {}

    public static void create(Disk disk, Path logDirectory) throws IOException {
        disk.open(logDirectory.resolve(NAME), Disk.Mode.CREATE).close();
    }

    public static boolean exists(Disk disk, Path logDirectory) throws IOException {
        return disk.exists(logDirectory.resolve(NAME));
    }

    /**
     * Rewrites and fsyncs one partition's segments from {@code recoveryPoint} on. Blocks.
     *
     * @throws IOException if the disk fails again
     */
    public static void rewriteUnflushed(Disk disk, Path partition, long recoveryPoint) throws IOException {
        List<Path> segments = disk.list(partition).stream()
                .filter(file -> SegmentFiles.offset(file, SegmentFiles.LOG).isPresent())
                .toList();
        for (int i = 0; i < segments.size(); i++) {
            OptionalLong next = i + 1 < segments.size()
                    ? SegmentFiles.offset(segments.get(i + 1), SegmentFiles.LOG)
                    : OptionalLong.empty();
            if (next.isEmpty() || next.getAsLong() > recoveryPoint) {
                rewrite(disk, segments.get(i));
            }
        }
        disk.syncDirectory(partition);
    }

    private static void rewrite(Disk disk, Path segment) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        try (DiskFile file = disk.open(segment, Disk.Mode.READ_WRITE)) {
            long at = 0;
            while (file.read(chunk.clear(), at) > 0) {
                chunk.flip();
                int bytes = chunk.remaining();
                file.write(chunk, at);
                at += bytes;
            }
            file.sync();
            LOG.info("Rewrote {} ({} bytes) after a failed flush", segment, at);
        }
    }

    /** Removes the marker once all partitions are rewritten. */
    public static void remove(Disk disk, Path logDirectory) throws IOException {
        disk.delete(logDirectory.resolve(NAME));
    }
}
