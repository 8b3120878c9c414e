package io.odradek.controller.server;

import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.odradek.config.HostPort;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.log.shard.Shard;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.RaftTransport;
import io.odradek.wire.control.raft.RaftEnvelope;
import io.odradek.wire.runtime.Names;
import io.odradek.wire.upgrade.ReleaseLevels;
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
 * The Raft transport over gRPC, with one stream per pair of controllers and direction. The streams also detect
 * failures: the death of a peer's process is reported immediately. Confined to the Raft event loop, except for
 * {@link #stream}.
 *
 * <p>Raft names the voters to connect to ({@link #reach}). In addition, every peer that connects advertises its address
 * and gets responses there. A node that knows no voters contacts its bootstrap servers, which have negative peer ids.
 */
public final class GrpcRaftTransport implements RaftTransport {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcRaftTransport.class);

    /** The maximum number of non-voters that are served at a time. */
    private static final int MAX_NON_VOTER_PEERS = 256;

    /** An unused link is closed after twice this time. */
    private static final long SWEEP_NANOS = 5_000_000_000L;

    private final Self self;
    private final Shard shard;
    private final EventLoopGroup loops;
    private final BrokerLivenessMonitor livenessMonitor;
    private final Supplier<ChannelCredentials> credentials;
    private final RaftTraffic traffic = new RaftTraffic();
    private final Map<Integer, RaftPeerLink> links = new HashMap<>();

    /** The voters that Raft last passed to {@link #reach}. */
    private final Map<Integer, HostPort> voterAddresses = new HashMap<>();

    /** The identities that peers advertised on their current streams. */
    private final Map<Integer, RaftPeerInfo> advertised = new TreeMap<>();

    private final Map<Integer, HostPort> bootstrap = new TreeMap<>();

    /** Each peer's current incoming stream. */
    private final Map<Integer, IncomingStream> incoming = new HashMap<>();

    /** Links that have not been used since the last sweep. */
    private final Set<Integer> idle = new HashSet<>();

    private @Nullable Receiver receiver;
    private boolean closed;

    /**
     * This controller's identity.
     *
     * @param info advertised to peers; empty in a static quorum
     */
    public record Self(int nodeId, String clusterId, Optional<RaftPeerInfo> info) {}

    /**
     * @param voters the initial voters; Raft updates them later
     * @param bootstrapServers controllers through which to discover the quorum
     * @param credentials for each new connection
     */
    public GrpcRaftTransport(
            Self self,
            List<Voter> voters,
            List<HostPort> bootstrapServers,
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
        for (HostPort address : new LinkedHashSet<>(bootstrapServers)) {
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
                voterAddresses.put(voter.id(), new HostPort(voter.host(), voter.port()));
            }
        }
    }

    @Override
    public Set<Integer> bootstrap() {
        return Set.copyOf(bootstrap.keySet());
    }

    /** Whether the message is compatible with this node's metadata history id and cluster level. Thread-safe. */
    boolean admits(RaftEnvelope envelope) {
        return livenessMonitor.history().admits(envelope)
                && livenessMonitor
                        .peerLevels()
                        .admits(envelope.getFrom(), ReleaseLevels.levelOfController(envelope.getRelease()));
    }

    /** Whether a stream that advertises {@code info} comes from this controller itself. */
    boolean isOwn(RaftPeerInfo info) {
        return self.info().stream().anyMatch(own -> own.directoryId().equals(info.directoryId()));
    }

    /** The advertised identities of this node and its connected peers. */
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
            RaftEnvelope envelope = RaftMessageMapper.toProto(self.nodeId(), to, self.clusterId(), message).toBuilder()
                    .setHistoryId(livenessMonitor.history().id())
                    .setRelease(ReleaseLevels.OF_CONTROLLER)
                    .build();
            if (link.send(envelope)) {
                traffic.sent(message, envelope.getSerializedSize());
            }
        }
    }

    /** May be called from any thread. */
    public RaftTraffic traffic() {
        return traffic;
    }

    /** Adds this node's identity to {@code message}, the first on a stream. */
    RaftEnvelope withSenderInfo(RaftEnvelope message) {
        return self.info()
                .map(own -> message.toBuilder().setSender(own.toProto()).build())
                .orElse(message);
    }

    /** Stops reconnecting and closes every connection. Call on the event loop. */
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

    /** Creates or updates the link to {@code peer} with all its known addresses. */
    private void relink(int peer) {
        List<HostPort> addresses = new ArrayList<>();
        @Nullable HostPort known = peer < 0 ? bootstrap.get(peer) : voterAddresses.get(peer);
        if (known != null) {
            addresses.add(known);
        }
        @Nullable RaftPeerInfo info = advertised.get(peer);
        if (info != null && !addresses.contains(info.address())) {
            addresses.add(info.address());
        }
        @Nullable RaftPeerLink link = links.get(peer);
        if (addresses.isEmpty() || closed) {
            return; // The sweep closes the link unless it is used again.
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

    // Callbacks of links and incoming streams, on the event loop.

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
            stream.overLimit = true;
            return;
        }
        incoming.put(peer, stream);
        if (info.isPresent()
                && receiver != null
                && isValidAddress(peer, info.get().address())) {
            advertised.put(peer, info.get());
            relink(peer);
        }
    }

    /** An invalid address is neither used nor written to the voter set. */
    private static boolean isValidAddress(int peer, HostPort address) {
        Optional<String> problem = Names.flaw(address.host(), address.port());
        problem.ifPresent(reason -> LOG.warn(
                "Ignoring the address of controller {}, {}, which is invalid: {}. Correct its"
                        + " advertised.listeners.",
                peer,
                address,
                reason));
        return problem.isEmpty();
    }

    private void onStreamClosed(int peer, IncomingStream stream) {
        // The late end of an old stream says nothing about the new one.
        if (incoming.remove(peer, stream)) {
            advertised.remove(peer);
            disconnected(peer, false);
        }
    }

    /** Creates the handler for a stream that another controller opened. */
    IncomingStream stream() {
        return new IncomingStream();
    }

    /** A stream from another controller. Relies on gRPC making one callback at a time. */
    final class IncomingStream {
        private int peer = -1;
        private volatile boolean overLimit;

        /** Why the stream must be closed, so that its peer connects again later. Known only some time after {@link #identify}. */
        Optional<String> rejection() {
            return overLimit
                    ? Optional.of(
                            "Controller %d already serves %d controllers that are not voters: stop the unused ones."
                                    .formatted(self.nodeId(), MAX_NON_VOTER_PEERS))
                    : Optional.empty();
        }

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
