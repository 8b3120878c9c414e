package io.odradek.broker.fetch;

import static io.odradek.broker.fetch.TwoShardBroker.FOLLOWER;
import static io.odradek.broker.fetch.TwoShardBroker.LEADER_EPOCH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.net.handler.ClientSoftware;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.broker.support.ManualShard;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.partition.LogException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the content and timing of a fetch session's responses, one rule at a time, with real partitions. */
final class FetchSessionTest {
    private static final String TOPIC = "spool";
    private static final int CONSUMER = -1;
    private static final int LONG_MS = 10_000;
    private static final int MAX_BYTES = 1 << 20;
    private static final int BATCH_BYTES = 100_000;
    private static final int TWO_BATCHES = 250_000;

    private TwoShardBroker broker;
    private @Nullable FetchSession session;

    /** Two partitions on the session's own event loop, and one on another. */
    private int a;

    private int b;
    private int remote;

    FetchSessionTest() throws IOException {
        broker = new TwoShardBroker();
    }

    @BeforeEach
    void choosePartitions() {
        broker.topics(List.of(1), TOPIC);
        a = broker.partition(TOPIC, true, 0);
        b = broker.partition(TOPIC, true, 1);
        remote = broker.partition(TOPIC, false, 0);
    }

    /** Captures the response to one request. */
    private static final class CapturedResponse implements Responder {
        @Nullable
        FetchResponse response;

        int pausedMs;

        @Override
        public void pause(int milliseconds) {
            pausedMs += milliseconds;
        }

        @Override
        public void reply(Response reply) {
            assertEquals(null, response, "responded twice");
            response = (FetchResponse) reply;
        }

        @Override
        public void noReply() {
            throw new AssertionError("a response was expected");
        }

        @Override
        public void close(String reason) {
            throw new AssertionError(reason);
        }

        boolean isComplete() {
            return response != null;
        }

        /** By partition. */
        Map<Integer, PartitionData> partitions() {
            Map<Integer, PartitionData> all = new TreeMap<>();
            for (var topic : Objects.requireNonNull(response, "no response").responses()) {
                topic.partitions().forEach(p -> all.put(p.partitionIndex(), p));
            }
            return all;
        }

        /** The base offsets of the returned batches, by partition; empty if only offsets were returned. */
        Map<Integer, List<Long>> batches() {
            Map<Integer, List<Long>> all = new TreeMap<>();
            partitions().forEach((index, data) -> all.put(index, baseOffsets(data.records())));
            return all;
        }

        private static List<Long> baseOffsets(@Nullable RecordData records) {
            List<Long> offsets = new ArrayList<>();
            if (records != null && records.sizeInBytes() > 0) {
                ByteBuffer bytes = ByteBuffer.allocate(records.sizeInBytes());
                records.copyTo(bytes);
                BatchCursor cursor = new BatchCursor(bytes.flip());
                while (cursor.next()) {
                    offsets.add(cursor.view().baseOffset());
                }
            }
            return offsets;
        }
    }

    /** A request builder with the defaults that most tests need. */
    private final class FetchBuilder {
        private final FetchRequest.Builder request =
                FetchRequest.builder().maxWaitMs(LONG_MS).minBytes(1).topics(List.of());
        private int follower = CONSUMER;
        private int bytesMax = MAX_BYTES;
        private short version = 12;
        private String principal = "User:ANONYMOUS";
        private String host = "127.0.0.1";
        private @Nullable Object acls;

        FetchBuilder by(String user, Object aclVersion) {
            principal = user;
            acls = aclVersion;
            return this;
        }

        FetchBuilder host(String address) {
            host = address;
            return this;
        }

        FetchBuilder waitMs(int ms) {
            request.maxWaitMs(ms);
            return this;
        }

        FetchBuilder minBytes(int bytes) {
            request.minBytes(bytes);
            return this;
        }

        FetchBuilder maxBytes(int bytes) {
            bytesMax = bytes;
            return this;
        }

        FetchBuilder follower() {
            follower = FOLLOWER;
            request.replicaState(new FetchRequest.ReplicaState(FOLLOWER, TwoShardBroker.epoch(2)));
            return this;
        }

        FetchBuilder maxParked(int limit) {
            request.maxParkedFetches(limit);
            return this;
        }

        FetchBuilder version(int newVersion) {
            version = (short) newVersion;
            return this;
        }

        FetchBuilder epoch(int sessionEpoch) {
            request.sessionEpoch(sessionEpoch);
            return this;
        }

        FetchBuilder from(FetchPartition... partitions) {
            return fromTopic(TOPIC, partitions);
        }

        FetchBuilder fromTopic(String topic, FetchPartition... partitions) {
            request.topics(List.of(new FetchTopic(topic, TwoShardBroker.id(topic), List.of(partitions))));
            return this;
        }

        FetchBuilder forget(int partition) {
            request.forgottenTopicsData(
                    List.of(new FetchRequest.ForgottenTopic(TOPIC, TwoShardBroker.id(TOPIC), List.of(partition))));
            return this;
        }

        PendingFetch call(Responder responder, boolean first) {
            RequestContext context = new RequestContext(
                    version,
                    "client",
                    host,
                    principal,
                    false,
                    "PLAINTEXT",
                    new ManualShard(),
                    ClientSoftware.UNKNOWN,
                    acls,
                    TopicPermissions.ALL,
                    null,
                    null);
            return new PendingFetch(context, request.build(), responder, follower, bytesMax, first, 7);
        }

        /** Sends the request; the first one creates the session. */
        CapturedResponse send() {
            CapturedResponse pending = sendOnly();
            broker.run();
            return pending;
        }

        /** Like {@link #send}, but does not run the event loops. */
        CapturedResponse sendOnly() {
            CapturedResponse pending = new CapturedResponse();
            FetchSession existing = session;
            PendingFetch call = call(pending, existing == null);
            FetchSession used = existing == null ? FetchSession.open(7, broker.sessions(), call) : existing;
            session = used;
            used.submit(call);
            return pending;
        }

