package io.odradek.log.partition;

import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One record of a {@link RecoveryMarks} file: the log is durable below {@code endOffset}, and this is the state that
 * recovery would otherwise derive by reading it. Stored as a magic number, the body's size, its CRC-32C and the body.
 *
 * @param baseOffset the segment that holds the last batch
 * @param indexes the new entries of each of {@link #INDEXES}
 * @param producers a {@link ProducerSnapshot} as of {@code endOffset}
 */
record RecoveryMark(long baseOffset, long endOffset, Tail tail, List<IndexPart> indexes, ByteBuffer producers) {
    static final List<String> INDEXES =
            List.of(SegmentFiles.OFFSET_INDEX, SegmentFiles.TIME_INDEX, SegmentFiles.TRANSACTION_INDEX);

    /** "ODM" and the format version. */
    private static final int MAGIC = 0x4f444d01;

    private static final int HEADER_BYTES = 3 * Integer.BYTES;
    private static final int FIXED_BYTES = 2 * Long.BYTES + (4 + 2 * 3) * Integer.BYTES;

    /** The bytes of an index file from {@code position} on. */
    record IndexPart(int position, ByteBuffer bytes) {
        int end() {
            return position + bytes.remaining();
        }
    }

    /**
     * Identifies the last batch, so that a mark is not applied to another version of its segment.
     *
     * @param from a batch boundary shortly before it
     * @param end the position after it
     */
    record Tail(int from, int end, int leaderEpoch, int crc) {
        /** Null unless the batches from {@code from} on end exactly at that position and offset. */
        static @Nullable Tail read(DiskFile segment, int from, int end, long endOffset) throws IOException {
            var headers = new HeaderScan(segment, from, Math.min(end, segment.size()));
            while (headers.next()) {
                if (headers.nextPosition() == end && headers.header().nextOffset() == endOffset) {
                    return new Tail(
                            from,
                            end,
                            headers.header().leaderEpoch(),
                            headers.header().crc());
                }
            }
            return null;
        }
    }

    ByteBuffer encode() {
        int size = FIXED_BYTES
                + indexes.stream().mapToInt(part -> part.bytes.remaining()).sum()
                + producers.remaining();
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + size);
        out.putInt(MAGIC).putInt(size).putInt(0).putLong(baseOffset).putLong(endOffset);
        out.putInt(tail.from).putInt(tail.end).putInt(tail.leaderEpoch).putInt(tail.crc);
        for (IndexPart part : indexes) {
            out.putInt(part.position).putInt(part.bytes.remaining()).put(part.bytes.duplicate());
        }
        out.put(producers.duplicate()).flip();
        return out.putInt(2 * Integer.BYTES, crc(out.slice(HEADER_BYTES, size)));
    }

    /** Returns a file's marks up to the first that is torn, corrupt, or does not continue the one before it. */
    static List<RecoveryMark> decodeAll(ByteBuffer file) {
        List<RecoveryMark> marks = new ArrayList<>();
        for (int at = 0; file.limit() - at >= HEADER_BYTES && file.getInt(at) == MAGIC; ) {
            int size = file.getInt(at + Integer.BYTES);
            if (size < FIXED_BYTES || size > file.limit() - at - HEADER_BYTES) {
                break;
            }
            ByteBuffer body = file.slice(at + HEADER_BYTES, size);
            RecoveryMark mark = crc(body) == file.getInt(at + 2 * Integer.BYTES) ? decode(body) : null;
            if (mark == null || (!marks.isEmpty() && !mark.continues(marks.getLast()))) {
                break;
            }
            marks.add(mark);
            at += HEADER_BYTES + size;
        }
        return marks;
    }

    private static @Nullable RecoveryMark decode(ByteBuffer in) {
        long baseOffset = in.getLong();
        long endOffset = in.getLong();
        var tail = new Tail(in.getInt(), in.getInt(), in.getInt(), in.getInt());
        List<IndexPart> indexes = new ArrayList<>();
        while (indexes.size() < INDEXES.size()) {
            if (in.remaining() < 2 * Integer.BYTES) {
                return null;
            }
            int position = in.getInt();
            int length = in.getInt();
            if (position < 0 || length < 0 || length > in.remaining()) {
                return null;
            }
            indexes.add(new IndexPart(position, in.slice(in.position(), length)));
            in.position(in.position() + length);
        }
        return new RecoveryMark(baseOffset, endOffset, tail, indexes, in.slice());
    }

    private boolean continues(RecoveryMark previous) {
        for (int i = 0; i < INDEXES.size(); i++) {
            if (indexes.get(i).position != previous.indexes.get(i).end()) {
                return false;
            }
        }
        return baseOffset == previous.baseOffset && endOffset > previous.endOffset;
    }

    private static int crc(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }
}
