package io.odradek.broker.net.peer;

import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends individual requests to other brokers, or to this one, over one lazily opened connection per broker. Every
 * request completes or fails within a bounded time, and a slow one does not hold up the responses to others. Confined to its event loop.
 */
public final class InterBrokerRequestSender implements BrokerCaller {
    private static final long REQUEST_TIMEOUT_NANOS = 3_000_000_000L;

    /** A broker's host and port. */
    public record Address(String host, int port) {
        /** Empty unless the broker is registered with that listener. */
        public static Optional<Address> of(ClusterImage image, int broker, String listener) {
            return Optional.ofNullable(image.brokers().get(broker))
                    .flatMap(found -> found.endpoint(listener))
                    .map(endpoint -> new Address(endpoint.host(), endpoint.port()));
        }
    }

    /** @param number its place on its connection */
    private record Call(
            long number, Request request, short version, Consumer<@Nullable Response> callback, long sinceNanos) {}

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

    @Override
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
        channel.add(request, version, callback);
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
        private final SequencedMap<Long, Call> inFlight = new LinkedHashMap<>();
        private long calls;
        private long lastResponseNanos = shard.nanoTime();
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

        void add(Request request, short version, Consumer<@Nullable Response> callback) {
            var call = new Call(calls++, request, version, callback, shard.nanoTime());
            inFlight.put(call.number, call);
            if (connected) {
                send(call);
            }
            scheduleTimeout();
        }

        @Override
        public void connected() {
            connected = true;
            inFlight.values().forEach(this::send);
        }

        private void send(Call call) {
            long number = call.number;
            if (link != null) {
                link.call(call.request, call.version, response -> {
                    lastResponseNanos = shard.nanoTime();
                    complete(number, response);
                });
            }
        }

        private void complete(long number, @Nullable Response response) {
            @Nullable Call call = inFlight.remove(number);
            if (call != null) {
                call.callback.accept(response);
            }
        }

        @Override
        public void response(Response response) {
            throw new IllegalStateException("Each response has a callback of its own");
        }

        @Override
        public void closed(String reason) {
            link = null;
            fail();
        }

        /** Keeps at most one timer, set to the oldest request's deadline. */
        private void scheduleTimeout() {
            if (timerScheduled || inFlight.isEmpty() || failed) {
                return;
            }
            timerScheduled = true;
            long deadlineNanos = inFlight.firstEntry().getValue().sinceNanos + REQUEST_TIMEOUT_NANOS;
            Shard.Timer _ = shard.schedule(this::expire, Math.max(1, deadlineNanos - shard.nanoTime()));
        }

        /** A request fails alone if the broker has answered others since it was sent. */
        private void expire() {
            while (!inFlight.isEmpty() && !failed) {
                Call oldest = inFlight.firstEntry().getValue();
                if (shard.nanoTime() - oldest.sinceNanos < REQUEST_TIMEOUT_NANOS) {
                    break;
                }
                if (lastResponseNanos - oldest.sinceNanos > 0) {
                    complete(oldest.number, null);
                } else {
                    fail();
                }
            }
            timerScheduled = false;
            scheduleTimeout();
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
            for (Call call : List.copyOf(inFlight.values())) {
                call.callback.accept(null);
            }
        }
    }
}
