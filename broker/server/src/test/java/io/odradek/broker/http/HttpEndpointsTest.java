package io.odradek.broker.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Counter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.odradek.broker.health.HealthCheck;
import io.odradek.common.http.ScraperGuard;
import io.odradek.config.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class HttpEndpointsTest {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final List<Socket> sockets = new ArrayList<>();
    private HttpListener endpoints;

    @BeforeEach
    void open() throws IOException {
        Counter.builder("spools").register(registry).increment(7);
        endpoints = listen(false);
    }

    private HttpListener listen(boolean secured) throws IOException {
        return HttpListener.open(
                new HostPort("127.0.0.1", 0),
                Thread.ofVirtual().factory(),
                new HttpEndpoints(
                        () -> registry,
                        probe -> probe == HealthCheck.LIVE ? List.of() : List.of("It sleeps."),
                        new ScraperGuard(secured, "")));
    }

    @Test
    void aStrangerSeesOnlyTheStatusOfASecuredNode() throws IOException {
        endpoints.close();
        endpoints = listen(true);
        assertTrue(get("/metrics").startsWith("HTTP/1.1 403 "));
        assertTrue(get("/health/live").startsWith("HTTP/1.1 200 "));
        assertTrue(get("/health/safe-to-stop").endsWith("\nnot safe to stop\n"));
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        endpoints.close();
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), endpoints.port());
        sockets.add(socket);
        socket.setSoTimeout(10_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** Returns the whole response. */
    private String get(String path) throws IOException {
        Socket socket = send("GET " + path + " HTTP/1.1\r\nHost: me\r\nConnection: close\r\n\r\n");
        try (InputStream in = socket.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void assertAllRoutesRespond() throws IOException {
        assertTrue(get("/health/live").endsWith("live\n"));
        assertTrue(get("/health/ready").startsWith("HTTP/1.1 503 "));
        assertTrue(get("/health/ready").endsWith("\nnot ready\n"));
        assertTrue(get("/health/ready?verbose").endsWith("\nnot ready\nIt sleeps.\n"));
        assertTrue(get("/health/safe-to-stop").endsWith("\nnot safe to stop\nIt sleeps.\n"));
        assertTrue(get("/metrics").contains("spools_total 7.0"));
    }

    @Test
    void stalledRequestsDoNotBlockOthers() throws IOException {
        for (int i = 0; i < 300; i++) {
            send(i % 2 == 0 ? "GET /metrics HTTP/1.1\r\nHost:" : "G");
            if (i % 50 == 0) {
                assertAllRoutesRespond();
            }
        }
        assertAllRoutesRespond();
    }

    @Test
    void missingRequestBodiesDoNotBlockOthers() throws IOException {
        for (int i = 0; i < 150; i++) {
            send("POST /metrics HTTP/1.1\r\nHost: me\r\nContent-Length: 1000\r\n\r\n");
        }
        assertAllRoutesRespond();
    }

    @Test
    void partialRequestIsServedWhenTheRestArrives() throws IOException {
        Socket slow = send("GET /health/live HTTP/1.1\r\nConnection: close\r\n");
        assertAllRoutesRespond();
        slow.getOutputStream().write("\r\n".getBytes(StandardCharsets.US_ASCII));
        String response = new String(slow.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals("live", response.lines().toList().getLast());
    }
}
