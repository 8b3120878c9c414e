package io.odradek.sim.node;

import io.odradek.broker.net.peer.PeerLink;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.tls.TlsConnector;
import io.odradek.log.shard.Shard;
import io.odradek.raft.sim.SimProcess;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.net.StreamNetwork.Stream;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.frame.OutFrame.Identity;
import io.odradek.wire.message.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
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

    private record Sent(ApiKey key, short version, int correlationId) {}

    private final class Link implements PeerLink, StreamNetwork.Receiver {
        private final Identity identity;
        private final Shard shard;
        private final Events events;
        private final ArrayDeque<Sent> inFlight = new ArrayDeque<>();
        private @Nullable Stream stream;
        private int nextCorrelationId;
        private boolean ended;

        Link(Identity identity, Shard shard, Events events) {
            this.identity = identity;
            this.shard = shard;
            this.events = events;
        }

        @Override
        public void send(Request request, short version) {
            Stream out = stream;
            if (ended || out == null) {
                return;
            }
            int id = nextCorrelationId++;
            inFlight.add(new Sent(request.apiKey(), version, id));
            out.send(SimKafkaPort.bytes(OutFrame.request(identity, id, bugs.onPeerRequest(host, request), version)));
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

        private void handleResponse(byte[] frame) {
            Sent sent = inFlight.remove();
            WireReader in = new WireReader(ByteBuffer.wrap(frame));
            ResponseHeader header = Frames.readResponseHeader(in, sent.key, sent.version);
            if (header.correlationId() != sent.correlationId) {
                throw new IllegalStateException("Received a response out of order");
            }
            events.response(bugs.onPeerResponse(host, Frames.readResponseBody(in, sent.key, sent.version)));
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
