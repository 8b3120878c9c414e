package io.odradek.controller.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.odradek.config.HostPort;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.runtime.ControllerThreads;
import io.odradek.controller.runtime.LivenessProbe;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.raft.Entry;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.RaftTransport;
import io.odradek.raft.runtime.ShardThread;
import io.odradek.testing.FreePort;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.raft.RaftServiceGrpc;
import io.odradek.wire.runtime.ControlTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests peer discovery and reconnection over real loopback connections. */
final class GrpcRaftTransportTest {
    private static final RaftMessage HELLO = new RaftMessage.TimeoutNow(7);
    private final List<Node> nodes = new ArrayList<>();

    /** One test node: its transport, its listener, and the events that it received. */
    private static final class Node implements RaftTransport.Receiver, AutoCloseable {
        final int id;
        final int port;
        final UUID directory;
        final List<Throwable> problems = new CopyOnWriteArrayList<>();
        final BlockingQueue<Integer> senders = new LinkedBlockingQueue<>();
        final BlockingQueue<Integer> connected = new LinkedBlockingQueue<>();
        final List<Integer> terms = new CopyOnWriteArrayList<>();
        private final ShardThread shard;
        private final EventLoopGroup loops =
                new MultiThreadIoEventLoopGroup(1, ControllerThreads.named("test-net"), NioIoHandler.newFactory());
        final GrpcRaftTransport transport;
        private @Nullable ControlServer server;

        Node(int id, String clusterId, int port, List<HostPort> bootstrap) throws IOException {
            this.id = id;
            this.port = port;
            this.directory = new UUID(id, port);
            shard = new ShardThread("test-" + id, problem -> {
                problems.add(problem);
                throw new AssertionError(problem);
            });
            ControllerLoop loop = new ControllerLoop(shard, ControllerSettings.of(clusterId, Map.of()), new Random(1));
            LivenessProbe noProbe = (broker, answer) -> {};
            transport = new GrpcRaftTransport(
                    new GrpcRaftTransport.Self(
                            id,
                            clusterId,
                            Optional.of(new RaftPeerInfo(directory, new HostPort("127.0.0.1", port), false))),
                    List.of(),
                    bootstrap,
                    shard,
                    loops,
                    new BrokerLivenessMonitor(shard, loop, noProbe),
                    ControlAccess.OPEN.channelCredentials());
            server = ControlServer.start(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                    id,
                    clusterId,
                    loops,
                    transport,
                    new ControlServiceGrpc.AsyncService() {},
                    InsecureServerCredentials.create());
            shard.start();
            transport.start(this);
        }

        Voter voter() {
            return new Voter(id, directory, "127.0.0.1", port);
        }

        void send(int to) {
            shard.execute(() -> transport.send(to, HELLO));
        }

        void reach(Voter... voters) {
            shard.execute(() -> transport.reach(List.of(voters)));
        }

        @Override
        public void received(int from, RaftMessage message) {
            terms.add(message.term());
            senders.add(from);
        }

        @Override
        public void connected(int peer) {
            connected.add(peer);
        }

        @Override
        public void disconnected(int peer) {}

        @Override
        public void close() {
            if (server != null) {
                server.close();
                server = null;
                shard.execute(transport::close);
                // Only then is the port free.
                var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
                shard.close();
            }
        }
    }

    private Node node(int id, String clusterId, int port, HostPort... bootstrap) throws IOException {
        Node node = new Node(id, clusterId, port, List.of(bootstrap));
        nodes.add(node);
        return node;
    }

    private static HostPort at(Node node) {
        return new HostPort("127.0.0.1", node.port);
    }

    @AfterEach
    void closeAll() {
        nodes.forEach(Node::close);
    }

    private static int awaitNext(BlockingQueue<Integer> queue) throws InterruptedException {
        @Nullable Integer value = queue.poll(10, TimeUnit.SECONDS);
        assertNotNull(value, "no event within 10 s");
        return value;
    }

