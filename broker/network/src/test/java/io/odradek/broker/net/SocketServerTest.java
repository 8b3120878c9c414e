package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.net.peer.InterBrokerRequestSender;
import io.odradek.broker.net.peer.PeerClient;
import io.odradek.log.shard.Shard;
import io.odradek.testing.Seeds;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.WriteTxnMarkersRequest;
import io.odradek.wire.message.WriteTxnMarkersResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SocketServerTest {
    private static final SocketServerSettings GENEROUS_LIMITS =
            new SocketServerSettings(1 << 20, 16, 64 << 20, -1, -1, 50, 100, 100, -1);

    private final Shards shards = new Shards(2);
    private final List<SocketServer> ports = new ArrayList<>();

    @AfterEach
    void close() {
        ports.forEach(SocketServer::close);
        shards.close();
    }

    private int open(SocketServerSettings settings, ApiHandler<?>... handlers) throws IOException {
        SocketServer port = new SocketServer(shards, settings, new NetworkMetrics());
        ports.add(port);
        return port.open("PLAINTEXT", "127.0.0.1", 0, new HandlerRegistry(List.of(handlers)))
                .port();
    }

    /** A Heartbeat handler whose behaviour the test supplies. Responses echo the generation id as the throttle time. */
    private static final class Heartbeats implements ApiHandler<HeartbeatRequest> {
        interface Behaviour {
            void handle(RequestContext context, HeartbeatRequest request, Responder responder);
        }

        private final Behaviour behaviour;

        Heartbeats(Behaviour behaviour) {
            this.behaviour = behaviour;
        }

        @Override
        public ApiKey key() {
            return ApiKey.HEARTBEAT;
        }

        @Override
        public short minVersion() {
            return 1;
        }

        @Override
        public short maxVersion() {
            return 3;
        }

        @Override
        public void handle(RequestContext context, HeartbeatRequest request, Responder responder) {
            behaviour.handle(context, request, responder);
        }

        @Override
        public Optional<Response> failure(
                RequestContext context, HeartbeatRequest request, ErrorCode error, String message) {
            return request.generationId() < 0 ? Optional.empty() : Optional.of(new HeartbeatResponse(0, error.code()));
        }
    }

    private static HeartbeatRequest heartbeat(int generation) {
        return HeartbeatRequest.builder().groupId("g").generationId(generation).build();
    }

    private static HeartbeatResponse response(HeartbeatRequest request) {
        return new HeartbeatResponse(request.generationId(), (short) 0);
    }

    @Test
    void requestsSplitAtEveryByteAreServed() throws Exception {
        int port = open(GENEROUS_LIMITS, new Heartbeats((_, q, r) -> r.reply(response(q))));
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            int length = client.frame(heartbeat(0), 3).length;
            client.raw(new byte[0]);
            client.expectNoResponse();
            for (int cut = 1; cut < length; cut++) {
                byte[] frame = client.frame(heartbeat(cut), 3);
                client.raw(java.util.Arrays.copyOfRange(frame, 0, cut));
                client.raw(java.util.Arrays.copyOfRange(frame, cut, frame.length));
                assertEquals(cut, ((HeartbeatResponse) client.receive()).throttleTimeMs());
            }
        }
    }

    @Test
    void aConnectionThatIsToBeClosedGetsItsResponseAndNoOther() throws Exception {
        int port = open(GENEROUS_LIMITS, new Heartbeats((_, q, r) -> {
            r.disconnectAfter(100);
            r.reply(response(q));
        }));
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            client.send(heartbeat(1), 3);
            client.send(heartbeat(2), 3);
            assertEquals(1, ((HeartbeatResponse) client.receive()).throttleTimeMs());
            assertTrue(client.isClosedByPeer());
        }
    }

    @Test
    void pipelinedResponsesKeepRequestOrderWhateverTheCompletionOrder() throws Exception {
        var random = new Random(Seeds.first());
        int port = open(GENEROUS_LIMITS, new Heartbeats((context, q, r) -> {
            long delay = random.nextLong(3_000_000);
            Shard other = shards.shard(q.generationId() % 2);
            other.execute(() -> other.schedule(() -> r.reply(response(q)), delay));
        }));
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (int i = 0; i < 300; i++) {
                all.writeBytes(client.frame(heartbeat(i), 3));
            }
            client.raw(all.toByteArray());
            for (int i = 0; i < 300; i++) {
                assertEquals(i, ((HeartbeatResponse) client.receive()).throttleTimeMs());
            }
        }
    }

    @Test
    void aBrokersUnansweredRequestTimesOutAloneAndHoldsUpNoOther() throws Exception {
        var waiting = new LinkedBlockingQueue<Responder>();
        var reply =
                new WriteTxnMarkersResponse(List.of(new WriteTxnMarkersResponse.WritableTxnMarkerResult(7, List.of())));
        int port = open(
                GENEROUS_LIMITS,
                new TestHandler<WriteTxnMarkersRequest>(ApiKey.WRITE_TXN_MARKERS, (_, r) -> waiting.add(r)));
        Shard loop = shards.shard(0);
        var address = Optional.of(new InterBrokerRequestSender.Address("127.0.0.1", port));
        var sender = new InterBrokerRequestSender(loop, new PeerClient(shards, "broker"), _ -> address);
        Supplier<CompletableFuture<Optional<Response>>> call = () -> {
            var result = new CompletableFuture<Optional<Response>>();
            loop.execute(() -> sender.call(
                    1,
                    new WriteTxnMarkersRequest(List.of()),
                    (short) 1,
                    response -> result.complete(Optional.ofNullable(response))));
            return result;
        };

        var first = call.get();
        Responder late = waiting.take();
        var second = call.get();
        waiting.take().reply(reply);
        assertEquals(Optional.of(reply), second.get());
        assertFalse(first.isDone());

        assertEquals(Optional.empty(), first.get());
        var third = call.get();
        Responder next = waiting.take();
        assertTrue(late.isAwaited(), "the connection was closed");
        late.reply(reply);
        next.reply(reply);
        assertEquals(Optional.of(reply), third.get());
    }

    @Test
    void connectionMigratesToItsWorkWithoutLosingRequests() throws Exception {
        Set<Shard> loops = ConcurrentHashMap.newKeySet();
        int changes = 40;
        int between = 50;
        int port = open(GENEROUS_LIMITS, new Heartbeats((context, q, r) -> {
            assertTrue(context.shard().inShard());
            Shard worker = shards.shard(q.generationId() / between % 2);
            r.worksOn(worker);
            if (q.generationId() % between == between - 1) {
                loops.add(context.shard());
                assertEquals(worker, context.shard());
            }
            worker.execute(() -> r.reply(response(q)));
        }));
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            int sent = 0;
            for (int received = 0; received < changes * between; received++) {
                while (sent < Math.min(received + 5, changes * between)) {
                    client.send(heartbeat(sent++), 3);
                }
                HeartbeatResponse next = (HeartbeatResponse) client.receive();
                assertEquals(0, next.errorCode());
                assertEquals(received, next.throttleTimeMs());
            }
        }
        assertEquals(2, loops.size());
    }

    /** librdkafka pipelines requests without waiting for responses. */
    @Test
    void pipeliningClientMigratesOnceAndGetsAllResponses() throws Exception {
        Shard worker = shards.shard(1);
        int port = open(GENEROUS_LIMITS, new Heartbeats((_, q, r) -> {
            r.worksOn(worker);
            r.reply(response(q));
        }));
        for (int i = 0; i < 4; i++) {
            try (RawKafkaClient client = new RawKafkaClient(port)) {
                ByteArrayOutputStream all = new ByteArrayOutputStream();
                for (int n = 0; n < 300; n++) {
                    all.writeBytes(client.frame(heartbeat(n), 3));
                }
                client.raw(all.toByteArray());
                for (int n = 0; n < 300; n++) {
                    assertEquals(n, ((HeartbeatResponse) client.receive()).throttleTimeMs());
                }
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // Each event loop has exactly one instance.
    @Test
    void notAllConnectionsMigrateToAHotEventLoop() throws Exception {
        Set<Integer> onBusyLoop = ConcurrentHashMap.newKeySet();
        Shard busy = shards.shard(0);
        int port = open(GENEROUS_LIMITS, new Heartbeats((context, q, r) -> {
            r.worksOn(busy);
            if (context.shard() == busy) {
                onBusyLoop.add(q.generationId());
            } else {
                onBusyLoop.remove(q.generationId());
            }
            r.reply(response(q));
        }));
        List<RawKafkaClient> clients = new ArrayList<>();
        int count = 40;
        for (int i = 0; i < count; i++) {
            clients.add(new RawKafkaClient(port));
        }
        for (int round = 0; round < 50; round++) {
            for (int i = 0; i < count; i++) {
                clients.get(i).send(heartbeat(i), 3);
                assertEquals(i, ((HeartbeatResponse) clients.get(i).receive()).throttleTimeMs());
            }
        }
        for (RawKafkaClient client : clients) {
            client.close();
        }
        assertTrue(onBusyLoop.size() > count / 2, "only " + onBusyLoop.size() + " migrated");
        assertTrue(onBusyLoop.size() < count, "all connections migrated");
    }

    @Test
    void aPipelinedRequestSeesTheEffectsOfEarlierOnes() throws Exception {
        AtomicInteger completed = new AtomicInteger();
        var slow = new TestHandler<MetadataRequest>(ApiKey.METADATA, (_, responder) -> {
            var response =
                    MetadataResponse.builder().throttleTimeMs(completed.get()).build();
            shards.shard(0)
                    .execute(() -> shards.shard(0)
                            .schedule(
                                    () -> {
                                        completed.incrementAndGet();
                                        responder.reply(response);
                                    },
                                    50_000_000));
        });
        int port =
                open(GENEROUS_LIMITS, slow, new Heartbeats((_, _, r) -> r.reply(response(heartbeat(completed.get())))));
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            all.writeBytes(client.frame(MetadataRequest.builder().build(), 4));
            all.writeBytes(client.frame(MetadataRequest.builder().build(), 4));
            all.writeBytes(client.frame(heartbeat(0), 3));
            client.raw(all.toByteArray());
            assertEquals(0, ((MetadataResponse) client.receive()).throttleTimeMs());
            assertEquals(1, ((MetadataResponse) client.receive()).throttleTimeMs());
            assertEquals(2, ((HeartbeatResponse) client.receive()).throttleTimeMs());
        }
    }

    @Test
    void requestWithoutResponseDoesNotBlockTheNext() throws Exception {
        int port = open(GENEROUS_LIMITS, new Heartbeats((_, q, r) -> {
            if (q.generationId() == 1) {
                r.noReply();
            } else {
                r.reply(response(q));
            }
        }));
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            client.send(heartbeat(1), 3);
            client.expectNoResponse();
            client.send(heartbeat(2), 3);
            assertEquals(2, ((HeartbeatResponse) client.receive()).throttleTimeMs());
        }
    }

    @Test
    void inFlightRequestsAreLimited() throws Exception {
        LinkedBlockingQueue<CompletableFuture<Void>> held = new LinkedBlockingQueue<>();
        SocketServerSettings narrow = new SocketServerSettings(1 << 20, 4, 64 << 20, -1, -1, 50, 100, 100, -1);
        int port = open(narrow, new Heartbeats((_, q, r) -> {
            CompletableFuture<Void> go = new CompletableFuture<>();
            var _ = go.thenRun(() -> r.reply(response(q)));
            held.add(go);
        }));
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            for (int i = 0; i < 20; i++) {
                client.send(heartbeat(i), 3);
            }
            for (int i = 0; i < 20; i++) {
                CompletableFuture<Void> next = held.poll(10, TimeUnit.SECONDS);
                assertTrue(held.size() <= 3, "in flight: " + (held.size() + 1));
                java.util.Objects.requireNonNull(next).complete(null);
                assertEquals(i, ((HeartbeatResponse) client.receive()).throttleTimeMs());
            }
        }
    }

    @Test
    void failingHandlerYieldsUnknownServerError() throws Exception {
        int port = open(GENEROUS_LIMITS, new Heartbeats((_, _, _) -> {
            throw new IllegalStateException("injected by the test");
        }));
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            HeartbeatResponse response = client.call(heartbeat(1), 3, HeartbeatResponse.class);
            assertEquals(ErrorCode.UNKNOWN_SERVER_ERROR.code(), response.errorCode());
            client.send(heartbeat(-5), 3);
            assertTrue(client.isClosedByPeer());
        }
        assertEquals(0, ports.getFirst().requestBytes());
    }

    @Test
    void invalidOrUnsupportedRequestClosesTheConnection() throws Exception {
        int port = open(GENEROUS_LIMITS, new Heartbeats((_, q, r) -> r.reply(response(q))));
        byte[] tooLong = ByteBuffer.allocate(4).putInt((1 << 20) + 1).array();
        byte[] negative = ByteBuffer.allocate(4).putInt(-7).array();
        byte[] http = "GET / HTTP/1.1\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.UTF_8);
        byte[] unknownApi = ByteBuffer.allocate(4 + 10)
                .putInt(10)
                .putShort((short) 999)
                .putShort((short) 0)
                .putInt(1)
                .putShort((short) -1)
                .array();
        byte[] cutBody = ByteBuffer.allocate(4 + 12)
                .putInt(12)
                .putShort(ApiKey.HEARTBEAT.id())
                .putShort((short) 3)
                .putInt(1)
                .putShort((short) -1)
                .putShort((short) 900)
                .array();
        for (byte[] bytes : List.of(tooLong, negative, http, unknownApi, cutBody)) {
            try (RawKafkaClient client = new RawKafkaClient(port)) {
                client.raw(bytes);
                assertTrue(client.isClosedByPeer());
            }
        }
        for (int version : new int[] {0, 4}) {
            try (RawKafkaClient client = new RawKafkaClient(port)) {
                client.send(heartbeat(1), version);
                assertTrue(client.isClosedByPeer(), "version " + version);
            }
        }
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            client.send(MetadataRequest.builder().topics(List.of()).build(), 4);
            assertTrue(client.isClosedByPeer());
        }
        assertEquals(0, ports.getFirst().requestBytes());
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            assertEquals(
                    3, client.call(heartbeat(3), 3, HeartbeatResponse.class).throttleTimeMs());
        }
    }

    @Test
    void unsupportedApiVersionsRequestGetsVersionZeroResponse() throws Exception {
        ApiHandler<ApiVersionsRequest> handler = new ApiHandler<>() {
            @Override
            public ApiKey key() {
                return ApiKey.API_VERSIONS;
            }

            @Override
            public short minVersion() {
                return 0;
            }

            @Override
            public short maxVersion() {
                return 5;
            }

            @Override
            public void handle(RequestContext context, ApiVersionsRequest q, Responder responder) {
                responder.reply(ApiVersionsResponse.builder().build());
            }

            @Override
            public Optional<Response> unsupportedVersion() {
                return Optional.of(ApiVersionsResponse.builder()
                        .errorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                        .build());
            }
        };
        int port = open(GENEROUS_LIMITS, handler);
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            byte[] request = ByteBuffer.allocate(4 + 15)
                    .putInt(15)
                    .putShort(ApiKey.API_VERSIONS.id())
                    .putShort((short) 77)
                    .putInt(4711)
                    .putShort((short) 2)
                    .put((byte) 'm')
                    .put((byte) 'e')
                    .put((byte) 0)
                    .putShort((short) 0x1234)
                    .array();
            client.raw(request);
            ByteBuffer response = ByteBuffer.wrap(client.receiveFrame());
            assertEquals(4711, response.getInt());
            assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), response.getShort());
            assertEquals(0, response.getInt());
            assertFalse(response.hasRemaining());
        }
    }

    @Test
    void idleConnectionsAreClosedAndBusyOnesAreNot() throws Exception {
        SocketServerSettings idle = new SocketServerSettings(1 << 20, 4, 64 << 20, -1, -1, 50, 10, 10, 200);
        int port = open(
                idle,
                new Heartbeats((context, q, r) -> context.shard().schedule(() -> r.reply(response(q)), 600_000_000)));
        try (RawKafkaClient busy = new RawKafkaClient(port);
                RawKafkaClient silent = new RawKafkaClient(port)) {
            busy.send(heartbeat(9), 3);
            assertTrue(silent.isClosedByPeer());
            assertEquals(9, ((HeartbeatResponse) busy.receive()).throttleTimeMs());
        }
    }

    @Test
    void portInUseIsReportedClearly() throws Exception {
        int port = open(GENEROUS_LIMITS);
        SocketServer second = new SocketServer(shards, GENEROUS_LIMITS, new NetworkMetrics());
        IOException failure = assertThrows(
                IOException.class, () -> second.open("PLAINTEXT", "127.0.0.1", port, new HandlerRegistry(List.of())));
        assertTrue(String.valueOf(failure.getMessage()).contains("the port is in use"), failure.getMessage());
    }

    @Test
    void oneApiHasOneHandler() {
        Heartbeats handler = new Heartbeats((_, q, r) -> r.reply(response(q)));
        assertThrows(IllegalArgumentException.class, () -> new HandlerRegistry(List.of(handler, handler)));
    }
}
