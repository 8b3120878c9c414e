package io.odradek.broker.net;

import static io.odradek.testing.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that stop reading, are paused, or leave while their requests are pending. */
@Timeout(120)
final class SlowClientsTest {
    private static final int BUDGET = 4 << 20;
    private static final FetchRequest FETCH = FetchRequest.builder().build();
    private static final HeartbeatRequest HEARTBEAT = HeartbeatRequest.builder().build();
    private static final ByteBuffer BACKLOG = ByteBuffer.allocate(1 << 20);

    private final Shards shards = new Shards(2);
    private final List<RawKafkaClient> clients = new ArrayList<>();
    private final AtomicInteger handled = new AtomicInteger();
    private final AtomicInteger released = new AtomicInteger();
    private SocketServer server = server(-1);

    /** Stands for records in a file, or for converted ones on the heap. */
    private record Records(int heldBytes, Runnable onRelease) implements OutboundRecords {
        @Override
        public int sizeInBytes() {
            return BACKLOG.limit();
        }

        @Override
        public void copyTo(ByteBuffer target) {
            throw new AssertionError("too large to be copied");
        }

        @Override
        public Object toMessage(IntPredicate reserveMemory) {
            return new MemoryRegion(() -> BACKLOG, sizeInBytes(), 64 << 10, onRelease);
        }

        @Override
        public void drop() {
            onRelease.run();
        }
    }

    private SocketServer server(long idleMs) {
        var settings = new SocketServerSettings(1 << 20, 100, 64 << 20, 16 << 10, -1, 50, 1_000, 1_000, idleMs);
        return new SocketServer(shards, settings, new NetworkMetrics(), 4L * BUDGET);
    }

    @AfterEach
    void close() throws IOException {
        for (RawKafkaClient client : clients) {
            client.close();
        }
        server.close();
        shards.close();
    }

