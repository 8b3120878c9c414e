package io.odradek.broker.app.hosted;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a port, and starts its HTTP server at the first connection. If that fails, the connection gets status 503 with the reason,
 * and the next one tries again. Thread-safe.
 */
public final class OnDemandServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OnDemandServer.class);

    /** Starts the server on a port that is bound, and in blocking mode. A failure may close the port. */
    public interface Starter {
        AutoCloseable start(ServerSocketChannel port) throws IOException;
    }

    private final String name;
    private final InetSocketAddress address;
    private final Thread thread;
    private volatile ServerSocketChannel port;
    private volatile @Nullable AutoCloseable server;

    public OnDemandServer(String name, InetSocketAddress address, Starter starter) throws IOException {
        this.name = name;
        port = bind(address);
        this.address = (InetSocketAddress) port.getLocalAddress();
        thread = Thread.ofPlatform().name("odradek-" + name).daemon().start(() -> run(starter));
    }

    public int port() {
        return address.getPort();
    }

    private static ServerSocketChannel bind(InetSocketAddress address) throws IOException {
        ServerSocketChannel port = ServerSocketChannel.open();
        try {
            return port.bind(address, 128);
        } catch (IOException e) {
            port.close();
            throw new IOException("the port cannot be opened (%s): choose another.".formatted(e.getMessage()), e);
        }
    }

    private void run(Starter starter) {
        String logged = "";
        while (server == null && !Thread.currentThread().isInterrupted()) {
            try {
                if (awaitConnection()) {
                    server = starter.start(port);
                }
            } catch (IOException e) {
                String reason = "The %s cannot start: %s".formatted(name, e.getMessage());
                if (!reason.equals(logged)) {
                    LOG.warn("{}", reason);
                }
                logged = reason;
                refuse(reason);
            }
        }
    }

    private boolean awaitConnection() throws IOException {
        port = port.isOpen() ? port : bind(address);
        boolean connected;
        try (Selector selector = Selector.open()) {
            port.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            connected = selector.select() > 0;
        }
        port.configureBlocking(true);
        return connected;
    }

    private void refuse(String reason) {
        try {
            port.socket().setSoTimeout(1000);
            try (Socket client = port.socket().accept()) {
                client.setSoTimeout(1000);
                // Closing a connection with unread bytes would reset it.
                var _ = client.getInputStream().read(new byte[32 << 10]);
                client.getOutputStream()
                        .write(("HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\n"
                                        + "Content-Type: text/plain; charset=utf-8\r\nX-Content-Type-Options: nosniff\r\n\r\n"
                                        + reason)
                                .getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            // The cause, such as a lack of file descriptors, may last.
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        HostedTools.close(server);
        HostedTools.close(port);
    }
}
