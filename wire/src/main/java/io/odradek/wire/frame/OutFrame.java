package io.odradek.wire.frame;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.message.RequestHeader;
import io.odradek.wire.message.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing frame (length prefix, header and body) whose size is computed but which is not yet written. The caller
 * provides a buffer of {@link #bufferBytes} for everything except the record data.
 */
public final class OutFrame {
    private final Message header;
    private final short headerVersion;
    private final Message body;
    private final short version;
    private final int length;
    private final int recordBytes;

    private OutFrame(Message header, short headerVersion, Message body, short version) {
        this.header = header;
        this.headerVersion = headerVersion;
        this.body = body;
        this.version = version;
        this.length = Math.addExact(header.size(headerVersion), body.size(version));
        this.recordBytes = body.recordBytes(version);
    }

    public static OutFrame response(int correlationId, Response body, short version) {
        ApiKey key = body.apiKey();
        return new OutFrame(new ResponseHeader(correlationId), key.responseHeaderVersion(version), body, version);
    }

    /** @param brokerToken zero for a client */
    public record Identity(@Nullable String clientId, UUID brokerToken) {
        public Identity(@Nullable String clientId) {
            this(clientId, new UUID(0, 0));
        }
    }

    public static OutFrame request(int correlationId, @Nullable String clientId, Request body, short version) {
        return request(new Identity(clientId), correlationId, body, version);
    }

    public static OutFrame request(Identity identity, int correlationId, Request body, short version) {
        return request(identity, correlationId, body, version, false);
    }

    /** @param overtakable whether the responses to later requests may precede this one's */
    public static OutFrame request(
            Identity identity, int correlationId, Request body, short version, boolean overtakable) {
        ApiKey key = body.apiKey();
        return new OutFrame(
                new RequestHeader(
                        key.id(), version, correlationId, identity.clientId, identity.brokerToken, overtakable),
                key.requestHeaderVersion(version),
                body,
                version);
    }

    /** All bytes of the frame, its length prefix included. */
    public int totalBytes() {
        return Math.addExact(Integer.BYTES, length);
    }

    /** The bytes that {@link #write} puts into its buffer: all but the record data. */
    public int bufferBytes() {
        return totalBytes() - recordBytes;
    }

    /**
     * Writes the frame from the buffer's position on, and then hands over its chunks in order:
     * ranges of that buffer, and the record data that belongs between them.
     */
    public void write(ByteBuffer buffer, WireWriter.Chunks chunks) {
        int start = buffer.position();
        WireWriter out = new WireWriter(buffer);
        out.int32(length);
        header.write(out, headerVersion);
        body.write(out, version);
        int written = buffer.position() - start;
        if (written != bufferBytes()) {
            throw new IllegalStateException("wrote %d bytes of %s version %d, measured %d"
                    .formatted(written, body.getClass().getSimpleName(), version, bufferBytes()));
        }
        out.drainTo(start, chunks);
    }

    /** Writes all {@link #totalBytes} from the buffer's position on, record data copied. */
    public void writeWhole(ByteBuffer buffer) {
        // The structure is written to the end, and its ranges move forward as the record data is put between them.
        ByteBuffer structure = recordBytes == 0 ? buffer : buffer.slice(buffer.position() + recordBytes, bufferBytes());
        write(structure, new WireWriter.Chunks() {
            @Override
            public void bytes(int from, int to) {
                if (recordBytes > 0) {
                    buffer.put(buffer.position(), structure, from, to - from).position(buffer.position() + to - from);
                }
            }

            @Override
            public void records(RecordData data) {
                data.copyTo(buffer);
            }
        });
    }

    /** The whole frame in one buffer, record data copied. */
    public ByteBuffer toBuffer() {
        ByteBuffer whole = ByteBuffer.allocate(totalBytes());
        writeWhole(whole);
        return whole.flip();
    }
}
