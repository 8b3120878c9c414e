package io.odradek.log.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.LegacyMessageSets.TestRecord;
import io.odradek.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.xxhash.XXHashFactory;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that legacy message sets written by Apache Kafka's classes become batches that those classes can read. */
final class UpConversionTest {

    private static final int MAX_DECOMPRESSED = UpConversion.UNPACKED_BYTES_MAX;

    private static final BatchRules RULES = rules(10 << 20, TimestampType.CREATE_TIME, false);

    private final long seed = Seeds.first();
    private final SplittableRandom random = new SplittableRandom(seed);

    private static BatchRules rules(int max, TimestampType type, boolean keyRequired) {
        return new BatchRules(max, type, Long.MAX_VALUE, Long.MAX_VALUE, keyRequired);
    }

    private static UpConversion.Outcome.Converted converted(ByteBuffer set, BatchRules rules) {
        UpConversion.Outcome outcome = UpConversion.convert(set, rules, MAX_DECOMPRESSED);
        if (outcome instanceof UpConversion.Outcome.Converted converted) {
            return converted;
        }
        throw new AssertionError(outcome);
    }

    private static BatchProblem rejected(ByteBuffer set, BatchRules rules) {
        UpConversion.Outcome outcome = UpConversion.convert(set, rules, MAX_DECOMPRESSED);
        if (outcome instanceof UpConversion.Outcome.Refused(BatchProblem problem)) {
            return problem;
        }
        throw new AssertionError(outcome);
    }

    /** Validates each batch and assigns its offsets, as the log would. */
    private static List<RecordBatchView> append(ByteBuffer batches, BatchRules rules, long offset, long nowMs) {
        List<RecordBatchView> all = new ArrayList<>();
        long next = offset;
        BatchCursor cursor = new BatchCursor(batches);
        while (cursor.next()) {
            RecordBatchView batch = cursor.view();
            assertNull(new BatchValidator().checkProduced(batch, batches.limit() - batch.position(), rules, nowMs));
            batch.setBaseOffset(next);
            next = batch.nextOffset();
            all.add(new RecordBatchView().wrap(batches, batch.position()));
        }
        assertEquals(0, cursor.remaining());
        return all;
    }

