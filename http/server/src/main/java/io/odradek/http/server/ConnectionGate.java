package io.odradek.http.server;

import io.odradek.common.http.AccessControl;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;

/** Closes a new connection that the node's per-address limits refuse. Thread-safe, by a concurrent map. */
final class ConnectionGate implements Connection.Listener {
    private final AccessControl accessControl;
    private final Map<Connection, InetAddress> admitted = new ConcurrentHashMap<>();

    ConnectionGate(AccessControl accessControl) {
        this.accessControl = accessControl;
    }

    @Override
    public void onOpened(Connection connection) {
        if (connection.getEndPoint().getRemoteSocketAddress() instanceof InetSocketAddress remote
                && accessControl.admitConnection(remote.getAddress())) {
            admitted.put(connection, remote.getAddress());
            // Another thread may have closed it before it was in the map.
            if (!connection.getEndPoint().isOpen()) {
                onClosed(connection);
            }
        } else {
            connection.getEndPoint().close();
        }
    }

    @Override
    public void onClosed(Connection connection) {
        InetAddress address = admitted.remove(connection);
        if (address != null) {
            accessControl.connectionClosed(address);
        }
    }
}
