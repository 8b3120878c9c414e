package io.odradek.log.partition;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SharedFile;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A segment's batches below the high watermark, which an I/O thread can verify and repair in place while the log stays
 * in use. Replicas hold the same bytes at the same offsets, so corrupt bytes can be replaced with another replica's.
 * The holder must close it once; until then the file stays open, even if the segment is deleted.
 */
public final class HeldSegment implements AutoCloseable {
    private final Path path;
    private final SharedFile file;
    private final int size;
    private final long baseOffset;
    private final long endOffset;
    private final EpochHistory epochs;
    private boolean closed;

    /**
     * Takes over one reference to {@code file}.
     *
     * @param epochs a snapshot of the leader epochs that is never modified
     */
    HeldSegment(Path path, SharedFile file, int size, long baseOffset, long endOffset, EpochHistory epochs) {
        this.path = path;
        this.file = file;
        this.size = size;
        this.baseOffset = baseOffset;
        this.endOffset = endOffset;
        this.epochs = epochs;
    }

    /** Holds a whole segment of a log that is not open, such as one whose corruption fails its recovery. Blocks. */
    public static HeldSegment ofClosedLog(Disk disk, Path segment) throws IOException {
        Path directory = Objects.requireNonNull(segment.getParent());
        long base = SegmentFiles.offset(segment, SegmentFiles.LOG)
                .orElseThrow(() -> new NoSuchFileException(segment.toString()));
        long end = disk.list(directory).stream()
                .flatMapToLong(file -> SegmentFiles.offset(file, SegmentFiles.LOG).stream())
                .filter(offset -> offset > base)
                .min()
                .orElse(Long.MAX_VALUE);
        var epochs = new EpochHistory();
        EpochCheckpoint.load(disk, directory, epochs);
        DiskFile file = disk.open(segment, Disk.Mode.READ_WRITE);
        try {
            return new HeldSegment(
                    segment, new SharedFile(file), (int) Math.min(file.size(), Integer.MAX_VALUE), base, end, epochs);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Whether this log is known to have had batches of the same leader epochs, and so the same batches. */
    public boolean hasEpochsOf(ByteBuffer batches) {
        var cursor = new BatchCursor(batches.duplicate());
        while (cursor.next()) {
            if (epochs.epochAt(cursor.view().lastOffset()) != cursor.view().leaderEpoch()) {
                return false;
            }
        }
        return true;
    }

    /** The result of a repair attempt. */
    public sealed interface Mending {
        /** This many bytes were rewritten. The segment is now valid up to its next corruption, if any. */
        record Done(int bytes) implements Mending {}

        /** The given batches do not cover the corruption; more are needed from this offset on. */
        record NeedsMore(long fromOffset) implements Mending {}

        /** The other replica's batches do not match this file's layout. Nothing was written. */
        record Differs() implements Mending {}
    }

    /** Reads the whole segment and returns the first corruption, or null if there is none. */
    public @Nullable SegmentDamage findCorruption() throws IOException {
        SegmentVerifier scan = scan(0, baseOffset);
        long before = 0;
        long offsetBefore = baseOffset;
        long position = 0;
        long offset = baseOffset;
        while (scan.next() && hasExpectedEpoch(scan)) {
            before = position;
            offsetBefore = offset;
            position = scan.position();
            offset = scan.nextOffset();
        }
        return position == size ? null : new SegmentDamage(path, position, offset, before, offsetBefore);
    }

    /** The checksum does not cover the leader epoch, so compare it with the epoch history. */
    private boolean hasExpectedEpoch(SegmentVerifier scan) {
        return !epochs.contradicts(scan.baseOffset(), scan.leaderEpoch());
    }

    private SegmentVerifier scan(long position, long nextOffset) {
        return new SegmentVerifier(file.file(), position, size, nextOffset, endOffset);
    }

    /**
     * Overwrites the corrupt range with another replica's batches and fsyncs, provided that they reach up to valid data
     * again.
     *
     * @param batches complete and in order, from {@link SegmentDamage#repairOffset} on
     */
    public Mending repair(SegmentDamage corruption, ByteBuffer batches) throws IOException {
        RecordBatchView batch = new RecordBatchView();
        long next = corruption.repairOffset();
        int at = batches.position();
        while (batches.limit() - at >= BatchFormat.RECORDS) {
            batch.wrap(batches, at);
            int bytes = batch.sizeInBytes();
            if (bytes < BatchFormat.RECORDS || bytes > batches.limit() - at) {
                break;
            }
            if (batch.magic() != BatchFormat.CURRENT_MAGIC
                    || batch.baseOffset() < next
                    || batch.nextOffset() > endOffset
                    || !batch.isCrcValid()) {
                return new Mending.Differs();
            }
            at += bytes;
            next = batch.nextOffset();
            long end = corruption.repairPosition() + at - batches.position();
            if (end > size) {
                return new Mending.Differs();
            }
            if (end > corruption.position() && isValidFrom(end, next)) {
                return new Mending.Done(write(batches.slice(batches.position(), at - batches.position()), corruption));
            }
        }
        return next == endOffset ? new Mending.Differs() : new Mending.NeedsMore(next);
    }

    /** The offsets must join exactly: in a compacted log, other batches of the same size would fit, too. */
    private boolean isValidFrom(long position, long offset) throws IOException {
        SegmentVerifier scan = scan(position, offset);
        return position == size
                ? offset == endOffset
                : scan.next() && scan.baseOffset() == offset && hasExpectedEpoch(scan);
    }

    private int write(ByteBuffer validBatches, SegmentDamage corruption) throws IOException {
        int bytes = validBatches.remaining();
        file.file().restore(validBatches.duplicate(), corruption.repairPosition());
        file.file().sync();
        return bytes;
    }

    @Override
    public String toString() {
        return path.toString();
    }

    /** Releases the file. A second call does nothing. */
    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            file.release();
        }
    }
}
