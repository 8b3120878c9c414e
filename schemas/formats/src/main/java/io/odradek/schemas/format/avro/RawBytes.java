package io.odradek.schemas.format.avro;

import java.nio.ByteBuffer;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryData;

/**
 * Converts the payload of a schema that is just {@code bytes}. Confluent's serializers write such a value as it is, without
 * the length that Avro's binary encoding starts with.
 */
final class RawBytes {
    private static final int LENGTH_BYTES_MAX = 5;

    private RawBytes() {}

    static boolean appliesTo(Schema root) {
        return root.getType() == Schema.Type.BYTES;
    }

    static ByteBuffer withLength(ByteBuffer payload) {
        byte[] encoded = new byte[LENGTH_BYTES_MAX + payload.remaining()];
        int start = BinaryData.encodeInt(payload.remaining(), encoded, 0);
        payload.get(payload.position(), encoded, start, payload.remaining());
        return ByteBuffer.wrap(encoded, 0, start + payload.remaining());
    }

    static byte[] withoutLength(byte[] encoded) throws ValueException {
        BinaryInput input = new BinaryInput(ByteBuffer.wrap(encoded));
        return input.readBytes(input.readLength());
    }
}
