package io.odradek.tools.roll;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a node's process has exited, however quickly the next one starts. It holds an idle connection to the
 * port and reconnects as soon as that closes; a node that merely closed an idle connection accepts the new one.
 * Thread-safe.
 */
final class PortMonitor implements AutoCloseable {
    private static final int CONNECT_MS = 3_000;
    private static final long RETRY_MS = 20;

    private final @Nullable Thread watcher;
    private volatile boolean sawClosed;

    PortMonitor(String host, int port) {
        Socket first = port == 0 ? null : connect(host, port);
        // Interrupting a virtual thread closes the socket that it is reading.
        watcher = first == null ? null : Thread.startVirtualThread(() -> watch(first, host, port));
    }

    /** False if the port was unreachable from the start. */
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
                // A connection reset counts as a close.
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
            socket.connect(new InetSocketAddress(host, port), CONNECT_MS); // A failed connect closes the socket.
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
