package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import net.jpountz.xxhash.StreamingXXHash32;
import net.jpountz.xxhash.XXHash32;
import net.jpountz.xxhash.XXHashFactory;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses LZ4 frames as Kafka clients write them: independent blocks, no dictionary. lz4-java's stream is not used
 * because it allocates the declared maximum block size (up to 4 MiB) before reading any data, and does not accept the
 * incorrect header checksum of message format v0.
 */
final class Lz4Frames implements Codecs.Decoder {

    private static final int MAGIC = 0x184D2204;
    private static final int VERSION_BITS = 0xC0;
    private static final int VERSION_1 = 0x40;
    private static final int INDEPENDENT_BLOCKS = 0x20;
    private static final int BLOCK_CHECKSUM = 0x10;
    private static final int CONTENT_SIZE = 0x08;
    private static final int CONTENT_CHECKSUM = 0x04;
    private static final int DICTIONARY = 0x01;
    private static final int STORED_BLOCK = 0x8000_0000;

    /** One byte of a match's length stands for at most 255 bytes. */
    private static final int RATIO_MAX = 255;

    private final LZ4SafeDecompressor blocks = LZ4Factory.fastestInstance().safeDecompressor();
    private final XXHash32 hash = XXHashFactory.fastestInstance().hash32();
    private final ByteBuffer in;
    private final Dialect dialect;

    // These describe the current frame.
    private boolean inFrame;
    private int flags;
    private int blockMax;
    private long contentSize;
    private long decompressedBytes;
    private @Nullable StreamingXXHash32 contentHash;

    enum Dialect {
        /** Its clients included the frame's magic number in the descriptor checksum (KAFKA-3160), so that has never been verified. */
        FORMAT_0,
        STORED,
        /** Exactly one frame, because consumers do not read a second. */
        PRODUCED
    }

    Lz4Frames(ByteBuffer compressed, Dialect dialect) {
        this.in = compressed.slice().order(ByteOrder.LITTLE_ENDIAN);
        this.dialect = dialect;
    }

    @Override
    public boolean next(BoundedByteArray out) {
        if (!inFrame) {
            if (in.position() > 0 && !in.hasRemaining()) {
                return false;
            }
            beginFrame();
        }
        int size = in.getInt();
        inFrame = size != 0;
        if (inFrame) {
            block(size, out);
        } else {
            endFrame();
        }
        return true;
    }

    private void beginFrame() {
        if (in.getInt() != MAGIC) {
            throw new MalformedRecordException("an LZ4 frame has an invalid magic number");
        }
        int descriptor = in.position();
        flags = in.get() & 0xff;
        int sizes = in.get() & 0xff;
        if ((flags & VERSION_BITS) != VERSION_1
                || (flags & INDEPENDENT_BLOCKS) == 0
                || (flags & DICTIONARY) != 0
                || (sizes >> 4 & 7) < 4) {
            throw new MalformedRecordException(
                    "an LZ4 frame uses features that Kafka does not support (flags 0x%02x, 0x%02x)"
                            .formatted(flags, sizes));
        }
        contentSize = (flags & CONTENT_SIZE) == 0 ? -1 : in.getLong();
        int checked = in.position() - descriptor;
        byte checksum = in.get();
        if (dialect != Dialect.FORMAT_0 && checksum != (byte) (hash.hash(in, descriptor, checked, 0) >>> 8)) {
            throw new MalformedRecordException("the descriptor checksum of an LZ4 frame does not match");
        }
        blockMax = 1 << (8 + 2 * (sizes >> 4 & 7));
        decompressedBytes = 0;
        contentHash = (flags & CONTENT_CHECKSUM) == 0
                ? null
                : XXHashFactory.safeInstance().newStreamingHash32(0);
    }

    private void endFrame() {
        if (contentSize >= 0 && contentSize != decompressedBytes) {
            throw new MalformedRecordException(
                    "an LZ4 frame decompresses to " + decompressedBytes + " bytes, but declares " + contentSize);
        }
        if (contentHash != null && in.getInt() != contentHash.getValue()) {
            throw new MalformedRecordException("the checksum of an LZ4 frame does not match");
        }
        if (dialect == Dialect.PRODUCED && in.hasRemaining()) {
            throw new MalformedRecordException(in.remaining() + " bytes follow the LZ4 frame");
        }
    }

    private void decompress(int at, int length, BoundedByteArray out) {
        int largest = (int) Math.min(blockMax, (long) RATIO_MAX * length);
        int capacity = Math.min(largest, out.maxSize() - out.size());
        ByteBuffer target = ByteBuffer.wrap(out.reserve(capacity));
        try {
            out.advance(blocks.decompress(in, at, length, target, out.size(), capacity));
        } catch (LZ4Exception e) {
            throw new MalformedRecordException(
                    capacity < largest ? RejectReason.TOO_LARGE : RejectReason.CORRUPT,
                    "an LZ4 block cannot be decompressed into " + capacity + " bytes");
        }
    }

    private void block(int size, BoundedByteArray out) {
        int length = size & ~STORED_BLOCK;
        if (length > blockMax || length > in.remaining()) {
            throw new MalformedRecordException("an LZ4 block has an invalid length of " + length + " bytes with "
                    + in.remaining() + " bytes remaining");
        }
        int at = in.position();
        int start = out.size();
        if ((size & STORED_BLOCK) != 0) {
            out.put(in.slice(at, length));
        } else {
            decompress(at, length, out);
        }
        in.position(at + length);
        decompressedBytes += out.size() - start;
        if (contentHash != null) {
            contentHash.update(out.reserve(0), start, out.size() - start);
        }
        if ((flags & BLOCK_CHECKSUM) != 0 && in.getInt() != hash.hash(in, at, length, 0)) {
            throw new MalformedRecordException("the checksum of an LZ4 block does not match");
        }
    }
}
