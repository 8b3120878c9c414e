package io.odradek.broker.net.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.net.MemoryBudget;
import io.odradek.broker.net.RequestMemory;
import io.odradek.broker.net.Shards;
import io.odradek.broker.net.peer.PeerClient.PeerResponseMemory;
import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.Response;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.frame.OutFrame.Identity;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.runtime.Names;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connects to a loopback socket through host names that resolve to it and to other addresses. */
final class PeerClientTest {
    private final Shards shards = new Shards(1);
    private final CountDownLatch slow = new CountDownLatch(1);

    @AfterEach
    void close() {
        slow.countDown();
        shards.close();
    }

    /** Records the callbacks of one link. */
    private static final class RecordedEvents implements PeerLink.Events {
        final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        final BlockingQueue<Runnable> retained = new LinkedBlockingQueue<>();
        volatile @Nullable PeerLink link;
        volatile boolean retains;

        @Override
        public void connected() {
            received.add("connected");
        }

        @Override
        public void response(Response response) {
            @Nullable
            RecordData records = ((FetchResponse) response)
                    .responses()
                    .getFirst()
                    .partitions()
                    .getFirst()
                    .records();
            if (retains) {
                retained.add(Objects.requireNonNull(link).retainResponse());
            }
            received.add((records == null ? 0 : records.sizeInBytes()) + " bytes of records");
        }

        @Override
        public void closed(String reason) {
            received.add(reason);
        }

        String next() throws InterruptedException {
            @Nullable String next = received.poll(10, TimeUnit.SECONDS);
            assertNotNull(next, "no callback within 10 s");
            return next;
        }
    }

    private RecordedEvents connect(Names resolver, String host, int port) throws Exception {
        return connect(resolver, host, port, PeerResponseMemory.of(64 << 20));
    }

    private RecordedEvents connect(Names resolver, String host, int port, PeerResponseMemory memory) throws Exception {
        Shard shard = shards.shard(0);
        PeerClient client = new PeerClient(
                resolver, shards, new Identity("test"), memory, null, null, PeerClient.SocketOptions.DEFAULT);
        RecordedEvents events = new RecordedEvents();
        CompletableFuture<Boolean> early = new CompletableFuture<>();
        shard.execute(() -> {
            events.link = client.connect(host, port, shard, events);
            early.complete(!events.received.isEmpty());
        });
        assertFalse(early.get(10, TimeUnit.SECONDS), "callback before connect() returned");
        return events;
    }

    @Test
    void everyAddressOfAHostNameIsTried() throws Exception {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (ServerSocket server = new ServerSocket(0, 5, loopback)) {
            Names resolver = new Names(_ ->
                    new InetAddress[] {InetAddress.ofLiteral("::1"), InetAddress.ofLiteral("127.0.0.9"), loopback});
            assertEquals(
                    "connected",
                    connect(resolver, "kafka_1", server.getLocalPort()).next());
            assertEquals(loopback, resolver.find("kafka_1").sure().get().getFirst());
        }
    }

    @Test
    void connectionToCachedAddressIsClosedWhenSlowLookupReturnsAnother() throws Exception {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        AtomicInteger lookups = new AtomicInteger();
        try (ServerSocket server = new ServerSocket(0, 5, loopback)) {
            Names resolver = new Names(_ -> {
                if (lookups.getAndIncrement() == 0) {
                    return new InetAddress[] {loopback};
                }
                awaitSlow();
                return new InetAddress[] {InetAddress.ofLiteral("127.0.0.9")};
            });
            var _ = resolver.find("kafka_1").sure().get(10, TimeUnit.SECONDS);
            RecordedEvents events = connect(resolver, "kafka_1", server.getLocalPort());
            assertEquals("connected", events.next());
            slow.countDown();
            assertEquals("its host name now resolves to a different address", events.next());
        }
    }

