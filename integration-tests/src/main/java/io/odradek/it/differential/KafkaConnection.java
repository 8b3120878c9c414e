package io.odradek.it.differential;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.utils.Utils;

/** A connection to a server on loopback that can pipeline requests. Confined to one thread. */
final class KafkaConnection implements AutoCloseable {
    private static final int TIMEOUT_MS = 20_000;

    private final String clientId;
    private final Socket socket;
    private final DataInputStream in;
    private int sent;
    private int received;

    KafkaConnection(int port, String clientId) {
        this.clientId = clientId;
        try {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot connect to port " + port, e);
        }
    }

    /** Sends all requests in one write. */
    void write(List<Request> requests) {
        var frames = new ByteArrayOutputStream();
        for (Request request : requests) {
            var header = new RequestHeader(request.api(), (short) request.version(), clientId, sent++);
            ByteBuffer frame = RequestUtils.serialize(
                    header.data(), header.headerVersion(), request.message(), header.apiVersion());
            frames.writeBytes(ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                    .putInt(frame.remaining())
                    .put(frame)
                    .array());
        }
        try {
            frames.writeTo(socket.getOutputStream());
        } catch (IOException e) {
            throw new NoResponseException("connection closed", e);
        }
    }

    Struct read(Request request) {
        ByteBuffer frame;
        try {
            frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        } catch (IOException e) {
            throw new NoResponseException(
                    request.api().name
                            + (e instanceof SocketTimeoutException ? " timed out" : " closed the connection"),
                    e);
        }
        short version = (short) request.version();
        var header = ResponseHeader.parse(frame, request.api().responseHeaderVersion(version));
        ApiMessage response = request.api().messageType.newResponse();
        response.read(new ByteBufferAccessor(frame), version);
        if (header.correlationId() != received++ || frame.hasRemaining()) {
            throw new NoResponseException("malformed response to " + request.api().name, null);
        }
        return Messages.read(response);
    }

    Struct call(Request request) {
        write(List.of(request));
        return read(request);
    }

    boolean hasResponse() {
        try {
            return in.available() > 0;
        } catch (IOException e) {
            throw new NoResponseException("connection closed", e);
        }
    }

    @Override
    public void close() {
        Utils.closeQuietly(socket, clientId);
    }
}
