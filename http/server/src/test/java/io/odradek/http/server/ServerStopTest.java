package io.odradek.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.testing.Eventually;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A node restarts its listeners and lives on, so the operating system does not close what a listener leaves open. */
class ServerStopTest {
    private static final int ROUNDS = 30;
    private static final int CONNECTIONS_MAX = 500;

    @Test
    void connectionsThatArriveWhileTheServerStopsAreClosed() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
            AtomicBoolean stopped = new AtomicBoolean();
            Thread client;
            try (TestServer http = new SampleApi().start(TestSecurity.open(), HttpLimits.DEFAULT)) {
                int port = http.server.port();
                client = Thread.ofPlatform().start(() -> connectUntilRefused(port, stopped, sockets));
                Eventually.await("connections", () -> sockets.size() >= 5);
            }
            stopped.set(true);
            client.join();
            for (Socket socket : sockets) {
                try (socket) {
                    assertFalse(isLeftOpen(socket), "A connection was neither answered nor closed in round " + round);
                }
            }
        }
    }

    private static void connectUntilRefused(int port, AtomicBoolean stopped, Queue<Socket> sockets) {
        try {
            while (!stopped.get() && sockets.size() < CONNECTIONS_MAX) {
                sockets.add(new Socket(TestServer.loopback(port).getAddress(), port));
            }
        } catch (IOException _) {
            // The port is closed.
        }
    }

    private static boolean isLeftOpen(Socket socket) {
        try {
            socket.setSoTimeout((int) TestServer.WAIT_LIMIT.toMillis());
            socket.getOutputStream().write("GET /whoami HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
            var _ = socket.getInputStream().read();
            return false;
        } catch (SocketTimeoutException _) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
