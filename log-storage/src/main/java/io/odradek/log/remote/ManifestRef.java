package io.odradek.log.remote;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A reference to a manifest, or to one of its pages, with enough of a summary that routine checks need no request. A
 * partition's head in the cluster metadata embeds one.
 *
 * @param key of the root or page; empty if there are no objects
 * @param size of the root or page in bytes
 * @param crc the checksum of the root or page, which ties the reference to exactly this content
 * @param summary covers all objects; its base offset may be below the log start offset
 */
public record ManifestRef(String key, int size, int crc, int height, RangeSummary summary, RangeSummary firstObject)
        implements ManifestNode {

    /** The limit for a root or page. */
    public static final int MAX_BYTES = 8 << 20;

    static final int MAX_HEIGHT = 64;

    private static final byte VERSION = 1;

    public ManifestRef {
        if (size < 0
                || size > MAX_BYTES
                || height < 0
                || height > MAX_HEIGHT
                || key.isEmpty() != (summary.objectCount() == 0)) {
            throw new IllegalArgumentException("invalid size, height or object count of manifest " + key);
        }
    }

    /** The manifest without objects of a remote log that ends at {@code endOffset}. It is not stored in the bucket. */
    public static ManifestRef empty(long endOffset, int endEpoch) {
        RangeSummary none = RangeSummary.empty(endOffset, endEpoch);
        return new ManifestRef("", 0, 0, 0, none, none);
    }

    public boolean isEmpty() {
        return key.isEmpty();
    }

    /** Where the first object begins; {@link #endOffset} if there is none. */
    public long baseOffset() {
        return summary.baseOffset();
    }

    /** Exclusive. */
    public long endOffset() {
        return summary.endOffset();
    }

    /** The leader epoch at {@code endOffset - 1}, or -1. */
    public int endEpoch() {
        return summary.endEpoch();
    }

    /** The size of all record batches. */
    public long bytes() {
        return summary.bytes();
    }

    public long objectCount() {
        return summary.objectCount();
    }

    /** The versioned binary form, for metadata records and requests. */
    public byte[] toBytes() {
        byte[] name = key.getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(2 + 2 * Integer.BYTES + 2 * RangeSummary.BYTES + name.length);
        out.put(VERSION).put((byte) height).putInt(size).putInt(crc);
        summary.writeTo(out);
        firstObject.writeTo(out);
        return out.put(name).array();
    }

    /** The inverse of {@link #toBytes}. Throws {@link IllegalArgumentException} for malformed input. */
    public static ManifestRef fromBytes(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            byte version = in.get();
            if (version != VERSION) {
                throw new IllegalArgumentException("unknown version " + version + " of a manifest reference");
            }
            int height = in.get();
            int size = in.getInt();
            int crc = in.getInt();
            RangeSummary summary = RangeSummary.readFrom(in);
            RangeSummary first = RangeSummary.readFrom(in);
            return new ManifestRef(StandardCharsets.UTF_8.decode(in).toString(), size, crc, height, summary, first);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a manifest reference is truncated", e);
        }
    }
}
