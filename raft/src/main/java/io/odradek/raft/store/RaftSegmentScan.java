package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One read-only pass over a log segment, which resumes at the next valid entry after corruption. Not thread-safe. */
final class RaftSegmentScan {
    private static final int WINDOW_BYTES = 64 << 10;
    private static final long UNKNOWN = -1;

    private final Disk disk;
    private final Path path;
    private final DiskFile file;
    private final RaftFileVisitor visitor;
    private final long size;
    private final RaftSegmentReader reader;
    private long nextIndex = UNKNOWN;

    RaftSegmentScan(Disk disk, Path path, DiskFile file, RaftFileVisitor visitor) throws IOException {
        this.disk = disk;
        this.path = path;
        this.file = file;
        this.visitor = visitor;
        this.size = file.size();
        this.reader = new RaftSegmentReader(path, file, 0, size);
    }

    void run(long bytesMax) throws IOException {
        readHeader();
        long position = RaftLogSegment.HEADER_BYTES;
        while (position < Math.min(size, bytesMax)) {
            EntryFormat.@Nullable Stored stored = entryAt(position);
            if (stored == null) {
                position = skipInvalid(position);
            } else if (position + stored.bytes() > bytesMax) {
                return;
            } else {
                visit(stored, position);
                position += stored.bytes();
            }
        }
    }

    private void readHeader() throws IOException {
        ByteBuffer header = read(0, RaftLogSegment.HEADER_BYTES);
        if (header.limit() < RaftLogSegment.HEADER_BYTES) {
            visitor.problem("the segment has only %d of the %d bytes of its header"
                    .formatted(header.limit(), RaftLogSegment.HEADER_BYTES));
        } else if (header.equals(RaftLogSegment.header(header.getLong(8), header.getInt(16)))) {
            nextIndex = header.getLong(8);
            visitor.segment(nextIndex);
        } else {
            visitor.problem("the segment's header at position 0 is corrupt, or has a newer format");
        }
    }

    private EntryFormat.@Nullable Stored entryAt(long position) throws IOException {
        EntryFormat.@Nullable Stored stored = reader.at(position);
        // A running node may have been writing the last entry when the size was read.
        return stored != null || file.size() == size
                ? stored
                : new RaftSegmentReader(path, file, position, file.size()).next();
    }

    private void visit(EntryFormat.Stored stored, long position) throws IOException {
        long index = stored.entry().index();
        if (nextIndex != UNKNOWN && index != nextIndex) {
            visitor.problem(
                    "the entry at position %d has offset %d instead of %d".formatted(position, index, nextIndex));
        }
        nextIndex = index + 1;
        long crc = Integer.toUnsignedLong(
                read(position + Integer.BYTES, Integer.BYTES).getInt());
        visitor.entry(stored.entry(), new RaftFileVisitor.Extent(position, stored.bytes(), crc));
    }

    /** Reports the invalid bytes at {@code position}, and returns where the next entry begins, or the file's size. */
    private long skipInvalid(long position) throws IOException {
        for (long start = position + 1; start < size; start += WINDOW_BYTES) {
            ByteBuffer window = read(start, WINDOW_BYTES + EntryFormat.HEADER_BYTES - 1);
            for (int i = 0; i + EntryFormat.HEADER_BYTES <= window.limit(); i++) {
                EntryFormat.@Nullable Stored stored = mayBeEntry(window, i) ? reader.at(start + i) : null;
                if (stored != null) {
                    nextIndex = stored.entry().index();
                    visitor.problem("the %d bytes at position %d are corrupt; the next valid entry has offset %d"
                            .formatted(start + i - position, position, nextIndex));
                    return start + i;
                }
            }
        }
        visitor.trailingBytes(size - position);
        visitor.problem(
                "no complete entry begins at position %d, where %d bytes remain; %s"
                        .formatted(
                                position,
                                size - position,
                                wasFsynced()
                                        ? "offset %d had been fsynced, so the log is corrupt".formatted(nextIndex)
                                        : "at the end of the log this is a torn write, which the node truncates when it starts"));
        return size;
    }

    /** Rules out most positions by their indexes, because each CRC may cover megabytes. */
    private boolean mayBeEntry(ByteBuffer window, int at) {
        long syncedIndex = window.getLong(at + EntryFormat.PREFIX_BYTES);
        long index = window.getLong(at + EntryFormat.PREFIX_BYTES + Long.BYTES);
        boolean inRange = nextIndex == UNKNOWN ? index >> 56 == 0 : index >= nextIndex && index - nextIndex <= size;
        return inRange && syncedIndex >= -1 && syncedIndex <= index && EntryFormat.isPlausible(window.getInt(at));
    }

    private boolean wasFsynced() throws IOException {
        return nextIndex != UNKNOWN
                && LogEndFile.read(
                                disk,
                                Objects.requireNonNull(path.toAbsolutePath().getParent()))
                        .filter(content -> !content.lost() && content.end().index() >= nextIndex)
                        .isPresent();
    }

    private ByteBuffer read(long position, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        StoreFiles.read(file, buffer, position);
        return buffer;
    }
}
