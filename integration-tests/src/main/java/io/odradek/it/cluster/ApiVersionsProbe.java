package io.odradek.it.cluster;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends small requests to a Kafka port without a client library. It detects the first sign of life of a node, and is
 * cheap enough to repeat every few milliseconds.
 */
public final class ApiVersionsProbe {
    private static final short API_VERSIONS = 18;
    private static final short METADATA = 3;
    private static final int CORRELATION = 7;
    private static final int TIMEOUT_MS = 2_000;

    private ApiVersionsProbe() {}

    /**
     * Returns true if the node responds without an error, and false if it is not listening or closes the connection.
     */
    public static boolean responds(int port) {
        return responds(InetAddress.getLoopbackAddress().getHostAddress(), port);
    }

    public static boolean responds(String host, int port) {
        return ask(host, port, request(API_VERSIONS, 0, 0))
                .filter(body -> body.getShort() == 0)
                .isPresent();
    }

    /** How many brokers this very node tells its clients of; 0 if it does not respond. */
    static int listedBrokers(String host, int port) {
        // Its body is an empty array of topics.
        return ask(host, port, request(METADATA, 1, Integer.BYTES))
                .map(ByteBuffer::getInt)
                .orElse(0);
    }

    /** Returns the first bytes of the response's body. */
    private static Optional<ByteBuffer> ask(String host, int port, byte[] request) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            socket.getOutputStream().write(request);
            var in = new DataInputStream(socket.getInputStream());
            if (in.readInt() < 2 * Integer.BYTES || in.readInt() != CORRELATION) {
                return Optional.empty();
            }
            return Optional.of(ByteBuffer.allocate(Integer.BYTES).putInt(0, in.readInt()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Probes every 2 ms until the node responds, and returns the time of the response. */
    public static long firstResponseNanos(int port, Duration deadline) {
        long end = System.nanoTime() + deadline.toNanos();
        while (System.nanoTime() < end) {
            if (responds(port)) {
                return System.nanoTime();
            }
            LockSupport.parkNanos(2_000_000);
        }
        throw new AssertionError("no ApiVersions response on port " + port + " within " + deadline);
    }

    private static byte[] request(short api, int version, int zeroBytes) {
        byte[] client = "probe".getBytes(StandardCharsets.US_ASCII);
        var buffer = ByteBuffer.allocate(4 + 10 + client.length + zeroBytes);
        buffer.putInt(buffer.capacity() - 4);
        buffer.putShort(api).putShort((short) version).putInt(CORRELATION);
        buffer.putShort((short) client.length).put(client);
        return buffer.array();
    }
}
