package io.odradek.schemas.format.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED32;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED64;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import io.odradek.schemas.format.FieldException;
import io.odradek.schemas.format.Utf8Check;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A cursor over Protobuf's wire format that copies nothing. Positions count from the start of the payload, and {@code end}
 * is always the end of the enclosing message. Confined to one call.
 */
final class WireReader {
    private final ByteBuffer bytes;
    private final int depthMax;
    private int position;

    WireReader(ByteBuffer payload, int depthMax) {
        this.bytes = payload.slice().order(ByteOrder.LITTLE_ENDIAN);
        this.depthMax = depthMax;
    }

    int position() {
        return position;
    }

    void seek(int newPosition) {
        position = newPosition;
    }

    void checkDepth(int depth) throws FieldException {
        if (depth > depthMax) {
            throw FieldException.tooDeep(depthMax);
        }
    }

    /** Reads a tag: the field number in the upper 29 bits, and the wire type in the lower 3. */
    int tag(int end) throws FieldException {
        int tag = (int) varint32(end);
        if (tag >>> 3 == 0) {
            throw new FieldException("a tag has the field number 0");
        }
        return tag;
    }

    /** Reads a length, and returns the position at which that many bytes end. */
    int delimitedEnd(int end) throws FieldException {
        long length = varint32(end);
        if (length > end - position) {
            throw truncated();
        }
        return position + (int) length;
    }

    /** Reads a varint or a fixed-size value, as it is on the wire. */
    long number(int wireType, int end) throws FieldException {
        if (wireType == WIRETYPE_VARINT) {
            return varint(end);
        }
        int start = position;
        int size = wireType == WIRETYPE_FIXED32 ? Integer.BYTES : Long.BYTES;
        if (size > end - start) {
            throw truncated();
        }
        position = start + size;
        return size == Integer.BYTES ? bytes.getInt(start) : bytes.getLong(start);
    }

    private long varint(int end) throws FieldException {
        int at = position;
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (at == end) {
                throw truncated();
            }
            byte next = bytes.get(at++);
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                position = at;
                return value;
            }
        }
        throw new FieldException("a varint is longer than 10 bytes");
    }

    /** protobuf-java ignores the excess bits of a tag or length, but other libraries refuse them. */
    private long varint32(int end) throws FieldException {
        int start = position;
        long value = varint(end);
        if (value >>> Integer.SIZE != 0 || position - start > 5) {
            throw new FieldException("a tag or length does not fit into 32 bits");
        }
        return value;
    }

    /**
     * Skips the value that follows a tag in a message at this depth.
     *
     * @return the position at which the value ends; for a group, that is before its end tag
     */
    int skip(int tag, int end, int depth) throws FieldException {
        switch (tag & 7) {
            case WIRETYPE_VARINT, WIRETYPE_FIXED32, WIRETYPE_FIXED64 -> number(tag & 7, end);
            case WIRETYPE_LENGTH_DELIMITED -> position = delimitedEnd(end);
            case WIRETYPE_START_GROUP -> {
                return skipGroup(tag >>> 3, end, depth + 1);
            }
            case WIRETYPE_END_GROUP -> throw new FieldException("an end-group tag has no matching start");
            default -> throw new FieldException("a tag has an undefined wire type");
        }
        return position;
    }

    private int skipGroup(int number, int end, int depth) throws FieldException {
        checkDepth(depth);
        while (true) {
            int tagStart = position;
            int tag = tag(end);
            if (tag == (number << 3 | WIRETYPE_END_GROUP)) {
                return tagStart;
            }
            skip(tag, end, depth);
        }
    }

    /** Skips to {@code end}, and returns whether the bytes are UTF-8. */
    boolean skipUtf8(int end) {
        int start = position;
        position = end;
        return Utf8Check.isValid(bytes, start, end);
    }

    byte[] copy(int start, int end) {
        byte[] copy = new byte[end - start];
        bytes.get(start, copy);
        return copy;
    }

    private static FieldException truncated() {
        return new FieldException("the data is truncated");
    }
}