    @Test
    void aNodeThatContactsABootstrapServerGetsResponsesAtItsAdvertisedAddress() throws Exception {
        Node known = node(1, "c", FreePort.next());
        Node joining = node(2, "c", FreePort.next(), at(known));
        int pseudo = awaitNext(joining.connected);
        assertEquals(joining.transport.bootstrap().iterator().next(), pseudo);
        joining.send(pseudo);
        assertEquals(2, awaitNext(known.senders));
        assertEquals(2, awaitNext(known.connected));
        known.send(2);
        assertEquals(1, awaitNext(joining.senders));
    }

    @Test
    void itsOwnAddressIsNoBootstrapServer() throws Exception {
        int port = FreePort.next();
        Node alone = node(1, "c", port, new HostPort("127.0.0.1", port));
        assertEquals(0, alone.transport.bootstrap().size());
    }

    @Test
    void aVoterThatMovedGetsResponsesAtItsNewAddress() throws Exception {
        Node leader = node(1, "c", FreePort.next());
        int formerPort = FreePort.next();
        Node moved = node(2, "c", FreePort.next());
        leader.reach(new Voter(2, moved.directory, "127.0.0.1", formerPort));
        moved.reach(leader.voter());
        assertEquals(1, awaitNext(moved.connected));
        moved.send(1);
        assertEquals(2, awaitNext(leader.senders));
        assertEquals(2, awaitNext(leader.connected));
        leader.send(2);
        assertEquals(1, awaitNext(moved.senders));
    }

    @Test
    void messagesFromAnotherClusterAreRejected() throws Exception {
        Node ours = node(1, "c", FreePort.next());
        Node other = node(2, "d", FreePort.next());
        other.reach(ours.voter());
        awaitNext(other.connected);
        other.send(1);
        Node peer = node(3, "c", FreePort.next());
        peer.reach(ours.voter());
        awaitNext(peer.connected);
        peer.send(1);
        assertEquals(3, awaitNext(ours.senders));
        assertNull(ours.senders.poll());
    }

    @Test
    void invalidPeerAddressesDoNotStopTheNode() throws Exception {
        Node healthy = node(1, "c", FreePort.next());
        Node peer = node(2, "c", FreePort.next());
        List<HostPort> invalid = List.of(
                new HostPort("kafka_4.invalid", 9093),
                new HostPort("", 9093),
                new HostPort("  ", 9093),
                new HostPort("two words", 9093),
                new HostPort("a/path?and#more%", 9093),
                new HostPort("localhost.", 1),
                new HostPort("127.0.0.1", 0),
                new HostPort("127.0.0.1", 70_000),
                new HostPort("127.0.0.1", -1),
                new HostPort("[::1]", 1),
                new HostPort("::1", 1),
                new HostPort("::1::", 1),
                new HostPort("[", 1));
        List<Voter> voters = new ArrayList<>();
        for (HostPort address : invalid) {
            int id = 10 + voters.size();
            voters.add(new Voter(id, new UUID(id, 0), address.host(), address.port()));
        }
        voters.add(peer.voter());
        healthy.reach(voters.toArray(Voter[]::new));
        assertEquals(2, awaitNext(healthy.connected));
        healthy.send(2);
        assertEquals(1, awaitNext(peer.senders));
        assertEquals(List.of(), healthy.problems);
    }

    @Test
    void aPeerIsReachedByHostNameOrAddress() throws Exception {
        Node one = node(1, "c", FreePort.next());
        Node two = node(2, "c", FreePort.next());
        for (String host : List.of("localhost", "[::ffff:127.0.0.1]", "::ffff:127.0.0.1")) {
            one.reach(new Voter(2, two.directory, host, two.port));
            assertEquals(2, awaitNext(one.connected), host);
        }
    }

    @Test
    void reconnectsToAPeerThatRestartsAtTheSameAddress() throws Exception {
        Node one = node(1, "c", FreePort.next());
        int port = FreePort.next();
        Node before = node(2, "c", port);
        one.reach(before.voter());
        assertEquals(2, awaitNext(one.connected));
        before.close();
        Node after = node(2, "c", port);
        assertEquals(2, awaitNext(one.connected));
        one.send(2);
        assertEquals(1, awaitNext(after.senders));
    }

