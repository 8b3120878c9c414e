package io.odradek.broker.share.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeadLetterBatchTest {
    private static final DeadLetterBatch.Origin ORIGIN = new DeadLetterBatch.Origin("g", "t", 0, 5);

    @Test
    void onlyAnOversizedRecordOfABatchIsNotCopied() {
        ByteBuffer source = new BatchBuilder()
                .baseOffset(1)
                .compression(Compression.ZSTD)
                .add(0, null, ByteBuffer.allocate(1))
                .add(0, null, ByteBuffer.allocate(65 << 20))
                .add(0, null, ByteBuffer.allocate(3), Collections.nCopies(100_000, new LogRecord.Header("h", null)))
                .add(0, null, ByteBuffer.allocate(4))
                .add(0, null, ByteBuffer.allocate(5))
                .build();
        List<OffsetSpan<Integer>> pending = List.of(new OffsetSpan<>(0, 3, 1), new OffsetSpan<>(5, 6, 1));

        DeadLetterBatch letters =
                DeadLetterBatch.withOriginals(ORIGIN, pending, source, 0).orElseThrow();

        List<Integer> sizes = new ArrayList<>();
        new RecordIterator(new RecordBatchView().wrap(letters.batch(), 0), 1 << 20)
                .forEachRemaining(letter ->
                        sizes.add(letter.value() == null ? -1 : letter.value().remaining()));
        assertEquals(List.of(-1, 1, -1, -1, 5, -1), sizes);
        assertEquals(pending, letters.records());
    }
}
