package io.odradek.log.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(value = Compression.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
final class ContentValidatorTest {
    private static final int BYTES_MAX = 1 << 20;
    private static final int FIRST_OFFSET_DELTA = BatchFormat.RECORDS + 3;

    private final ContentValidator validator = new ContentValidator(BYTES_MAX);
    private final Compression codec;

    ContentValidatorTest(Compression codec) {
        this.codec = codec;
    }

    @Test
    void recordsMaySpanBlocksAnywhere() {
        var random = new SplittableRandom(1);
        for (int valueBytesMax : List.of(3, 300, 100_000)) {
            var builder = new BatchBuilder();
            for (int bytes = 0; bytes < 500_000; bytes += valueBytesMax + 20) {
                builder.add(
                        random.nextInt(1_000),
                        null,
                        ByteBuffer.allocate(random.nextInt(valueBytesMax)),
                        List.of(new LogRecord.Header("h", null)));
            }
            ByteBuffer plain = builder.build();
            ByteBuffer batch = compressed(plain);

            assertNull(check(batch));
            assertEquals(compressed(plain), batch);
            assertEquals(plain.limit() - BatchFormat.RECORDS, validator.decompressedBytes());
        }
    }

    @Test
    void everyUnfinishedStreamIsRefusedForGood() {
        for (int size = BatchFormat.RECORDS; size < compressed(plain(5)).limit(); size++) {
            assertEquals(
                    RejectReason.INVALID_RECORD,
                    refusal(check(sealed(compressed(plain(5)).limit(size)))).reason(),
                    size + " bytes");
        }
    }

    @Test
    void theBeginningOfASecondStreamIsRefused() {
        ByteBuffer whole = compressed(plain(5));
        for (int bytes = 1; bytes < 16; bytes++) {
            ByteBuffer longer = ByteBuffer.allocate(whole.limit() + bytes)
                    .put(whole.duplicate())
                    .put(whole.slice(BatchFormat.RECORDS, bytes));
            assertNotNull(check(sealed(longer.flip())), bytes + " bytes");
            assertThrows(
                    MalformedRecordException.class,
                    () -> RecordFieldCursor.recordsOf(new RecordBatchView().wrap(longer, 0), BYTES_MAX));
        }
    }

    @Test
    void aKeyLengthBelowMinusOneIsRefused() {
        ByteBuffer plain = new BatchBuilder().add(0, null, null).build().put(FIRST_OFFSET_DELTA + 1, (byte) 3);

        assertEquals(
                RejectReason.INVALID_RECORD, refusal(check(compressed(plain))).reason());
    }

    @Test
    void aWrongRecordCountIsRefused() {
        for (int count : List.of(2, 4)) {
            ByteBuffer plain =
                    plain(5).putInt(BatchFormat.RECORD_COUNT, count).putInt(BatchFormat.LAST_OFFSET_DELTA, count - 1);
            assertEquals(
                    RejectReason.INVALID_RECORD,
                    refusal(check(compressed(plain))).reason());
        }
    }

    @Test
    void aWrongMaximumTimestampIsCorrected() {
        for (long claimed : List.of(-1L, 10L, 500L)) {
            ByteBuffer batch = compressed(plain(5).putLong(BatchFormat.MAX_TIMESTAMP, claimed));

            assertNull(check(batch));
            assertEquals(compressed(plain(5)), batch);
        }
    }

    @Test
    void wrongOffsetsAreRefused() {
        assertEquals(
                RejectReason.INVALID_RECORD,
                refusal(check(compressed(plain(5).put(FIRST_OFFSET_DELTA, (byte) 2))))
                        .reason());
    }

    /** Cut to 32 bits, it would be negative here, and 36 for a consumer. */
    @Test
    void aValueLengthOfMoreThan32BitsIsRefused() {
        ByteBuffer plain =
                new BatchBuilder().add(0, null, ByteBuffer.allocate(4)).build();
        plain.put(FIRST_OFFSET_DELTA + 2, HexFormat.of().parseHex("c880808010"));

        assertEquals(
                RejectReason.INVALID_RECORD, refusal(check(compressed(plain))).reason());
    }

    @Test
    void recordsThatBreakTheTopicsRulesAreListed() {
        var recent = new BatchRules(BYTES_MAX, TimestampType.CREATE_TIME, 15, 15, false);
        var keyed = new BatchRules(BYTES_MAX, TimestampType.CREATE_TIME, 100, 100, true);

        assertEquals(
                List.of(2),
                refusal(validator.check(compressed(plain(5)), recent, BYTES_MAX, 30))
                        .records());
        assertEquals(
                List.of(1),
                refusal(validator.check(compressed(plain(5)), keyed, BYTES_MAX, 30))
                        .records());
    }

    @Test
    void oneLimitAppliesToEachRecordAndOneToTheBatch() {
        assertNull(validator.check(compressed(plain(90)), BatchRules.DEFAULT, 100, 0));
        assertEquals(
                RejectReason.INVALID_RECORD,
                refusal(validator.check(compressed(plain(100)), BatchRules.DEFAULT, 100, 0))
                        .reason());

        assertEquals(
                RejectReason.TOO_LARGE,
                refusal(check(compressed(plain(4 * BYTES_MAX)))).reason());
        assertTrue(validator.decompressedBytes() < 2 * BYTES_MAX, "it stops at the limit");
    }

    private @Nullable BatchProblem check(ByteBuffer batch) {
        return validator.check(batch, BatchRules.DEFAULT, Integer.MAX_VALUE, 0);
    }

    private static BatchProblem refusal(@Nullable BatchProblem problem) {
        return Objects.requireNonNull(problem, "it was accepted");
    }

    private static ByteBuffer plain(int valueBytes) {
        ByteBuffer key = ByteBuffer.allocate(1);
        ByteBuffer value = ByteBuffer.allocate(valueBytes);
        return new BatchBuilder()
                .add(20, key, value)
                .add(30, null, value)
                .add(10, key, value)
                .build();
    }

    private ByteBuffer compressed(ByteBuffer plain) {
        var out = new BoundedByteArray(256, Integer.MAX_VALUE);
        out.put(plain.slice(0, BatchFormat.RECORDS));
        Codecs.compress(codec, plain.duplicate().position(BatchFormat.RECORDS), out);
        return sealed(
                ByteBuffer.allocateDirect(out.size()).put(out.view()).flip().putShort(BatchFormat.ATTRIBUTES, (short)
                        codec.id()));
    }

    static ByteBuffer sealed(ByteBuffer batch) {
        batch.putInt(BatchFormat.LENGTH, batch.limit() - BatchFormat.PREFIX);
        return batch.putInt(
                BatchFormat.CRC, new RecordBatchView().wrap(batch, 0).computeCrc());
    }
}