    @Test
    void aNonVoterBeyondTheLimitIsRejectedAndServedOnceThereIsRoom() throws Exception {
        Node full = node(1, "c", FreePort.next());
        var streams = Stream.generate(full.transport::stream).limit(2_560).toList();
        for (int i = 0; i < streams.size(); i++) {
            streams.get(i).identify(100 + i, Optional.empty());
        }
        Node late = node(2, "c", FreePort.next());
        late.reach(full.voter());
        awaitNext(late.connected);
        late.send(1);
        assertEquals(2, awaitNext(full.senders));
        assertEquals(
                Set.of(1),
                CompletableFuture.supplyAsync(full.transport::connectedPeers, full.shard::execute)
                        .join()
                        .keySet());

        streams.getFirst().ended();
        late.send(1);
        assertEquals(1, awaitNext(late.connected), "it reconnects after the rejection");
        late.send(1);
        assertEquals(2, awaitNext(full.connected));
        full.send(2);
        assertEquals(1, awaitNext(late.senders));
    }

    @Test
    void theLargestEntryArrivesAndALargerMessageCostsOnlyItsConnection() throws Exception {
        Node one = node(1, "c", FreePort.next());
        Node two = node(2, "c", FreePort.next());
        one.reach(two.voter());
        awaitNext(one.connected);
        one.shard.execute(() -> one.transport.send(2, append(1, 10 << 20)));
        assertEquals(2, awaitNext(one.connected), "it reconnects");
        one.shard.execute(() -> one.transport.send(2, append(2, RaftConfig.ENTRY_BYTES_MAX)));
        awaitNext(two.senders);
        assertEquals(List.of(2), two.terms);
    }

    @Test
    void messagesBeyondTheQueueOfAStalledLinkAreDroppedAndLaterOnesArrive() throws Exception {
        Node one = node(1, "c", FreePort.next());
        Node two = node(2, "c", FreePort.next());
        one.reach(two.voter());
        awaitNext(one.connected);
        var resumed = new CompletableFuture<Boolean>();
        one.loops.execute(resumed::join);
        one.shard.execute(() -> {
            IntStream.rangeClosed(1, 40).forEach(term -> one.transport.send(2, append(term, 1 << 20)));
            resumed.complete(true);
        });
        for (int i = 0; i < 16; i++) {
            awaitNext(two.senders);
        }
        one.shard.execute(() -> one.transport.send(2, append(99, 1 << 20)));
        awaitNext(two.senders);
        assertEquals(
                List.of(15, 16, 99), two.terms.stream().skip(14).toList(), "one was in flight, and 15 were queued");
    }

    @Test
    void aCallBeyondAConnectionsLimitWaitsUntilAnotherEnds() throws Exception {
        Node node = node(1, "c", FreePort.next());
        ManagedChannel channel = ControlTarget.channel("127.0.0.1", node.port, NettyChannelBuilder::forTarget)
                .usePlaintext()
                .directExecutor()
                .build();
        try {
            assertEquals(Status.Code.UNIMPLEMENTED, status(forward(channel, 30_000)), "connected");
            var streams = Stream.generate(
                            () -> channel.newCall(RaftServiceGrpc.getDeliverMethod(), CallOptions.DEFAULT))
                    .limit(ControlTarget.CALLS_PER_CONNECTION_MAX)
                    .toList();
            streams.forEach(stream -> stream.start(new ClientCall.Listener<>() {}, new Metadata()));
            Future<?> waiting = forward(channel, 30_000);
            assertEquals(Status.Code.DEADLINE_EXCEEDED, status(forward(channel, 300)));
            assertFalse(waiting.isDone());

            streams.getFirst().halfClose();
            assertEquals(Status.Code.UNIMPLEMENTED, status(waiting));
        } finally {
            channel.shutdownNow();
        }
    }

    private static Future<?> forward(ManagedChannel channel, long timeoutMs) {
        return ControlServiceGrpc.newFutureStub(channel)
                .withDeadlineAfter(timeoutMs, TimeUnit.MILLISECONDS)
                .forward(ForwardRequest.getDefaultInstance());
    }

    private static Status.Code status(Future<?> call) {
        return Status.fromThrowable(assertThrows(ExecutionException.class, call::get))
                .getCode();
    }

    private static RaftMessage append(int term, int bytes) {
        return new RaftMessage.AppendRequest(
                term, 0, 0, List.of(new Entry(1, term, Entry.Kind.COMMAND, new byte[bytes])), 0, 0);
    }
}
