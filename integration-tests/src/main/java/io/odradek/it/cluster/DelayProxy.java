package io.odradek.it.cluster;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP/1.1 proxy between two loopback ports that delays each request, as the distance to an object store does. It
 * changes no byte, so signatures stay valid. A request with a body must have a {@code Content-Length}. Thread-safe.
 */
public final class DelayProxy implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 1_024;
    private static final int MAX_HEAD_BYTES = 64 << 10;
    private static final int BUFFER_BYTES = 128 << 10;
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length:\\s*([0-9]{1,18})\\s*$");
    private static final Pattern CHUNKED = Pattern.compile("(?im)^transfer-encoding:");

    private final ServerSocket listener;
    private final int targetPort;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> requests = new ConcurrentHashMap<>();
    private final AtomicLong connections = new AtomicLong();
    private volatile Duration delay;

    private DelayProxy(ServerSocket listener, int targetPort, Duration delay) {
        this.listener = listener;
        this.targetPort = targetPort;
        this.delay = delay;
    }

    public static DelayProxy start(int targetPort, Duration delay) {
        try {
            var listener = new ServerSocket(0, MAX_CONNECTIONS, InetAddress.getLoopbackAddress());
            var proxy = new DelayProxy(listener, targetPort, delay);
            Thread.ofPlatform().name("delay-proxy").daemon().start(proxy::accept);
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /** Sets the delay of later requests. */
    public void delay(Duration other) {
        delay = other;
    }

    /** Returns the number of requests so far with this HTTP method. */
    public long requests(String method) {
        return requests.getOrDefault(method, 0L);
    }

    /** Returns the number of connections accepted so far. */
    public long connections() {
        return connections.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                connections.incrementAndGet();
                clients.add(client);
                if (clients.size() > MAX_CONNECTIONS || listener.isClosed()) {
                    drop(client);
                } else {
                    Thread.startVirtualThread(() -> serve(client));
                }
            }
        } catch (IOException e) {
            // The proxy was closed.
        }
    }

    private void serve(Socket client) {
        try (var server = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> forwardResponses(server, client));
            var in = new BufferedInputStream(client.getInputStream());
            byte[] buffer = new byte[BUFFER_BYTES];
            while (true) {
                String head = readHead(in);
                requests.merge(head.split(" ", 2)[0], 1L, Long::sum);
                Thread.sleep(delay);
                server.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
                Matcher length = LENGTH.matcher(head);
                copy(in, server.getOutputStream(), length.find() ? Long.parseLong(length.group(1)) : 0, buffer);
            }
        } catch (IOException | InterruptedException e) {
            // One side has closed its connection, and so the other's is closed too.
        } finally {
            drop(client);
        }
    }

    private void forwardResponses(Socket server, Socket client) {
        try {
            copy(server.getInputStream(), client.getOutputStream(), Long.MAX_VALUE, new byte[BUFFER_BYTES]);
        } catch (IOException e) {
            drop(client);
        }
    }

    private static String readHead(InputStream in) throws IOException {
        var head = new StringBuilder();
        for (int lastFour = 0; lastFour != 0x0d0a0d0a; ) {
            int next = in.read();
            if (next < 0 || head.length() == MAX_HEAD_BYTES) {
                throw new EOFException();
            }
            head.append((char) next);
            lastFour = lastFour << 8 | next;
        }
        if (CHUNKED.matcher(head).find()) {
            System.err.println("DelayProxy closes a connection: it does not support Transfer-Encoding in requests.");
            throw new IOException("Transfer-Encoding");
        }
        return head.toString();
    }

    private static void copy(InputStream in, OutputStream out, long bytes, byte[] buffer) throws IOException {
        for (long left = bytes; left > 0; ) {
            int count = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (count < 0) {
                throw new EOFException();
            }
            out.write(buffer, 0, count);
            left -= count;
        }
    }

    private void drop(Socket client) {
        clients.remove(client);
        try {
            client.close();
        } catch (IOException e) {
            // It is unusable either way.
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            clients.forEach(this::drop);
        }
    }
}
