package io.odradek.tools.mirror.compare;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.BatchIdentity;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares the batches of two logs byte by byte, except for the leader epoch, which each cluster assigns itself. */
public final class BatchComparison {

    private record Tally(long count, long firstOffset) {}

    private BatchComparison() {}

    /**
     * @param source one buffer for each batch, in the order of their offsets; likewise {@code target}
     * @param compacted whether either side may have removed or rewritten batches
     */
    public static List<MirrorFinding> findings(
            String subject, Iterator<ByteBuffer> source, Iterator<ByteBuffer> target, boolean compacted) {
        Map<FindingKind, Tally> tallies = new EnumMap<>(FindingKind.class);
        @Nullable ByteBuffer original = next(source);
        @Nullable ByteBuffer copy = next(target);
        while (original != null || copy != null) {
            long offset = Math.min(offset(original), offset(copy));
            boolean inSource = offset(original) == offset;
            boolean inTarget = offset(copy) == offset;
            @Nullable FindingKind kind = difference(inSource ? original : null, inTarget ? copy : null, compacted);
            if (kind != null) {
                tallies.merge(kind, new Tally(1, offset), (was, _) -> new Tally(was.count + 1, was.firstOffset));
            }
            original = inSource ? next(source) : original;
            copy = inTarget ? next(target) : copy;
        }
        return tallies.entrySet().stream()
                .map(found -> finding(found.getKey(), subject, found.getValue()))
                .toList();
    }

    private static @Nullable ByteBuffer next(Iterator<ByteBuffer> batches) {
        return batches.hasNext() ? batches.next() : null;
    }

    private static RecordBatchView view(ByteBuffer batch) {
        return new RecordBatchView().wrap(batch, 0);
    }

    private static long offset(@Nullable ByteBuffer batch) {
        return batch == null ? Long.MAX_VALUE : view(batch).baseOffset();
    }

    private static @Nullable FindingKind difference(
            @Nullable ByteBuffer original, @Nullable ByteBuffer copy, boolean compacted) {
        if (original == null && copy != null && ProducerReset.is(view(copy))) {
            // The mirror wrote it to cross a gap.
            return null;
        }
        if (original == null || copy == null) {
            if (view(Objects.requireNonNull(original == null ? copy : original)).recordCount() == 0) {
                return null;
            }
            return compacted ? FindingKind.COMPACTED : FindingKind.BATCHES;
        }
        if (afterEpoch(original).equals(afterEpoch(copy))) {
            return null;
        }
        BatchIdentity first = BatchIdentity.of(view(original));
        BatchIdentity second = BatchIdentity.of(view(copy));
        return compacted && first.crc() != second.crc() && first.isSameAs(second)
                ? FindingKind.COMPACTED
                : FindingKind.BATCHES;
    }

    private static ByteBuffer afterEpoch(ByteBuffer batch) {
        return batch.slice(BatchFormat.MAGIC, batch.limit() - BatchFormat.MAGIC);
    }

    private static MirrorFinding finding(FindingKind kind, String subject, Tally tally) {
        String text = "%d %s %s; the first at offset %d"
                .formatted(
                        tally.count,
                        tally.count == 1 ? "batch" : "batches",
                        kind == FindingKind.BATCHES
                                ? "with other bytes on the target, or on one side only"
                                : "not compared, because compaction has rewritten or removed them on one side",
                        tally.firstOffset);
        return new MirrorFinding(kind, subject, tally.count, tally.firstOffset, tally.firstOffset, text);
    }
}
