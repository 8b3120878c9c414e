package io.odradek.log.batch;

import io.odradek.fuzz.FuzzInputs;
import io.odradek.fuzz.FuzzInvariants;
import io.odradek.fuzz.FuzzedParser;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fuzzes record batches in all three message formats, and the compression codecs. */
public final class RecordParsers {
    /** The maximum decompressed size of any input. */
    private static final int DECOMPRESSED_BYTES_MAX = 64 << 10;

    private static final BatchRules RULES =
            new BatchRules(1 << 20, TimestampType.CREATE_TIME, 1L << 42, 1L << 42, false);
    private static final BatchRules KEYED =
            new BatchRules(1 << 20, TimestampType.CREATE_TIME, 1L << 42, 1L << 42, true);
    private static final long NOW_MS = 1L << 40;

    private RecordParsers() {}

    public static List<FuzzedParser> all() {
        List<FuzzedParser> all = new ArrayList<>();
        all.add(FuzzedParser.of("record-batches", RecordParsers::batches, RecordParsers::readBatches)
                // Each input is decompressed about a dozen times, and codecs have buffers.
                .within(6_000_000, 300));
        all.add(FuzzedParser.of("message-sets", RecordParsers::messageSets, RecordParsers::readMessages)
                .within(3_000_000, 300));
        for (Compression codec : Compression.values()) {
            if (codec != Compression.NONE) {
                all.add(FuzzedParser.of(
                                codec.configName(),
                                () -> List.of(
                                        compressed(codec, utf8("thread")),
                                        compressed(codec, utf8("spool ".repeat(200)))),
                                input -> decompress(codec, input),
                                MalformedRecordException.class)
                        .within(4 * DECOMPRESSED_BYTES_MAX + 300_000, 100));
            }
        }
        return all;
    }

    private static byte[] compressed(Compression codec, ByteBuffer plain) {
        BoundedByteArray out = new BoundedByteArray(100, 1 << 20);
        Codecs.compress(codec, plain, out);
        return FuzzInputs.of(out.view());
    }

