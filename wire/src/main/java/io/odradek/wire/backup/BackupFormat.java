package io.odradek.wire.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Frames an object of a backup: a magic number, the CRC-32C of the rest, a format version and a protobuf message. */
public final class BackupFormat {

    /** The limit for an index or a part. */
    public static final int MAX_BYTES = 1 << 30;

    private static final int MAGIC = 0x4f445242; // ODRB
    private static final short VERSION = 1;
    private static final int CHECKSUM = 4;
    private static final int CHECKED_FROM = 8;
    private static final int HEADER_BYTES = 10;

    private BackupFormat() {}

    public static ByteBuffer encode(MessageLite message) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + message.getSerializedSize());
        out.putInt(MAGIC).putInt(0).putShort(VERSION).put(message.toByteArray()).flip();
        return out.putInt(CHECKSUM, computeChecksum(out));
    }

    /** @throws IllegalArgumentException if the bytes are corrupt or of a later release; the message is a clause */
    public static <M> M decode(ByteBuffer object, Parser<M> parser) {
        ByteBuffer in = object.slice();
        if (in.limit() < HEADER_BYTES || in.getInt(0) != MAGIC || in.getInt(CHECKSUM) != computeChecksum(in)) {
            throw new IllegalArgumentException("its checksum does not match");
        }
        short version = in.getShort(CHECKED_FROM);
        if (version != VERSION) {
            throw new IllegalArgumentException("it has format version " + version + ", which needs a later release");
        }
        try {
            return parser.parseFrom(in.position(HEADER_BYTES));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("it is malformed", e);
        }
    }

    /** The checksum that is stored in a valid object. */
    public static int checksum(ByteBuffer object) {
        return object.slice().getInt(CHECKSUM);
    }

    private static int computeChecksum(ByteBuffer object) {
        CRC32C crc = new CRC32C();
        crc.update(object.slice(CHECKED_FROM, object.limit() - CHECKED_FROM));
        return (int) crc.getValue();
    }
}
