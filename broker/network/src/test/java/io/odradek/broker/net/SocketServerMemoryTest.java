package io.odradek.broker.net;

import static io.odradek.testing.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.Request;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the memory limits of requests and responses, and that waiting for memory cannot deadlock. */
@Timeout(60)
final class SocketServerMemoryTest {
    private static final int RECORD_BYTES = 1000;

    private final Shards shards = new Shards(2);
    private final BlockingQueue<ParkedRequest> parkedRequests = new LinkedBlockingQueue<>();
    private final NetworkMetrics metrics = new NetworkMetrics();
    private SocketServer port = new SocketServer(shards, settings(1), new NetworkMetrics());

    /** A request and its responder, as passed to a handler. */
    private record ParkedRequest(Request request, Responder responder) {}

    @AfterEach
    void close() {
        port.close();
        shards.close();
    }

    private static SocketServerSettings settings(long requestBytesMax) {
        return new SocketServerSettings(100 << 20, 1000, requestBytesMax, -1, -1, 50, 100, 100, -1);
    }

    private int open(long requestBytesMax, long directBytes, ApiHandler<?>... handlers) throws Exception {
        port = new SocketServer(shards, settings(requestBytesMax), metrics, directBytes);
        return port.open("PLAINTEXT", "127.0.0.1", 0, new HandlerRegistry(List.of(handlers)))
                .port();
    }

    /** Returns a handler that parks requests for the test to complete. */
    private <Q extends Request> TestHandler<Q> parking(ApiKey key) {
        return new TestHandler<>(
                key, (request, responder) -> parkedRequests.add(new ParkedRequest(request, responder)));
    }

    private ParkedRequest next() throws InterruptedException {
        return Objects.requireNonNull(parkedRequests.poll(20, TimeUnit.SECONDS), "no request arrived");
    }

    private static ProduceRequest produce(int bytes) {
        return new ProduceRequest(
                null,
                (short) -1,
                1000,
                List.of(new ProduceRequest.TopicProduceData(
                        "spool",
                        new java.util.UUID(0, 0),
                        List.of(new ProduceRequest.PartitionProduceData(
                                0, new ByteRecords(ByteBuffer.allocate(bytes)))))));
    }

    private static int bytes(Request produce) {
        return Objects.requireNonNull(((ProduceRequest) produce)
                        .topicData()
                        .getFirst()
                        .partitionData()
                        .getFirst()
                        .records())
                .sizeInBytes();
    }

    /**
     * A cluster would deadlock if producers held all memory until followers had their records, while followers waited
     * for memory to fetch them. Neither dependency exists.
     */
    @Test
    void producersAndFollowersCannotDeadlockOnMemory() throws Exception {
        TestHandler<ProduceRequest> produce = parking(ApiKey.PRODUCE);
        TestHandler<HeartbeatRequest> heartbeat = new TestHandler<>(
                ApiKey.HEARTBEAT, (_, r) -> r.reply(HeartbeatResponse.builder().build()));
        int listenerPort = open(RECORD_BYTES, 64 << 20, produce, heartbeat);
        try (RawKafkaClient first = new RawKafkaClient(listenerPort);
                RawKafkaClient second = new RawKafkaClient(listenerPort);
                RawKafkaClient follower = new RawKafkaClient(listenerPort)) {
            first.send(produce(RECORD_BYTES), 9);
            ParkedRequest one = next();
            assertNotEquals(0, port.requestBytes());
            second.send(produce(RECORD_BYTES), 9);
            // Requests without records do not wait for the memory of produced records.
            follower.call(HeartbeatRequest.builder().groupId("g").build(), 3, HeartbeatResponse.class);
            assertEquals(0, parkedRequests.size());
            // Once its records are in the log, a request holds no memory, although its response still waits for the
            // followers.
            one.responder().recordsTaken();
            ParkedRequest two = next();
            two.responder().recordsTaken();
            assertEquals(0, port.requestBytes());
            one.responder().reply(new ProduceResponse(List.of(), 0, List.of()));
            two.responder().reply(new ProduceResponse(List.of(), 0, List.of()));
            first.receive();
            second.receive();
        }
        assertEquals(0, port.requestBytes());
    }

