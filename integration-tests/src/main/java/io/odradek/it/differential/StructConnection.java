package io.odradek.it.differential;

import io.odradek.it.cluster.RawConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.apache.kafka.common.utils.Utils;

/** A {@link RawConnection} for {@link Struct}s, whose failures are {@link NoResponseException}s. */
final class StructConnection implements AutoCloseable {
    private final RawConnection connection;

    StructConnection(int port, String clientId) {
        try {
            connection = new RawConnection(new Socket(InetAddress.getLoopbackAddress(), port), clientId);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot connect to port " + port, e);
        }
    }

    /** Sends all requests in one write. */
    void write(List<Request> requests) {
        requests.forEach(request -> connection.enqueue((short) request.version(), request.message()));
        try {
            connection.flush();
        } catch (IOException e) {
            throw new NoResponseException("connection closed", e);
        }
    }

    Struct read(Request request) {
        try {
            return Messages.read(connection.receive(request.api().messageType.newResponse()));
        } catch (IOException e) {
            throw new NoResponseException(
                    request.api().name
                            + (e instanceof SocketTimeoutException ? " timed out" : " closed the connection"),
                    e);
        } catch (AssertionError e) {
            throw new NoResponseException("malformed response to " + request.api().name, e);
        }
    }

    Struct call(Request request) {
        write(List.of(request));
        return read(request);
    }

    /** Has no effect if the server has already closed the connection. */
    void shutdownOutput() {
        Utils.closeQuietly(connection::shutdownOutput, "output");
    }

    boolean hasResponse() {
        try {
            return connection.hasResponse();
        } catch (IOException e) {
            throw new NoResponseException("connection closed", e);
        }
    }

    @Override
    public void close() {
        Utils.closeQuietly(connection, "connection");
    }
}
