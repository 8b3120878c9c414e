package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.odradek.broker.support.KafkaClient;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.Request;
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
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What requests and answers may take of a node's memory, and that nobody waits for it in a ring.
 */
@Timeout(60)
final class PortMemoryTest {
    private static final int RECORD_BYTES = 1000;

    private final Shards shards = new Shards(2);
    private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();
    private KafkaPort port = new KafkaPort(shards, settings(1), new NetMetrics());

    /** What a handler was given. */
    private record Asked(Request request, Responder responder) {}

    @AfterEach
    void close() {
        port.close();
        shards.close();
    }

    private static PortSettings settings(long requestBytesMax) {
        return new PortSettings(100 << 20, 1000, requestBytesMax, -1, -1, 50, 100, 100, -1);
    }

    private int open(long requestBytesMax, long directBytes, ApiHandler<?>... handlers) throws Exception {
        port = new KafkaPort(shards, settings(requestBytesMax), new NetMetrics(), directBytes);
        return port.open("PLAINTEXT", "127.0.0.1", 0, new HandlerRegistry(List.of(handlers)))
                .port();
    }

    /** Leaves the rest to the test. */
    private <Q extends Request> TestHandler<Q> parking(ApiKey key) {
        return new TestHandler<>(key, (request, responder) -> asked.add(new Asked(request, responder)));
    }

