package io.odradek.log.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Effort;
import io.odradek.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class BatchValidatorTest {

    private static final BatchRules RULES =
            new BatchRules(1 << 20, TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, false);

    private static ByteBuffer value(String s) {
        return ByteBuffer.wrap(s.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    private static ByteBuffer good() {
        return new BatchBuilder()
                .producer(1, (short) 0, 0)
                .add(10, value("k"), value("one"))
                .add(11, null, value("two"))
                .build();
    }

    private static @Nullable BatchProblem check(ByteBuffer batch, BatchRules rules) {
        RecordBatchView view = new RecordBatchView().wrap(batch, 0);
        return new BatchValidator().checkProduced(view, batch.limit(), rules, 1000);
    }

    /** Modifies a valid batch, recomputes its checksum, and returns why it is rejected. */
    private static @Nullable RejectReason afterChange(Consumer<ByteBuffer> change) {
        ByteBuffer batch = good();
        change.accept(batch);
        batch.putInt(BatchFormat.CRC, new RecordBatchView().wrap(batch, 0).computeCrc());
        BatchProblem problem = check(batch, RULES);
        return problem == null ? null : problem.reason();
    }

    @Test
    void zeroBytesAreCorruptAndNotAnOldFormat() {
        BatchProblem problem = check(ByteBuffer.allocate(BatchFormat.RECORDS), RULES);
        assertEquals(RejectReason.CORRUPT, problem == null ? null : problem.reason());
    }

    @Test
    void aGoodBatchPasses() {
        assertNull(check(good(), RULES));
        assertNull(afterChange(_ -> {}));
    }

    @Test
    void headersThatContradictThemselvesAreInvalid() {
        assertEquals(RejectReason.INVALID_RECORD, afterChange(b -> b.putInt(BatchFormat.RECORD_COUNT, 3)));
        assertEquals(RejectReason.INVALID_RECORD, afterChange(b -> b.putInt(BatchFormat.RECORD_COUNT, 0)));
        assertEquals(RejectReason.INVALID_RECORD, afterChange(b -> b.putInt(BatchFormat.LAST_OFFSET_DELTA, 2)));
        assertEquals(RejectReason.INVALID_RECORD, afterChange(b -> b.putInt(BatchFormat.BASE_SEQUENCE, -1)));
        assertEquals(RejectReason.INVALID_RECORD, afterChange(b -> b.putShort(BatchFormat.PRODUCER_EPOCH, (short) -1)));
        assertEquals(RejectReason.INVALID_RECORD, afterChange(b -> b.putShort(BatchFormat.ATTRIBUTES, (short) 7)));
        assertEquals(RejectReason.INVALID_RECORD, afterChange(b -> b.putShort(BatchFormat.ATTRIBUTES, (short) 0x20)));
        assertEquals(
                RejectReason.INVALID_TIMESTAMP, afterChange(b -> b.putShort(BatchFormat.ATTRIBUTES, (short) 0x08)));
        assertEquals(RejectReason.CORRUPT, afterChange(b -> b.put(BatchFormat.MAGIC, (byte) 3)));
        assertEquals(RejectReason.UNSUPPORTED_FORMAT, afterChange(b -> b.put(BatchFormat.MAGIC, (byte) 0)));
    }

    @Test
    void recordsThatContradictTheirHeaderAreInvalid() {
        int first = BatchFormat.RECORDS;
        assertEquals(RejectReason.INVALID_RECORD, afterChange(b -> b.put(first, (byte) 2)));
        assertEquals(RejectReason.INVALID_RECORD, afterChange(b -> b.put(first, (byte) 120)));
        assertEquals( // the offset delta
                RejectReason.INVALID_RECORD, afterChange(b -> b.put(first + 3, (byte) 2)));
        assertEquals( // the key's length
                RejectReason.INVALID_RECORD, afterChange(b -> b.put(first + 4, (byte) 100)));
    }

    @Test
    void theLargestTimestampIsCorrected() {
        ByteBuffer batch = good();
        batch.putLong(BatchFormat.MAX_TIMESTAMP, 999);
        RecordBatchView view = new RecordBatchView().wrap(batch, 0);
        batch.putInt(BatchFormat.CRC, view.computeCrc());
        assertNull(check(batch, RULES));
        assertEquals(11, view.maxTimestamp());
        assertTrue(view.isCrcValid());
    }

    @Test
    void compactedTopicsNeedKeys() {
        BatchRules keyed = new BatchRules(1 << 20, TimestampType.CREATE_TIME, Long.MAX_VALUE, 1000, true);
        BatchProblem problem = present(check(good(), keyed));
        assertEquals(RejectReason.INVALID_RECORD, problem.reason());
        assertTrue(problem.message().contains("without a key"), problem.message());
        assertEquals(List.of(1), problem.records());
    }

    @Test
    void upToAThousandRecordsWithInvalidTimestampsAreReported() {
        BatchRules strict = new BatchRules(1 << 20, TimestampType.CREATE_TIME, 990, 50, false);
        BatchBuilder batch = new BatchBuilder().add(9, null, value("old")).add(10, null, null);
        assertEquals(List.of(0), present(check(batch.build(), strict)).records());
        BatchBuilder many = new BatchBuilder().add(1000, null, null);
        for (int i = 0; i < 2000; i++) {
            many.add(1051, null, null);
        }
        BatchProblem problem = present(check(many.build(), strict));
        assertEquals(RejectReason.INVALID_TIMESTAMP, problem.reason());
        assertEquals(1000, problem.records().size());
        assertEquals(1, problem.records().getFirst());
    }

    @Test
    void aRecordThatWouldBeDueAfterTheLongestDelayIsRefused() {
        var rules = new BatchRules(1 << 20, TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, false, 500);
        ByteBuffer batch = new BatchBuilder()
                .add(900, null, null, headers("delivery.time", "1400"))
                .add(900, null, null, headers("other", "1", "Delivery.Time", "1401"))
                .add(10, null, null, headers("delivery.time", "1000"))
                .add(10, null, null, headers("delivery.time", "1001"))
                .add(900, null, null, headers("delivery.time", "9999", "delivery.time", ""))
                .add(900, null, null, headers("delivery.timo", "9999", "delivery.time", "soon"))
                .add(900, null, null, headers("delivery.time", "2030-01-31T08:00:00+01:00", "delivery.timo", "0"))
                .build();
        BatchProblem problem = present(check(batch, rules));
        assertEquals(RejectReason.INVALID_RECORD, problem.reason());
        assertEquals(List.of(1, 3, 6), problem.records());
        assertTrue(problem.message().contains("delivery.time.max.ms=500"), problem.message());

        var appendTime = new BatchRules(1 << 20, TimestampType.LOG_APPEND_TIME, 0, 0, false, 500);
        assertEquals(List.of(6), present(check(batch, appendTime)).records());
        assertNull(check(batch, RULES));
    }

    private static List<LogRecord.Header> headers(String... keysAndValues) {
        return IntStream.range(0, keysAndValues.length / 2)
                .mapToObj(i -> new LogRecord.Header(keysAndValues[2 * i], value(keysAndValues[2 * i + 1])))
                .toList();
    }

    private static <T> T present(@Nullable T value) {
        assertNotNull(value);
        return java.util.Objects.requireNonNull(value);
    }

    /** Replay one: {@code ./test log-storage BatchValidatorTest -Dodradek.seed=SEED}. */
    @Test
    void corruptBytesAreRejectedWithoutThrowing() {
        long seed = Seeds.first();
        System.out.println("damaged batches from -Dodradek.seed=" + seed);
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < Effort.scale(20_000); i++) {
            ByteBuffer batch = good();
            int at = 8 + random.nextInt(batch.limit() - 8);
            if (at >= BatchFormat.LEADER_EPOCH && at < BatchFormat.MAGIC) {
                continue; // not covered by the checksum
            }
            batch.put(at, (byte) (batch.get(at) ^ (1 << random.nextInt(8))));
            assertNotNull(check(batch, RULES), "seed " + seed + ", byte " + at);
            // With a matching checksum, any verdict is allowed, but no exception and no unreadable batch.
            if (at > BatchFormat.ATTRIBUTES) {
                batch.putInt(
                        BatchFormat.CRC, new RecordBatchView().wrap(batch, 0).computeCrc());
                RecordBatchView view = new RecordBatchView().wrap(batch, 0);
                if (check(batch, RULES) == null && !view.isCompressed()) {
                    new RecordIterator(new RecordBatchView().wrap(batch, 0), 1000).forEachRemaining(_ -> {});
                }
            }
            ByteBuffer truncated = good();
            truncated.limit(random.nextInt(truncated.limit()));
            assertNotNull(check(truncated, RULES), "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void decompressionStopsAtItsLimit(Compression codec) {
        byte[] zeros = new byte[1 << 20];
        BoundedByteArray compressed = new BoundedByteArray(64, 4 << 20);
        Codecs.compress(codec, ByteBuffer.wrap(zeros), compressed);
        if (codec != Compression.NONE) {
            assertThrows(
                    MalformedRecordException.class,
                    () -> Codecs.decompress(codec, compressed.view(), zeros.length - 1));
        }
        assertEquals(ByteBuffer.wrap(zeros), Codecs.decompress(codec, compressed.view(), zeros.length));
    }

    @ParameterizedTest
    @EnumSource(value = Compression.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void corruptCompressedDataIsReportedAsMalformed(Compression codec) {
        byte[] uncompressed = new byte[5000];
        new java.util.Random(3).nextBytes(uncompressed);
        Arrays.fill(uncompressed, 1000, 3000, (byte) 7);
        BoundedByteArray compressed = new BoundedByteArray(64, 1 << 20);
        Codecs.compress(codec, ByteBuffer.wrap(uncompressed), compressed);
        SplittableRandom random = new SplittableRandom(4);
        for (int i = 0; i < 500; i++) {
            byte[] corrupt = Arrays.copyOf(compressed.view().array(), compressed.size());
            corrupt[random.nextInt(corrupt.length)] ^= (byte) (1 << random.nextInt(8));
            try {
                ByteBuffer out = Codecs.decompress(codec, ByteBuffer.wrap(corrupt), 1 << 16);
                assertTrue(out.remaining() <= 1 << 16);
            } catch (MalformedRecordException e) {
                assertTrue(String.valueOf(e.getMessage()).length() > 10);
            }
        }
    }
}
