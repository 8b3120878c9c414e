package io.odradek.broker.fetch;

import static io.odradek.broker.fetch.TwoShards.FOLLOWER;
import static io.odradek.broker.fetch.TwoShards.LEADER_EPOCH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.net.ClientSoftware;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
import io.odradek.broker.net.TopicRights;
import io.odradek.broker.support.ManualShard;
import io.odradek.log.batch.BatchCursor;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a fetch session answers, and when: its rules one by one, over real partitions. */
final class FetchSessionTest {
    private static final String TOPIC = "spool";
    private static final int CONSUMER = -1;
    private static final int LONG_MS = 10_000;
    private static final int ROOM = 1 << 20;
    private static final int BATCH_BYTES = 100_000;
    private static final int TWO_BATCHES = 250_000;

    private TwoShards broker;
    private @Nullable FetchSession session;

    /** Partitions on the session's own shard, and one on another. */
    private int a;

    private int b;
    private int far;

    FetchSessionTest() throws IOException {
        broker = new TwoShards();
    }

    @BeforeEach
    void choosePartitions() {
        broker.topics(List.of(1), TOPIC);
        a = broker.partition(TOPIC, true, 0);
        b = broker.partition(TOPIC, true, 1);
        far = broker.partition(TOPIC, false, 0);
    }

    /** One request, and its answer once there is one. */
    private static final class Asked implements Responder {
        @Nullable
        FetchResponse response;

        @Override
        public void reply(Response answer) {
            assertEquals(null, response, "answered twice");
            response = (FetchResponse) answer;
        }

        @Override
        public void noReply() {
            throw new AssertionError("an answer was expected");
        }

        @Override
        public void close(String why) {
            throw new AssertionError(why);
        }

        boolean isAnswered() {
            return response != null;
        }

        /** By partition. */
        Map<Integer, PartitionData> partitions() {
            Map<Integer, PartitionData> all = new TreeMap<>();
            for (var topic : Objects.requireNonNull(response, "no answer").responses()) {
                topic.partitions().forEach(p -> all.put(p.partitionIndex(), p));
            }
            return all;
        }

        /** The base offsets of the batches that came, by partition; none for mere offsets. */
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

    /** A request to be, with what most tests want of it. */
    private final class Fetch {
        private final FetchRequest.Builder request =
                FetchRequest.builder().maxWaitMs(LONG_MS).minBytes(1).topics(List.of());
        private int follower = CONSUMER;
        private int bytesMax = ROOM;
        private short version = 12;
        private String principal = "User:ANONYMOUS";
        private String host = "127.0.0.1";
        private @Nullable Object acls;

        Fetch by(String who, Object judgedBy) {
            principal = who;
            acls = judgedBy;
            return this;
        }

        Fetch host(String address) {
            host = address;
            return this;
        }

        Fetch waitMs(int ms) {
            request.maxWaitMs(ms);
            return this;
        }

        Fetch minBytes(int bytes) {
            request.minBytes(bytes);
            return this;
        }

        Fetch maxBytes(int bytes) {
            bytesMax = bytes;
            return this;
        }

        Fetch follower() {
            follower = FOLLOWER;
            request.replicaState(new FetchRequest.ReplicaState(FOLLOWER, TwoShards.epoch(2)));
            return this;
        }

        Fetch version(int newVersion) {
            version = (short) newVersion;
            return this;
        }

        Fetch epoch(int sessionEpoch) {
            request.sessionEpoch(sessionEpoch);
            return this;
        }

        Fetch from(FetchPartition... partitions) {
            return fromTopic(TOPIC, partitions);
        }

        Fetch fromTopic(String topic, FetchPartition... partitions) {
            request.topics(List.of(new FetchTopic(topic, TwoShards.id(topic), List.of(partitions))));
            return this;
        }

        Fetch forget(int partition) {
            request.forgottenTopicsData(
                    List.of(new FetchRequest.ForgottenTopic(TOPIC, TwoShards.id(TOPIC), List.of(partition))));
            return this;
        }

        FetchCall call(Responder responder, boolean first) {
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
                    TopicRights.ALL);
            return new FetchCall(context, request.build(), responder, follower, bytesMax, first, 7);
        }

