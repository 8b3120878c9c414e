package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SharedFile;
import io.odradek.log.segment.Segment;
import io.odradek.log.tail.LogFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last step of a flush that writes a {@link RecoveryMark}. Its files are opened in the order of the log's changes, so
 * that a truncation which deletes the mark's file meanwhile cannot be undone by {@link #run} on an I/O thread.
 */
final class RecoveryMarkWrite {
    private static final int OFFSET_ENTRY_BYTES = 8;

    private final Disk disk;
    private final Path directory;
    private final long baseOffset;
    private final long endOffset;
    private final int endPosition;
    private final ByteBuffer producers;
    private final Target target;

    /** The segment, and its indexes in the order of {@link RecoveryMark#INDEXES}. Most have no transaction index. */
    private final List<SharedFile> sources;

    private final int[] indexEnds;
    private final LogFile file;
    private int writtenBytes;

    /**
     * Where the mark goes.
     *
     * @param indexStarts the bytes of each index that it need not repeat; null for those that the checksums cover
     */
    @SuppressWarnings("ArrayRecordComponent") // Never changed or compared.
    record Target(Path path, long position, int @Nullable [] indexStarts) {}

    RecoveryMarkWrite(LogState parts, Target target, ByteBuffer producers) throws IOException {
        Segment active = parts.segments.active();
        this.disk = parts.disk;
        this.directory = parts.directory;
        this.baseOffset = active.baseOffset();
        this.endOffset = active.nextOffset();
        this.endPosition = active.sizeInBytes();
        this.producers = producers;
        this.target = target;
        this.sources = active.filesForCheckpoint();
        this.indexEnds = Arrays.copyOf(active.indexFileBytes(), RecoveryMark.INDEXES.size());
        this.file = LogFile.open(parts.writes, target.path, Disk.Mode.CREATE);
        var _ = file.opened();
        sources.forEach(SharedFile::retain);
    }

    /** Call it once the log is durable up to the mark. Writes nothing on a full disk, or after a truncation below it. */
    void run() throws IOException {
        var _ = OptionalWrites.tryWrite(() -> {
            RecoveryMark mark = read();
            if (mark != null) {
                ByteBuffer bytes = mark.encode();
                int size = bytes.remaining();
                DiskFile marks = file.handle();
                if (marks.size() > target.position) {
                    marks.truncate(target.position);
                }
                marks.write(bytes, target.position);
                marks.sync();
                writtenBytes = size;
            }
        });
    }

    private @Nullable RecoveryMark read() throws IOException {
        ByteBuffer lastEntry = read(0, Math.max(0, indexEnds[0] - OFFSET_ENTRY_BYTES));
        int from = lastEntry.remaining() == OFFSET_ENTRY_BYTES ? lastEntry.getInt(Integer.BYTES) : 0;
        var tail = RecoveryMark.Tail.read(sources.getFirst().file(), from, endPosition, endOffset);
        int[] starts = target.indexStarts != null
                ? target.indexStarts
                : SegmentChecksums.read(disk, directory, baseOffset).coveredBytes();
        List<RecoveryMark.IndexPart> indexes = new ArrayList<>();
        for (int i = 0; i < indexEnds.length; i++) {
            int start = Math.min(starts[i], indexEnds[i]);
            indexes.add(new RecoveryMark.IndexPart(start, read(i, start)));
            if (indexes.getLast().end() != indexEnds[i]) {
                return null;
            }
        }
        return tail == null ? null : new RecoveryMark(baseOffset, endOffset, tail, indexes, producers);
    }

    /** Reads an index from {@code from} up to the mark, as far as the file still reaches. */
    private ByteBuffer read(int index, int from) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(indexEnds[index] - from);
        while (bytes.hasRemaining()) {
            if (sources.get(index + 1).file().read(bytes, (long) from + bytes.position()) < 0) {
                break;
            }
        }
        return bytes.flip();
    }

    long baseOffset() {
        return baseOffset;
    }

    boolean startsFile() {
        return target.position == 0;
    }

    Path path() {
        return target.path;
    }

    /** Where the next mark in the same file goes; null if this one was not written. */
    @Nullable
    Target next() {
        return writtenBytes == 0 ? null : new Target(target.path, target.position + writtenBytes, indexEnds);
    }

    void release() throws IOException {
        try (Closeable _ = file.shared()::release) {
            for (SharedFile source : sources) {
                source.release();
            }
        }
    }
}
