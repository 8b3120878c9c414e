package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Decompresses gzip (RFC 1952), including concatenated members. The JDK's stream is not used because it recurses for
 * each member, so a few hundred kilobytes of empty members overflow the stack.
 */
final class GzipFrames implements Codecs.Decoder {

    private static final int MAGIC = 0x8b1f;
    private static final int DEFLATE = 8;
    private static final int HEADER_CHECKSUM = 0x02;
    private static final int EXTRA = 0x04;
    private static final int NAME = 0x08;
    private static final int COMMENT = 0x10;
    private static final int RESERVED = 0xe0;

    /** The modification time, extra flags and operating system fields. */
    private static final int IGNORED_HEADER_BYTES = 6;

    /** The size of an empty member. */
    private static final int MEMBER_BYTES_MIN = 20;

    private static final int STEP = 16 * 1024;

    private final Inflater inflater = new Inflater(true);
    private final CRC32 crc = new CRC32();
    private final ByteBuffer in;
    private final boolean produced;
    private boolean inMember;

    /** @param produced false to ignore trailing bytes that are not a gzip member, which stop some consumers */
    GzipFrames(ByteBuffer compressed, boolean produced) {
        this.produced = produced;
        this.in = compressed.slice().order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public boolean next(BoundedByteArray out) throws DataFormatException {
        if (!inMember) {
            if (in.position() > 0 && (in.remaining() < MEMBER_BYTES_MIN || !atMagic())) {
                if (produced && in.hasRemaining()) {
                    throw new MalformedRecordException(in.remaining() + " bytes follow the gzip stream");
                }
                return false;
            }
            header();
            inflater.reset();
            inflater.setInput(in);
            crc.reset();
        }
        inflate(out);
        inMember = !inflater.finished();
        if (!inMember && (in.getInt() != (int) crc.getValue() || in.getInt() != (int) inflater.getBytesWritten())) {
            throw new MalformedRecordException("the checksum of a gzip member does not match");
        }
        return true;
    }

    @Override
    public void close() {
        inflater.end();
    }

    private boolean atMagic() {
        return Short.toUnsignedInt(in.getShort(in.position())) == MAGIC;
    }

    private void header() {
        int start = in.position();
        if (!atMagic() || in.get(start + 2) != DEFLATE) {
            throw new MalformedRecordException("a gzip member has an invalid magic number");
        }
        int flags = in.get(start + 3);
        in.position(start + 4 + IGNORED_HEADER_BYTES);
        if ((flags & RESERVED) != 0) {
            throw new MalformedRecordException("a gzip member has unknown flags");
        }
        if ((flags & EXTRA) != 0) {
            int length = Short.toUnsignedInt(in.getShort());
            in.position(in.position() + length);
        }
        if ((flags & NAME) != 0) {
            skipText();
        }
        if ((flags & COMMENT) != 0) {
            skipText();
        }
        if ((flags & HEADER_CHECKSUM) != 0) {
            crc.reset();
            crc.update(in.slice(start, in.position() - start));
            if (in.getShort() != (short) crc.getValue()) {
                throw new MalformedRecordException("the header checksum of a gzip member does not match");
            }
        }
    }

    private void skipText() {
        while (in.get() != 0) {
            // The text is zero-terminated.
        }
    }

    private void inflate(BoundedByteArray out) throws DataFormatException {
        boolean full = out.size() == out.maxSize();
        byte[] target = full ? new byte[1] : out.reserve(Math.min(STEP, out.maxSize() - out.size()));
        int from = full ? 0 : out.size();
        int n = inflater.inflate(target, from, target.length - from);
        if (n > 0 && full) {
            throw MalformedRecordException.tooLarge(out.maxSize());
        }
        if (n == 0 && (inflater.needsInput() || inflater.needsDictionary()) && !inflater.finished()) {
            throw new MalformedRecordException("a gzip member is truncated");
        }
        crc.update(target, from, n);
        out.advance(n);
    }
}
