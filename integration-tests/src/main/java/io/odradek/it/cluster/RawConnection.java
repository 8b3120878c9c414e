package io.odradek.it.cluster;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * A Kafka connection that sends requests in any version and never retries, using Apache Kafka's message classes.
 * Confined to one thread.
 */
public final class RawConnection implements AutoCloseable {
    private static final int TIMEOUT_MS = 30_000;

    /** The first bytes of a TLS alert read as a larger length. */
    private static final int RESPONSE_BYTES_MAX = 1 << 28;

    private final Socket socket;
    private final String clientId;
    private final DataInputStream in;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private final Queue<RequestHeaderData> inFlight = new ArrayDeque<>();
    private int correlation;

    public RawConnection(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Takes ownership of a connected socket. */
    public RawConnection(Socket socket) throws IOException {
        this(socket, "every-version");
    }

    public RawConnection(Socket socket, String clientId) throws IOException {
        this.socket = socket;
        this.clientId = clientId;
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Sends the request and decodes the reply into {@code response}. */
    public <T extends ApiMessage> T call(short version, ApiMessage request, T response) throws IOException {
        enqueue(version, request);
        flush();
        return receive(response);
    }

    /** Adds a request to those that {@link #flush} sends in one write. */
    public void enqueue(short version, ApiMessage request) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        var header = new RequestHeaderData()
                .setRequestApiKey(key.id)
                .setRequestApiVersion(version)
                .setCorrelationId(++correlation)
                .setClientId(clientId);
        ByteBuffer frame = RequestUtils.serialize(header, key.requestHeaderVersion(version), request, version);
        unsent.writeBytes(ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                .putInt(frame.remaining())
                .put(frame)
                .array());
        if (!(request instanceof ProduceRequestData produce && produce.acks() == 0)) {
            inFlight.add(header);
        }
    }

    public void flush() throws IOException {
        unsent.writeTo(socket.getOutputStream());
        unsent.reset();
    }

    public void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    public boolean hasResponse() throws IOException {
        return in.available() > 0;
    }

    /** Decodes the reply to the oldest request in flight. Fails if another one arrives, or any bytes remain. */
    public <T extends ApiMessage> T receive(T response) throws IOException {
        RequestHeaderData request = inFlight.remove();
        short version = request.requestApiVersion();
        int length = in.readInt();
        if (length < 0 || length > RESPONSE_BYTES_MAX) {
            throw new IOException("the response is not in the Kafka protocol");
        }
        byte[] responseBytes = new byte[length];
        in.readFully(responseBytes);
        var reader = new ByteBufferAccessor(ByteBuffer.wrap(responseBytes));
        var header = new ResponseHeaderData(
                reader, ApiKeys.forId(request.requestApiKey()).responseHeaderVersion(version));
        if (header.correlationId() != request.correlationId()) {
            throw new AssertionError(
                    "expected correlation id " + request.correlationId() + ", but got " + header.correlationId());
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
