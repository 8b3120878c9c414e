package io.odradek.log.batch;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.xerial.snappy.Snappy;

/**
 * Reads and writes the Snappy framing that Kafka clients use: a 16-byte header (0x82 "SNAPPY" 0, two version numbers),
 * then length-prefixed blocks. snappy-java's stream is not used because it trusts every declared length.
 */
final class SnappyFrames {

    private static final long MAGIC = 0x82_53_4e_41_50_50_59_00L;
    private static final int HEADER = 16;
    private static final int BLOCK = 32 * 1024;

    private SnappyFrames() {}

    static ByteBuffer decompress(ByteBuffer compressed, int maxBytes) throws IOException {
        ByteBuffer in = compressed.slice();
        BoundedByteArray out = new BoundedByteArray(Math.max(256, in.remaining() * 2), maxBytes);
        if (in.remaining() < HEADER || in.getLong(0) != MAGIC) {
            block(in, in.remaining(), out); // some clients send one unframed block
            return out.view();
        }
        in.position(HEADER);
        while (in.hasRemaining()) {
            int length = in.getInt();
            if (length < 0 || length > in.remaining()) {
                throw new MalformedRecordException("a snappy block has an invalid length of " + length + " bytes with "
                        + in.remaining() + " bytes remaining");
            }
            block(in, length, out);
        }
        return out.view();
    }

    private static void block(ByteBuffer in, int length, BoundedByteArray out) throws IOException {
        byte[] block = new byte[length];
        in.get(block);
        int uncompressed = Snappy.uncompressedLength(block);
        if (uncompressed < 0 || uncompressed > out.maxSize() - out.size()) {
            throw new MalformedRecordException(
                    RejectReason.TOO_LARGE, "records decompress to more than " + out.maxSize() + " bytes");
        }
        // Snappy compresses at most about 21:1, so a far larger declared size is invalid.
        if (uncompressed > 64L * length + 64) {
            throw new MalformedRecordException("a snappy block of " + length
                    + " bytes declares an impossible decompressed size of " + uncompressed);
        }
        byte[] target = out.reserve(uncompressed);
        out.advance(Snappy.uncompress(block, 0, length, target, out.size()));
    }

    static void compress(ByteBuffer uncompressed, BoundedByteArray out) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER);
        out.put(header.putLong(MAGIC).putInt(1).putInt(1).flip());
        byte[] source = new byte[Math.min(BLOCK, uncompressed.remaining())];
        byte[] compressed = new byte[Snappy.maxCompressedLength(source.length)];
        for (int at = uncompressed.position(); at < uncompressed.limit(); at += source.length) {
            int n = Math.min(source.length, uncompressed.limit() - at);
            uncompressed.get(at, source, 0, n);
            int size = Snappy.compress(source, 0, n, compressed, 0);
            out.put(ByteBuffer.allocate(4).putInt(size).flip());
            out.put(ByteBuffer.wrap(compressed, 0, size));
        }
    }
}