    private static ByteBuffer utf8(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void decompress(Compression codec, byte[] input) {
        ByteBuffer plain;
        try {
            plain = Codecs.decompress(codec, ByteBuffer.wrap(input), DECOMPRESSED_BYTES_MAX);
        } catch (MalformedRecordException e) {
            // Format 0 verifies fewer checksums.
            plain = Codecs.decompressLegacy(
                    codec, MessageFormat.MAGIC_V0, ByteBuffer.wrap(input), DECOMPRESSED_BYTES_MAX);
        }
        BoundedByteArray again = new BoundedByteArray(100, 1 << 20);
        Codecs.compress(codec, plain, again);
        FuzzInvariants.assertRoundTrip(plain, Codecs.decompress(codec, again.view(), DECOMPRESSED_BYTES_MAX));
    }

    // Format 2.

    private static List<byte[]> batches() {
        List<byte[]> all = new ArrayList<>();
        for (Compression codec : Compression.values()) {
            all.add(FuzzInputs.of(batch().compression(codec).build()));
        }
        all.add(FuzzInputs.of(
                batch().producer(7, (short) 1, 5).transactional().baseOffset(9).build()));
        all.add(FuzzInputs.of(new TransactionMarker(true, 3).batch(7, (short) 1, 1)));
        return all;
    }

    private static BatchBuilder batch() {
        return new BatchBuilder()
                .add(NOW_MS, utf8("key"), utf8("value"), List.of(new LogRecord.Header("header", utf8("x"))))
                .add(NOW_MS + 1, null, null);
    }

    /** Reads the batches as they are, then again with corrected checksums. */
    private static void readBatches(byte[] input) {
        ByteBuffer batches = ByteBuffer.wrap(input);
        readOnce(batches);
        BatchCursor cursor = new BatchCursor(batches);
        while (cursor.next()) {
            int at = cursor.view().position();
            int end = at + cursor.view().sizeInBytes();
            FuzzInputs.fixCrc32c(batches, at + BatchFormat.CRC, at + BatchFormat.ATTRIBUTES, end);
        }
        readOnce(batches);
    }

    private static void readOnce(ByteBuffer batches) {
        Packing packing = new Packing(Compression.LZ4, Compression.LZ4.defaultLevel(), DECOMPRESSED_BYTES_MAX);
        if (Repacking.isNeeded(batches, KEYED, packing)) {
            var _ = Repacking.of(batches.duplicate(), KEYED, packing, NOW_MS);
        }
        for (byte magic = 0; magic < BatchFormat.CURRENT_MAGIC; magic++) {
            var _ = DownConversion.convert(batches.duplicate(), 0, magic, 1 << 20, DECOMPRESSED_BYTES_MAX);
        }
        BatchCursor cursor = new BatchCursor(batches);
        while (cursor.next()) {
            RecordBatchView batch = cursor.view();
            int available = batches.limit() - batch.position();
            BatchValidator validator = new BatchValidator();
            boolean fits = validator.checkReplicated(batch, available) == null;
            ByteBuffer copy = ByteBuffer.wrap(FuzzInputs.of(batch.slice()));
            boolean accepted =
                    validator.checkProduced(new RecordBatchView().wrap(copy, 0), available, RULES, NOW_MS) == null;
            var _ = TransactionMarker.find(batch);
            readRecords(batch, fits && accepted && !batch.isCompressed());
        }
    }

    /** Any batch that a log accepts must be readable. */
    private static void readRecords(RecordBatchView batch, boolean accepted) {
        try (var stream = new RecordStream(batch)) {
            RecordIterator records = new RecordIterator(batch, DECOMPRESSED_BYTES_MAX);
            RawRecordCursor raw = new RawRecordCursor(batch, DECOMPRESSED_BYTES_MAX);
            while (records.hasNext()) {
                LogRecord record = records.next();
                if (!raw.next()
                        || raw.offset() != record.offset()
                        || !stream.next()
                        || !stream.readRecord().equals(record)) {
                    throw new AssertionError("two readers differ at " + record);
                }
                FuzzInvariants.assertRoundTrip(key(record.key()), key(raw.key()));
            }
        } catch (MalformedRecordException e) {
            if (accepted) {
                throw new AssertionError("the batch was accepted but is unreadable", e);
            }
        }
    }

    private static Object key(@Nullable ByteBuffer key) {
        return key == null ? "none" : key;
    }

    // Formats 0 and 1.

    private static List<byte[]> messageSets() {
        return Stream.of(Compression.values())
                .flatMap(codec -> Stream.of((byte) 0, (byte) 1).map(magic -> messageSet(codec, magic)))
                .toList();
    }

    private static byte[] messageSet(Compression codec, byte magic) {
        ByteBuffer plain = DownConversion.convert(batch().build(), 0, magic, 1 << 20, DECOMPRESSED_BYTES_MAX)
                .messages();
        if (codec == Compression.NONE) {
            return FuzzInputs.of(plain);
        }
        byte[] compressed = compressed(codec, plain);
        ByteBuffer wrapper = ByteBuffer.allocate(MessageFormat.emptyEntryBytes(magic) + compressed.length);
        wrapper.putLong(1).putInt(wrapper.capacity() - MessageFormat.PREFIX).putInt(0);
        wrapper.put(magic).put((byte) codec.id());
        if (magic == MessageFormat.MAGIC_V1) {
            wrapper.putLong(NOW_MS);
        }
        wrapper.putInt(-1).putInt(compressed.length).put(compressed).flip();
        fixChecksums(wrapper);
        return wrapper.array();
    }

    private static void fixChecksums(ByteBuffer set) {
        for (int at = 0; set.limit() - at > MessageFormat.MAGIC; ) {
            int size = set.getInt(at + MessageFormat.SIZE);
            if (size < Integer.BYTES || size > set.limit() - at - MessageFormat.PREFIX) {
                return;
            }
            int end = at + MessageFormat.PREFIX + size;
            FuzzInputs.fixCrc32(set, at + MessageFormat.CRC, at + MessageFormat.MAGIC, end);
            at = end;
        }
    }

    private static void readMessages(byte[] input) {
        ByteBuffer set = ByteBuffer.wrap(input);
        readMessagesOnce(set);
        fixChecksums(set);
        readMessagesOnce(set);
    }

    private static void readMessagesOnce(ByteBuffer set) {
        UpConversion.Outcome outcome = UpConversion.convert(set.duplicate(), RULES, DECOMPRESSED_BYTES_MAX);
        if (outcome instanceof UpConversion.Outcome.Converted converted) {
            BatchCursor cursor = new BatchCursor(converted.batches());
            int records = 0;
            while (cursor.next()) {
                if (!cursor.view().isCrcValid()) {
                    throw new AssertionError("a converted batch with a wrong checksum");
                }
                records += cursor.view().recordCount();
                readRecords(cursor.view(), true);
            }
            FuzzInvariants.assertRoundTrip(converted.records(), records);
        }
    }
}