        /** Sends it, in a session that begins with the first one. */
        Asked send() {
            Asked asked = sendOnly();
            broker.run();
            return asked;
        }

        /** The same, but nothing happens yet that takes another turn of a shard. */
        Asked sendOnly() {
            Asked asked = new Asked();
            FetchSession existing = session;
            FetchCall call = call(asked, existing == null);
            FetchSession used = existing == null ? new FetchSession(7, broker.sessions(), call) : existing;
            session = used;
            used.submit(call);
            return asked;
        }
    }

    private FetchSession session() {
        return Objects.requireNonNull(session);
    }

    private static FetchPartition at(int partition, long offset) {
        return partition(partition, offset, ROOM);
    }

    /** A follower tells how far it has come, and does not start anew. */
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

    // ------------------------------------------------------------------ reads between requests

    /** Another shard reads a new record for the session while none of its requests waits. */
    private void readAhead() {
        new Fetch().waitMs(0).from(at(far, 0)).send();
        broker.append(TOPIC, far);
    }

    @Test
    void aRecordThatWasReadAheadIsNotServedAfterDeleteRecords() {
        readAhead();
        broker.deleteRecords(TOPIC, far, 1);
        PartitionData data = new Fetch().waitMs(0).send().partitions().get(far);
        assertEquals(
                ErrorCode.OFFSET_OUT_OF_RANGE.code(),
                Objects.requireNonNull(data).errorCode());
    }

    @Test
    void aRecordThatWasReadAheadWaitsForANewDeliveryDelay() {
        broker.configuredTopic(TOPIC, "message.timestamp.type", "LogAppendTime");
        readAhead();
        broker.configuredTopic(TOPIC, "delivery.delay.ms", "60000");
        assertEquals(List.of(), new Fetch().waitMs(0).send().batches().getOrDefault(far, List.of()));
    }

    // ------------------------------------------------------------------ epochs

    @Test
    void epochsComeInTurn() {
        new Fetch().waitMs(0).from(at(a, 0)).send();
        assertEquals(
                ErrorCode.INVALID_FETCH_SESSION_EPOCH,
                session().advance(new Fetch().epoch(2).call(new Asked(), false)));
        assertEquals(ErrorCode.NONE, session().advance(new Fetch().epoch(1).call(new Asked(), false)));
        assertEquals(
                ErrorCode.INVALID_FETCH_SESSION_EPOCH,
                session().advance(new Fetch().epoch(1).call(new Asked(), false)),
                "a request that came twice");
        assertEquals(ErrorCode.NONE, session().advance(new Fetch().epoch(2).call(new Asked(), false)));
    }

    /** ACLs can depend on the address, and a follower's session skips the check for Read. */
    @Test
    void aSessionIsNotContinuedFromAnotherAddressOrInAnotherRole() {
        new Fetch().follower().waitMs(0).from(at(a, 0)).send();
        for (Fetch other : List.of(new Fetch().follower().host("127.0.0.2"), new Fetch())) {
            assertEquals(
                    ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                    session().advance(other.epoch(1).call(new Asked(), false)));
        }
        assertEquals(
                ErrorCode.NONE,
                session().advance(new Fetch().follower().epoch(1).call(new Asked(), false)));
    }

    /** A request names what is new to the session: the rest was judged by these ACLs, for this client. */
    @Test
    void aSessionIsItsFoundersAndEndsWithTheAclsItWasJudgedBy() {
        Object acls = new Object();
        new Fetch().by("User:anna", acls).waitMs(0).from(at(a, 0)).send();
        assertEquals(
                ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                session().advance(new Fetch().by("User:otto", acls).epoch(1).call(new Asked(), false)));
        assertEquals(
                ErrorCode.NONE,
                session().advance(new Fetch().by("User:anna", acls).epoch(1).call(new Asked(), false)));
        assertEquals(
                ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                session()
                        .advance(new Fetch()
                                .by("User:anna", new Object())
                                .epoch(2)
                                .call(new Asked(), false)));
    }

    @Test
    void namesOfTopicsAndIdsDoNotMixInOneSession() {
        new Fetch().waitMs(0).from(at(a, 0)).send();
        assertEquals(
                ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
                session().advance(new Fetch().version(13).epoch(1).call(new Asked(), false)));
    }

