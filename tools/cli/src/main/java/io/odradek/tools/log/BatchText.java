package io.odradek.tools.log;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.Sequences;
import io.odradek.log.batch.TimestampType;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats batches and records as Apache Kafka's kafka-dump-log does. Pure. */
final class BatchText {
    private static final short ABORT = 0;
    private static final short COMMIT = 1;

    private BatchText() {}

    static String of(RecordBatchView batch, long position, boolean crcValid) {
        return "baseOffset: %d lastOffset: %d count: %d baseSequence: %d lastSequence: %d producerId: %d producerEpoch: %d partitionLeaderEpoch: %d isTransactional: %b isControl: %b deleteHorizonMs: %s position: %d %s: %d size: %d magic: %d compresscodec: %s crc: %d isvalid: %b"
                .formatted(
                        batch.baseOffset(),
                        batch.lastOffset(),
                        batch.recordCount(),
                        batch.baseSequence(),
                        batch.lastSequence(),
                        batch.producerId(),
                        batch.producerEpoch(),
                        batch.leaderEpoch(),
                        batch.isTransactional(),
                        batch.isControl(),
                        batch.hasDeleteHorizon() ? OptionalLong.of(batch.deleteHorizonMs()) : OptionalLong.empty(),
                        position,
                        name(batch.timestampType()),
                        batch.maxTimestamp(),
                        batch.sizeInBytes(),
                        batch.magic(),
                        Compression.byId(batch.compressionId())
                                .map(Compression::configName)
                                .orElse("unknown"),
                        Integer.toUnsignedLong(batch.crc()),
                        crcValid);
    }

    private static String name(TimestampType type) {
        return type == TimestampType.CREATE_TIME ? "CreateTime" : "LogAppendTime";
    }

    static String of(RecordBatchView batch, LogRecord record) {
        int delta = (int) (record.offset() - batch.baseOffset());
        return "| offset: %d %s: %d keySize: %d valueSize: %d sequence: %d headerKeys: %s"
                .formatted(
                        record.offset(),
                        name(batch.timestampType()),
                        record.timestamp(),
                        size(record.key()),
                        size(record.value()),
                        batch.baseSequence() == BatchFormat.NO_SEQUENCE
                                ? BatchFormat.NO_SEQUENCE
                                : Sequences.plus(batch.baseSequence(), delta),
                        record.headers().stream()
                                .map(LogRecord.Header::key)
                                .collect(Collectors.joining(",", "[", "]")));
    }

    private static int size(@Nullable ByteBuffer bytes) {
        return bytes == null ? -1 : bytes.remaining();
    }

    /** Formats a control record. */
    static String marker(LogRecord record) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        if (key == null || key.remaining() < 4) {
            return "";
        }
        short type = key.getShort(key.position() + 2);
        if ((type != ABORT && type != COMMIT) || value == null || value.remaining() < 6) {
            return Optional.ofNullable(value)
                    .flatMap(bytes -> KraftControlText.of(type, bytes))
                    .orElse(" controlType: " + type);
        }
        return " endTxnMarker: %s coordinatorEpoch: %d"
                .formatted(type == COMMIT ? "COMMIT" : "ABORT", value.getInt(value.position() + 2));
    }
}
