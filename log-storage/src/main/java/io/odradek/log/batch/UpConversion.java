package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Up-converts the message sets of clients before 0.11 to v2 record batches. Pure and thread-safe. Needs at most three
 * times the decompressed size of the set in memory.
 */
public final class UpConversion {

    /** The maximum total decompressed size of one set's compressed messages. */
    public static final int UNPACKED_BYTES_MAX = 64 << 20;

    /** The maximum size of a record, excluding its key and value. */
    private static final int RECORD_OVERHEAD_MAX = 40;

    /** The result of the conversion. */
    public sealed interface Outcome {

        /**
         * @param batches ready to be appended; empty if the set was empty
         */
        record Converted(ByteBuffer batches, int records) implements Outcome {}

        record Refused(BatchProblem problem) implements Outcome {}
    }

    private final BatchRules rules;
    private final BoundedByteArray out;
    private final int maxUncompressedBytes;
    private BatchBuilder batch = new BatchBuilder();
    private Compression codec = Compression.NONE;
    private int records;

    /** The uncompressed size of the largest batch that exceeded the limit and can be split; 0 if none. */
    private int tooLarge;

    private UpConversion(BatchRules rules, BoundedByteArray out, int maxUncompressedBytes) {
        this.rules = rules;
        this.out = out;
        this.maxUncompressedBytes = maxUncompressedBytes;
    }

    /** Returns whether the data is in format v0 or v1. Anything else needs no conversion or is invalid. */
    public static boolean isNeeded(ByteBuffer records) {
        if (records.remaining() < BatchFormat.MAGIC_END) {
            return false;
        }
        byte magic = records.get(records.position() + BatchFormat.MAGIC);
        return magic >= 0 && magic < BatchFormat.CURRENT_MAGIC;
    }

    /**
     * Converts a produced message set. Keys, values, nulls, order, timestamps and codec are preserved. Consecutive
     * messages with the same codec share a batch, up to {@code max.message.bytes}. The batches must still pass
     * {@link BatchValidator}.
     */
    public static Outcome convert(ByteBuffer set, BatchRules rules, int maxDecompressedBytes) {
        int maxUncompressedBytes = Integer.MAX_VALUE;
        while (true) {
            UpConversion attempt = new UpConversion(
                    rules, new BoundedByteArray(set.remaining() + 256, Integer.MAX_VALUE - 64), maxUncompressedBytes);
            try {
                attempt.run(new MessageSetReader(set, rules.maxMessageBytes(), maxDecompressedBytes));
            } catch (MalformedRecordException e) {
                return new Outcome.Refused(
                        new BatchProblem(e.reason(), "The message set was rejected: " + e.getMessage()));
            }
            if (attempt.tooLarge == 0) {
                return new Outcome.Converted(attempt.out.view(), attempt.records);
            }
            maxUncompressedBytes = attempt.tooLarge / 2;
        }
    }

    private void run(MessageSetReader messages) {
        while (messages.next()) {
            check(messages);
            if (batch.count() > 0 && (messages.compression() != codec || isFull(maxRecordBytes(messages)))) {
                finishBatch();
            }
            codec = messages.compression();
            batch.add(messages.timestamp(), messages.key(), messages.value());
            records++;
        }
        if (batch.count() > 0) {
            finishBatch();
        }
    }

    private void check(MessageSetReader messages) {
        if (rules.timestampType() == TimestampType.CREATE_TIME
                && messages.timestampType() == TimestampType.LOG_APPEND_TIME) {
            throw new MalformedRecordException(
                    RejectReason.INVALID_TIMESTAMP,
                    "it has the timestamp type LogAppendTime, but the topic uses"
                            + " message.timestamp.type=CreateTime");
        }
        if (rules.keyRequired() && messages.key() == null) {
            throw new MalformedRecordException(
                    RejectReason.INVALID_RECORD, "a record has no key, which a compacted topic requires");
        }
    }

    private boolean isFull(long more) {
        long bytes = batch.sizeInBytes() + more;
        return bytes > maxUncompressedBytes || (codec == Compression.NONE && bytes > rules.maxMessageBytes());
    }

    private static long maxRecordBytes(MessageSetReader messages) {
        ByteBuffer key = messages.key();
        ByteBuffer value = messages.value();
        return RECORD_OVERHEAD_MAX + (key == null ? 0L : key.remaining()) + (value == null ? 0L : value.remaining());
    }

    private void finishBatch() {
        ByteBuffer built = batch.compression(codec).build();
        if (built.remaining() > rules.maxMessageBytes() && batch.count() > 1) {
            tooLarge = Math.max(tooLarge, batch.sizeInBytes());
        }
        out.put(built);
        batch = new BatchBuilder();
    }

    /**
     * Converts one message of a log, or one compressed wrapper, to a batch at the same offsets.
     *
     * @throws MalformedRecordException if it is corrupt, or has an offset below {@code minOffset}
     */
    public static ByteBuffer ofStored(ByteBuffer entry, int leaderEpoch, long minOffset) {
        long nextOffset = minOffset;
        MessageSetReader messages = new MessageSetReader(entry, Integer.MAX_VALUE, UNPACKED_BYTES_MAX);
        BatchBuilder batch = new BatchBuilder().leaderEpoch(leaderEpoch);
        long first = 0;
        while (messages.next()) {
            if (batch.count() == 0) {
                first = messages.offset();
                batch.baseOffset(first).compression(messages.compression());
                if (messages.timestampType() == TimestampType.LOG_APPEND_TIME) {
                    batch.appendTime(messages.timestamp());
                }
            }
            if (messages.offset() < nextOffset) {
                throw new MalformedRecordException("offsets go backwards to " + messages.offset());
            }
            batch.addAt(
                    Math.toIntExact(messages.offset() - first),
                    messages.timestamp(),
                    messages.key(),
                    messages.value(),
                    List.of());
            nextOffset = messages.offset() + 1;
        }
        return batch.build();
    }
}