        /** Sends the request to a cache, which decides on its session. */
        FetchResponse sendTo(FetchSessionCache cache, int sessionId, int sessionEpoch) {
            var pending = new CapturedResponse();
            request.maxWaitMs(0).sessionId(sessionId).sessionEpoch(sessionEpoch);
            PendingFetch call = call(pending, true);
            cache.fetch(call.context(), call.request(), pending, follower);
            broker.run();
            return Objects.requireNonNull(pending.response);
        }

        /** Does not run the event loops. */
        CapturedResponse sendWithoutSession(FetchSessionCache cache) {
            var pending = new CapturedResponse();
            request.sessionEpoch(-1);
            PendingFetch call = call(pending, true);
            cache.fetch(call.context(), call.request(), pending, follower);
            return pending;
        }
    }

    private FetchSession session() {
        return Objects.requireNonNull(session);
    }

    private static FetchPartition at(int partition, long offset) {
        return partition(partition, offset, MAX_BYTES);
    }

    /** A follower's progress report, which does not reset its position. */
    private static FetchPartition reached(int partition, long offset) {
        return partition(partition, offset, 0);
    }

    private static FetchPartition partition(int partition, long offset, int bytesMax) {
        return FetchPartition.builder()
                .partition(partition)
                .currentLeaderEpoch(LEADER_EPOCH)
                .fetchOffset(offset)
                .lastFetchedEpoch(-1)
                .flushedOffset(offset)
                .partitionMaxBytes(bytesMax)
                .build();
    }

    // ------------------------------------------------------------------ producer resets

    /** @param layout R is a producer reset, and d has one record */
    private void write(int partition, String layout) throws LogException {
        for (int i = 0; i < layout.length(); i++) {
            if (layout.charAt(i) == 'R') {
                broker.appendProducerReset(TOPIC, partition);
            } else {
                broker.append(TOPIC, partition);
            }
        }
    }

    private CapturedResponse fetchOnce(int version, int partition, long offset) {
        CapturedResponse response =
                new FetchBuilder().version(version).from(at(partition, offset)).sendWithoutSession(broker.sessions());
        broker.run();
        return response;
    }

    /** Cold records are examined on an I/O thread, and the others on the event loop. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyVersionFourIsNotSentProducerResets(boolean cold) throws LogException {
        write(remote, "RddRRdR");
        if (cold) {
            broker.dropPageCache();
        }
        assertEquals(Map.of(remote, List.of(1L, 2L)), fetchOnce(4, remote, 0).batches());
        assertEquals(Map.of(remote, List.of(5L)), fetchOnce(4, remote, 3).batches());
        assertEquals(
                Map.of(remote, List.of(0L, 1L, 2L, 3L, 4L, 5L, 6L)),
                fetchOnce(5, remote, 0).batches());
    }

    @Test
    void versionFourWaitsForTheRecordAfterAFinalProducerReset() throws LogException {
        write(a, "d");
        CapturedResponse before = fetchOnce(4, a, 1);
        write(a, "R");
        CapturedResponse after = fetchOnce(4, a, 1);
        assertFalse(before.isComplete() || after.isComplete());
        write(a, "d");
        assertEquals(Map.of(a, List.of(2L)), before.batches());
        assertEquals(Map.of(a, List.of(2L)), after.batches());
    }

    // ------------------------------------------------------------------ reads between requests

    /** Another event loop reads a new record for the session while none of its requests is waiting. */
    private void readAhead() {
        new FetchBuilder().waitMs(0).from(at(remote, 0)).send();
        broker.append(TOPIC, remote);
    }

    @Test
    void aRecordThatWasReadAheadIsNotServedAfterDeleteRecords() {
        readAhead();
        broker.deleteRecords(TOPIC, remote, 1);
        PartitionData data = new FetchBuilder().waitMs(0).send().partitions().get(remote);
        assertEquals(
                ErrorCode.OFFSET_OUT_OF_RANGE.code(),
                Objects.requireNonNull(data).errorCode());
    }

    @Test
    void aRecordThatWasReadAheadWaitsForANewDeliveryDelay() {
        broker.configuredTopic(TOPIC, "message.timestamp.type", "LogAppendTime");
        readAhead();
        broker.configuredTopic(TOPIC, "delivery.delay.ms", "60000");
        assertEquals(List.of(), new FetchBuilder().waitMs(0).send().batches().getOrDefault(remote, List.of()));
    }

    // ------------------------------------------------------------------ offsets of idle partitions

    @Test
    void anIdlePartitionReportsItsNewLogStart() {
        for (int partition : List.of(a, remote)) {
            readToEnd(partition);
            new FetchBuilder().waitMs(0).from(at(partition, 1)).send();

            broker.deleteRecords(TOPIC, partition, 1);

            assertEquals(1, polled(partition).logStartOffset());
        }
    }

