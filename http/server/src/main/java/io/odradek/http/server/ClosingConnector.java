package io.odradek.http.server;

import java.nio.channels.SelectableChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;

/**
 * A connector that leaves no socket open when it stops. Jetty closes only those that have become connections, so the client of
 * one that was accepted a moment earlier would wait for ever. Thread-safe, by a concurrent set.
 */
final class ClosingConnector extends ServerConnector {
    private final Set<SelectableChannel> accepted = ConcurrentHashMap.newKeySet();

    ClosingConnector(Server server, ConnectionFactory... factories) {
        super(server, 1, 1, factories);
        getSelectorManager().addEventListener(new SelectorManager.AcceptListener() {
            @Override
            public void onAccepting(SelectableChannel channel) {
                accepted.add(channel);
                if (isStopping() || isStopped()) {
                    IO.close(channel);
                }
            }

            @Override
            public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
                accepted.remove(channel);
            }

            @Override
            public void onClosed(SelectableChannel channel) {
                accepted.remove(channel);
            }
        });
    }

    /**
     * The JDK loses the socket that a thread has just accepted when it is interrupted. Closing the port ends that wait too, so
     * this only wakes a thread that waits at the connection limit.
     */
    @Override
    protected void interruptAcceptors() {
        setAccepting(true);
    }

    @Override
    protected void doStop() throws Exception {
        try {
            super.doStop();
        } finally {
            accepted.forEach(IO::close);
        }
    }
}
