package io.odradek.controller.server;

import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.log.shard.Shard;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.RaftTransport;
import io.odradek.wire.control.raft.RaftEnvelope;
import io.odradek.wire.runtime.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raft's messages over gRPC: one stream per pair and direction. The streams double as a tripwire:
 * when a peer's process dies, its end is reported at once. Confined to the raft shard, but for
 * {@link #stream}.
 *
 * <p>Raft says who is to be reached ({@link #reach}). Besides, whoever speaks to us says where it
 * listens, and is answered there; and a node that knows nobody asks at its bootstrap addresses,
 * which go by negative numbers.
 */
public final class GrpcRaftTransport implements RaftTransport {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcRaftTransport.class);

    /** Others than voters that are answered at a time; more are not. */
    private static final int MAX_NON_VOTER_PEERS = 256;

    /** A link that nobody needs is given up after twice this time. */
    private static final long SWEEP_NANOS = 5_000_000_000L;

    private final Self self;
    private final Shard shard;
    private final EventLoopGroup loops;
    private final BrokerLivenessMonitor livenessMonitor;
    private final Supplier<ChannelCredentials> credentials;
    private final Map<Integer, RaftPeerLink> links = new HashMap<>();

    /** Those raft named last. */
    private final Map<Integer, ControllerEndpoint> voterAddresses = new HashMap<>();

    /** What peers said of themselves on the streams they speak on now. */
    private final Map<Integer, RaftPeerInfo> advertised = new TreeMap<>();

    private final Map<Integer, ControllerEndpoint> bootstrap = new TreeMap<>();

    /** The stream each peer speaks on now. */
    private final Map<Integer, IncomingStream> incoming = new HashMap<>();

    /** Links that nobody has needed since the last sweep. */
    private final Set<Integer> idle = new HashSet<>();

    private @Nullable Receiver receiver;
    private boolean closed;

    /**
     * This controller.
     *
     * @param info said to others; empty in a static quorum
     */
    public record Self(int nodeId, String clusterId, Optional<RaftPeerInfo> info) {}

    /**
     * @param voters to begin with; raft names others later
     * @param bootstrapServers controllers that may know the quorum
     * @param credentials for the next connection
     */
    public GrpcRaftTransport(
            Self self,
            List<Voter> voters,
            List<ControllerEndpoint> bootstrapServers,
            Shard shard,
            EventLoopGroup loops,
            BrokerLivenessMonitor livenessMonitor,
            Supplier<ChannelCredentials> credentials) {
        this.self = self;
        this.shard = shard;
        this.loops = loops;
        this.livenessMonitor = livenessMonitor;
        this.credentials = credentials;
        setVoters(voters);
        for (ControllerEndpoint address : new LinkedHashSet<>(bootstrapServers)) {
            if (self.info().stream().noneMatch(own -> own.address().equals(address))) {
                bootstrap.put(-1 - bootstrap.size(), address);
            }
        }
    }

    @Override
    public void start(Receiver messageReceiver) {
        shard.execute(() -> {
            receiver = messageReceiver;
            voterAddresses.keySet().forEach(this::relink);
            if (voterAddresses.isEmpty()) {
                bootstrap.keySet().forEach(this::relink);
            }
            sweepLater();
        });
    }

    @Override
    public void reach(List<Voter> voters) {
        Set<Integer> affected = new HashSet<>(voterAddresses.keySet());
        setVoters(voters);
        affected.addAll(voterAddresses.keySet());
        if (receiver != null) {
            affected.forEach(this::relink);
        }
    }

    private void setVoters(List<Voter> voters) {
        voterAddresses.clear();
        for (Voter voter : voters) {
            if (voter.id() != self.nodeId()) {
                voterAddresses.put(voter.id(), ControllerEndpoint.of(voter));
            }
        }
    }

    @Override
    public Set<Integer> bootstrap() {
        return Set.copyOf(bootstrap.keySet());
    }

    /** Whether the message may belong to the metadata history of this node. From any thread. */
    boolean admits(RaftEnvelope envelope) {
        return livenessMonitor.history().admits(envelope);
    }

    /** Whether a stream that says this comes from here. */
    boolean isOwn(RaftPeerInfo info) {
        return self.info().stream().anyMatch(own -> own.directoryId().equals(info.directoryId()));
    }

    /** What this node says of itself, and others said of themselves. */
    Map<Integer, RaftPeerInfo> connectedPeers() {
        Map<Integer, RaftPeerInfo> peers = new TreeMap<>(advertised);
        self.info().ifPresent(own -> peers.put(self.nodeId(), own));
        return peers;
    }

    @Override
    public void send(int to, RaftMessage message) {
        idle.remove(to);
        @Nullable RaftPeerLink link = links.get(to);
        if (link == null && to < 0) {
            relink(to);
        } else if (link != null) {
            link.send(RaftMessageMapper.toProto(self.nodeId(), to, self.clusterId(), message).toBuilder()
                    .setHistoryId(livenessMonitor.history().id())
                    .build());
        }
    }

    /** {@code message} with word of who sends it, for the first on a stream. */
    RaftEnvelope withSenderInfo(RaftEnvelope message) {
        return self.info()
                .map(own -> message.toBuilder().setSender(own.toProto()).build())
                .orElse(message);
    }

    /** Stops connecting and drops every connection; on the shard. */
    public void close() {
        closed = true;
        links.values().forEach(RaftPeerLink::close);
    }

    ChannelCredentials credentials() {
        return credentials.get();
    }

    boolean closed() {
        return closed;
    }

    /** Points the link to {@code peer} at all the addresses it may have, or gives it up. */
    private void relink(int peer) {
        List<ControllerEndpoint> addresses = new ArrayList<>();
        @Nullable ControllerEndpoint known = peer < 0 ? bootstrap.get(peer) : voterAddresses.get(peer);
        if (known != null) {
            addresses.add(known);
        }
        @Nullable RaftPeerInfo info = advertised.get(peer);
        if (info != null && !addresses.contains(info.address())) {
            addresses.add(info.address());
        }
        @Nullable RaftPeerLink link = links.get(peer);
        if (addresses.isEmpty() || closed) {
            return; // The sweep takes the link, unless it is needed again.
        }
        idle.remove(peer);
        if (link == null) {
            RaftPeerLink created = new RaftPeerLink(peer, addresses, shard, loops, this);
            links.put(peer, created);
            created.connect();
        } else {
            link.updateAddresses(addresses);
        }
    }

    private void sweepLater() {
        shard.schedule(
                () -> {
                    if (!closed) {
                        sweep();
                        sweepLater();
                    }
                },
                SWEEP_NANOS);
    }

    private void sweep() {
        links.keySet().stream()
                .filter(idle::contains)
                .toList()
                .forEach(peer -> Objects.requireNonNull(links.remove(peer)).close());
        idle.clear();
        for (int peer : links.keySet()) {
            if (!voterAddresses.containsKey(peer) && !incoming.containsKey(peer)) {
                idle.add(peer);
            }
        }
    }

    private Receiver receiver() {
        return Objects.requireNonNull(receiver, "started");
    }

    // What links and incoming streams tell, on the shard.

    void connected(int peer) {
        livenessMonitor.onPeerConnected(peer);
        receiver().connected(peer);
    }

    void disconnected(int peer, boolean processGone) {
        if (closed) {
            return;
        }
        if (processGone) {
            livenessMonitor.onPeerDied(peer);
        }
        receiver().disconnected(peer);
    }

    private void onStreamOpened(int peer, IncomingStream stream, Optional<RaftPeerInfo> info) {
        boolean known = voterAddresses.containsKey(peer) || incoming.containsKey(peer);
        if (!known && incoming.size() >= voterAddresses.size() + MAX_NON_VOTER_PEERS) {
            return;
        }
        incoming.put(peer, stream);
        if (info.isPresent() && receiver != null && isValidAddress(peer, info.get().address())) {
            advertised.put(peer, info.get());
            relink(peer);
        }
    }

    /** What cannot be an address is neither used nor written down, whoever says it is his. */
    private static boolean isValidAddress(int peer, ControllerEndpoint address) {
        Optional<String> problem = Names.flaw(address.host(), address.port());
        problem.ifPresent(reason -> LOG.warn(
                "Controller {} says it is at {}, where nobody can answer it: {}. Correct its advertised.listeners.",
                peer,
                address,
                reason));
        return problem.isEmpty();
    }

    private void onStreamClosed(int peer, IncomingStream stream) {
        // An old stream's late end says nothing about the new one.
        if (incoming.remove(peer, stream)) {
            advertised.remove(peer);
            disconnected(peer, false);
        }
    }

    /** A stream another controller opened to us. */
    IncomingStream stream() {
        return new IncomingStream();
    }

    /** Thread-safe as gRPC calls it: one call at a time. */
    final class IncomingStream {
        private int peer = -1;

        void identify(int from, Optional<RaftPeerInfo> info) {
            if (peer == -1) {
                peer = from;
                shard.execute(() -> onStreamOpened(from, this, info));
            }
        }

        void received(int from, RaftMessage message) {
            @Nullable Receiver messageReceiver = receiver;
            if (messageReceiver != null) {
                messageReceiver.received(from, message);
            } else {
                shard.execute(() -> receivedDeferred(from, message));
            }
        }

        private void receivedDeferred(int from, RaftMessage message) {
            @Nullable Receiver messageReceiver = receiver;
            if (messageReceiver != null) {
                messageReceiver.received(from, message);
            }
        }

        void ended() {
            int ended = peer;
            if (ended != -1) {
                shard.execute(() -> onStreamClosed(ended, this));
            }
        }
    }
}
