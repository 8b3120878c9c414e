package io.odradek.tools.transfer.logs;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.UpConversion;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.CommandException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Rewrites a segment that contains messages of formats 0 or 1 in format 2. Every entry becomes one batch, so that
 * batches start at the same offsets on all replicas, whatever their segment boundaries. Confined to one thread.
 */
final class LegacySegmentConverter {

    /** Small messages triple in size, and a segment must stay below 2 GiB. */
    private static final int SEGMENT_BYTES = 1 << 30;

    private static final int BUFFER_BYTES = 256 << 10;

    private final Disk disk;
    private final PartitionDirectory from;
    private final Path to;
    private int epoch = BatchFormat.NO_LEADER_EPOCH;
    private long nextOffset;

    LegacySegmentConverter(Disk disk, PartitionDirectory from, Path to) {
        this.disk = disk;
        this.from = from;
        this.to = to;
    }

    /**
     * Apache Kafka clears a log's leader epochs when it appends a legacy message, so only the part before the first
     * epoch is searched.
     */
    static boolean isLegacy(Disk disk, PartitionDirectory partitionDir, long base) throws IOException {
        try (DiskFile file = partitionDir.open(disk, base)) {
            SegmentEntryCursor segmentEntryCursor = new SegmentEntryCursor(file, 0);
            while (segmentEntryCursor.next()) {
                if (segmentEntryCursor.isLegacy()) {
                    return true;
                }
                if (partitionDir.epochAt(segmentEntryCursor.lastOffset()) >= 0) {
                    break;
                }
            }
            // Before 2.1 it did not clear them, so check the tail too.
            SegmentEntryCursor tail = new SegmentEntryCursor(file, partitionDir.lastIndexed(disk, base));
            while (tail.next()) {
                if (tail.isLegacy()) {
                    return tail.isCrcValid();
                }
            }
            return false;
        }
    }

    /** Converts the first {@code bytes} of a segment; returns the number of segments written. */
    int convert(long base, long bytes) throws IOException {
        Path source = from.file(base, SegmentFiles.LOG);
        try (DiskFile file = from.open(disk, base)) {
            SegmentEntryCursor segmentEntryCursor = new SegmentEntryCursor(file, 0);
            int segmentCount = 0;
            nextOffset = base;
            for (boolean more = segmentEntryCursor.next(); more; segmentCount++) {
                Path target = SegmentFiles.of(to, nextOffset, SegmentFiles.LOG);
                more = write(segmentEntryCursor, bytes, target);
                // Format 0 has no timestamps, so retention uses the file's modification time.
                Files.setLastModifiedTime(target, Files.getLastModifiedTime(source));
            }
            if (segmentEntryCursor.position() != bytes) {
                throw new MalformedRecordException("incomplete message at position " + segmentEntryCursor.position());
            }
            return segmentCount;
        } catch (MalformedRecordException e) {
            throw new CommandException(
                    ("Failed to convert %s at offset %d: %s. Replace this partition's directory with"
                                    + " another replica's, or move it away, and run --survey again.")
                            .formatted(source, nextOffset, e.getMessage()),
                    e);
        }
    }

    /** Whether entries are left for another segment. */
    private boolean write(SegmentEntryCursor segmentEntryCursor, long bytes, Path target) throws IOException {
        try (DiskFile file = disk.open(target, Disk.Mode.CREATE)) {
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            boolean more = true;
            for (long size = 0;
                    more && size < SEGMENT_BYTES;
                    more = segmentEntryCursor.next() && segmentEntryCursor.position() < bytes) {
                if (!segmentEntryCursor.isCrcValid()) {
                    throw new MalformedRecordException("CRC mismatch");
                }
                epoch = Math.max(
                        epoch, Math.max(segmentEntryCursor.epoch(), from.epochAt(segmentEntryCursor.lastOffset())));
                ByteBuffer batch = segmentEntryCursor.isLegacy()
                        ? UpConversion.ofStored(segmentEntryCursor.bytes(), epoch, nextOffset)
                        : segmentEntryCursor.bytes();
                size += batch.remaining();
                if (batch.remaining() <= buffer.remaining()) {
                    buffer.put(batch);
                } else {
                    file.write(new ByteBuffer[] {buffer.flip(), batch}, file.size());
                    buffer.clear();
                }
                nextOffset = segmentEntryCursor.lastOffset() + 1;
            }
            file.write(buffer.flip(), file.size());
            file.sync();
            return more;
        }
    }
}
