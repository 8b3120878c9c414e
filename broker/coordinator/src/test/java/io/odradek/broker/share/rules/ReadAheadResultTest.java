package io.odradek.broker.share.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.share.rules.ReadAheadResult.DeliveryTime;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ReadAheadResultTest {
    private static final long NOON_MS = Instant.parse("2030-01-01T12:00:00Z").toEpochMilli();

    private final ByteBuffer log = ByteBuffer.allocate(4096);

    @Test
    void aTimeIsMillisecondsOrIsoTextWithAZone() {
        log.put(timed(0, " " + NOON_MS + " ", "2030-01-01T12:00:00Z", "2030-01-01 14:00:00+02:00")
                .build());
        assertEquals(new ReadAheadResult(List.of(new OffsetSpan<>(0, 2, NOON_MS)), 3, false), scan(0, 3, List.of()));
    }

    @Test
    void anInvalidTimeDoesNotDelayTheRecord() {
        log.put(timed(0, "", "soon", "2030-01-01T12:00:00", "9".repeat(30), "1".repeat(100))
                .build());
        assertEquals(List.of(atOnce(0, 4)), scan(0, 5, List.of()).records());
    }

    @Test
    void recordsBeforeTheRangeAreSkipped() {
        log.put(timed(0, "7", "7", "8").build());
        assertEquals(
                List.of(new OffsetSpan<>(1, 1, 7L), new OffsetSpan<>(2, 2, 8L)),
                scan(1, 3, List.of()).records());
    }

    @Test
    void markersAndAbortedRecordsAreNotDeliverable() {
        log.put(timed(0, "", "").producer(7, (short) 0, 0).transactional().build());
        log.put(new TransactionMarker(false, 0).batch(7, (short) 0, 0).putLong(0, 2));
        log.put(timed(3, "").producer(7, (short) 0, 2).transactional().build());
        assertEquals(
                List.of(atOnce(3, 3)),
                scan(0, 4, List.of(new AbortedTransaction(7, 0, 2, 3))).records());
        assertEquals(List.of(atOnce(0, 1), atOnce(3, 3)), scan(0, 4, List.of()).records());
    }

    @Test
    void scanEndsBeforeACorruptBatch() {
        log.put(timed(0, "").build()).put(timed(1, "7").build());
        log.put(log.position() - 1, (byte) '8');
        assertEquals(new ReadAheadResult(List.of(atOnce(0, 0)), 1, true), scan(0, 2, List.of()));
    }

    @Test
    void scanEndsAtTheSpanLimitAndTheNextOneContinues() {
        String[] times =
                IntStream.range(0, 30_000).mapToObj(i -> i % 2 == 0 ? "7" : "8").toArray(String[]::new);
        ByteBuffer batch = timed(0, times).compression(Compression.GZIP).build();
        ReadAheadResult first = ReadAheadResult.of(batch.duplicate(), 0, times.length, List.of());
        assertTrue(first.next() < times.length);
        assertEquals(first.next(), first.records().size());
        ReadAheadResult rest = ReadAheadResult.of(batch.duplicate(), first.next(), times.length, List.of());
        assertEquals(times.length, rest.next());
        assertEquals(times.length - first.next(), rest.records().size());
    }

    @Test
    void scanEndsAtTheDecompressionLimit() {
        ByteBuffer bombs = ByteBuffer.allocate(1 << 20);
        for (int offset = 0; offset < 3; offset++) {
            bombs.put(new BatchBuilder()
                    .baseOffset(offset)
                    .compression(Compression.GZIP)
                    .add(0, null, ByteBuffer.allocate(9 << 20))
                    .build());
        }
        assertEquals(
                new ReadAheadResult(List.of(atOnce(0, 1)), 2, false),
                ReadAheadResult.of(bombs.flip(), 0, 3, List.of()));
    }

    @Test
    void aRecordStaysDelayedHoweverFarItsBatchExpands() {
        ByteBuffer batch = timed(0, "7")
                .add(0, null, ByteBuffer.allocate(65 << 20))
                .compression(Compression.ZSTD)
                .build();
        assertEquals(
                List.of(new OffsetSpan<>(0, 0, 7L), atOnce(1, 1)),
                ReadAheadResult.of(batch, 0, 2, List.of()).records());
    }

    private ReadAheadResult scan(long from, long end, List<AbortedTransaction> aborted) {
        return ReadAheadResult.of(log.duplicate().flip(), from, end, aborted);
    }

    private static BatchBuilder timed(long offset, String... times) {
        BatchBuilder batch = new BatchBuilder().baseOffset(offset);
        for (String time : times) {
            batch.add(
                    0,
                    null,
                    null,
                    List.of(new LogRecord.Header(DeliveryTime.HEADER, StandardCharsets.UTF_8.encode(time))));
        }
        return batch;
    }

    private static OffsetSpan<Long> atOnce(long first, long last) {
        return new OffsetSpan<>(first, last, DeliveryTime.IMMEDIATE);
    }
}
