package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Generates and decodes record batches. */
final class Batches {
    /** Generated timestamps are an hour older than this, so any later one comes from a server's clock. */
    static final long START_MS = System.currentTimeMillis();

    /** Stands for records on which Apache Kafka's consumer fails. */
    static final String UNREADABLE = "unreadable";

    private Batches() {}

    static long timestamp(Dice dice) {
        return START_MS - TimeUnit.HOURS.toMillis(1) + dice.below(20);
    }

    static MemoryRecords generate(
            Dice dice, int count, long producerId, long epoch, int sequence, boolean transactional) {
        var records = new SimpleRecord[count];
        for (int i = 0; i < count; i++) {
            byte[] key = dice.rarely() ? null : new byte[] {(byte) dice.below(3)};
            byte[] value = dice.rarely()
                    ? null
                    : Utils.utf8(Integer.toString(dice.below(10)).repeat(dice.mostly(2, 0, 300)));
            records[i] = new SimpleRecord(timestamp(dice), key, value);
        }
        Compression codec = Compression.of(dice.oneOf("none", "none", "none", "gzip", "snappy", "lz4", "zstd"))
                .build();
        return MemoryRecords.withRecords(
                RecordBatch.MAGIC_VALUE_V2,
                0,
                codec,
                TimestampType.CREATE_TIME,
                producerId,
                (short) epoch,
                sequence,
                -1,
                transactional,
                records);
    }

    /** No batch, a truncated one, two of them, or one with a wrong checksum. */
    static MemoryRecords malformed(Dice dice, MemoryRecords valid) {
        int size = valid.sizeInBytes();
        ByteBuffer twice = ByteBuffer.allocate(2 * size)
                .put(valid.buffer())
                .put(valid.buffer())
                .flip();
        int checksumAt = 17;
        return MemoryRecords.readableRecords(
                switch (dice.below(4)) {
                    case 0 -> twice.limit(0);
                    case 1 -> twice.limit(size - 1);
                    case 2 -> twice;
                    default -> twice.limit(size).putInt(checksumAt, ~twice.getInt(checksumAt));
                });
    }

    /** Like a client, ignores a partial batch at the end. */
    static List<Struct> read(MemoryRecords records) {
        List<Struct> batches = new ArrayList<>();
        for (RecordBatch batch : records.batches()) {
            batches.add(struct(
                    "offset",
                    batch.baseOffset(),
                    "lastOffset",
                    batch.lastOffset(),
                    "valid",
                    batch.isValid(),
                    "leaderEpoch",
                    batch.partitionLeaderEpoch(),
                    "codec",
                    batch.compressionType(),
                    "timestampType",
                    batch.timestampType(),
                    "maxTimestamp",
                    batch.maxTimestamp(),
                    "producerId",
                    batch.producerId(),
                    "producerEpoch",
                    batch.producerEpoch(),
                    "sequence",
                    batch.baseSequence(),
                    "transactional",
                    batch.isTransactional(),
                    "control",
                    batch.isControlBatch(),
                    "records",
                    contents(batch)));
        }
        return batches;
    }

    private static Object contents(RecordBatch batch) {
        try {
            List<Struct> contents = new ArrayList<>();
            batch.forEach(it -> contents.add(struct(
                    "offset",
                    it.offset(),
                    "timestamp",
                    it.timestamp(),
                    "key",
                    Utils.toNullableArray(it.key()),
                    "value",
                    Utils.toNullableArray(it.value()))));
            return contents;
        } catch (RuntimeException _) {
            return UNREADABLE;
        }
    }
}
