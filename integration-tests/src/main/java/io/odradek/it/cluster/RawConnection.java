package io.odradek.it.cluster;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** A Kafka connection that sends one request at a time in any version, using Apache Kafka's message classes. */
public final class RawConnection implements AutoCloseable {
    private static final int TIMEOUT_MS = 10_000;

    private final Socket socket;
    private final DataInputStream in;
    private int correlation;

    public RawConnection(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Takes ownership of a connected socket. */
    public RawConnection(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Sends the request and decodes the reply into {@code response}. Fails if any bytes remain. */
    public <T extends ApiMessage> T call(short version, ApiMessage request, T response) throws IOException {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        var header = new RequestHeaderData()
                .setRequestApiKey(key.id)
                .setRequestApiVersion(version)
                .setCorrelationId(++correlation)
                .setClientId("every-version");
        var cache = new ObjectSerializationCache();
        short headerVersion = key.requestHeaderVersion(version);
        int size = header.size(cache, headerVersion) + request.size(cache, version);
        var buffer = ByteBuffer.allocate(4 + size).putInt(size);
        var writer = new ByteBufferAccessor(buffer);
        header.write(writer, cache, headerVersion);
        request.write(writer, cache, version);
        socket.getOutputStream().write(buffer.array());

        byte[] responseBytes = new byte[in.readInt()];
        in.readFully(responseBytes);
        var reader = new ByteBufferAccessor(ByteBuffer.wrap(responseBytes));
        var responseHeader = new ResponseHeaderData(reader, key.responseHeaderVersion(version));
        if (responseHeader.correlationId() != correlation) {
            throw new AssertionError(
                    "expected correlation id " + correlation + ", but got " + responseHeader.correlationId());
        }
        response.read(reader, version);
        if (reader.remaining() > 0) {
            throw new AssertionError(reader.remaining() + " trailing bytes after " + response);
        }
        return response;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
