package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses batches before an append when their contents matter: to recompress them with the topic's codec, to check
 * that every record has a key, or to compute a maximum timestamp that an old client left out of the header (timestamp
 * lookups, rolling and retention rely on it). Pure and thread-safe. It is CPU-intensive and needs up to twice the
 * decompressed size in memory, so call it on an I/O thread.
 */
public final class Repacking {

    /** The result of the recompression. */
    public sealed interface Outcome {

        /**
         * @param batches ready to be appended; equal to the input if nothing had to change
         */
        record Packed(ByteBuffer batches) implements Outcome {}

        record Refused(BatchProblem problem) implements Outcome {}
    }

    private final BatchRules rules;
    private final Packing packing;
    private final long nowMs;
    private final BatchValidator validator = new BatchValidator();
    private final RecordBatchView view = new RecordBatchView();
    private final BoundedByteArray out;

    private Repacking(ByteBuffer records, BatchRules rules, Packing packing, long nowMs) {
        // The append checks the size limit, on the recompressed batch.
        this.rules = rules.withMaxMessageBytes(Integer.MAX_VALUE);
        this.packing = packing;
        this.nowMs = nowMs;
        this.out = new BoundedByteArray(records.remaining() + 256, Integer.MAX_VALUE - 64);
    }

    /**
     * Returns whether any of these batches has to be decompressed. Malformed input is left for {@link BatchValidator}
     * to reject.
     */
    public static boolean isNeeded(ByteBuffer records, BatchRules rules, Packing packing) {
        return anyBatch(records, batch -> isNeeded(batch, rules, packing));
    }

    /** Whether the topic stores any of these batches with another codec. */
    public static boolean changesCodec(ByteBuffer records, Packing packing) {
        return packing.codec() != null && hasCodec(records, packing::changes);
    }

    public static boolean hasCodec(ByteBuffer records, Predicate<Compression> matches) {
        return anyBatch(records, batch -> matches.test(batch.compression()));
    }

    /** Stops at a malformed batch. */
    private static boolean anyBatch(ByteBuffer records, Predicate<RecordBatchView> matches) {
        RecordBatchView batch = new RecordBatchView();
        int at = records.position();
        while (records.limit() - at >= BatchFormat.RECORDS) {
            batch.wrap(records, at);
            int size = batch.sizeInBytes();
            if (batch.magic() != BatchFormat.CURRENT_MAGIC
                    || size < BatchFormat.RECORDS
                    || size > records.limit() - at
                    || !Compression.isKnown(batch.compressionId())) {
                return false;
            }
            if (matches.test(batch)) {
                return true;
            }
            at += size;
        }
        return false;
    }

    private static boolean isNeeded(RecordBatchView batch, BatchRules rules, Packing packing) {
        return packing.changes(batch.compression())
                || (batch.isCompressed() && (rules.keyRequired() || lacksMaxTimestamp(batch, rules)));
    }

    /** Returns whether the header lacks the maximum timestamp although the records may have timestamps. */
    private static boolean lacksMaxTimestamp(RecordBatchView batch, BatchRules rules) {
        return batch.maxTimestamp() == BatchFormat.NO_TIMESTAMP && rules.timestampType() == TimestampType.CREATE_TIME;
    }

    /**
     * Decompresses the batches, validates every record as if it had arrived uncompressed, and recompresses them.
     * Offsets, timestamps, producer fields and order are preserved. The result must still pass {@link BatchValidator}.
     */
    public static Outcome of(ByteBuffer records, BatchRules rules, Packing packing, long nowMs) {
        return new Repacking(records, rules, packing, nowMs).run(records, null);
    }

    /** Like {@link #of}, for a single batch whose records the caller has from {@link RecordFieldCursor#recordsOf}. */
    public static Outcome ofDecompressed(
            ByteBuffer batch, ByteBuffer decompressed, BatchRules rules, Packing packing, long nowMs) {
        return new Repacking(batch, rules, packing, nowMs).run(batch, decompressed);
    }

