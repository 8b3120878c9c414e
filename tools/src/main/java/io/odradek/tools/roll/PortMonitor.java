package io.odradek.tools.roll;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a process has ended, however soon the next one starts: it holds a silent connection to the port, and
 * when that ends, tries another at once. A node that only closes an idle connection accepts the next. Thread-safe.
 */
final class PortMonitor implements AutoCloseable {
    private static final int CONNECT_MS = 3_000;
    private static final long RETRY_MS = 20;

    private final @Nullable Thread watcher;
    private volatile boolean sawClosed;

    PortMonitor(String host, int port) {
        Socket first = port == 0 ? null : connect(host, port);
        // Interrupting a virtual thread closes the socket that it reads.
        watcher = first == null ? null : Thread.startVirtualThread(() -> watch(first, host, port));
    }

    /** False where the port could not be reached to begin with. */
    boolean isWatching() {
        return watcher != null;
    }

    boolean sawClosed() {
        return sawClosed;
    }

    private void watch(Socket first, String host, int port) {
        for (Socket next = first; next != null; next = connect(host, port)) {
            try (Socket connection = next) {
                connection.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException _) {
                // A reset is an end like any other.
            }
            try {
                Thread.sleep(RETRY_MS);
            } catch (InterruptedException _) {
                return;
            }
        }
        sawClosed = true;
    }

    private static @Nullable Socket connect(String host, int port) {
        try {
            var socket = new Socket();
            socket.connect(new InetSocketAddress(host, port), CONNECT_MS); // Closes it where it fails.
            return socket;
        } catch (IOException _) {
            return null;
        }
    }

    @Override
    public void close() {
        if (watcher != null) {
            watcher.interrupt();
        }
    }
}
