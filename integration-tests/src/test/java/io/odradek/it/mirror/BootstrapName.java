package io.odradek.it.mirror;

import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A loopback address that leads to one cluster or another, as a DNS name or a load balancer does. Open connections stay. */
final class BootstrapName implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private volatile int targetPort;

    BootstrapName(ProcessCluster first) throws IOException {
        pointAt(first);
        Thread.ofPlatform().daemon().start(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    void pointAt(ProcessCluster cluster) {
        String servers = cluster.bootstrap();
        targetPort = Integer.parseInt(servers.substring(servers.lastIndexOf(':') + 1));
    }

    private void accept() {
        try {
            while (true) {
                connect(listener.accept());
            }
        } catch (IOException _) {
            // It was closed.
        }
    }

    private void connect(Socket client) throws IOException {
        try {
            var server = new Socket(InetAddress.getLoopbackAddress(), targetPort);
            Thread.startVirtualThread(() -> forward(client, server));
            Thread.startVirtualThread(() -> forward(server, client));
        } catch (IOException _) {
            // The cluster is down.
            client.close();
        }
    }

    private static void forward(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has closed its connection, and so the other's is closed too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
