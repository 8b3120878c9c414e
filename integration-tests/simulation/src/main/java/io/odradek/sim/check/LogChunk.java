package io.odradek.sim.check;

import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The batches of a range of offsets, from either tier. The first and the last batch may reach beyond the range.
 *
 * @param next exclusive
 * @param aborted the aborted transactions that overlap the range
 */
public record LogChunk(long from, long next, ByteBuffer batches, List<AbortedTransaction> aborted) {

    /** The parts of these objects that lie from {@code from} up to {@code to}. */
    public static List<LogChunk> of(BucketInspector inspector, List<ObjectEntry> objects, long from, long to) {
        return objects.stream()
                .filter(object -> Math.max(from, object.baseOffset()) < Math.min(to, object.endOffset()))
                .map(object -> new LogChunk(
                        Math.max(from, object.baseOffset()),
                        Math.min(to, object.endOffset()),
                        inspector.batches(object),
                        inspector.footer(object).aborted()))
                .toList();
    }
}