    // ------------------------------------------------------------------ what is answered

    @Test
    void onlyTheFirstAnswerNamesPartitionsWithoutNews() {
        broker.append(TOPIC, far);
        assertEquals(
                Map.of(a, List.of(), b, List.of(), far, List.of(0L)),
                new Fetch().from(at(a, 0), at(b, 0), at(far, 0)).send().batches());
        broker.append(TOPIC, b);
        assertEquals(Map.of(b, List.of(0L)), new Fetch().from(at(far, 1)).send().batches());
    }

    @Test
    void aConsumerIsSentRecordsUntilItNamesALaterOffset() {
        broker.append(TOPIC, a);
        assertEquals(Map.of(a, List.of(0L)), new Fetch().from(at(a, 0)).send().batches());
        assertEquals(Map.of(a, List.of(0L)), new Fetch().send().batches());
        assertEquals(Map.of(), new Fetch().waitMs(0).from(at(a, 1)).send().batches());
    }

    @Test
    void aForgottenPartitionIsNotAnsweredAnyMore() {
        new Fetch().waitMs(0).from(at(a, 0), at(b, 0)).send();
        broker.append(TOPIC, a);
        broker.append(TOPIC, b);
        assertEquals(Map.of(b, List.of(0L)), new Fetch().forget(a).send().batches());
        assertEquals(1, session().size());
    }

    @Test
    void whoHadNoRoomIsFirstNextTime() {
        int bytes = broker.append(TOPIC, a);
        broker.append(TOPIC, b);
        new Fetch().waitMs(0).maxBytes(bytes).from(at(a, 0), at(b, 0)).send();
        broker.append(TOPIC, a);
        Asked next = new Fetch().maxBytes(bytes).from(at(a, 1)).send();
        assertEquals(List.of(0L), next.batches().get(b));
        assertEquals(
                List.of(1L),
                new Fetch().maxBytes(bytes).from(at(b, 1)).send().batches().get(a));
    }

    /** Both are asked at once, before either can know what the other found. */
    @Test
    void shardsShareTheRoomOfAnAnswer() {
        int bytes = broker.append(TOPIC, a);
        broker.append(TOPIC, far);
        assertEquals(
                Map.of(far, List.of(0L), a, List.of()),
                new Fetch().maxBytes(bytes).from(at(far, 0), at(a, 0)).send().batches());
    }

    @Test
    void oneBatchIsSentHoweverLittleRoomThereIs() {
        broker.append(TOPIC, a);
        broker.append(TOPIC, a);
        assertEquals(
                Map.of(a, List.of(0L)),
                new Fetch().maxBytes(1).from(at(a, 0)).send().batches());
    }

    // ------------------------------------------------------------------ when it is answered

    @Test
    void aRequestWaitsForRecordsWhereverTheirPartitionLives() {
        for (int partition : new int[] {a, far}) {
            session = null;
            Asked asked = new Fetch().from(at(partition, 0)).send();
            broker.advanceMs(LONG_MS - 1);
            assertTrue(!asked.isAnswered());
            broker.append(TOPIC, partition);
            assertEquals(Map.of(partition, List.of(0L)), asked.batches());
        }
    }

    @Test
    void aRequestWaitsUntilThereIsAsMuchAsItWants() {
        int bytes = broker.append(TOPIC, a);
        Asked asked = new Fetch().minBytes(bytes + 1).from(at(a, 0)).send();
        assertTrue(!asked.isAnswered());
        broker.append(TOPIC, a);
        assertEquals(Map.of(a, List.of(0L, 1L)), asked.batches());
    }

    @Test
    void aRequestIsAnsweredWithWhatThereIsWhenItsTimeIsUp() {
        int bytes = broker.append(TOPIC, a);
        Asked asked = new Fetch().waitMs(300).minBytes(bytes + 1).from(at(a, 0)).send();
        broker.advanceMs(299);
        assertTrue(!asked.isAnswered());
        broker.advanceMs(1);
        assertEquals(Map.of(a, List.of(0L)), asked.batches());
    }