    private static List<TestRecord> expected(List<TestRecord> records, byte magic, long baseOffset) {
        List<TestRecord> all = new ArrayList<>();
        for (TestRecord r : records) {
            all.add(r.at(baseOffset + all.size(), magic == 0 ? -1 : r.timestamp()));
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(bytes = {0, 1})
    void everyLegacyCodecIsConvertedAndPreserved(byte magic) {
        System.out.println("UpConversionTest -Dodradek.seed=" + seed);
        for (int round = 0; round < 40; round++) {
            for (Compression codec : LegacyMessageSets.CODECS) {
                List<TestRecord> sent = LegacyMessageSets.random(random, 1 + random.nextInt(200), random.nextInt(50));
                ByteBuffer set = LegacyMessageSets.set(magic, codec, LegacyMessageSets.type(magic), sent);
                assertEquals(LegacyMessageSets.readByApache(set.duplicate()), LegacyMessageSets.readByUs(set));
                UpConversion.Outcome.Converted converted = converted(set, RULES);
                assertEquals(sent.size(), converted.records());
                List<RecordBatchView> batches = append(converted.batches(), RULES, 900, 1);
                assertEquals(1, batches.size());
                assertEquals(codec, batches.getFirst().compression());
                assertEquals(
                        expected(sent, magic, 900),
                        LegacyMessageSets.readByApache(converted.batches()),
                        "seed " + seed);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(bytes = {0, 1})
    void snappyWithoutFramingIsRead(byte magic) throws IOException {
        List<TestRecord> sent = LegacyMessageSets.random(random, 50, 0);
        ByteBuffer set = LegacyMessageSets.rawSnappy(magic, sent);
        var converted = converted(set, RULES);
        append(converted.batches(), RULES, 0, 1);
        assertEquals(expected(sent, magic, 0), LegacyMessageSets.readByApache(converted.batches()));
    }

    @Test
    void offsetsInsideAreRelativeInFormat1AndAbsoluteInFormat0() throws IOException {
        List<TestRecord> sent = LegacyMessageSets.random(random, 5, 1000);
        List<Long> offsets = List.of(1000L, 1001L, 1002L, 1003L, 1004L);
        for (byte magic = 0; magic <= 1; magic++) {
            ByteBuffer set = LegacyMessageSets.rawSnappy(magic, sent);
            assertEquals(
                    offsets,
                    LegacyMessageSets.readByUs(set).stream()
                            .map(TestRecord::offset)
                            .toList());
            assertEquals(
                    offsets,
                    LegacyMessageSets.readByApache(set).stream()
                            .map(TestRecord::offset)
                            .toList());
        }
    }

    @Test
    void aSetOfManyCompressedAndPlainMessagesKeepsItsOrder() {
        for (int round = 0; round < 30; round++) {
            List<TestRecord> sent = new ArrayList<>();
            List<ByteBuffer> sets = new ArrayList<>();
            byte magic = (byte) random.nextInt(2);
            for (int part = 0; part < 6; part++) {
                List<TestRecord> some = LegacyMessageSets.random(random, 1 + random.nextInt(20), sent.size());
                Compression codec = LegacyMessageSets.CODECS.get(random.nextInt(4));
                sets.add(LegacyMessageSets.set(magic, codec, LegacyMessageSets.type(magic), some));
                sent.addAll(some);
            }
            var converted = converted(LegacyMessageSets.concat(sets), RULES);
            append(converted.batches(), RULES, 0, 1);
            assertEquals(expected(sent, magic, 0), LegacyMessageSets.readByApache(converted.batches()), "seed " + seed);
        }
    }

    @Test
    void aSetAboveTheMaximumBatchSizeIsSplit() {
        List<TestRecord> sent = LegacyMessageSets.random(random, 400, 0);
        ByteBuffer set = LegacyMessageSets.set((byte) 1, Compression.NONE, LegacyMessageSets.type((byte) 1), sent);
        BatchRules small = rules(2000, TimestampType.CREATE_TIME, false);
        var converted = converted(set, small);
        assertTrue(append(converted.batches(), small, 0, 1).size() > 10);
        assertEquals(expected(sent, (byte) 1, 0), LegacyMessageSets.readByApache(converted.batches()));
    }

    @Test
    void aSetThatGrowsWhenRecompressedIsSplit() throws IOException {
        List<TestRecord> sent = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            StringBuilder words = new StringBuilder();
            for (int w = 0; w < 100; w++) {
                words.append("word").append(random.nextInt(500)).append(' ');
            }
            sent.add(new TestRecord(i, i, null, words.toString()));
        }
        byte[] uncompressed = LegacyMessageSets.bytes(
                LegacyMessageSets.set((byte) 1, Compression.NONE, LegacyMessageSets.type((byte) 1), sent));
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream best = new LZ4FrameOutputStream(
                compressed,
                LZ4FrameOutputStream.BLOCKSIZE.SIZE_4MB,
                -1,
                LZ4Factory.fastestInstance().highCompressor(17),
                XXHashFactory.fastestInstance().hash32(),
                LZ4FrameOutputStream.FLG.Bits.BLOCK_INDEPENDENCE)) {
            best.write(uncompressed);
        }
        ByteBuffer set = LegacyMessageSets.wrapper((byte) 1, CompressionType.LZ4, 199, compressed.toByteArray());
        BatchRules tight = rules(set.remaining(), TimestampType.CREATE_TIME, false);
        var converted = converted(set, tight);
        assertTrue(append(converted.batches(), tight, 0, 1).size() > 1);
        assertEquals(expected(sent, (byte) 1, 0), LegacyMessageSets.readByApache(converted.batches()));
    }

    @Test
    void logAppendTimeComesFromTheTopic() {
        List<TestRecord> sent = LegacyMessageSets.random(random, 20, 0);
        ByteBuffer claimed = LegacyMessageSets.set(
                (byte) 1, Compression.GZIP, org.apache.kafka.common.record.TimestampType.LOG_APPEND_TIME, sent);
        assertEquals(RejectReason.INVALID_TIMESTAMP, rejected(claimed, RULES).reason());
        BatchRules logAppendTime = rules(10 << 20, TimestampType.LOG_APPEND_TIME, false);
        var converted = converted(claimed, logAppendTime);
        append(converted.batches(), logAppendTime, 0, 4242);
        LegacyMessageSets.readByApache(converted.batches()).forEach(record -> assertEquals(4242, record.timestamp()));
    }

    @Test
    void aCompactedTopicRequiresKeysInsideCompressedMessages() {
        List<TestRecord> sent = List.of(new TestRecord(0, 1, "k", "v"), new TestRecord(1, 1, null, "v"));
        for (Compression codec : LegacyMessageSets.CODECS) {
            ByteBuffer set = LegacyMessageSets.set((byte) 0, codec, LegacyMessageSets.type((byte) 0), sent);
            BatchProblem problem = rejected(set, rules(1 << 20, TimestampType.CREATE_TIME, true));
            assertEquals(RejectReason.INVALID_RECORD, problem.reason());
            assertTrue(problem.message().contains("key"), problem.message());
        }
    }

    @Test
    void invalidSetsAreRejectedWithTheRightReason() throws IOException {
        List<TestRecord> sent = LegacyMessageSets.random(random, 20, 0);
        ByteBuffer inner = LegacyMessageSets.set((byte) 1, Compression.GZIP, LegacyMessageSets.type((byte) 1), sent);
        ByteBuffer nested =
                LegacyMessageSets.wrapper((byte) 1, CompressionType.GZIP, 0, gzip(LegacyMessageSets.bytes(inner)));
        assertEquals(RejectReason.INVALID_RECORD, rejected(nested, RULES).reason());
        ByteBuffer otherFormat = LegacyMessageSets.wrapper(
                (byte) 0,
                CompressionType.GZIP,
                0,
                gzip(LegacyMessageSets.bytes(
                        LegacyMessageSets.set((byte) 1, Compression.NONE, LegacyMessageSets.type((byte) 1), sent))));
        assertEquals(RejectReason.INVALID_RECORD, rejected(otherFormat, RULES).reason());
        ByteBuffer empty = LegacyMessageSets.wrapper((byte) 1, CompressionType.GZIP, 0, gzip(new byte[0]));
        assertEquals(RejectReason.INVALID_RECORD, rejected(empty, RULES).reason());
        ByteBuffer large = LegacyMessageSets.set((byte) 1, Compression.NONE, LegacyMessageSets.type((byte) 1), sent);
        int largest = 0;
        for (int at = 0; at < large.limit(); at += 12 + large.getInt(at + 8)) {
            largest = Math.max(largest, 12 + large.getInt(at + 8));
        }
        BatchRules tight = rules(largest - 1, TimestampType.CREATE_TIME, false);
        assertEquals(RejectReason.TOO_LARGE, rejected(large, tight).reason());
        ByteBuffer zstd = inner.duplicate();
        zstd.put(17, (byte) 4);
        LegacyMessageSets.repairChecksum(zstd);
        assertEquals(RejectReason.CORRUPT, rejected(zstd, RULES).reason());
        assertTrue(rejected(zstd, RULES).message().contains("compression type 4"));
    }

    @Test
    void aWrongLz4HeaderChecksumIsAcceptedOnlyInFormatZero() {
        List<TestRecord> sent = LegacyMessageSets.random(random, 20, 0);
        for (byte magic = 0; magic <= 1; magic++) {
            ByteBuffer set = LegacyMessageSets.set(magic, Compression.LZ4, LegacyMessageSets.type(magic), sent);
            int frame = (magic == 0 ? 18 : 26) + 4 + 4;
            int descriptorChecksum = frame + 6;
            set.put(descriptorChecksum, (byte) ~set.get(descriptorChecksum));
            LegacyMessageSets.repairChecksum(set);
            if (magic == 0) {
                assertEquals(20, converted(set, RULES).records());
            } else {
                assertEquals(RejectReason.CORRUPT, rejected(set, RULES).reason());
            }
        }
    }

    @Test
    void aSetAboveTheDecompressionLimitIsRejected() throws IOException {
        byte[] much = LegacyMessageSets.zeros(MAX_DECOMPRESSED + 1000);
        ByteArrayOutputStream lz4 = new ByteArrayOutputStream();
        try (OutputStream out = LegacyMessageSets.apache(Compression.LZ4)
                .wrapForOutput(
                        new org.apache.kafka.common.utils.internals.ByteBufferOutputStream(1 << 20) {
                            @Override
                            public void write(byte[] b, int off, int len) {
                                lz4.write(b, off, len);
                            }

                            @Override
                            public void write(int b) {
                                lz4.write(b);
                            }
                        },
                        (byte) 1)) {
            out.write(much);
        }
        assertBomb(CompressionType.GZIP, gzip(much));
        assertBomb(CompressionType.SNAPPY, org.xerial.snappy.Snappy.compress(much));
        assertBomb(CompressionType.LZ4, lz4.toByteArray());
    }

    private static void assertBomb(CompressionType codec, byte[] compressed) {
        ByteBuffer set = LegacyMessageSets.wrapper((byte) 1, codec, 0, compressed);
        BatchProblem problem = rejected(set, rules(64 << 20, TimestampType.CREATE_TIME, false));
        assertEquals(RejectReason.TOO_LARGE, problem.reason(), problem.message());
    }

    private static byte[] gzip(byte[] uncompressed) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(uncompressed);
        }
        return bytes.toByteArray();
    }
}
