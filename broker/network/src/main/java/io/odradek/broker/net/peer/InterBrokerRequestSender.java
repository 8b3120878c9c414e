package io.odradek.broker.net.peer;

import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends individual requests to other brokers, or to this one, over one lazily opened connection per broker. Every
 * request completes or fails within a bounded time. Confined to its event loop.
 */
public final class InterBrokerRequestSender {
    private static final long REQUEST_TIMEOUT_NANOS = 3_000_000_000L;

    /** A broker's host and port. */
    public record Address(String host, int port) {}

    private record Call(Request request, short version, Consumer<@Nullable Response> callback, long sinceNanos) {}

    private final Shard shard;
    private final PeerTransport peers;
    private final IntFunction<Optional<Address>> addresses;
    private final Map<Integer, BrokerChannel> channels = new HashMap<>();

    /**
     * @param addresses looks up a broker id in the current metadata
     */
    public InterBrokerRequestSender(Shard shard, PeerTransport peers, IntFunction<Optional<Address>> addresses) {
        this.shard = shard;
        this.peers = peers;
        this.addresses = addresses;
    }

    /**
     * @param callback receives the response, or null if the request's outcome is unknown
     */
    public void call(int broker, Request request, short version, Consumer<@Nullable Response> callback) {
        Optional<Address> address = addresses.apply(broker);
        @Nullable BrokerChannel channel = channels.get(broker);
        if (channel != null && !address.equals(Optional.of(channel.address))) {
            channel.fail();
            channel = null;
        }
        if (address.isEmpty()) {
            callback.accept(null);
            return;
        }
        if (channel == null) {
            channel = new BrokerChannel(broker, address.get());
            channels.put(broker, channel);
            channel.connect();
        }
        channel.add(new Call(request, version, callback, shard.nanoTime()));
    }

    public void close() {
        closeAllBut(List.of());
    }

    /** Closes the connections to all other brokers, which fails their requests. */
    public void closeAllBut(Collection<Integer> brokers) {
        channels.values().stream()
                .filter(channel -> !brokers.contains(channel.broker))
                .toList()
                .forEach(BrokerChannel::fail);
    }

    /** The connection to one broker, from its first request until it fails. */
    private final class BrokerChannel implements PeerLink.Events {
        private final int broker;
        private final Address address;
        private final ArrayDeque<Call> inFlight = new ArrayDeque<>();
        private @Nullable PeerLink link;
        private boolean connected;
        private boolean timerScheduled;
        private boolean failed;

        BrokerChannel(int broker, Address address) {
            this.broker = broker;
            this.address = address;
        }

        void connect() {
            link = peers.connectToBroker(broker, address.host(), address.port(), shard, this);
        }

        void add(Call call) {
            inFlight.add(call);
            if (connected && link != null) {
                link.send(call.request, call.version);
            }
            scheduleTimeout();
        }

        @Override
        public void connected() {
            connected = true;
            if (link != null) {
                for (Call call : inFlight) {
                    link.send(call.request, call.version);
                }
            }
        }

        @Override
        public void response(Response response) {
            @Nullable Call oldest = inFlight.poll();
            if (oldest != null) {
                oldest.callback.accept(response);
            }
        }

        @Override
        public void closed(String reason) {
            link = null;
            fail();
        }

        /** Keeps at most one timer, set to the oldest request's deadline. */
        private void scheduleTimeout() {
            @Nullable Call oldest = inFlight.peek();
            if (timerScheduled || oldest == null || failed) {
                return;
            }
            timerScheduled = true;
            Shard.Timer _ = shard.schedule(
                    () -> {
                        timerScheduled = false;
                        @Nullable Call now = inFlight.peek();
                        if (now != null && shard.nanoTime() - now.sinceNanos >= REQUEST_TIMEOUT_NANOS) {
                            fail();
                        } else {
                            scheduleTimeout();
                        }
                    },
                    Math.max(1, oldest.sinceNanos + REQUEST_TIMEOUT_NANOS - shard.nanoTime()));
        }

        void fail() {
            if (failed) {
                return;
            }
            failed = true;
            channels.remove(broker, this);
            if (link != null) {
                link.close();
            }
            // A callback may send again, which opens a new connection.
            for (Call call : List.copyOf(inFlight)) {
                call.callback.accept(null);
            }
        }
    }
}