    @Test
    void anErrorIsToldAtOnce() {
        Asked asked = new Fetch().minBytes(ROOM).from(at(a, 5)).send();
        assertEquals(
                ErrorCode.OFFSET_OUT_OF_RANGE.code(),
                Objects.requireNonNull(asked.partitions().get(a)).errorCode());
    }

    @Test
    void aTopicThatWasUnknownIsFoundByTheNextRequest() {
        Asked asked = new Fetch().fromTopic("later", at(0, 0)).send();
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                Objects.requireNonNull(asked.partitions().get(0)).errorCode());
        broker.topics(List.of(1), TOPIC, "later");
        broker.append("later", 0);
        assertEquals(Map.of(0, List.of(0L)), new Fetch().send().batches());
    }

    @Test
    void aConsumersNextRequestTakesThePlaceOfTheOneThatWaits() {
        Asked first = new Fetch().from(at(a, 0)).send();
        Asked second = new Fetch().send();
        assertTrue(first.isAnswered());
        assertTrue(!second.isAnswered());
    }

    @Test
    void aRequestThatComesWhileAnotherShardReadsIsAnsweredAfterwards() {
        broker.append(TOPIC, far);
        Asked first = new Fetch().from(at(far, 0)).sendOnly();
        broker.runOwnShard();
        Asked second = new Fetch().waitMs(0).from(at(far, 1)).sendOnly();
        broker.runOwnShard();
        assertTrue(!first.isAnswered() && !second.isAnswered());
        broker.run();
        assertEquals(Map.of(far, List.of(0L)), first.batches());
        assertEquals(Map.of(), second.batches());
    }

    @Test
    void recordsThatComeWhileAnotherShardFindsNothingAreSentAtOnce() {
        Asked asked = new Fetch().from(at(a, 0), at(far, 0)).sendOnly();
        broker.appendOnly(TOPIC, a);
        broker.runOwnShard();
        broker.run();

        assertEquals(Map.of(a, List.of(0L), far, List.of()), asked.batches());
    }

    @Test
    void whoWaitsIsAnsweredWhenTheSessionEnds() {
        Asked asked = new Fetch().from(at(a, 0)).send();
        session().close();
        assertEquals(Map.of(), asked.batches());
    }

    // ------------------------------------------------------------------ followers

    private void follow(int... partitions) {
        broker.topics(List.of(1, FOLLOWER), TOPIC);
        FetchPartition[] named = new FetchPartition[partitions.length];
        for (int i = 0; i < partitions.length; i++) {
            named[i] = at(partitions[i], 0);
        }
        Asked first = new Fetch().follower().from(named).send();
        assertTrue(first.isAnswered(), "it needs the session's id to go on");
    }

    @Test
    void aFollowerIsSentEachRecordOnce() {
        follow(a);
        Asked first = new Fetch().follower().send();
        Asked second = new Fetch().follower().send();
        broker.append(TOPIC, a);
        assertEquals(Map.of(a, List.of(0L)), first.batches());
        assertTrue(!second.isAnswered());
        broker.append(TOPIC, a);
        assertEquals(Map.of(a, List.of(1L)), second.batches());
    }

    @Test
    void threeRequestsOfAFollowerMayWait() {
        follow(a);
        List<Asked> asked = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            asked.add(new Fetch().follower().send());
        }
        assertTrue(asked.stream().noneMatch(Asked::isAnswered));
        new Fetch().follower().send();
        assertEquals(
                List.of(true, false, false),
                asked.stream().map(Asked::isAnswered).toList());
    }

    @Test
    void aFollowerThatStartsAnewIsAnsweredAllThatWaited() {
        follow(a);
        Asked first = new Fetch().follower().send();
        Asked second = new Fetch().follower().send();
        Asked anew = new Fetch().follower().from(at(b, 0)).send();
        assertTrue(first.isAnswered() && second.isAnswered());
        assertTrue(!anew.isAnswered());
    }

    /** The follower's own progress commits the records, and no others follow to tell it so. */
    @Test
    void aFollowerIsToldSoonThatItsLastRecordsAreCommitted() {
        follow(a);
        Asked records = new Fetch().follower().send();
        broker.append(TOPIC, a);
        assertEquals(0, Objects.requireNonNull(records.partitions().get(a)).highWatermark());
        Asked next = new Fetch().follower().from(reached(a, 1)).send();
        assertTrue(!next.isAnswered());
        broker.advanceMs(500);
        assertEquals(1, Objects.requireNonNull(next.partitions().get(a)).highWatermark());
    }

    @Test
    void aThrottledFollowerGetsWhatWasWrittenBetweenItsTurnAndItsNextRequest() {
        broker.throttledTopic(TOPIC, 10_000);
        broker.append(TOPIC, a);
        assertEquals(
                Map.of(a, List.of()),
                new Fetch().follower().from(at(a, 0)).send().batches());
        broker.advanceMs(200);
        broker.append(TOPIC, a);

        assertEquals(Map.of(a, List.of(0L, 1L)), new Fetch().follower().send().batches());
    }

    /** The leader would otherwise stream to a log that it never compared, and believe nothing that the follower tells. */
    @Test
    void aFollowersLogIsComparedEvenWhenTheAnswerIsFull() {
        follow(a);
        broker.append(TOPIC, a);
        broker.append(TOPIC, b);
        FetchPartition diverged =
                at(b, 1).toBuilder().lastFetchedEpoch(LEADER_EPOCH - 1).build();

        Asked asked = new Fetch().follower().maxBytes(1).from(diverged).send();

        assertEquals(Map.of(a, List.of(0L), b, List.of()), asked.batches());
        assertEquals(
                0,
                Objects.requireNonNull(asked.partitions().get(b))
                        .divergingEpoch()
                        .endOffset());
    }

    // ------------------------------------------------------------------ what the page cache lacks

    /** Three batches each, of which a fetch with {@link #TWO_BATCHES} has to find the second's end. */
    private void writeLongAgo(int... partitions) {
        for (int partition : partitions) {
            for (int i = 0; i < 3; i++) {
                broker.appendOnly(TOPIC, partition, BATCH_BYTES);
            }
        }
        broker.coolDown();
    }

    @Test
    void aConsumerThatDoesNotWaitIsSentColdRecordsAllTheSame() {
        writeLongAgo(a, b, far);
        Asked asked = new Fetch()
                .waitMs(0)
                .minBytes(0)
                .from(partition(a, 0, TWO_BATCHES), partition(b, 2, TWO_BATCHES), partition(far, 0, TWO_BATCHES))
                .send();
        assertEquals(Map.of(a, List.of(0L, 1L), b, List.of(2L), far, List.of(0L, 1L)), asked.batches());
    }

    @Test
    void coldPartitionsShareTheRoomOfAnAnswer() {
        writeLongAgo(a, b);
        Asked asked = new Fetch()
                .maxBytes(TWO_BATCHES + BATCH_BYTES)
                .from(partition(a, 0, TWO_BATCHES), partition(b, 0, TWO_BATCHES))
                .send();
        assertEquals(Map.of(a, List.of(0L, 1L), b, List.of(0L)), asked.batches());
    }

    @Test
    void aSessionThatEndsWhileTheDiskIsReadReadsNoMore() {
        writeLongAgo(a, far);
        broker.diskSticks();
        Asked asked = new Fetch()
                .from(partition(a, 0, TWO_BATCHES), partition(far, 0, TWO_BATCHES))
                .send();
        session().close();
        assertEquals(Map.of(), asked.batches());
        long fetched = broker.fetched();
        broker.diskGoesOn();
        assertEquals(fetched, broker.fetched());
    }

    @Test
    void aFollowerIsSentNewRecordsWhileOldOnesComeFromTheDisk() {
        broker.topics(List.of(1, FOLLOWER), TOPIC);
        writeLongAgo(a);
        broker.diskSticks();
        new Fetch()
                .follower()
                .waitMs(0)
                .from(partition(a, 0, TWO_BATCHES), at(b, 0))
                .send();
        Asked first = new Fetch().follower().send();
        broker.append(TOPIC, b);
        assertEquals(List.of(0L), first.batches().get(b));

        Asked second = new Fetch().follower().send();
        assertTrue(!second.isAnswered());
        broker.diskGoesOn();
        assertEquals(Map.of(a, List.of(0L, 1L)), second.batches());
    }
}
