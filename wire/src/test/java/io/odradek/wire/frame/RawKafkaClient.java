package io.odradek.wire.frame;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.message.ResponseHeader;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;

/** A connection to a Kafka listener that sends whatever the test supplies, including invalid bytes. */
public final class RawKafkaClient implements AutoCloseable {
    public static final int TIMEOUT_MS = 25_000;

    private final Socket socket;
    private final DataInputStream in;
    private final Queue<Sent> sent = new ArrayDeque<>();
    private final String clientId;
    private int correlationId;

    private record Sent(int correlationId, ApiKey key, short version) {}

    public RawKafkaClient(int port) throws IOException {
        this(port, "test");
    }

    public RawKafkaClient(int port, String clientId) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port), clientId);
    }

    /** Takes ownership of a connected socket. */
    public RawKafkaClient(Socket socket, String clientId) throws IOException {
        this.clientId = clientId;
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Serializes a request into a frame, including the size prefix. */
    public byte[] frame(Request request, int version) {
        ByteBuffer frame = OutFrame.request(++correlationId, clientId, request, (short) version)
                .toBuffer();
        sent.add(new Sent(correlationId, request.apiKey(), (short) version));
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        return bytes;
    }

    public void send(Request request, int version) throws IOException {
        raw(frame(request, version));
    }

    public void raw(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Reads the response to the oldest in-flight request; fails if a different one arrives. */
    public Response receive() throws IOException {
        return receive(sent.element().version());
    }

    /** Like {@link #receive()}, for a response that has another version than its request. */
    public Response receive(int version) throws IOException {
        Sent expected = sent.remove();
        WireReader reader = new WireReader(ByteBuffer.wrap(receiveFrame()));
        ResponseHeader header = Frames.readResponseHeader(reader, expected.key(), (short) version);
        if (header.correlationId() != expected.correlationId()) {
            throw new AssertionError("received correlation id %d, expected %d"
                    .formatted(header.correlationId(), expected.correlationId()));
        }
        return Frames.readResponseBody(reader, expected.key(), (short) version);
    }

    /** Declares that the oldest in-flight request will get no response. */
    public void expectNoResponse() {
        sent.remove();
    }

    /** The next byte, or -1 after an orderly close. */
    public int readByte() throws IOException {
        return in.read();
    }

    public byte[] receiveFrame() throws IOException {
        // Not allocated in advance: as a length, the start of a TLS alert is 352 MB.
        int length = in.readInt();
        byte[] frame = in.readNBytes(length);
        if (frame.length < length) {
            throw new EOFException("received %d of %d bytes".formatted(frame.length, length));
        }
        return frame;
    }

    public <R extends Response> R call(Request request, int version, Class<R> type) throws IOException {
        send(request, version);
        return type.cast(receive());
    }

    /** Whether the peer closes the connection within the timeout without sending another byte. */
    public boolean isClosedByPeer() {
        try {
            return in.read() < 0;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    public void timeoutMs(int ms) throws IOException {
        socket.setSoTimeout(ms);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
