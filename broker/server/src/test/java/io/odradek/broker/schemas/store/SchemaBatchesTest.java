package io.odradek.broker.schemas.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog.Entry;
import io.odradek.common.schemas.SchemaLogException;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.wire.message.FetchResponse.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SchemaBatchesTest {
    private static final int LIMIT = 8 << 20;

    @ParameterizedTest
    @EnumSource(Compression.class)
    void decodesFromTheMiddleOfABatch(Compression compression) {
        ByteBuffer batch = new BatchBuilder()
                .baseOffset(10)
                .leaderEpoch(4)
                .compression(compression)
                .add(0, bytes("skipped"), bytes("1"))
                .add(0, bytes("tombstone"), null)
                .add(0, null, bytes("no key"))
                .build();
        assertEquals(
                new SchemaBatches.Decoded(
                        List.of(
                                new Entry(11, LogRecord.of("tombstone", null)),
                                new Entry(12, LogRecord.of("", "no key"))),
                        new LogPosition(13, 4)),
                SchemaBatches.decode(batch, List.of(), LogPosition.at(11), LIMIT));
    }

    @Test
    void skipsMarkersAndAbortedTransactionsButAdvancesPastThem() {
        ByteBuffer log = join(
                transactional(0, 7),
                transactional(1, 8),
                SchemaBatches.encode(2, List.of(LogRecord.of("plain", "v")), 0),
                marker(3, 7, false),
                transactional(4, 7),
                marker(5, 8, true),
                marker(6, 7, true),
                transactional(7, 7),
                marker(8, 7, false));
        var aborted = List.of(new AbortedTransaction(7, 7), new AbortedTransaction(7, 0));
        var decoded = SchemaBatches.decode(log, aborted, LogPosition.at(0), LIMIT);
        assertEquals(
                List.of(1L, 2L, 4L),
                decoded.entries().stream().map(Entry::offset).toList());
        assertEquals(9, decoded.end().offset());
    }

    @Test
    void endsBeforeAnIncompleteBatchAndAfterAFullChunk() {
        ByteBuffer cut = join(zeros(0, 10), zeros(1, 10));
        cut.limit(cut.limit() - 1);
        assertEquals(
                1,
                SchemaBatches.decode(cut, List.of(), LogPosition.at(0), LIMIT)
                        .end()
                        .offset());
        ByteBuffer large = join(zeros(0, 3 << 20), zeros(1, 3 << 20), zeros(2, 3 << 20));
        assertEquals(
                2,
                SchemaBatches.decode(large, List.of(), LogPosition.at(0), LIMIT)
                        .end()
                        .offset());
    }

    @Test
    void refusesToSkipAnUnreadableBatch() {
        ByteBuffer corrupt = zeros(0, 10);
        corrupt.put(corrupt.limit() - 1, (byte) 1);
        BatchBuilder many = new BatchBuilder();
        for (int i = 0; i < 100_000; i++) {
            many.add(0, null, null);
        }
        for (ByteBuffer batch : List.of(corrupt, zeros(0, LIMIT + 1), many.build())) {
            var failure = assertThrows(
                    SchemaLogException.class, () -> SchemaBatches.decode(batch, List.of(), LogPosition.at(0), LIMIT));
            assertTrue(String.valueOf(failure.getMessage()).contains("offset 0 is unreadable"));
        }
    }

    private static ByteBuffer zeros(long offset, int size) {
        return new BatchBuilder()
                .baseOffset(offset)
                .compression(Compression.GZIP)
                .add(0, bytes("k"), ByteBuffer.allocate(size))
                .build();
    }

    private static ByteBuffer transactional(long offset, long producer) {
        return new BatchBuilder()
                .baseOffset(offset)
                .producer(producer, (short) 0, 0)
                .transactional()
                .add(0, bytes("k"), bytes("v"))
                .build();
    }

    private static ByteBuffer marker(long offset, long producer, boolean commit) {
        ByteBuffer batch = new TransactionMarker(commit, 0).batch(producer, (short) 0, 0);
        new RecordBatchView().wrap(batch, batch.position()).setBaseOffset(offset);
        return batch;
    }

    private static ByteBuffer join(ByteBuffer... batches) {
        ByteBuffer all = ByteBuffer.allocate(
                Arrays.stream(batches).mapToInt(ByteBuffer::remaining).sum());
        Arrays.stream(batches).forEach(all::put);
        return all.flip();
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }
}
