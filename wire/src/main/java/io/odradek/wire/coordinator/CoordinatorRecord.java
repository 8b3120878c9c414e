package io.odradek.wire.coordinator;

import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One record of a coordinator's log.
 *
 * @param value null for a tombstone, which deletes the key
 * @param version of the value; meaningless for a tombstone
 */
public record CoordinatorRecord(
        CoordinatorKey key, @Nullable CoordinatorValue value, short version) {

    public static CoordinatorRecord of(CoordinatorKey key, CoordinatorValue value, int version) {
        return new CoordinatorRecord(key, value, (short) version);
    }

    public static CoordinatorRecord tombstone(CoordinatorKey key) {
        return new CoordinatorRecord(key, null, (short) 0);
    }

    public ByteBuffer keyBytes() {
        return bytes(key.type(), key, (short) 0);
    }

    public @Nullable ByteBuffer valueBytes() {
        return value == null ? null : bytes(version, value, version);
    }

    private static ByteBuffer bytes(short prefix, Message message, short version) {
        ByteBuffer buffer = ByteBuffer.allocate(Short.BYTES + message.size(version));
        buffer.putShort(prefix);
        message.write(new WireWriter(buffer), version);
        return buffer.flip();
    }

    /**
     * Reads a record of {@code __consumer_offsets}. Empty for an unknown type: such a record was written by a newer
     * version and must be skipped.
     *
     * @throws MalformedMessageException if the bytes are malformed
     */
    public static Optional<CoordinatorRecord> readGroup(ByteBuffer keyBytes, @Nullable ByteBuffer valueBytes) {
        return read(keyBytes, valueBytes, GroupRecords::readKey, GroupRecords::readValue);
    }

    /** The same for {@code __transaction_state}. */
    public static Optional<CoordinatorRecord> readTransaction(ByteBuffer keyBytes, @Nullable ByteBuffer valueBytes) {
        return read(keyBytes, valueBytes, TransactionRecords::readKey, TransactionRecords::readValue);
    }

    /** The same for {@code __share_group_state}. */
    public static Optional<CoordinatorRecord> readShare(ByteBuffer keyBytes, @Nullable ByteBuffer valueBytes) {
        return read(keyBytes, valueBytes, ShareRecords::readKey, ShareRecords::readValue);
    }

    private interface KeyReader {
        @Nullable
        CoordinatorKey read(short type, WireReader in);
    }

    private interface ValueReader {
        @Nullable
        CoordinatorValue read(short type, WireReader in, short version);
    }

    private static Optional<CoordinatorRecord> read(
            ByteBuffer keyBytes, @Nullable ByteBuffer valueBytes, KeyReader keys, ValueReader values) {
        WireReader in = new WireReader(keyBytes);
        short type = in.int16("type");
        @Nullable CoordinatorKey key = keys.read(type, in);
        if (key == null) {
            return Optional.empty();
        }
        if (valueBytes == null) {
            return Optional.of(tombstone(key));
        }
        WireReader body = new WireReader(valueBytes);
        short version = body.int16("version");
        @Nullable CoordinatorValue value = values.read(type, body, version);
        return value == null ? Optional.empty() : Optional.of(new CoordinatorRecord(key, value, version));
    }
}
