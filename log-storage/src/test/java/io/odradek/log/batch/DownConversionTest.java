package io.odradek.log.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.LegacyMessageSets.TestRecord;
import io.odradek.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that stored batches are down-converted to v0 and v1 messages that Apache Kafka's classes can read. */
final class DownConversionTest {

    private static final int MAX_DECOMPRESSED = DownConversion.UNPACKED_BYTES_MAX;

    private final long seed = Seeds.first();
    private final SplittableRandom random = new SplittableRandom(seed);

    private static ByteBuffer batch(Compression codec, List<TestRecord> records) {
        BatchBuilder builder = new BatchBuilder()
                .baseOffset(records.getFirst().offset())
                .leaderEpoch(3)
                .compression(codec);
        for (TestRecord r : records) {
            builder.addAt(
                    (int) (r.offset() - records.getFirst().offset()),
                    r.timestamp(),
                    r.keyBytes(),
                    r.valueBytes(),
                    List.of(new LogRecord.Header("dropped", null)));
        }
        return builder.build();
    }

    private static List<TestRecord> expectedMessages(List<TestRecord> records, long from, byte magic) {
        return records.stream()
                .filter(r -> r.offset() >= from)
                .map(r -> r.at(r.offset(), magic == 0 ? -1 : r.timestamp()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(bytes = {0, 1})
    void everyCodecIsReadFromTheRequestedOffset(byte magic) {
        System.out.println("DownConversionTest -Dodradek.seed=" + seed);
        for (int round = 0; round < 40; round++) {
            List<TestRecord> stored = new ArrayList<>();
            List<ByteBuffer> batches = new ArrayList<>();
            long next = random.nextInt(1000);
            for (Compression codec : Compression.values()) {
                List<TestRecord> some = LegacyMessageSets.random(random, 1 + random.nextInt(80), next);
                if (random.nextInt(3) == 0 && some.size() > 5) {
                    some.subList(1, 4).clear(); // a gap, as after compaction
                }
                batches.add(batch(codec, some));
                stored.addAll(some);
                next = some.getLast().offset() + 1 + random.nextInt(3);
            }
            ByteBuffer all = LegacyMessageSets.concat(batches);
            long first = stored.getFirst().offset();
            long from = first + random.nextLong(next - first);
            var converted = DownConversion.convert(all, from, magic, 100 << 20, MAX_DECOMPRESSED);
            assertNull(converted.problem());
            List<TestRecord> expected = expectedMessages(stored, from, magic);
            assertEquals(expected, LegacyMessageSets.readByApache(converted.messages()), "seed " + seed);
            assertEquals(expected, LegacyMessageSets.readByUs(converted.messages()), "seed " + seed);
        }
    }

    @Test
    void aClientCanReadEverythingInSmallFetches() {
        for (Compression codec : Compression.values()) {
            List<TestRecord> stored = LegacyMessageSets.random(random, 300, 50);
            ByteBuffer all = LegacyMessageSets.concat(
                    List.of(batch(codec, stored.subList(0, 200)), batch(codec, stored.subList(200, 300))));
            List<TestRecord> read = new ArrayList<>();
            long from = 50;
            while (from < 350) {
                int max = 1 + random.nextInt(2000);
                var converted = DownConversion.convert(all, from, (byte) 1, max, MAX_DECOMPRESSED);
                List<TestRecord> chunk = LegacyMessageSets.readByApache(converted.messages());
                assertTrue(!chunk.isEmpty(), "at least one message, however small the limit");
                assertTrue(chunk.size() == 1 || converted.messages().remaining() <= max);
                read.addAll(chunk);
                from = chunk.getLast().offset() + 1;
            }
            assertEquals(stored, read, "seed " + seed);
        }
    }

    @Test
    void markersAreLeftOut() {
        ByteBuffer marker = new TransactionMarker(true, 1).batch(7, (short) 0, 5);
        new RecordBatchView().wrap(marker, 0).setBaseOffset(1);
        List<TestRecord> first = List.of(new TestRecord(0, 1, "k", "v"));
        List<TestRecord> last = List.of(new TestRecord(2, 1, "k", "w"));
        ByteBuffer all = LegacyMessageSets.concat(
                List.of(batch(Compression.NONE, first), marker, batch(Compression.GZIP, last)));
        var converted = DownConversion.convert(all, 0, (byte) 1, 1 << 20, MAX_DECOMPRESSED);
        assertEquals(List.of(first.getFirst(), last.getFirst()), LegacyMessageSets.readByApache(converted.messages()));
    }

    @Test
    void logAppendTimeIsPreserved() {
        ByteBuffer batch = new BatchBuilder()
                .appendTime(4242)
                .add(1, null, ByteBuffer.wrap(new byte[] {1}))
                .build();
        var converted = DownConversion.convert(batch, 0, (byte) 1, 1 << 20, MAX_DECOMPRESSED);
        var read = org.apache.kafka.common.record.internal.MemoryRecords.readableRecords(converted.messages())
                .batches()
                .iterator()
                .next();
        assertEquals(org.apache.kafka.common.record.TimestampType.LOG_APPEND_TIME, read.timestampType());
        assertEquals(4242, read.iterator().next().timestamp());
    }

    @Test
    void corruptionIsReportedAfterTheIntactMessages() {
        List<TestRecord> stored = LegacyMessageSets.random(random, 20, 0);
        ByteBuffer intact = batch(Compression.GZIP, stored.subList(0, 10));
        ByteBuffer broken = batch(Compression.GZIP, stored.subList(10, 20));
        broken.put(broken.limit() - 1, (byte) ~broken.get(broken.limit() - 1));
        ByteBuffer all = LegacyMessageSets.concat(List.of(intact, broken));
        var converted = DownConversion.convert(all, 0, (byte) 1, 1 << 20, MAX_DECOMPRESSED);
        assertEquals(stored.subList(0, 10), LegacyMessageSets.readByApache(converted.messages()));
        assertNotNull(converted.problem());
        var nothing = DownConversion.convert(all, 10, (byte) 1, 1 << 20, MAX_DECOMPRESSED);
        assertEquals(0, nothing.messages().remaining());
        assertNotNull(nothing.problem());
    }

    /** Otherwise each small fetch would pay for the whole batch. */
    @Test
    void aBatchIsDecompressedOnlyAsFarAsTheResponseNeeds() {
        for (Compression codec : Compression.values()) {
            BatchBuilder batch = new BatchBuilder().compression(codec);
            for (int i = 0; i < 2_000; i++) {
                batch.add(0, null, ByteBuffer.allocate(1_000));
            }
            var converted = DownConversion.convert(batch.build(), 0, (byte) 1, 3_500, 200_000);
            assertNull(converted.problem(), codec.name());
            assertEquals(3, LegacyMessageSets.readByApache(converted.messages()).size());
        }
    }

    @Test
    void noCorruptByteCausesAnException() {
        List<TestRecord> stored = LegacyMessageSets.random(random, 6, 0);
        for (Compression codec : Compression.values()) {
            ByteBuffer good = batch(codec, stored);
            for (int i = 0; i < good.limit(); i++) {
                ByteBuffer bad = LegacyMessageSets.copy(good);
                bad.put(i, (byte) random.nextInt(256));
                RecordBatchView view = new RecordBatchView().wrap(bad, 0);
                if (i > BatchFormat.CRC + 3 && view.sizeInBytes() == bad.limit()) {
                    bad.putInt(BatchFormat.CRC, view.computeCrc());
                }
                var converted = DownConversion.convert(bad, 0, (byte) 0, 1 << 20, 1 << 20);
                assertTrue(converted.messages().remaining() <= 1 << 21, "seed " + seed);
                ByteBuffer truncated = good.slice(0, i);
                DownConversion.convert(truncated, 0, (byte) 1, 1 << 20, 1 << 20);
            }
        }
    }

    @Test
    void aBatchBeyondTheDecompressedLimitIsReportedAfterTheEarlierMessages() {
        List<TestRecord> earlier = LegacyMessageSets.random(random, 3, 0);
        for (Compression codec : EnumSet.complementOf(EnumSet.of(Compression.NONE))) {
            ByteBuffer large = new BatchBuilder()
                    .baseOffset(3)
                    .compression(codec)
                    .add(0, null, ByteBuffer.allocate(100_000))
                    .build();
            ByteBuffer all = LegacyMessageSets.concat(List.of(batch(Compression.NONE, earlier), large));
            var converted = DownConversion.convert(all, 0, (byte) 1, 1 << 20, 10_000);
            assertNotNull(converted.problem(), codec.name());
            assertEquals(earlier, LegacyMessageSets.readByApache(converted.messages()));
        }
    }
}
