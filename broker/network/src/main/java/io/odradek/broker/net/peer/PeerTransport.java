package io.odradek.broker.net.peer;

import io.odradek.broker.tls.TlsConnector;
import io.odradek.log.shard.Shard;
import io.odradek.wire.frame.OutFrame.Identity;
import org.jspecify.annotations.Nullable;

/** Opens connections to other brokers: over Netty in production, over the simulated network in tests. Thread-safe. */
@FunctionalInterface
public interface PeerTransport {

    /** Starts connecting. Must be called on {@code shard}, which also runs the callbacks. */
    PeerLink connect(String host, int port, Shard shard, PeerLink.Events events);

    /** The same for a broker of this cluster. A transport that checks who answers closes the link if it is another node. */
    default PeerLink connectToBroker(int brokerId, String host, int port, Shard shard, PeerLink.Events events) {
        return connect(host, port, shard, events);
    }

    /** Returns a transport whose requests name this identity. A transport without request headers returns itself. */
    default PeerTransport as(Identity identity) {
        return this;
    }

    /**
     * Returns a transport to another cluster. It has none of this broker's credentials.
     *
     * @param tls null for plaintext
     */
    default PeerTransport toOtherCluster(String clientId, @Nullable TlsConnector tls) {
        throw new UnsupportedOperationException("This transport reaches only its own cluster");
    }
}