    @Test
    void aMemberThatWaitsForItsGroupHoldsNoMemoryAndLosesNothing() throws Exception {
        TestHandler<SyncGroupRequest> sync = parking(ApiKey.SYNC_GROUP);
        int listenerPort = open(RECORD_BYTES, 64 << 20, sync);
        List<RawKafkaClient> members = new ArrayList<>();
        try {
            List<SyncGroupRequest> sent = new ArrayList<>();
            List<ParkedRequest> parked = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                // Use different bytes each time, because a released buffer is overwritten by the next request.
                byte[] assignment = new byte[600_000];
                new java.util.Random(i).nextBytes(assignment);
                SyncGroupRequest request = SyncGroupRequest.builder()
                        .groupId("g")
                        .assignments(List.of(
                                new SyncGroupRequest.SyncGroupRequestAssignment("me", ByteBuffer.wrap(assignment))))
                        .build();
                members.add(new RawKafkaClient(listenerPort));
                members.getLast().send(request, 3);
                sent.add(request);
                parked.add(next());
            }
            assertEquals(0, port.requestBytes());
            for (int i = 0; i < 5; i++) {
                assertEquals(sent.get(i), parked.get(i).request());
                parked.get(i).responder().reply(SyncGroupResponse.builder().build());
                members.get(i).receive();
            }
        } finally {
            for (RawKafkaClient member : members) {
                member.close();
            }
        }
    }

    @Test
    void memoryIsReleasedWhenClientsDisconnectMidRequest() throws Exception {
        TestHandler<ProduceRequest> produce = parking(ApiKey.PRODUCE);
        int listenerPort = open(RECORD_BYTES, 64 << 20, produce);
        RawKafkaClient handled = new RawKafkaClient(listenerPort);
        handled.send(produce(RECORD_BYTES), 9);
        ParkedRequest one = next();
        RawKafkaClient waiting = new RawKafkaClient(listenerPort);
        waiting.send(produce(RECORD_BYTES), 9);
        var registry = new SimpleMeterRegistry();
        metrics.bindTo(registry);
        FunctionCounter waits = registry.get("kafka.network.memory.waits").functionCounter();
        await("the second request waits for memory", () -> waits.count() > 0);
        RawKafkaClient half = new RawKafkaClient(listenerPort);
        byte[] frame = half.frame(produce(RECORD_BYTES), 9);
        half.raw(java.util.Arrays.copyOf(frame, frame.length - 3));
        handled.close();
        waiting.close();
        one.responder().noReply();
        half.close();
        try (RawKafkaClient last = new RawKafkaClient(listenerPort)) {
            last.send(produce(1), 9);
            ParkedRequest served = next();
            // The server may notice only now that the earlier clients have disconnected.
            while (bytes(served.request()) != 1) {
                served.responder().noReply();
                served = next();
            }
            served.responder().noReply();
        }
        await("the expected memory use", () -> {
            // The request that waited may be handled after the last one, on another event loop.
            Optional.ofNullable(parkedRequests.poll())
                    .ifPresent(late -> late.responder().noReply());
            return port.requestBytes() == 0;
        });
    }

    /** Otherwise three stalled clients would hold the whole budget until they time out. */
    @ParameterizedTest
    @ValueSource(ints = {20, 300_000})
    void stalledClientsDoNotBlockOthers(int sent) throws Exception {
        TestHandler<ProduceRequest> produce =
                new TestHandler<>(ApiKey.PRODUCE, (_, r) -> r.reply(new ProduceResponse(List.of(), 0, List.of())));
        int listenerPort = open(1 << 20, 64 << 20, produce);
        List<RawKafkaClient> stalledClients = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            RawKafkaClient stalled = new RawKafkaClient(listenerPort);
            stalledClients.add(stalled);
            stalled.raw(java.util.Arrays.copyOf(stalled.frame(produce(1 << 20), 9), sent));
        }
        if (sent > RequestMemory.SMALL) {
            await("the expected memory use", () -> port.requestBytes() > 0);
        }
        try (RawKafkaClient client = new RawKafkaClient(listenerPort)) {
            client.call(produce(1_000), 9, ProduceResponse.class);
        }
        for (RawKafkaClient stalled : stalledClients) {
            stalled.close();
        }
        await("the expected memory use", () -> port.requestBytes() == 0);
    }

    @Test
    void silentClientsLetLargeRequestsPassAndCanFinishLater() throws Exception {
        int listenerPort = open(4 << 20, 64 << 20, parking(ApiKey.PRODUCE));
        Map<RawKafkaClient, byte[]> unsent = new LinkedHashMap<>();
        for (int i = 0; i < 8; i++) {
            var silent = new RawKafkaClient(listenerPort);
            byte[] frame = silent.frame(produce(1_000_000), 9);
            silent.raw(Arrays.copyOf(frame, 20_000));
            unsent.put(silent, Arrays.copyOfRange(frame, 20_000, frame.length));
        }
        await("the budget is used up", () -> port.requestBytes() > 2_000_000);

        try (var client = new RawKafkaClient(listenerPort)) {
            client.send(produce(400_000), 9);
            assertServed(400_000);
        }
        for (var rest : unsent.entrySet()) {
            try (RawKafkaClient silent = rest.getKey()) {
                silent.raw(rest.getValue());
                assertServed(1_000_000);
            }
        }
        await("the memory is free", () -> port.requestBytes() + port.connectionBytes() == 0);
    }

    private void assertServed(int recordBytes) throws InterruptedException {
        ParkedRequest served = next();
        assertEquals(recordBytes, bytes(served.request()));
        served.responder().noReply();
    }

    @Test
    void requestLargerThanTheBudgetIsServedAndOneLargerThanMemoryIsRejected() throws Exception {
        TestHandler<ProduceRequest> produce =
                new TestHandler<>(ApiKey.PRODUCE, (_, r) -> r.reply(new ProduceResponse(List.of(), 0, List.of())));
        int listenerPort = open(RECORD_BYTES, 1 << 20, produce);
        try (RawKafkaClient client = new RawKafkaClient(listenerPort)) {
            client.call(produce(400_000), 9, ProduceResponse.class);
            client.raw(java.util.Arrays.copyOf(client.frame(produce(600_000), 9), 100));
            assertTrue(client.isClosedByPeer());
        }
        assertEquals(0, port.requestBytes());
    }

    static FetchResponse fetched(List<RecordData> records) {
        return new FetchResponse(
                0,
                (short) 0,
                0,
                List.of(new FetchResponse.FetchableTopicResponse(
                        "spool",
                        new java.util.UUID(0, 0),
                        records.stream()
                                .map(data -> FetchResponse.PartitionData.builder()
                                        .records(data)
                                        .build())
                                .toList())),
                List.of());
    }

    /** Stands in for records in a file. */
    private static final class Slice implements OutboundRecords {
        private final int bytes;
        private final AtomicInteger copies;
        private boolean released;

        Slice(int bytes, AtomicInteger copies) {
            this.bytes = bytes;
            this.copies = copies;
        }

        @Override
        public int sizeInBytes() {
            return bytes;
        }

        @Override
        public void copyTo(ByteBuffer target) {
            released = true;
            copies.incrementAndGet();
            target.position(target.position() + bytes);
        }

        @Override
        public Object toMessage(IntPredicate reserveMemory) {
            released = true;
            copies.addAndGet(reserveMemory.test(bytes) ? 1 : 0);
            return Unpooled.wrappedBuffer(new byte[bytes]);
        }

        @Override
        public void drop() {
            released = true;
        }
    }

    private static final FetchRequest FETCH =
            FetchRequest.builder().maxWaitMs(0).topics(List.of()).build();

    /** The client would read the next response as the rest of this one. */
    @ParameterizedTest
    @ValueSource(ints = {1_000, 100_000})
    void nothingIsSentAfterAPartiallyWrittenResponse(int bytes) throws Exception {
        Slice never = new Slice(10, new AtomicInteger());
        OutboundRecords broken = new OutboundRecords() {
            @Override
            public int sizeInBytes() {
                return bytes;
            }

            @Override
            public void copyTo(ByteBuffer target) {
                throw new OutOfMemoryError("injected by the test");
            }

            @Override
            public Object toMessage(IntPredicate reserveMemory) {
                throw new OutOfMemoryError("injected by the test");
            }

            @Override
            public void drop() {}
        };
        AtomicInteger count = new AtomicInteger();
        TestHandler<FetchRequest> fetch = new TestHandler<>(
                ApiKey.FETCH,
                (_, r) -> r.reply(fetched(
                        count.incrementAndGet() == 1
                                ? List.of(new Slice(10, new AtomicInteger()), broken, never)
                                : List.of())));
        int listenerPort = open(RECORD_BYTES, 64 << 20, fetch);
        try (RawKafkaClient client = new RawKafkaClient(listenerPort)) {
            byte[] one = client.frame(FETCH, 11);
            byte[] two = client.frame(FETCH, 11);
            byte[] both = java.util.Arrays.copyOf(one, one.length + two.length);
            System.arraycopy(two, 0, both, one.length, two.length);
            client.raw(both);
            assertTrue(client.isClosedByPeer());
        }
        await("the expected memory use", () -> never.released);
    }

    @Test
    void copiesForSlowClientsAreBoundedAndEveryResponseArrives() throws Exception {
        int bytes = 50_000;
        int responses = 600;
        AtomicInteger copies = new AtomicInteger();
        TestHandler<FetchRequest> fetch =
                new TestHandler<>(ApiKey.FETCH, (_, r) -> r.reply(fetched(List.of(new Slice(bytes, copies)))));
        int listenerPort = open(RECORD_BYTES, 32L * bytes, fetch);
        try (RawKafkaClient slow = new RawKafkaClient(listenerPort)) {
            for (int i = 0; i < responses; i++) {
                slow.send(FETCH, 11);
            }
            await("the expected memory use", () -> port.connectionBytes() > 0);
            for (int i = 0; i < responses; i++) {
                assertTrue(port.connectionBytes() <= 6L * bytes, "copied " + port.connectionBytes());
                assertEquals(1, ((FetchResponse) slow.receive()).responses().size());
            }
            await("the expected memory use", () -> port.connectionBytes() == 0);
        }
        assertTrue(copies.get() > 0 && copies.get() < responses, "copied " + copies);
    }
}
