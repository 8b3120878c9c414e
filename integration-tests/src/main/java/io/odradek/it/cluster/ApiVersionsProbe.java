package io.odradek.it.cluster;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends ApiVersions v0 to a Kafka port without a client library. It detects the first sign of life of a node, and is
 * cheap enough to repeat every few milliseconds.
 */
public final class ApiVersionsProbe {
    private static final short API_VERSIONS = 18;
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
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            socket.getOutputStream().write(request());
            var in = new DataInputStream(socket.getInputStream());
            int size = in.readInt();
            return size >= 6 && in.readInt() == CORRELATION && in.readShort() == 0;
        } catch (IOException e) {
            return false;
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

    private static byte[] request() {
        byte[] client = "probe".getBytes(StandardCharsets.US_ASCII);
        var buffer = ByteBuffer.allocate(4 + 10 + client.length);
        buffer.putInt(10 + client.length);
        buffer.putShort(API_VERSIONS).putShort((short) 0).putInt(CORRELATION);
        buffer.putShort((short) client.length).put(client);
        return buffer.array();
    }
}
