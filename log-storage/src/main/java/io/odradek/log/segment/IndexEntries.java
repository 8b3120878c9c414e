package io.odradek.log.segment;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses a segment's index files, for tools that inspect them while a node is running. Stateless.
 *
 * <p>Apache Kafka preallocates an active index, so zeros may follow the last entry. They are ignored, as is a torn
 * entry.
 */
public final class IndexEntries {

    /** An offset index entry. {@code offset} is the last offset of the batch that starts at {@code position}. */
    public record Position(long offset, int position) {}

    /** A time index entry. {@code offset} is the last offset of the batch that reached {@code timestamp}. */
    public record Time(long timestamp, long offset) {}

    private IndexEntries() {}

    /** The entries of an {@code .index} whose segment begins at {@code baseOffset}. */
    public static List<Position> positions(ByteBuffer bytes, long baseOffset) {
        List<Position> entries = new ArrayList<>();
        ByteBuffer in = bytes.duplicate();
        while (in.remaining() >= OffsetIndex.ENTRY_BYTES) {
            int relative = in.getInt();
            int position = in.getInt();
            if (relative == 0 && position == 0 && !entries.isEmpty()) {
                break;
            }
            entries.add(new Position(baseOffset + relative, position));
        }
        return entries;
    }

    /** The entries of a {@code .timeindex} whose segment begins at {@code baseOffset}. */
    public static List<Time> times(ByteBuffer bytes, long baseOffset) {
        List<Time> entries = new ArrayList<>();
        ByteBuffer in = bytes.duplicate();
        while (in.remaining() >= TimeIndex.ENTRY_BYTES) {
            long timestamp = in.getLong();
            int relative = in.getInt();
            if (timestamp == 0 && relative == 0 && !entries.isEmpty()) {
                break;
            }
            entries.add(new Time(timestamp, baseOffset + relative));
        }
        return entries;
    }
}
