package io.odradek.log.partition;

import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.SharedFile;
import io.odradek.log.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * Whole batches in a segment's file. The holder must {@link #close} it once; until then it stays
 * readable from any thread, even when the segment is deleted. Whoever reads below the watermark
 * reads what was written; a slice above it can be shortened by a truncation, and the copies then
 * say so by moving fewer bytes.
 */
public final class LogSlice implements ReadOutcome, AutoCloseable {

    private final SharedFile file;
    private final long position;
    private final int sizeInBytes;
    private final long firstOffset;
    private final long nextOffset;
    private final EpochHistory epochs;

    /** Takes over one hold on {@code file}. */
    LogSlice(SharedFile file, long position, int sizeInBytes, long firstOffset, long nextOffset, EpochHistory epochs) {
        this.epochs = epochs;
        this.file = file;
        this.position = position;
        this.sizeInBytes = sizeInBytes;
        this.firstOffset = firstOffset;
        this.nextOffset = nextOffset;
    }

    public int sizeInBytes() {
        return sizeInBytes;
    }

    /** The offset that was asked for; the first batch may start before it. */
    public long firstOffset() {
        return firstOffset;
    }

    /** The offset to read next. */
    public long nextOffset() {
        return nextOffset;
    }

    /** Whether the page cache lacks some of it. Within {@link NonBlockingReader#tryRead}; false elsewhere. */
    public boolean isCold() {
        return NonBlockingReader.isCold(file, position, sizeInBytes);
    }

    /** Copies the slice into {@code target}, which must have room; returns the bytes copied. */
    public int copyTo(ByteBuffer target) throws IOException {
        int limit = target.limit();
        int start = target.position();
        target.limit(start + sizeInBytes);
        try {
            while (target.hasRemaining()) {
                if (file.file().read(target, position + target.position() - start) < 0) {
                    break;
                }
            }
        } finally {
            target.limit(limit);
        }
        return target.position() - start;
    }

    /**
     * The file to send from {@link #position} on without copying it here, as long as the slice is
     * held; null where it has to be copied.
     */
    public @Nullable FileChannel sendable() {
        return file.file().sendable();
    }

    DiskFile file() {
        return file.file();
    }

    /** Where in its file the slice begins. */
    public long position() {
        return position;
    }

    /**
     * How many bytes of the slice, from its beginning, are whole batches that are what was written;
     * all of them, unless the disk or a truncation changed the file. Reads everything.
     */
    public int validBytes() throws IOException {
        SegmentVerifier scan = new SegmentVerifier(file.file(), position, position + sizeInBytes, Long.MIN_VALUE, nextOffset);
        long valid = position;
        long certain = position;
        long expected = firstOffset;
        while (scan.next() && !epochs.contradicts(scan.baseOffset(), scan.leaderEpoch())) {
            // A batch after a gap may have a corrupt base offset, which only the next batch shows.
            certain = scan.baseOffset() > expected ? valid : scan.position();
            valid = scan.position();
            expected = scan.nextOffset();
        }
        return valid == position + sizeInBytes ? sizeInBytes : (int) (certain - position);
    }

    /** The beginning of the slice, which takes over its hold on the file. */
    public LogSlice first(int bytes) {
        return new LogSlice(file, position, bytes, firstOffset, nextOffset, epochs);
    }

    @Override
    public void close() throws IOException {
        file.release();
    }

    @Override
    public String toString() {
        return "slice of " + sizeInBytes + " bytes, offsets " + firstOffset + " to " + nextOffset;
    }
}