    private void awaitSlow() {
        try {
            assertTrue(slow.await(30, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void eventLoopIsNotBlockedByDnsLookup() throws Exception {
        Names resolver = new Names(_ -> {
            awaitSlow();
            return new InetAddress[] {InetAddress.ofLiteral("127.0.0.9")};
        });
        RecordedEvents events = connect(resolver, "kafka_1", 1);
        CompletableFuture.runAsync(() -> {}, shards.shard(0)::execute).get(10, TimeUnit.SECONDS);
        assertTrue(events.received.isEmpty());
        slow.countDown();
        assertTrue(events.next().contains("refused"));
    }

    @Test
    void invalidAddressIsReportedLikeAnyFailure() throws Exception {
        assertEquals(
                "its port 70000 is not from 1 to 65535",
                connect(Names.SHARED, "127.0.0.1", 70_000).next());
        assertEquals(
                "its address names no host", connect(Names.SHARED, "", 9092).next());
        assertTrue(connect(Names.SHARED, "two words", 9092).next().startsWith("its name cannot be looked up"));
    }

    /** Returns a link on which one Fetch request has been sent. */
    private RecordedEvents fetching(ServerSocket leader, PeerResponseMemory memory) throws Exception {
        RecordedEvents events = connect(Names.SHARED, "127.0.0.1", leader.getLocalPort(), memory);
        assertEquals("connected", events.next());
        fetch(events);
        return events;
    }

    private void fetch(RecordedEvents events) {
        PeerLink link = Objects.requireNonNull(events.link);
        shards.shard(0)
                .execute(
                        () -> link.send(FetchRequest.builder().topics(List.of()).build(), FetchRequest.MAX_VERSION));
    }

    /** Returns the serialized response to a link's first request. */
    private static byte[] responseBytes(int recordBytes) {
        FetchResponse response = FetchResponse.builder()
                .responses(List.of(new FetchResponse.FetchableTopicResponse(
                        "",
                        new UUID(0, 1),
                        List.of(FetchResponse.PartitionData.builder()
                                .records(new ByteRecords(ByteBuffer.allocate(recordBytes)))
                                .build()))))
                .build();
        ByteBuffer frame =
                OutFrame.response(0, response, FetchRequest.MAX_VERSION).toBuffer();
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        return bytes;
    }

    /** A follower must accept any batch that the leader accepted under its own settings. */
    @Test
    void responseMayUseHalfOfDirectMemory() throws Exception {
        try (ServerSocket leader = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            PeerResponseMemory memory = PeerResponseMemory.of(8 << 20);
            RecordedEvents events = fetching(leader, memory);
            try (Socket link = leader.accept()) {
                link.getOutputStream().write(responseBytes(3 << 20));
                assertEquals((3 << 20) + " bytes of records", events.next());
            }
            assertNoMemoryHeld(memory);
            RecordedEvents rejected = fetching(leader, memory);
            try (Socket link = leader.accept()) {
                link.getOutputStream().write(responseBytes(5 << 20), 0, 100);
                String reason = rejected.next();
                assertTrue(reason.contains("-Xmx"), reason);
            }
        }
    }

    @Test
    void largeResponsesQueueForMemoryButNotBehindClosedLinks() throws Exception {
        int bytes = 1 << 20;
        byte[] response = responseBytes(bytes);
        try (ServerSocket leader = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            PeerResponseMemory memory = new PeerResponseMemory(64 << 20, new MemoryBudget(bytes), new MemoryBudget(0));
            RecordedEvents first = fetching(leader, memory);
            try (Socket one = leader.accept()) {
                one.getOutputStream().write(response, 0, 1000);
                while (memory.large().used() == 0) {
                    Thread.onSpinWait();
                }
                RecordedEvents second = fetching(leader, memory);
                RecordedEvents third = fetching(leader, memory);
                try (Socket two = leader.accept();
                        Socket three = leader.accept()) {
                    // Write on other threads, because the responses may not fit into the socket buffers.
                    Thread.ofVirtual().start(() -> write(two, response));
                    Thread.ofVirtual().start(() -> write(three, response));
                    assertNull(second.received.poll(200, TimeUnit.MILLISECONDS));
                    PeerLink gone = Objects.requireNonNull(second.link);
                    shards.shard(0).execute(gone::close);
                    assertTrue(third.received.isEmpty());
                    one.getOutputStream().write(response, 1000, response.length - 1000);
                    assertEquals(bytes + " bytes of records", first.next());
                    assertEquals(bytes + " bytes of records", third.next());
                    assertTrue(second.received.isEmpty());
                }
            }
            assertNoMemoryHeld(memory);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 300_000})
    void aLinkIsNotReadWhileOtherEventLoopsRetainTooManyResponses(int bytes) throws Exception {
        try (ServerSocket leader = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            PeerResponseMemory memory = PeerResponseMemory.of(64 << 20);
            RecordedEvents events = fetching(leader, memory);
            events.retains = true;
            for (int i = 0; i < PeerResponseAdmission.MAX_RETAINED; i++) {
                fetch(events);
            }
            assertNoMemoryHeld(memory);
            try (Socket link = leader.accept()) {
                Thread.ofVirtual().start(() -> {
                    for (int id = 0; id <= PeerResponseAdmission.MAX_RETAINED; id++) {
                        write(
                                link,
                                ByteBuffer.wrap(responseBytes(bytes))
                                        .putInt(Integer.BYTES, id)
                                        .array());
                    }
                });
                for (int i = 0; i < PeerResponseAdmission.MAX_RETAINED; i++) {
                    assertEquals(bytes + " bytes of records", events.next());
                }
                assertNull(events.received.poll(200, TimeUnit.MILLISECONDS));
                assertEquals(bytes > RequestMemory.SMALL, memory.large().used() > 0);

                events.retained.remove().run();
                assertEquals(bytes + " bytes of records", events.next());
            }
            events.retained.forEach(Runnable::run);
            assertNoMemoryHeld(memory);
        }
    }

    /** The memory is released once the event loop has delivered the response. */
    private void assertNoMemoryHeld(PeerResponseMemory memory) throws Exception {
        CompletableFuture.runAsync(() -> {}, shards.shard(0)::execute).get(10, TimeUnit.SECONDS);
        assertEquals(0, memory.large().used());
    }

    private static void write(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException e) {
            // The closed link does not read everything.
        }
    }
}
