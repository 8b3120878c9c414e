package io.odradek.broker.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.odradek.config.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadFactory;

/** An HTTP server on which slow or stalled clients cannot block other clients. Thread-safe. */
public final class HttpListener implements AutoCloseable {
    private static final int BACKLOG = 128;

    /** The server copies each write into a buffer that the connection retains, so writes are kept small. */
    private static final int WRITE_BYTES = 16 << 10;

    static {
        // The JDK reads these properties once. Headers and body are written separately, and without TCP_NODELAY the
        // body would be delayed by 40 ms.
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqHeaderSize", "32768");
    }

    private final HttpServer server;
    private final HttpRequestExecutor executor;

    private HttpListener(HttpServer server, HttpRequestExecutor executor) {
        this.server = server;
        this.executor = executor;
    }

    /**
     * @param threads creates one thread per request; the number of concurrent requests is bounded
     * @throws IOException if the address cannot be bound; the message is meant to be appended to the caller's
     */
    public static HttpListener open(HostPort hostPort, ThreadFactory threads, HttpHandler handler) throws IOException {
        var address = hostPort.host().isEmpty()
                ? new InetSocketAddress(hostPort.port())
                : new InetSocketAddress(hostPort.host(), hostPort.port());
        HttpServer server;
        try {
            server = HttpServer.create(address, BACKLOG);
        } catch (IOException e) {
            throw new IOException(
                    "%s cannot be opened (%s): choose another port.".formatted(hostPort, e.getMessage()), e);
        }
        HttpRequestExecutor executor = new HttpRequestExecutor(threads);
        server.setExecutor(executor);
        server.createContext("/", exchange -> {
            executor.requestReceived();
            handler.handle(exchange);
        });
        server.start();
        return new HttpListener(server, executor);
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** Completes an exchange with a plain-text response. */
    static void respond(HttpExchange exchange, int status, String text) throws IOException {
        respond(exchange, status, "text/plain; charset=utf-8", text);
    }

    static void respond(HttpExchange exchange, int status, String type, String body) throws IOException {
        try (exchange) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(status, bytes.length);
            for (int offset = 0; offset < bytes.length; offset += WRITE_BYTES) {
                exchange.getResponseBody().write(bytes, offset, Math.min(WRITE_BYTES, bytes.length - offset));
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        executor.close();
    }
}
