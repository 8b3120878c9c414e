package io.odradek.log.batch;

import org.jspecify.annotations.Nullable;

/**
 * A topic's compression settings for stored batches.
 *
 * @param codec {@code compression.type}; null keeps each producer's codec
 * @param level the codec's {@code compression.CODEC.level}
 * @param unpackedBytesMax the maximum decompressed size of a batch
 */
public record Packing(@Nullable Compression codec, int level, int unpackedBytesMax) {

    /** Keeps the producer's codec. */
    public static final Packing AS_SENT = new Packing(null, 0, Integer.MAX_VALUE - 64);

    public Packing(Compression codec) {
        this(codec, codec.defaultLevel(), Integer.MAX_VALUE - 64);
    }

    /** Returns whether a batch compressed with {@code sent} must be recompressed. */
    boolean changes(Compression sent) {
        return codec != null && codec != sent;
    }
}