    private Asked next() throws InterruptedException {
        return Objects.requireNonNull(asked.poll(20, TimeUnit.SECONDS), "nothing was asked");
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

    private static void eventually(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "it did not come so far in 20 seconds");
            Thread.onSpinWait();
        }
    }

    /**
     * The ring that stops a cluster: producers hold all memory until followers have their records,
     * and followers wait for memory to ask for them. It has two links, and both are missing.
     */
    @Test
    void theRingOfProducersAndFollowersCannotClose() throws Exception {
        TestHandler<ProduceRequest> produce = parking(ApiKey.PRODUCE);
        TestHandler<HeartbeatRequest> question = new TestHandler<>(
                ApiKey.HEARTBEAT, (_, r) -> r.reply(HeartbeatResponse.builder().build()));
        int at = open(RECORD_BYTES, 64 << 20, produce, question);
        try (KafkaClient first = new KafkaClient(at);
                KafkaClient second = new KafkaClient(at);
                KafkaClient follower = new KafkaClient(at)) {
            first.send(produce(RECORD_BYTES), 9);
            Asked one = next();
            assertNotEquals(0, port.requestBytes());
            second.send(produce(RECORD_BYTES), 9);
            // Whoever brings no records does not wait for records.
            follower.call(HeartbeatRequest.builder().groupId("g").build(), 3, HeartbeatResponse.class);
            assertEquals(0, asked.size());
            // Whose records are in the log holds nothing, though the answer needs the followers.
            one.responder().recordsTaken();
            Asked two = next();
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
        int at = open(RECORD_BYTES, 64 << 20, sync);
        List<KafkaClient> members = new ArrayList<>();
        try {
            List<SyncGroupRequest> sent = new ArrayList<>();
            List<Asked> parked = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                // Different each time: what one has let go of is overwritten by the next.
                byte[] assignment = new byte[600_000];
                new java.util.Random(i).nextBytes(assignment);
                SyncGroupRequest request = SyncGroupRequest.builder()
                        .groupId("g")
                        .assignments(List.of(
                                new SyncGroupRequest.SyncGroupRequestAssignment("me", ByteBuffer.wrap(assignment))))
                        .build();
                members.add(new KafkaClient(at));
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
            for (KafkaClient member : members) {
                member.close();
            }
        }
    }

    @Test
    void memoryIsGivenBackWhenClientsLeaveInTheMiddle() throws Exception {
        TestHandler<ProduceRequest> produce = parking(ApiKey.PRODUCE);
        int at = open(RECORD_BYTES, 64 << 20, produce);
        KafkaClient handled = new KafkaClient(at);
        handled.send(produce(RECORD_BYTES), 9);
        Asked one = next();
        KafkaClient waiting = new KafkaClient(at);
        waiting.send(produce(RECORD_BYTES), 9);
        KafkaClient half = new KafkaClient(at);
        byte[] frame = half.frame(produce(RECORD_BYTES), 9);
        half.raw(java.util.Arrays.copyOf(frame, frame.length - 3));
        handled.close();
        waiting.close();
        one.responder().noReply();
        half.close();
        try (KafkaClient last = new KafkaClient(at)) {
            last.send(produce(1), 9);
            Asked served = next();
            // The port may learn only now that the clients before have left.
            while (bytes(served.request()) != 1) {
                served.responder().noReply();
                served = next();
            }
            served.responder().noReply();
        }
        eventually(() -> port.requestBytes() == 0);
    }

    /** Three of them would otherwise hold all there is, until they are taken for gone. */
    @ParameterizedTest
    @ValueSource(ints = {20, 300_000})
    void whoStopsInTheMiddleKeepsNobodyWaiting(int sent) throws Exception {
        TestHandler<ProduceRequest> produce =
                new TestHandler<>(ApiKey.PRODUCE, (_, r) -> r.reply(new ProduceResponse(List.of(), 0, List.of())));
        int at = open(1 << 20, 64 << 20, produce);
        List<KafkaClient> strangers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            KafkaClient stranger = new KafkaClient(at);
            strangers.add(stranger);
            stranger.raw(java.util.Arrays.copyOf(stranger.frame(produce(1 << 20), 9), sent));
        }
        if (sent > RequestMemory.SMALL) {
            eventually(() -> port.requestBytes() > 0);
        }
        try (KafkaClient client = new KafkaClient(at)) {
            client.call(produce(1_000), 9, ProduceResponse.class);
        }
        for (KafkaClient stranger : strangers) {
            stranger.close();
        }
        eventually(() -> port.requestBytes() == 0);
    }

    @Test
    void aRequestLargerThanTheBudgetIsServedAndOneLargerThanTheMemoryRefused() throws Exception {
        TestHandler<ProduceRequest> produce =
                new TestHandler<>(ApiKey.PRODUCE, (_, r) -> r.reply(new ProduceResponse(List.of(), 0, List.of())));
        int at = open(RECORD_BYTES, 1 << 20, produce);
        try (KafkaClient client = new KafkaClient(at)) {
            client.call(produce(400_000), 9, ProduceResponse.class);
            client.raw(java.util.Arrays.copyOf(client.frame(produce(600_000), 9), 100));
            assertTrue(client.isClosedByPeer());
        }
        assertEquals(0, port.requestBytes());
    }

    private static FetchResponse fetched(List<RecordData> records) {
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

    /** Records as a file would have them. */
    private static final class Slice implements OutboundRecords {
        private final int bytes;
        private final AtomicInteger copies;
        private boolean gone;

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
            target.position(target.position() + bytes);
        }

        @Override
        public Object toMessage(IntPredicate room) {
            gone = true;
            copies.addAndGet(room.test(bytes) ? 1 : 0);
            return Unpooled.wrappedBuffer(new byte[bytes]);
        }

        @Override
        public void drop() {
            gone = true;
        }
    }

    private static final FetchRequest FETCH =
            FetchRequest.builder().maxWaitMs(0).topics(List.of()).build();

    /** A client would take the next answer for the rest of this one. */
    @Test
    void nothingFollowsAnAnswerThatCouldNotBeWrittenToItsEnd() throws Exception {
        Slice never = new Slice(10, new AtomicInteger());
        OutboundRecords broken = new OutboundRecords() {
            @Override
            public int sizeInBytes() {
                return 1000;
            }

            @Override
            public void copyTo(ByteBuffer target) {}

            @Override
            public Object toMessage(IntPredicate room) {
                throw new OutOfMemoryError("as the test wants it");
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
        int at = open(RECORD_BYTES, 64 << 20, fetch);
        try (KafkaClient client = new KafkaClient(at)) {
            byte[] one = client.frame(FETCH, 11);
            byte[] two = client.frame(FETCH, 11);
            byte[] both = java.util.Arrays.copyOf(one, one.length + two.length);
            System.arraycopy(two, 0, both, one.length, two.length);
            client.raw(both);
            assertTrue(client.isClosedByPeer());
        }
        eventually(() -> never.gone);
    }

    @Test
    void copiesForSlowClientsAreBoundedAndEveryAnswerArrives() throws Exception {
        int bytes = 50_000;
        int answers = 600;
        AtomicInteger copies = new AtomicInteger();
        TestHandler<FetchRequest> fetch =
                new TestHandler<>(ApiKey.FETCH, (_, r) -> r.reply(fetched(List.of(new Slice(bytes, copies)))));
        int at = open(RECORD_BYTES, 32L * bytes, fetch);
        try (KafkaClient slow = new KafkaClient(at)) {
            for (int i = 0; i < answers; i++) {
                slow.send(FETCH, 11);
            }
            eventually(() -> port.answerBytes() > 0);
            for (int i = 0; i < answers; i++) {
                assertTrue(port.answerBytes() <= 4L * bytes, "copied " + port.answerBytes());
                assertEquals(1, ((FetchResponse) slow.receive()).responses().size());
            }
            eventually(() -> port.answerBytes() == 0);
        }
        assertTrue(copies.get() > 0 && copies.get() < answers, "copied " + copies);
    }
}
