package io.odradek.broker.net.peer;

import io.odradek.broker.net.peer.InterBrokerRequestSender.Address;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Gives all event loops one connection to each broker for their single requests. The connections are spread over the
 * loops, and a request from another loop is one message there and one back. Thread-safe: immutable.
 */
public final class SharedRequestSender {
    private final List<Shard> loops;
    private final List<InterBrokerRequestSender> senders;

    /** @param addresses looks up a broker id in the current metadata, on any event loop */
    public SharedRequestSender(List<Shard> loops, PeerTransport peers, IntFunction<Optional<Address>> addresses) {
        this.loops = List.copyOf(loops);
        this.senders = loops.stream()
                .map(loop -> new InterBrokerRequestSender(loop, peers, addresses))
                .toList();
    }

    /** The caller for the event loop with this index. */
    public BrokerCaller from(int loop) {
        return (broker, request, version, callback) -> {
            int owner = BrokerSpread.indexOf(broker, loops.size());
            InterBrokerRequestSender sender = senders.get(owner);
            if (owner == loop) {
                sender.call(broker, request, version, callback);
            } else {
                loops.get(owner)
                        .execute(() -> sender.call(
                                broker,
                                request,
                                version,
                                response -> loops.get(loop).execute(() -> callback.accept(response))));
            }
        };
    }

    /** Closes the connections on one event loop. Call it there. */
    public void close(int loop) {
        senders.get(loop).close();
    }
}