    @Test
    void tlsConsumersThatStopReadingTakeLittleMemoryAndLoseNothing() throws Exception {
        int port = TestTls.listen(server, serving(() -> new Records(0, released::incrementAndGet)));
        for (int i = 0; i < 40; i++) {
            fetch(TestTls.connect(port));
        }

        await("memory is short", () -> server.connectionBytes() > BUDGET / 2);
        assertEquals(0, released.get(), "no response was read into memory to its end");
        assertEquals(40, countServed());
        await("the memory is free", () -> server.connectionBytes() == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsWhoseResponsesDoNotFitAreClosedOldestFirst(boolean converted) throws Exception {
        int port = listen(serving(() -> converted ? new Records(BACKLOG.limit(), () -> {}) : new ByteRecords(BACKLOG)));
        for (int i = 0; i < 40; i++) {
            fetch(new RawKafkaClient(port));
        }

        try (RawKafkaClient newest = clients.removeLast()) {
            assertInstanceOf(FetchResponse.class, newest.receive());
        }
        assertTrue(countServed() <= BUDGET / BACKLOG.limit());
        await("the memory is free", () -> server.connectionBytes() == 0);
    }

    @Test
    void aClientThatNeverReadsIsClosedAsIdle() throws Exception {
        server = server(1_000);
        fetch(TestTls.connect(TestTls.listen(server, serving(() -> new Records(0, released::incrementAndGet)))));
        clients.getFirst().send(FETCH, 11);

        await("its records are released", () -> released.get() == 2);
        assertEquals(0, countServed());
    }

    @Test
    void aClientThatReadsOneResponseSlowlyIsNotIdle() throws Exception {
        server = server(1_000);
        try (Socket socket = withSmallBuffer(listen(serving(() -> new Records(0, () -> {}))))) {
            fetch(new RawKafkaClient(socket, "test"));

            int piece = BACKLOG.limit() / 32;
            for (int i = 0; i < 32; i++) {
                assertEquals(piece, socket.getInputStream().readNBytes(piece).length);
                Thread.sleep(80); // The pace of a slow link.
            }
        }
    }

    @Test
    void aClientThatAlwaysHasAnotherResponseComingIsChargedOnlyForUnsentOnes() throws Exception {
        fetch(new RawKafkaClient(
                withSmallBuffer(listen(serving(() -> new Records(BACKLOG.limit(), () -> {})))), "test"));

        for (int i = 0; i < 10; i++) {
            int before = handled.get();
            clients.getFirst().send(FETCH, 11);
            await("the request is handled", () -> handled.get() > before);
            assertInstanceOf(FetchResponse.class, clients.getFirst().receive());
            await("one response is charged", () -> server.connectionBytes() < 2L * BACKLOG.limit());
        }
    }

    private static Socket withSmallBuffer(int port) throws IOException {
        var socket = new Socket();
        socket.setReceiveBufferSize(16 << 10);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
    }

    @Test
    void theReadBufferOfAThrottledClientIsCharged() throws Exception {
        var client = new RawKafkaClient(listen(heartbeats(responder -> responder.pause(60_000))));
        clients.add(client);
        byte[] large = client.frame(
                HeartbeatRequest.builder().groupId("g".repeat(10_000)).build(), 3);

        client.raw(repeated(large, 3));

        await("the memory is charged", () -> server.connectionBytes() >= large.length);
    }

    @Test
    void fewRequestsAreReadBehindAWaitingFetch() throws Exception {
        var handledMeanwhile = new AtomicInteger();
        FetchResponse empty = FetchResponse.builder().build();
        var client = new RawKafkaClient(listen(new HandlerRegistry(List.of(new TestHandler<FetchRequest>(
                ApiKey.FETCH, (_, responder) -> {
                    if (handled.incrementAndGet() > 1) {
                        responder.reply(empty);
                        return;
                    }
                    CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS)
                            .execute(() -> {
                                handledMeanwhile.set(handled.get());
                                responder.reply(empty);
                            });
                })))));
        clients.add(client);
        client.raw(repeated(client.frame(FetchRequest.builder().replicaId(-1).build(), 11), 60));
        for (int i = 0; i < 60; i++) {
            client.receiveFrame();
        }
        assertTrue(handledMeanwhile.get() <= 6, handledMeanwhile::toString);
    }

    @Test
    void requestsThatHaveArrivedAreServedAfterTheClientHasEndedItsOutput() throws Exception {
        var socket =
                new Socket(InetAddress.getLoopbackAddress(), listen(heartbeats(responder -> responder.pause(100))));
        try (var client = new RawKafkaClient(socket, "test")) {
            client.raw(repeated(client.frame(HEARTBEAT, 3), 3));
            socket.shutdownOutput();

            for (int i = 0; i < 3; i++) {
                client.receiveFrame();
            }
            assertTrue(client.isClosedByPeer());
        }
    }

    private static byte[] repeated(byte[] frame, int times) {
        ByteBuffer all = ByteBuffer.allocate(times * frame.length);
        while (all.hasRemaining()) {
            all.put(frame);
        }
        return all.array();
    }

    private static HandlerRegistry heartbeats(Consumer<Responder> beforeReply) {
        return new HandlerRegistry(List.of(new TestHandler<HeartbeatRequest>(ApiKey.HEARTBEAT, (_, responder) -> {
            beforeReply.accept(responder);
            responder.reply(HeartbeatResponse.builder().build());
        })));
    }

    private HandlerRegistry serving(Supplier<RecordData> records) {
        return new HandlerRegistry(List.of(new TestHandler<FetchRequest>(ApiKey.FETCH, (_, responder) -> {
            responder.reply(SocketServerMemoryTest.fetched(List.of(records.get())));
            handled.incrementAndGet();
        })));
    }

    private int listen(HandlerRegistry handlers) throws IOException {
        return server.open("PLAINTEXT", "127.0.0.1", 0, handlers).port();
    }

    private void fetch(RawKafkaClient client) throws Exception {
        clients.add(client);
        client.send(FETCH, 11);
        await("the request is handled", () -> handled.get() == clients.size());
    }

    /** How many clients get their whole response. */
    private long countServed() {
        return clients.stream()
                .filter(client -> {
                    try {
                        return client.receiveFrame().length > BACKLOG.limit();
                    } catch (IOException closed) {
                        return false;
                    }
                })
                .count();
    }
}
