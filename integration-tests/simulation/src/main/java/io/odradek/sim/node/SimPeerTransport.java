package io.odradek.sim.node;

import io.odradek.broker.net.peer.PeerLink;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.net.peer.SentRequests;
import io.odradek.broker.tls.TlsConnector;
import io.odradek.log.shard.Shard;
import io.odradek.raft.sim.SimProcess;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.net.StreamNetwork.Stream;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.frame.OutFrame.Identity;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The inter-broker transport, over simulated streams. */
final class SimPeerTransport implements PeerTransport {
    private final StreamNetwork streams;
    private final BugHooks bugs;
    private final int host;
    private final SimProcess process;
    private final Identity identity;

    SimPeerTransport(StreamNetwork streams, BugHooks bugs, int host, SimProcess process) {
        this(streams, bugs, host, process, new Identity("broker-" + host));
    }

    private SimPeerTransport(StreamNetwork streams, BugHooks bugs, int host, SimProcess process, Identity identity) {
        this.identity = identity;
        this.bugs = bugs;
        this.streams = streams;
        this.host = host;
        this.process = process;
    }

    @Override
    public PeerLink connect(String name, int port, Shard shard, PeerLink.Events events) {
        return open(identity, name, shard, events);
    }

    @Override
    public PeerTransport as(Identity other) {
        return new SimPeerTransport(streams, bugs, host, process, other);
    }

    @Override
    public PeerTransport toOtherCluster(String clientId, @Nullable TlsConnector tls) {
        return as(new Identity(clientId));
    }

    private PeerLink open(Identity identity, String name, Shard shard, PeerLink.Events events) {
        Link link = new Link(identity, shard, events);
        link.stream = streams.connect(host, process, SimHost.idOf(name), SimKafkaPort.SERVICE, false, link);
        return link;
    }

    /** To expose use after release, it overwrites a response as soon as a pooled buffer could be reused. */
    private static final class Frame {
        private final byte[] bytes;
        private int holders = 1;

        Frame(byte[] bytes) {
            this.bytes = bytes;
        }

        void release() {
            if (--holders == 0) {
                Arrays.fill(bytes, SimKafkaPort.POISON);
            }
        }
    }

    private final class Link implements PeerLink, StreamNetwork.Receiver {
        private final Shard shard;
        private final Events events;
        private final SentRequests inFlight;
        private @Nullable Stream stream;
        private @Nullable Frame delivering;
        private boolean ended;

        Link(Identity identity, Shard shard, Events events) {
            this.inFlight = new SentRequests(identity);
            this.shard = shard;
            this.events = events;
        }

        @Override
        public void send(Request request, short version) {
            write(request, version, false, events::response);
        }

        @Override
        public void call(Request request, short version, Consumer<Response> callback) {
            write(request, version, true, callback);
        }

        private void write(Request request, short version, boolean overtakable, Consumer<Response> receiver) {
            if (!ended && stream != null) {
                stream.send(SimKafkaPort.bytes(inFlight.add(
                        bugs.onPeerRequest(host, request),
                        version,
                        overtakable,
                        response -> receiver.accept(bugs.onPeerResponse(host, response)))));
            }
        }

        @Override
        public Runnable retainResponse() {
            Frame frame = Objects.requireNonNull(delivering);
            frame.holders++;
            return frame::release;
        }

        @Override
        public void close() {
            ended = true;
            if (stream != null) {
                stream.close();
            }
        }

        @Override
        public void opened(Stream opened) {
            onShard(events::connected);
        }

        @Override
        public void received(Object message) {
            onShard(() -> handleResponse((byte[]) message));
        }

        private void handleResponse(byte[] bytes) {
            var frame = new Frame(bytes);
            delivering = frame;
            inFlight.deliver(ByteBuffer.wrap(bytes));
            delivering = null;
            frame.release();
        }

        @Override
        public void closed(String reason) {
            onShard(() -> {
                ended = true;
                events.closed(reason);
            });
        }

        private void onShard(Runnable task) {
            shard.execute(() -> {
                if (!ended) {
                    task.run();
                }
            });
        }
    }
}