    private Outcome run(ByteBuffer records, @Nullable ByteBuffer decompressed) {
        for (int at = records.position(); at < records.limit(); at += view.sizeInBytes()) {
            view.wrap(records, at);
            BatchProblem problem = BatchValidator.checkIntegrity(view, records.limit() - at);
            if (problem != null) {
                return new Outcome.Refused(problem);
            }
            if (!Compression.isKnown(view.compressionId()) || !isNeeded(view, rules, packing)) {
                out.put(view.slice());
                continue;
            }
            try {
                problem = recompress(
                        decompressed != null
                                ? decompressed
                                : Codecs.decompress(view.compression(), recordsOf(view), packing.unpackedBytesMax()));
            } catch (MalformedRecordException e) {
                problem = new BatchProblem(e.reason(), "The record batch was rejected: " + e.getMessage());
            }
            if (problem != null) {
                return new Outcome.Refused(problem);
            }
        }
        return new Outcome.Packed(out.view());
    }

    private @Nullable BatchProblem recompress(ByteBuffer records) {
        RecordBatchView uncompressed = assemble(view, Compression.NONE, records);
        BatchProblem problem = validator.checkProduced(uncompressed, uncompressed.sizeInBytes(), rules, nowMs);
        if (problem == null) {
            if (rules.timestampType() == TimestampType.LOG_APPEND_TIME) {
                // The append sets the log append time. The topic may use CreateTime by then, and would reject a batch
                // that is already stamped.
                uncompressed.setMaxTimestamp(view.timestampType(), view.maxTimestamp());
            }
            @Nullable Compression codec = packing.codec();
            if (codec == null) {
                out.put(
                        view.maxTimestamp() != uncompressed.maxTimestamp()
                                ? withMaxTimestamp(uncompressed.maxTimestamp())
                                : view.slice());
            } else if (codec == Compression.NONE) {
                out.put(uncompressed.slice());
            } else {
                out.put(assemble(uncompressed, codec, recordsOf(uncompressed)).slice());
            }
        }
        return problem;
    }

    /** Returns a copy of the batch as it was sent, with the maximum timestamp filled in. */
    private ByteBuffer withMaxTimestamp(long maxTimestamp) {
        ByteBuffer copy =
                ByteBuffer.allocate(view.sizeInBytes()).put(view.slice()).flip();
        new RecordBatchView().wrap(copy, 0).setMaxTimestamp(TimestampType.CREATE_TIME, maxTimestamp);
        return copy;
    }

    static ByteBuffer recordsOf(RecordBatchView batch) {
        return batch.buffer().slice(batch.position() + BatchFormat.RECORDS, batch.sizeInBytes() - BatchFormat.RECORDS);
    }

    /** Builds a batch from {@code header} and {@code records}, compressed with {@code codec}. */
    private RecordBatchView assemble(RecordBatchView header, Compression codec, ByteBuffer records) {
        BoundedByteArray boundedByteArray =
                new BoundedByteArray(BatchFormat.RECORDS + records.remaining(), Integer.MAX_VALUE - 64);
        boundedByteArray.put(header.buffer().slice(header.position(), BatchFormat.RECORDS));
        Codecs.compress(codec, packing.level(), records, boundedByteArray);
        ByteBuffer batch = boundedByteArray.view();
        batch.putInt(BatchFormat.LENGTH, batch.limit() - BatchFormat.PREFIX);
        int attributes = (header.attributes() & ~BatchFormat.COMPRESSION_BITS) | codec.id();
        batch.putShort(BatchFormat.ATTRIBUTES, (short) attributes);
        RecordBatchView assembled = new RecordBatchView().wrap(batch, 0);
        batch.putInt(BatchFormat.CRC, assembled.computeCrc());
        return assembled;
    }
}
