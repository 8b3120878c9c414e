package io.odradek.broker.app.hosted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class OnDemandServerTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private final AtomicInteger attempts = new AtomicInteger();

    private AutoCloseable start(ServerSocketChannel port) throws IOException {
        int attempt = attempts.incrementAndGet();
        if (attempt == 2) {
            port.close();
        }
        if (attempt <= 2) {
            throw new IOException("a jar is missing");
        }
        try (Socket client = port.socket().accept()) {
            assertEquals('G', client.getInputStream().read());
            client.getOutputStream().write("served".getBytes(StandardCharsets.UTF_8));
        }
        return port;
    }

    private static String get(OnDemandServer server) {
        try (var socket = new Socket(HOST, server.port())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write('G');
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Test
    void aFailedStartIsExplainedAndTriedAgain() throws Exception {
        try (var server = new OnDemandServer("console", new InetSocketAddress(HOST, 0), this::start)) {
            assertEquals(0, attempts.get());
            String refusal = get(server);
            assertTrue(refusal.matches("(?s)HTTP/1.1 503 .*The console cannot start: a jar is missing"), refusal);
            Eventually.await("the server", () -> get(server).equals("served"));
            assertEquals(3, attempts.get());
        }
    }
}