    @Test
    void aConsumerThatCannotReadOnLearnsTheHighWatermarkAndADeletion() {
        broker.configuredTopic(TOPIC, "delivery.delay.ms", "60000");
        for (int partition : List.of(a, remote)) {
            session = null;
            new FetchBuilder().waitMs(0).from(at(partition, 0)).send();
            CapturedResponse waiting = new FetchBuilder().waitMs(100).send();

            broker.append(TOPIC, partition);
            assertTrue(!waiting.isComplete());
            broker.advanceMs(100);
            assertEquals(
                    1,
                    Objects.requireNonNull(waiting.partitions().get(partition)).highWatermark());

            broker.deleteRecords(TOPIC, partition, 1);
            assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE.code(), polled(partition).errorCode());
        }
    }

    private PartitionData polled(int partition) {
        return Objects.requireNonNull(
                new FetchBuilder().waitMs(0).send().partitions().get(partition), "it is not listed");
    }

    // ------------------------------------------------------------------ minimum bytes

    @Test
    void aBacklogCountsUpToThePartitionsLimitAlthoughWholeBatchesStayBelowIt() {
        writeUncached(a, remote);

        assertEquals(
                Map.of(a, List.of(0L, 1L)),
                new FetchBuilder()
                        .minBytes(TWO_BATCHES)
                        .from(partition(a, 0, TWO_BATCHES))
                        .send()
                        .batches());
        assertTrue(!new FetchBuilder().minBytes(TWO_BATCHES + 1).send().isComplete());
        assertTrue(new FetchBuilder()
                .minBytes(2 * TWO_BATCHES)
                .from(partition(remote, 0, TWO_BATCHES))
                .send()
                .isComplete());
        assertTrue(new FetchBuilder()
                .minBytes(MAX_BYTES)
                .maxBytes(TWO_BATCHES + BATCH_BYTES)
                .send()
                .isComplete());
    }

    @Test
    void aBacklogInAnOlderSegmentDoesNotWait() {
        broker.configuredTopic(TOPIC, "segment.bytes", Integer.toString(MAX_BYTES));
        writeUncached(a, a, a, a);

        for (long offset : List.of(0L, 9L)) {
            assertTrue(new FetchBuilder()
                    .minBytes(MAX_BYTES)
                    .from(partition(a, offset, TWO_BATCHES))
                    .send()
                    .isComplete());
        }
    }

    @Test
    void aFetchThatNeedsNoBytesOrHasNoPartitionsDoesNotWait() {
        new FetchBuilder().waitMs(0).from(at(a, 0)).send();

        assertTrue(new FetchBuilder().minBytes(0).send().isComplete());
        assertTrue(new FetchBuilder().forget(a).send().isComplete());
    }

    /** Or its consumer would fetch in a busy loop. */
    @Test
    void anUnknownPartitionDoesNotEndTheWaitForTheOthers() {
        CapturedResponse pending =
                new FetchBuilder().waitMs(100).from(at(99, 0), at(remote, 0)).send();
        assertTrue(!pending.isComplete());

        broker.advanceMs(100);
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                Objects.requireNonNull(pending.partitions().get(99)).errorCode());
        assertTrue(new FetchBuilder().forget(remote).send().isComplete());
    }

    // ------------------------------------------------------------------ limits

    private int openSession(FetchSessionCache cache) {
        return new FetchBuilder().from(at(a, 0)).sendTo(cache, 0, 0).sessionId();
    }

    @Test
    void oneEventLoopMayUseAllSlotsUntilItsSessionsAreIdle() {
        List<FetchSessionCache> caches = broker.caches(new FetchSessionLimits(10, 1 << 30));

        assertEquals(
                10,
                IntStream.range(0, 100)
                        .filter(_ -> openSession(caches.getFirst()) != 0)
                        .count());
        assertEquals(0, openSession(caches.getLast()));

        broker.advanceMs(121_000);
        assertEquals(
                10,
                IntStream.range(0, 100)
                        .filter(_ -> openSession(caches.getLast()) != 0)
                        .count());
    }

    @Test
    void aSessionCannotGrowBeyondTheHeapsShareOfPartitions() {
        FetchSessionCache cache =
                broker.caches(new FetchSessionLimits(10, 2 * 4_096)).getFirst();
        int id = openSession(cache);
        assertEquals(id, new FetchBuilder().from(at(b, 0)).sendTo(cache, id, 1).sessionId());
        assertEquals(
                id,
                new FetchBuilder().from(at(a, 0), at(b, 0)).sendTo(cache, id, 2).sessionId());
        assertEquals(0, openSession(cache));

        assertEquals(
                ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code(),
                new FetchBuilder().from(at(remote, 0)).sendTo(cache, id, 3).errorCode());
        assertNotEquals(0, openSession(cache));
    }

    private FetchBuilder fromAllPartitions() {
        return new FetchBuilder()
                .from(IntStream.range(0, TwoShardBroker.PARTITIONS)
                        .mapToObj(index -> at(index, 0))
                        .toArray(FetchPartition[]::new));
    }

    /** Three fetches of all partitions may wait, and two more may read. */
    private FetchSessionCache smallCache() {
        return broker.caches(new FetchSessionLimits(0, 4L * TwoShardBroker.PARTITIONS * 4_096))
                .getFirst();
    }

    @Test
    void fetchesWithoutASessionPollOnceTooManyWait() {
        FetchSessionCache cache = smallCache();
        for (int round = 0; round < 2; round++) {
            broker.advanceMs(LONG_MS);
            for (int i = 0; i < 30; i++) {
                CapturedResponse pending = fromAllPartitions().sendWithoutSession(cache);
                broker.run();
                assertEquals(i >= 3, pending.isComplete());
                assertEquals(i >= 3 ? 500 : 0, pending.pausedMs);
            }
            assertTrue(
                    !new FetchBuilder().from(at(a, 0)).sendWithoutSession(cache).isComplete(),
                    "a narrow fetch still waits");
        }
    }

    @Test
    void aBurstOfFetchesWithoutASessionIsThrottledBeforeItTakesMemory() {
        FetchSessionCache cache = smallCache();
        broker.append(TOPIC, remote);
        List<CapturedResponse> burst = IntStream.range(0, 50)
                .mapToObj(_ -> fromAllPartitions().sendWithoutSession(cache))
                .toList();
        broker.run();
        for (CapturedResponse served : burst.subList(0, 5)) {
            assertEquals(List.of(0L), served.batches().get(remote));
            assertEquals(0, served.pausedMs);
        }
        for (CapturedResponse throttled : burst.subList(5, 50)) {
            assertEquals(Map.of(), throttled.batches());
            assertTrue(throttled.pausedMs > 0);
            assertEquals(
                    throttled.pausedMs,
                    Objects.requireNonNull(throttled.response).throttleTimeMs());
        }
    }

    @Test
    void aFetchThatThrowsGivesBackItsShareOfTheLimit() {
        var limit = new SessionlessFetches(4);
        FetchRequest request = FetchRequest.builder().maxWaitMs(LONG_MS).build();
        for (int i = 0; i < 40; i++) {
            assertThrows(
                    IllegalStateException.class,
                    () -> limit.admit(request, 2, new CapturedResponse(), (admitted, _) -> {
                        assertEquals(LONG_MS, admitted.maxWaitMs());
                        throw new IllegalStateException();
                    }));
        }
    }

    @Test
    void aFetchIsRefusedOnlyIfItCanNeverFit() {
        FetchSessionCache cache =
                broker.caches(new FetchSessionLimits(0, 2 * 4_096)).getFirst();
        assertEquals(
                2,
                new FetchBuilder()
                        .from(at(a, 0), at(b, 0))
                        .sendWithoutSession(cache)
                        .partitions()
                        .size());
        var closed =
                assertThrows(AssertionError.class, () -> fromAllPartitions().sendWithoutSession(cache));
        assertTrue(String.valueOf(closed.getMessage()).contains("8 partitions"));
    }

    // ------------------------------------------------------------------ consumers at the log end

    /** Starts a new session, which is sent the partition's only record. */
    private void readToEnd(int partition) {
        session = null;
        broker.append(TOPIC, partition);
        assertEquals(
                Map.of(partition, List.of(0L)),
                new FetchBuilder().from(at(partition, 0)).send().batches());
    }

    @Test
    void consumerAtTheLogEndCostsOneReadPerResponse() {
        for (int partition : new int[] {a, remote}) {
            readToEnd(partition);
            long reads = broker.fetchCount();
            for (long offset = 1; offset <= 10; offset++) {
                CapturedResponse pending =
                        new FetchBuilder().from(at(partition, offset)).send();
                assertTrue(!pending.isComplete());
                broker.append(TOPIC, partition);
                assertEquals(Map.of(partition, List.of(offset)), pending.batches());
            }
            assertEquals(10, broker.fetchCount() - reads);
        }
    }

    @Test
    void consumerAtTheLogEndOfAnotherEventLoopDoesNotWaitForThatLoop() {
        readToEnd(remote);
        broker.append(TOPIC, a);
        CapturedResponse response =
                new FetchBuilder().from(at(remote, 1), at(a, 0)).sendOnly();
        assertEquals(Map.of(a, List.of(0L)), response.batches());
    }

    @Test
    void recordsAppendedBetweenTwoRequestsAreReadOnceAndSentTogether() {
        for (int partition : new int[] {a, remote}) {
            readToEnd(partition);
            long reads = broker.fetchCount();
            broker.append(TOPIC, partition);
            broker.append(TOPIC, partition);
            assertEquals(
                    Map.of(partition, List.of(1L, 2L)),
                    new FetchBuilder().from(at(partition, 1)).send().batches());
            assertEquals(1, broker.fetchCount() - reads);
        }
    }

    @Test
    void requestAtTheLogEndIsStillValidated() {
        readToEnd(remote);
        FetchPartition stale =
                at(remote, 1).toBuilder().currentLeaderEpoch(LEADER_EPOCH - 1).build();
        assertEquals(
                ErrorCode.FENCED_LEADER_EPOCH.code(),
                dataOf(remote, new FetchBuilder().from(stale).send()).errorCode());

        readToEnd(a);
        FetchPartition diverged =
                at(a, 1).toBuilder().lastFetchedEpoch(LEADER_EPOCH - 1).build();
        assertEquals(
                0,
                dataOf(a, new FetchBuilder().from(diverged).send())
                        .divergingEpoch()
                        .endOffset());
    }

    @Test
    void consumerAtTheLogEndLearnsOfADeletedTopicBeforeOrAfterItsRequest() {
        for (boolean before : new boolean[] {true, false}) {
            readToEnd(remote);
            @Nullable
            CapturedResponse pending =
                    before ? null : new FetchBuilder().from(at(remote, 1)).send();
            broker.topics(List.of(1));
            CapturedResponse response =
                    pending == null ? new FetchBuilder().from(at(remote, 1)).send() : pending;
            assertTrue(dataOf(remote, response).errorCode() != ErrorCode.NONE.code());
            broker.topics(List.of(1), TOPIC);
        }
    }

    /** Appends, requests and the two event loops interleave at random, and the consumer sometimes repeats a fetch. */
    @Test
    void waitingConsumerNeverMissesARecord() {
        var random = new SplittableRandom(1);
        int[] watched = {a, remote, broker.partition(TOPIC, false, 1)};
        long[] ends = new long[watched.length];
        long[] positions = new long[watched.length];
        CapturedResponse pending = new FetchBuilder()
                .from(at(watched[0], 0), at(watched[1], 0), at(watched[2], 0))
                .send();
        for (int step = 0; step < 5_000; step++) {
            int action = random.nextInt(8);
            if (action == 0) {
                int i = random.nextInt(watched.length);
                broker.appendOnly(TOPIC, watched[i]);
                ends[i]++;
            } else if (action == 1) {
                broker.run();
                assertTrue(pending.isComplete() || Arrays.equals(ends, positions), "stalled at step " + step);
            } else if (action < 4) {
                broker.runOwnShard();
            } else if (action < 6) {
                broker.runOtherShard();
            } else if (pending.isComplete()) {
                Map<Integer, List<Long>> batches = pending.batches();
                List<FetchPartition> advanced = new ArrayList<>();
                for (int i = 0; i < watched.length; i++) {
                    List<Long> offsets = batches.getOrDefault(watched[i], List.of());
                    if (!offsets.isEmpty() && random.nextInt(5) > 0) {
                        assertEquals(positions[i], offsets.getFirst());
                        positions[i] = offsets.get(random.nextInt(offsets.size())) + 1;
                        advanced.add(at(watched[i], positions[i]));
                    }
                }
                pending = new FetchBuilder()
                        .maxBytes(random.nextInt(4) == 0 ? 100 : MAX_BYTES)
                        .from(advanced.toArray(FetchPartition[]::new))
                        .sendOnly();
            }
        }
        assertTrue(Arrays.stream(positions).allMatch(position -> position > 100));
    }

    private static PartitionData dataOf(int partition, CapturedResponse response) {
        return Objects.requireNonNull(response.partitions().get(partition));
    }

    // ------------------------------------------------------------------ epochs

    @Test
    void sessionEpochsMustBeConsecutive() {
        new FetchBuilder().waitMs(0).from(at(a, 0)).send();
        assertEquals(
                ErrorCode.INVALID_FETCH_SESSION_EPOCH,
                session().advance(new FetchBuilder().epoch(2).call(new CapturedResponse(), false)));
        assertEquals(
                ErrorCode.NONE, session().advance(new FetchBuilder().epoch(1).call(new CapturedResponse(), false)));
        assertEquals(
                ErrorCode.INVALID_FETCH_SESSION_EPOCH,
                session().advance(new FetchBuilder().epoch(1).call(new CapturedResponse(), false)),
                "a duplicate request");
        assertEquals(
                ErrorCode.NONE, session().advance(new FetchBuilder().epoch(2).call(new CapturedResponse(), false)));
    }

    /** ACLs can depend on the address, and a follower's session skips the check for Read. */
    @Test
    void aSessionIsNotContinuedFromAnotherAddressOrInAnotherRole() {
        new FetchBuilder().follower().waitMs(0).from(at(a, 0)).send();
        for (FetchBuilder other : List.of(new FetchBuilder().follower().host("127.0.0.2"), new FetchBuilder())) {
            assertEquals(
                    ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                    session().advance(other.epoch(1).call(new CapturedResponse(), false)));
        }
        assertEquals(
                ErrorCode.NONE,
                session().advance(new FetchBuilder().follower().epoch(1).call(new CapturedResponse(), false)));
    }

    /**
     * A request lists only partitions that are new to the session; the rest were authorized for this client under these
     * ACLs.
     */
    @Test
    void sessionIsBoundToItsPrincipalAndAcls() {
        Object acls = new Object();
        new FetchBuilder().by("User:anna", acls).waitMs(0).from(at(a, 0)).send();
        assertEquals(
                ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                session()
                        .advance(new FetchBuilder()
                                .by("User:otto", acls)
                                .epoch(1)
                                .call(new CapturedResponse(), false)));
        assertEquals(
                ErrorCode.NONE,
                session()
                        .advance(new FetchBuilder()
                                .by("User:anna", acls)
                                .epoch(1)
                                .call(new CapturedResponse(), false)));
        assertEquals(
                ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                session()
                        .advance(new FetchBuilder()
                                .by("User:anna", new Object())
                                .epoch(2)
                                .call(new CapturedResponse(), false)));
    }

    @Test
    void topicNamesAndIdsCannotBeMixedInOneSession() {
        new FetchBuilder().waitMs(0).from(at(a, 0)).send();
        assertEquals(
                ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
                session().advance(new FetchBuilder().version(13).epoch(1).call(new CapturedResponse(), false)));
    }

    // ------------------------------------------------------------------ response contents

    @Test
    void onlyTheFirstResponseListsUnchangedPartitions() {
        broker.append(TOPIC, remote);
        assertEquals(
                Map.of(a, List.of(), b, List.of(), remote, List.of(0L)),
                new FetchBuilder()
                        .from(at(a, 0), at(b, 0), at(remote, 0))
                        .send()
                        .batches());
        broker.append(TOPIC, b);
        assertEquals(
                Map.of(b, List.of(0L)),
                new FetchBuilder().from(at(remote, 1)).send().batches());
    }

    @Test
    void consumerIsSentRecordsUntilItFetchesALaterOffset() {
        broker.append(TOPIC, a);
        assertEquals(
                Map.of(a, List.of(0L)), new FetchBuilder().from(at(a, 0)).send().batches());
        assertEquals(Map.of(a, List.of(0L)), new FetchBuilder().send().batches());
        assertEquals(
                Map.of(), new FetchBuilder().waitMs(0).from(at(a, 1)).send().batches());
    }

    @Test
    void forgottenPartitionIsNoLongerReturned() {
        new FetchBuilder().waitMs(0).from(at(a, 0), at(b, 0)).send();
        broker.append(TOPIC, a);
        broker.append(TOPIC, b);
        assertEquals(Map.of(b, List.of(0L)), new FetchBuilder().forget(a).send().batches());
        assertEquals(1, session().partitions.size());
    }

    @Test
    void partitionThatDidNotFitGoesFirstInTheNextResponse() {
        int bytes = broker.append(TOPIC, a);
        broker.append(TOPIC, b);
        new FetchBuilder().waitMs(0).maxBytes(bytes).from(at(a, 0), at(b, 0)).send();
        broker.append(TOPIC, a);
        CapturedResponse next =
                new FetchBuilder().maxBytes(bytes).from(at(a, 1)).send();
        assertEquals(List.of(0L), next.batches().get(b));
        assertEquals(
                List.of(1L),
                new FetchBuilder()
                        .maxBytes(bytes)
                        .from(at(b, 1))
                        .send()
                        .batches()
                        .get(a));
    }

    /** Both event loops read concurrently, so neither knows how much the other found. */
    @Test
    void eventLoopsShareTheResponseByteLimit() {
        int bytes = broker.append(TOPIC, a);
        broker.append(TOPIC, remote);
        assertEquals(
                Map.of(remote, List.of(0L), a, List.of()),
                new FetchBuilder()
                        .maxBytes(bytes)
                        .from(at(remote, 0), at(a, 0))
                        .send()
                        .batches());
    }

    @Test
    void onlyOnePartitionOfAllEventLoopsExceedsItsByteLimit() {
        broker.append(TOPIC, a);
        broker.append(TOPIC, remote);
        assertEquals(
                Map.of(remote, List.of(0L), a, List.of()),
                new FetchBuilder()
                        .from(partition(remote, 0, 1), partition(a, 0, 1))
                        .send()
                        .batches());
        assertEquals(Map.of(a, List.of(0L)), new FetchBuilder().send().batches());
    }

    @Test
    void oneBatchIsSentEvenIfItExceedsTheByteLimit() {
        broker.append(TOPIC, a);
        broker.append(TOPIC, a);
        assertEquals(
                Map.of(a, List.of(0L)),
                new FetchBuilder().maxBytes(1).from(at(a, 0)).send().batches());
    }

    // ------------------------------------------------------------------ response timing

    @Test
    void requestWaitsForRecordsOnAnyEventLoop() {
        for (int partition : new int[] {a, remote}) {
            session = null;
            CapturedResponse pending = new FetchBuilder().from(at(partition, 0)).send();
            broker.advanceMs(LONG_MS - 1);
            assertTrue(!pending.isComplete());
            broker.append(TOPIC, partition);
            assertEquals(Map.of(partition, List.of(0L)), pending.batches());
        }
    }

    @Test
    void requestWaitsForMinBytes() {
        int bytes = broker.append(TOPIC, a);
        CapturedResponse pending =
                new FetchBuilder().minBytes(bytes + 1).from(at(a, 0)).send();
        assertTrue(!pending.isComplete());
        broker.append(TOPIC, a);
        assertEquals(Map.of(a, List.of(0L, 1L)), pending.batches());
    }

    @Test
    void waitingForMinBytesReadsOnlyThePartitionThatHasGrown() {
        int bytes = broker.append(TOPIC, 0);
        CapturedResponse pending = fromAllPartitions().minBytes(40 * bytes).send();
        for (int i = 1; i < 39; i++) {
            long reads = broker.fetchCount();
            broker.append(TOPIC, i % TwoShardBroker.PARTITIONS);
            assertEquals(reads + 1, broker.fetchCount());
        }
        assertTrue(!pending.isComplete());
        broker.append(TOPIC, 7);
        assertEquals(
                Collections.nCopies(8, List.of(0L, 1L, 2L, 3L, 4L)),
                List.copyOf(pending.batches().values()));
    }

    @Test
    void recordsBelowTheMinimumAreSentWithAnErrorOrForTheNextRequest() {
        broker.append(TOPIC, a);
        broker.append(TOPIC, remote);
        fromAllPartitions().minBytes(MAX_BYTES).send();
        assertEquals(
                Map.of(a, List.of(0L), remote, List.of(0L)),
                new FetchBuilder().send().batches());

        CapturedResponse pending = new FetchBuilder().minBytes(MAX_BYTES).send();
        broker.deleteRecords(TOPIC, remote, 1);
        assertEquals(Map.of(a, List.of(0L), remote, List.of()), pending.batches());
    }

    @Test
    void onlyRecordsThatAreSentCountAsTraffic() {
        int bytes = broker.append(TOPIC, a);
        fromAllPartitions().minBytes(3 * bytes).send();
        broker.append(TOPIC, remote);
        broker.append(TOPIC, remote);
        assertEquals(3L * bytes, broker.traffic().bytesOut());
    }

    @Test
    void requestCompletesAsSoonAsAnotherEventLoopHasMinBytes() {
        int bytes = broker.append(TOPIC, a);
        CapturedResponse pending =
                new FetchBuilder().minBytes(3 * bytes).from(at(remote, 0)).send();
        for (int i = 0; i < 3; i++) {
            assertTrue(!pending.isComplete());
            broker.append(TOPIC, remote);
        }
        assertEquals(Map.of(remote, List.of(0L, 1L, 2L)), pending.batches());
    }

    @Test
    void requestReturnsAvailableDataAfterMaxWait() {
        int bytes = broker.append(TOPIC, a);
        CapturedResponse pending = new FetchBuilder()
                .waitMs(300)
                .minBytes(bytes + 1)
                .from(at(a, 0))
                .send();
        broker.advanceMs(299);
        assertTrue(!pending.isComplete());
        broker.advanceMs(1);
        assertEquals(Map.of(a, List.of(0L)), pending.batches());
    }

    @Test
    void errorIsReturnedImmediately() {
        CapturedResponse pending =
                new FetchBuilder().minBytes(MAX_BYTES).from(at(a, 5)).send();
        assertEquals(
                ErrorCode.OFFSET_OUT_OF_RANGE.code(),
                Objects.requireNonNull(pending.partitions().get(a)).errorCode());
    }

    @Test
    void aTopicThatWasUnknownIsFoundByTheNextRequest() {
        CapturedResponse pending =
                new FetchBuilder().fromTopic("later", at(0, 0)).send();
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                Objects.requireNonNull(pending.partitions().get(0)).errorCode());
        broker.topics(List.of(1), TOPIC, "later");
        broker.append("later", 0);
        assertEquals(Map.of(0, List.of(0L)), new FetchBuilder().send().batches());
    }

    @Test
    void consumersNextRequestCompletesTheWaitingOne() {
        CapturedResponse first = new FetchBuilder().from(at(a, 0)).send();
        CapturedResponse second = new FetchBuilder().send();
        assertTrue(first.isComplete());
        assertTrue(!second.isComplete());
    }

    @Test
    void requestThatArrivesDuringARemoteReadCompletesAfterIt() {
        broker.append(TOPIC, remote);
        CapturedResponse first = new FetchBuilder().from(at(remote, 0)).sendOnly();
        broker.runOwnShard();
        CapturedResponse second =
                new FetchBuilder().waitMs(0).from(at(remote, 1)).sendOnly();
        broker.runOwnShard();
        assertTrue(!first.isComplete() && !second.isComplete());
        broker.run();
        assertEquals(Map.of(remote, List.of(0L)), first.batches());
        assertEquals(Map.of(), second.batches());
    }

    @Test
    void recordsAppendedDuringAnEmptyRemoteReadAreSentImmediately() {
        CapturedResponse pending =
                new FetchBuilder().from(at(a, 0), at(remote, 0)).sendOnly();
        broker.appendOnly(TOPIC, a);
        broker.runOwnShard();
        broker.run();

        assertEquals(Map.of(a, List.of(0L), remote, List.of()), pending.batches());
    }

    @Test
    void closingTheSessionCompletesWaitingRequests() {
        CapturedResponse pending = new FetchBuilder().from(at(a, 0)).send();
        session().close();
        assertEquals(Map.of(), pending.batches());
    }

    // ------------------------------------------------------------------ followers

    private void follow(int... partitions) {
        broker.topics(List.of(1, FOLLOWER), TOPIC);
        FetchPartition[] named = new FetchPartition[partitions.length];
        for (int i = 0; i < partitions.length; i++) {
            named[i] = at(partitions[i], 0);
        }
        CapturedResponse first = new FetchBuilder().follower().from(named).send();
        assertTrue(first.isComplete(), "the follower needs the session id to continue");
    }

    @Test
    void aFollowerIsSentEachRecordOnce() {
        follow(a);
        CapturedResponse first = new FetchBuilder().follower().send();
        CapturedResponse second = new FetchBuilder().follower().send();
        broker.append(TOPIC, a);
        assertEquals(Map.of(a, List.of(0L)), first.batches());
        assertTrue(!second.isComplete());
        broker.append(TOPIC, a);
        assertEquals(Map.of(a, List.of(1L)), second.batches());
    }

    @Test
    void threeRequestsOfAFollowerMayWait() {
        follow(a);
        List<CapturedResponse> pending = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            pending.add(new FetchBuilder().follower().send());
        }
        assertTrue(pending.stream().noneMatch(CapturedResponse::isComplete));
        new FetchBuilder().follower().send();
        assertEquals(
                List.of(true, false, false),
                pending.stream().map(CapturedResponse::isComplete).toList());
    }

    @Test
    void eachRequestOfAFollowerSaysHowManyMayWait() {
        follow(a);
        List<CapturedResponse> pending = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            pending.add(new FetchBuilder().follower().maxParked(9).send());
        }
        assertEquals(1, pending.stream().filter(CapturedResponse::isComplete).count());
        pending.add(new FetchBuilder().follower().maxParked(-1).send());
        assertEquals(8, pending.stream().filter(CapturedResponse::isComplete).count());
    }

    @Test
    void followerThatResetsAPositionCompletesAllWaitingRequests() {
        follow(a);
        CapturedResponse first = new FetchBuilder().follower().send();
        CapturedResponse second = new FetchBuilder().follower().send();
        CapturedResponse restarted =
                new FetchBuilder().follower().from(at(b, 0)).send();
        assertTrue(first.isComplete() && second.isComplete());
        assertTrue(!restarted.isComplete());
    }

    /** The follower's own progress commits the records, and no later records carry the new high watermark. */
    @Test
    void followerSoonLearnsThatItsLastRecordsAreCommitted() {
        follow(a);
        CapturedResponse records = new FetchBuilder().follower().send();
        broker.append(TOPIC, a);
        assertEquals(0, Objects.requireNonNull(records.partitions().get(a)).highWatermark());
        CapturedResponse next =
                new FetchBuilder().follower().from(reached(a, 1)).send();
        assertTrue(!next.isComplete());
        broker.advanceMs(500);
        assertEquals(1, Objects.requireNonNull(next.partitions().get(a)).highWatermark());
    }

    @Test
    void throttledFollowerGetsRecordsWrittenBetweenItsGrantAndItsNextRequest() {
        broker.throttledTopic(TOPIC, 10_000);
        broker.append(TOPIC, a);
        assertEquals(
                Map.of(a, List.of()),
                new FetchBuilder().follower().from(at(a, 0)).send().batches());
        broker.advanceMs(200);
        broker.append(TOPIC, a);

        assertEquals(
                Map.of(a, List.of(0L)), new FetchBuilder().follower().send().batches());
        assertEquals(
                Map.of(a, List.of(1L)), new FetchBuilder().follower().send().batches());
    }

    /**
     * Otherwise the leader would stream to a log that it never checked for divergence, and ignore the follower's
     * progress.
     */
    @Test
    void followerIsCheckedForDivergenceEvenIfTheResponseIsFull() {
        follow(a);
        broker.append(TOPIC, a);
        broker.append(TOPIC, b);
        FetchPartition diverged =
                at(b, 1).toBuilder().lastFetchedEpoch(LEADER_EPOCH - 1).build();

        CapturedResponse pending =
                new FetchBuilder().follower().maxBytes(1).from(diverged).send();

        assertEquals(Map.of(a, List.of(0L), b, List.of()), pending.batches());
        assertEquals(
                0,
                Objects.requireNonNull(pending.partitions().get(b))
                        .divergingEpoch()
                        .endOffset());
    }

    /** Otherwise it would take its own diverging records for committed. */
    @Test
    void followerIsSentNoOffsetsBeforeItIsCheckedForDivergence() {
        broker.throttledTopic(TOPIC, Integer.MAX_VALUE);
        broker.append(TOPIC, b);
        new FetchBuilder().follower().from(at(a, 0), at(b, 1)).send();
        broker.advanceMs(200);
        for (int i = 0; i < 3; i++) {
            broker.append(TOPIC, a);
        }
        new FetchBuilder().follower().maxBytes(1).send();
        broker.deleteRecords(TOPIC, b, 1);
        FetchPartition diverged =
                at(b, 2).toBuilder().lastFetchedEpoch(LEADER_EPOCH).build();

        CapturedResponse backlog =
                new FetchBuilder().follower().maxBytes(1).from(diverged).send();
        assertEquals(Map.of(a, List.of(1L)), backlog.batches());
        CapturedResponse next = new FetchBuilder().follower().maxBytes(1).send();
        assertEquals(1, dataOf(b, next).divergingEpoch().endOffset());
    }

    // ------------------------------------------------------------------ page-cache misses

    /** Three batches each, of which a fetch with {@link #TWO_BATCHES} has to find the second's end. */
    private void writeUncached(int... partitions) {
        for (int partition : partitions) {
            for (int i = 0; i < 3; i++) {
                broker.appendOnly(TOPIC, partition, BATCH_BYTES);
            }
        }
        broker.dropPageCache();
    }

    @Test
    void consumerWithZeroMaxWaitStillGetsUncachedRecords() {
        writeUncached(a, b, remote);
        CapturedResponse pending = new FetchBuilder()
                .waitMs(0)
                .minBytes(0)
                .from(partition(a, 0, TWO_BATCHES), partition(b, 2, TWO_BATCHES), partition(remote, 0, TWO_BATCHES))
                .send();
        assertEquals(Map.of(a, List.of(0L, 1L), b, List.of(2L), remote, List.of(0L, 1L)), pending.batches());
    }

    @Test
    void uncachedPartitionsShareTheResponseByteLimit() {
        writeUncached(a, b);
        CapturedResponse pending = new FetchBuilder()
                .maxBytes(TWO_BATCHES + BATCH_BYTES)
                .from(partition(a, 0, TWO_BATCHES), partition(b, 0, TWO_BATCHES))
                .send();
        assertEquals(Map.of(a, List.of(0L, 1L), b, List.of(0L)), pending.batches());
    }

    @Test
    void sessionClosedDuringADiskReadReadsNoMore() {
        writeUncached(a, remote);
        broker.blockDisk();
        CapturedResponse pending = new FetchBuilder()
                .from(partition(a, 0, TWO_BATCHES), partition(remote, 0, TWO_BATCHES))
                .send();
        session().close();
        assertEquals(Map.of(), pending.batches());
        long fetched = broker.fetchCount();
        broker.unblockDisk();
        assertEquals(fetched, broker.fetchCount());
    }

    /** A read of two batches waits for the disk to find their end, and one of the whole log to verify it. */
    @ParameterizedTest
    @ValueSource(ints = {TWO_BATCHES, MAX_BYTES})
    void aHungDiskFailsOnlyTheReadsThatNeedItAndHoldsNoFetch(int bytesMax) {
        FetchSessionCache cache = smallCache();
        writeUncached(a, remote);
        broker.append(TOPIC, b);
        broker.blockDisk();
        FetchBuilder fetch =
                new FetchBuilder().from(partition(a, 0, bytesMax), at(b, 0), partition(remote, 0, bytesMax));
        CapturedResponse first = fetch.sendWithoutSession(cache);
        broker.advanceMs(1_000);
        assertTrue(!first.isComplete(), "a slow disk is waited for");
        broker.reportHung();
        broker.advanceMs(1_000);
        assertOnlyServed(b, first);

        int tasks = broker.blockedTasks();
        CapturedResponse inSession = fetch.send();
        for (int i = 0; i < 200; i++) {
            assertOnlyServed(b, inSession);
            inSession = fetch.send();
            CapturedResponse withoutSession = fetch.sendWithoutSession(cache);
            broker.run();
            assertOnlyServed(b, withoutSession);
        }
        assertEquals(tasks, broker.blockedTasks());

        broker.unblockDisk();
        List<Long> batches = bytesMax == TWO_BATCHES ? List.of(0L, 1L) : List.of(0L, 1L, 2L);
        assertEquals(
                Map.of(a, batches, b, List.of(0L), remote, batches),
                fetch.send().batches());
    }

    /** Java consumers before 3.4 stay with a follower that answers with an error, until their metadata expires. */
    @Test
    void aFollowerOutsideTheIsrSendsAConsumerWithARackToTheLeader() {
        broker.topicOutOfSync("remote");
        for (String rack : List.of("b", "")) {
            FetchBuilder fetch = new FetchBuilder();
            fetch.request
                    .rackId(rack)
                    .topics(List.of(FetchRequest.FetchTopic.builder()
                            .topic("remote")
                            .partitions(List.of(at(a, 0), at(b, 7)))
                            .build()));
            CapturedResponse response = fetch.sendWithoutSession(smallCache());
            broker.run();
            assertEquals(
                    Collections.nCopies(2, rack.isEmpty() ? "NOT_LEADER_OR_FOLLOWER -1" : "NONE " + FOLLOWER),
                    response.partitions().values().stream()
                            .map(data -> ErrorCode.forCode(data.errorCode()) + " " + data.preferredReadReplica())
                            .toList());
        }
    }

    @Test
    void aHungDiskOccupiesNoThreadThatConvertsForOldClients() {
        FetchSessionCache cache = smallCache();
        writeUncached(a);
        FetchBuilder fetch = new FetchBuilder().version(3).from(partition(a, 0, MAX_BYTES));
        // Finds the batches without the disk, so that only their contents need it.
        CapturedResponse warming = new FetchBuilder().from(partition(a, 0, 1)).sendWithoutSession(cache);
        broker.run();
        assertEquals(Map.of(a, List.of(0L)), warming.batches());
        broker.blockDisk();
        CapturedResponse response = fetch.sendWithoutSession(cache);
        broker.advanceMs(1_000);
        assertTrue(!response.isComplete(), "a slow disk is waited for");
        broker.reportHung();
        broker.advanceMs(1_000);
        assertEquals(
                List.of(ErrorCode.NOT_LEADER_OR_FOLLOWER.code()),
                response.partitions().values().stream()
                        .map(PartitionData::errorCode)
                        .toList());
    }

    private static void assertOnlyServed(int served, CapturedResponse response) {
        assertEquals(3, response.partitions().size());
        assertEquals(List.of(0L), response.batches().get(served));
        response.partitions()
                .forEach((index, data) -> assertEquals(
                        (index == served ? ErrorCode.NONE : ErrorCode.KAFKA_STORAGE_ERROR).code(), data.errorCode()));
    }

    @Test
    void aFollowerIsSentNewRecordsWhileOldOnesComeFromTheDisk() {
        broker.topics(List.of(1, FOLLOWER), TOPIC);
        writeUncached(a);
        broker.blockDisk();
        new FetchBuilder()
                .follower()
                .waitMs(0)
                .from(partition(a, 0, TWO_BATCHES), at(b, 0))
                .send();
        CapturedResponse first = new FetchBuilder().follower().send();
        broker.append(TOPIC, b);
        assertEquals(List.of(0L), first.batches().get(b));

        CapturedResponse second = new FetchBuilder().follower().send();
        assertTrue(!second.isComplete());
        broker.unblockDisk();
        assertEquals(Map.of(a, List.of(0L)), second.batches(), "the first window holds one of these batches");
    }
}
