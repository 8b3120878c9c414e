package io.odradek.broker.replica;

import io.odradek.broker.net.peer.BrokerCaller;
import io.odradek.broker.net.peer.InterBrokerRequestSender.Address;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.net.peer.SharedRequestSender;
import io.odradek.controller.image.ClusterImage;
import java.util.Optional;

/**
 * This broker's two connections to each broker for single requests. A connection starts requests of different APIs one
 * after another, so the verification of transactions, which producers wait for, has its own. Thread-safe.
 */
final class BrokerCalls {
    private final String listener;
    private final SharedRequestSender verifications;
    private final SharedRequestSender others;
    private volatile ClusterImage image = ClusterImage.EMPTY;

    BrokerCalls(PartitionShards shards, PeerTransport peers, String listener) {
        this.listener = listener;
        this.verifications = new SharedRequestSender(shards.shards(), peers, this::address);
        this.others = new SharedRequestSender(shards.shards(), peers, this::address);
    }

    /** Call it before any event loop gets the image. */
    void setImage(ClusterImage newImage) {
        image = newImage;
    }

    private Optional<Address> address(int broker) {
        return Address.of(image, broker, listener);
    }

    BrokerCaller verificationsFrom(int loop) {
        return verifications.from(loop);
    }

    BrokerCaller from(int loop) {
        return others.from(loop);
    }

    /** Closes the connections on one event loop. Call it there. */
    void close(int loop) {
        verifications.close(loop);
        others.close(loop);
    }
}
