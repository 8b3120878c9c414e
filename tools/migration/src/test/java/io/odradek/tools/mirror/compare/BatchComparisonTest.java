package io.odradek.tools.mirror.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BatchComparisonTest {

    private static ByteBuffer batch(long offset, Compression compression) {
        ByteBuffer batch = new BatchBuilder()
                .compression(compression)
                .add(1, null, ByteBuffer.allocate(10))
                .build()
                .slice();
        new RecordBatchView().wrap(batch, 0).setBaseOffset(offset);
        return batch;
    }

    private static ByteBuffer batch(long offset) {
        return batch(offset, Compression.NONE);
    }

    private static List<String> compare(List<ByteBuffer> source, List<ByteBuffer> target, boolean compacted) {
        return BatchComparison.findings("t-0", source.iterator(), target.iterator(), compacted).stream()
                .map(found -> found.kind() + " " + found.count() + " from " + found.sourceOffset())
                .toList();
    }

    @Test
    void everyByteCountsExceptTheLeaderEpoch() {
        for (int i = BatchFormat.PREFIX; i < batch(0).limit(); i++) {
            ByteBuffer changed = batch(0);
            changed.put(i, (byte) (changed.get(i) ^ 1));
            assertEquals(
                    i < BatchFormat.MAGIC ? List.of() : List.of("batches 1 from 0"),
                    compare(List.of(batch(0)), List.of(changed), false));
        }
    }

    @Test
    void anEmptyBatchOnOneSideIsNoDifference() {
        var plain = List.of(batch(0), batch(4));
        var covered = List.of(batch(0), BatchBuilder.empty(1, 3).slice(), batch(4));
        assertEquals(List.of(), compare(plain, covered, false));
        assertEquals(List.of(), compare(covered, plain, false));
    }

    @Test
    void compactionExplainsAMissingBatchButNoOtherCompression() {
        var source = List.of(batch(0), batch(1), batch(2), batch(4));
        var target = List.of(
                batch(0), batch(2, Compression.GZIP), ProducerReset.batch(3, 1).slice(), batch(4), batch(5));
        assertEquals(List.of("batches 3 from 1"), compare(source, target, false));
        assertEquals(List.of("batches 1 from 2", "compacted 2 from 1"), compare(source, target, true));
    }
}
