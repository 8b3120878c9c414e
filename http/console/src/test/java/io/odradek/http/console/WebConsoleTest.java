package io.odradek.http.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.http.ConsoleHost;
import io.odradek.common.http.LoginThrottle;
import io.odradek.common.version.BuildInfo;
import io.odradek.http.console.client.RegistryConnector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a console with requests that need no cluster. */
final class WebConsoleTest {
    private static final String CONSOLE_HEADER = "X-Odradek-Console: 1";
    private static final String HOST = "Host: localhost:8080";

    private final ServerSocketChannel port =
            ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

    private volatile ConsoleHost.@Nullable Listener listener = listener("a:1");
    private final WebConsole console = new WebConsole(
            new ConsoleHost(
                    port,
                    null,
                    new LoginThrottle(() -> 0),
                    Map.of(RegistryConnector.URL, "http://registry.test", "console.host.names", "a.test,Console.test"),
                    () -> Optional.ofNullable(listener).orElseThrow(() -> new IOException("no broker"))),
            () -> 0);

    WebConsoleTest() throws IOException {}

    @AfterEach
    void close() {
        console.close();
    }

    private static ConsoleHost.Listener listener(String servers, String... signIn) {
        return new ConsoleHost.Listener(
                Map.of(
                        "bootstrap.servers",
                        servers,
                        "security.protocol",
                        signIn.length > 0 ? "SASL_PLAINTEXT" : "PLAINTEXT"),
                List.of(signIn));
    }

    private int status(String request, String... headers) throws IOException {
        return Integer.parseInt(response(request, headers).split(" ", 3)[1]);
    }

    private String response(String request, String... headers) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), port.socket().getLocalPort()));
            socket.setSoTimeout(20_000);
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nConnection: close\r\n" + String.join("\r\n", headers) + "\r\n\r\n")
                            .getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            assertTrue(response.contains("nosniff"), response);
            assertTrue(response.contains("default-src 'none'"), response);
            return response;
        }
    }

    @Test
    void theGuardsFollowTheClustersListener() throws IOException {
        assertEquals(403, status("GET /", "Host: kafka.test"));
        listener = null;
        assertTrue(response("GET /", HOST)
                .contains("{\"error_code\":503,\"message\":\"The console cannot start: no broker"));
        listener = listener("a:1", "PLAIN");
        assertEquals(200, status("GET /", "Host: kafka.test", "Authorization: Negotiate of-a-proxy"));
        assertEquals(401, status("GET /api/topics", HOST, CONSOLE_HEADER));
    }

    @Test
    void onlyLoopbackAndConfiguredHostNamesAreAccepted() throws IOException {
        for (String host : List.of("LOCALHOST", "127.0.0.1:9000", "[::1]:9000", "console.test:8080")) {
            assertEquals(200, status("GET /api/session", CONSOLE_HEADER, "Host: " + host), host);
        }
        for (String host : List.of("other.test", "localhost.other.test", "127.0.0.1.other.test:80")) {
            assertEquals(403, status("GET /api/session", CONSOLE_HEADER, "Host: " + host), host);
        }
        assertEquals(400, status("GET /api/session", CONSOLE_HEADER, "Host: "));
    }

    @Test
    void theVersionIsHiddenUntilSignIn() throws IOException {
        String build = "\"build\":\"" + BuildInfo.CURRENT + "\"";
        String open = response("GET /api/session", CONSOLE_HEADER, HOST);
        assertTrue(open.contains(build), open);
        listener = listener("a:1", "PLAIN");
        String closed = response("GET /api/session", CONSOLE_HEADER, HOST);
        assertTrue(closed.contains("\"signIn\":true") && !closed.contains(build), closed);
    }

    @Test
    void crossSiteRequestsAreRejected() throws IOException {
        assertEquals(403, status("POST /api/topics", HOST));
        assertEquals(403, status("POST /api/subject/register", HOST));
        assertEquals(403, status("POST /%61pi/topics", HOST));
        assertEquals(403, status("OPTIONS /api/topics", HOST, "Origin: https://other.test"));
        assertEquals(403, status("POST /api/topics", HOST, CONSOLE_HEADER, "Sec-Fetch-Site: same-site"));
        assertEquals(404, status("GET /api/topic/delete?topic=a&confirm=a", HOST, CONSOLE_HEADER));
    }

    @Test
    void onlyThePagesFilesAreServed() throws IOException {
        for (String path : List.of(
                "",
                "pages/topics.js",
                "lib/preact.js",
                "lib/hooks.js",
                "lib/htm.js",
                "lib/uplot.js",
                "lib/uplot.css",
                "lib/bootstrap.css")) {
            assertEquals(200, status("GET /" + path, HOST), path);
        }
        for (String path : List.of("WebConsole.class", "pages/../app.js", "a/%2e%2e/app.js", "pages/", "none.js")) {
            assertEquals(404, status("GET /" + path, HOST), path);
        }
    }

    @Test
    void stalledSignInsDoNotLockOthersOut() throws IOException {
        listener = listener("a:1", "PLAIN");
        String head =
                String.join("\r\n", "POST /api/sign-in HTTP/1.1", HOST, CONSOLE_HEADER, "Content-Length: 99", "", "u");
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 1024; i++) {
                stalled.add(new Socket(
                        InetAddress.getLoopbackAddress(), port.socket().getLocalPort()));
                stalled.getLast().getOutputStream().write(head.getBytes(UTF_8));
            }
            assertEquals(200, status("GET /", HOST));
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }
}
