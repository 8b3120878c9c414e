package io.odradek.broker.replica;

import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.ContentValidator;
import io.odradek.log.batch.Packing;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.batch.Repacking;
import io.odradek.log.shard.Shard;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Validates the contents of compressed batches, and gives batches their topic's codec. It validates on the event loop, which saves two
 * changes of threads, unless that would keep the loop from its other work for long. Confined to its event loop.
 */
final class BatchPreparer {
    /** What the event loop may decompress before it attends to other work. */
    private static final int LOOP_BYTES_MAX = 4 << 20;

    private final Shard loop;
    private final ConversionExecutor conversions;
    private final ContentValidator validator = new ContentValidator(LOOP_BYTES_MAX);

    /** The first use of a codec extracts its native library, which blocks. */
    private final Set<Compression> unloaded = EnumSet.of(Compression.SNAPPY, Compression.LZ4, Compression.ZSTD);

    private long loopBytes;
    private boolean resetQueued;

    BatchPreparer(Shard loop, ConversionExecutor conversions) {
        this.loop = loop;
        this.conversions = conversions;
    }

    /** Null if the records must be {@linkplain #prepareLater prepared later}. */
    Repacking.@Nullable Outcome tryPrepare(ByteBuffer records, TopicSettings settings) {
        if (!needsValidation(records, settings)) {
            return Repacking.isNeeded(records, settings.log().rules(), settings.compression())
                    ? null
                    : new Repacking.Outcome.Packed(records);
        }
        if (loopBytes >= LOOP_BYTES_MAX
                || Repacking.changesCodec(records, settings.compression())
                || Repacking.hasCodec(records, unloaded::contains)) {
            return null;
        }
        @Nullable
        BatchProblem problem = validator.check(
                records, settings.log().rules(), settings.decompressedRecordBytesMax(), loop.wallClockMs());
        charge(validator.decompressedBytes());
        if (problem == null) {
            return new Repacking.Outcome.Packed(records);
        }
        // The topic's limit is higher than the event loop's.
        return problem.reason() == RejectReason.TOO_LARGE ? null : new Repacking.Outcome.Refused(problem);
    }

    private void charge(long bytes) {
        loopBytes += bytes;
        if (loopBytes >= LOOP_BYTES_MAX / 4 && !resetQueued) {
            resetQueued = true;
            loop.execute(() -> {
                loopBytes = 0;
                resetQueued = false;
            });
        }
    }

    /** @param done runs on the event loop; it receives null after a bug */
    void prepareLater(
            PartitionKey partition,
            ByteBuffer records,
            TopicSettings settings,
            Consumer<Repacking.@Nullable Outcome> done) {
        long nowMs = loop.wallClockMs();
        conversions.run(partition, () -> {
            Repacking.@Nullable Outcome[] outcome = new Repacking.Outcome[1];
            try {
                outcome[0] = prepare(records, settings, nowMs);
            } finally {
                loop.execute(() -> {
                    if (outcome[0] instanceof Repacking.Outcome.Packed) {
                        unloaded.removeIf(codec -> Repacking.hasCodec(records, codec::equals));
                    }
                    done.accept(outcome[0]);
                });
            }
        });
    }

    private static Repacking.Outcome prepare(ByteBuffer records, TopicSettings settings, long nowMs) {
        BatchRules rules = settings.log().rules();
        Packing packing = settings.compression();
        if (!needsValidation(records, settings)) {
            return Repacking.of(records, rules, packing, nowMs);
        }
        boolean changesCodec = Repacking.changesCodec(records, packing);
        // The size limit applies to the stored batch.
        BatchRules asSent = changesCodec ? rules.withMaxMessageBytes(Integer.MAX_VALUE) : rules;
        @Nullable
        BatchProblem problem = new ContentValidator(packing.unpackedBytesMax())
                .check(records, asSent, settings.decompressedRecordBytesMax(), nowMs);
        if (problem != null) {
            return new Repacking.Outcome.Refused(problem);
        }
        return changesCodec ? Repacking.of(records, rules, packing, nowMs) : new Repacking.Outcome.Packed(records);
    }

    private static boolean needsValidation(ByteBuffer records, TopicSettings settings) {
        return settings.validatesCompressed() && Repacking.hasCodec(records, codec -> codec != Compression.NONE);
    }
}
