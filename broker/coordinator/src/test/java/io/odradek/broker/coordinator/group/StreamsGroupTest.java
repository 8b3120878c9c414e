package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.broker.coordinator.group.streams.StreamsGroupStatus;
import io.odradek.broker.coordinator.group.streams.StreamsSamples;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse.TopicPartition;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class StreamsGroupTest {
    private static final List<String> ALL = List.of("0_0", "0_1", "1_0", "1_1");
    private static final String DELAY = "streams.initial.rebalance.delay.ms";

    private final TestCoordinator coordinator = new TestCoordinator();
    private final StreamsClient a = new StreamsClient(coordinator, "a1");
    private final StreamsClient b = new StreamsClient(coordinator, "b1");
    private final OffsetClient offsets = new OffsetClient(coordinator, ClassicClient.GROUP);

    @BeforeEach
    void createTopics() {
        coordinator.metadata(StreamsClient.topics(2, DELAY, "0"));
    }

    @Test
    void tasksWaitForTopicsAndForTheInitialDelay() {
        coordinator.metadata(ClusterImage.EMPTY);
        assertTrue(hasStatus(StreamsGroupStatus.MISSING_SOURCE_TOPICS, a.heartbeat()));
        assertEquals("NotReady", state());
        coordinator.metadata(Topics.image(Map.of("t", 2)));
        assertTrue(hasStatus(StreamsGroupStatus.MISSING_INTERNAL_TOPICS, a.heartbeat()));
        coordinator.metadata(StreamsClient.topics(2, DELAY, "3000"));
        var waiting = a.heartbeat();
        assertTrue(hasStatus(StreamsGroupStatus.ASSIGNMENT_DELAYED, waiting) && waiting.heartbeatIntervalMs() < 1_000);
        assertEquals("Assigning", state());
        coordinator.advanceMs(3_000);
        assertEquals(5_000, a.heartbeat().heartbeatIntervalMs());
        assertEquals(ALL, a.active());
        assertEquals("Stable", state());
    }

    @Test
    void aStableGroupWritesNothing() {
        settle(a, b);
        int written = coordinator.log().size();
        coordinator.failOver();
        settle(a, b);
        assertEquals(written, coordinator.log().size());
    }

    @Test
    void memberThatDoesNotRevokeInTimeIsRemoved() {
        settle(a);
        settle(b);
        assertEquals(List.of(), b.active());
        assertEquals("Reconciling", state());
        var _ = a.send();
        coordinator.advanceMs(StreamsSamples.REBALANCE_TIMEOUT_MS);
        settle(b);
        assertEquals(ALL, b.active());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, a.error());
    }

    /** Apache Kafka returns the tasks that it was revoking one heartbeat later. */
    @Test
    void memberThatRejoinsDuringARevocationGetsOnlyTasksWithoutAnOwner() {
        settle(a);
        settle(b);
        var _ = a.send();
        b.leave(-1);
        a.reset();
        var _ = a.heartbeat();
        assertEquals(ALL, a.active());
        assertEquals("Stable", state());

        settle(a, b);
        a.reset();
        var _ = a.heartbeat();
        assertTrue(!b.active().isEmpty() && Collections.disjoint(a.active(), b.active()));
    }

    @Test
    void aTaskMovesWhenItsWarmUpHasCaughtUp() {
        beginWarmUp();
        coordinator.failOver();
        b.lag = 10_001;
        settle(a, b);
        assertEquals(List.of("1_1"), b.warmup());
        b.lag = 10_000;
        settle(a, b);
        assertEquals(List.of("0_1", "1_1"), b.active());
    }

    @Test
    void aWarmUpIsAwaitedOnlyWhileItMakesProgress() {
        beginWarmUp();
        for (int i = 0; i < 10; i++) {
            b.lag--;
            coordinator.advanceMs(30_000);
            settle(a, b);
        }
        assertEquals(List.of("1_1"), b.warmup());
        for (int i = 0; i < 5; i++) {
            coordinator.advanceMs(30_000);
            settle(a, b);
        }
        assertEquals(List.of("0_1", "1_1"), b.active());
    }

    @Test
    void tasksWithEmptyChangelogsMoveWithinSeconds() {
        coordinator.metadata(StreamsClient.topics(8, DELAY, "0"));
        settle(a);
        for (int second = 0; second < 15; second++) {
            reportWithoutEndOffset(0);
        }
        assertEquals(8, b.active().size());
        assertEquals(60_000, b.heartbeat().taskOffsetIntervalMs());
    }

    @Test
    void aWarmUpWithoutEndOffsetEndsWhenItOnlyFollowsNewRecords() {
        settle(a);
        for (int second = 0; second < 30; second++) {
            reportWithoutEndOffset(second * 50_000L);
        }
        assertEquals(List.of("1_1"), b.warmup());
        assertEquals(1_000, b.heartbeat().taskOffsetIntervalMs());
        for (int second = 0; second < 7; second++) {
            reportWithoutEndOffset(1_500_000L + second * 100L);
        }
        assertEquals(List.of("0_1", "1_1"), b.active());
    }

    @Test
    void aTaskWithoutOffsetLagsByItsEndOffset() {
        settle(a);
        b.customizer = request -> request.taskOffsets(List.of()).taskEndOffsets(b.offsets(10_001));
        settle(a, b);
        assertEquals(List.of("1_1"), b.warmup());
        b.customizer = request -> request.taskOffsets(List.of()).taskEndOffsets(b.offsets(0));
        settle(a, b);
        assertEquals(List.of("0_1", "1_1"), b.active());
    }

    /** One second of what Kafka Streams reports for a task with an empty changelog. */
    private void reportWithoutEndOffset(long offset) {
        b.customizer = request -> request.taskOffsets(b.offsets(offset)).taskEndOffsets(b.offsets(Long.MAX_VALUE));
        coordinator.advanceMs(1_000);
        settle(a, b);
    }

    private void beginWarmUp() {
        settle(a);
        b.lag = 500_000;
        settle(a, b);
        assertEquals(List.of("0_1"), b.active());
    }

    @Test
    void aStaticMemberRegainsItsTasksWithoutARebalance() {
        StreamsClient again = new StreamsClient(coordinator, "a2");
        a.customizer = request -> request.instanceId("i");
        again.customizer = a.customizer;
        settle(a, b);
        List<String> had = a.active();
        assertEquals(ErrorCode.UNRELEASED_INSTANCE_ID, again.error());
        int epoch = a.epoch;
        a.leave(-2);
        settle(b, again);
        assertEquals(had, again.active());
        assertEquals(epoch, b.epoch);
        a.epoch = epoch;
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, a.error());
    }

    @Test
    void aMemberThatRestartsBetweenHeartbeatsGetsItsTasksBack() {
        settle(b, a);
        List<String> had = b.active();
        b.leave(-1);
        assertEquals("Assigning", state());
        var _ = b.heartbeat();
        assertEquals(had, b.active());
    }

    @Test
    void anotherTopologyWaitsUntilTheGroupIsEmpty() {
        settle(a);
        b.customizer = request -> request.topology(StreamsSamples.topology(StreamsSamples.splitter("t")));
        assertEquals(ErrorCode.INVALID_REQUEST, b.error());
        coordinator.advanceMs(45_000);
        assertEquals(ErrorCode.NONE, b.error());
        assertEquals(List.of("0_0", "0_1"), b.active());
    }

    @Test
    void aShutdownRequestReachesAllMembersUntilTheGroupIsEmpty() {
        settle(a, b);
        a.customizer = request -> request.shutdownApplication(true);
        a.leave(-1);
        assertTrue(hasStatus(StreamsGroupStatus.SHUTDOWN_APPLICATION, b.heartbeat()));
        b.leave(-1);
        assertFalse(hasStatus(StreamsGroupStatus.SHUTDOWN_APPLICATION, b.heartbeat()));
    }

    @Test
    void statusNamesMissingClientTags() {
        coordinator.metadata(StreamsClient.topics(2, "streams.rack.aware.assignment.tags", "zone"));
        b.customizer =
                request -> request.clientTags(List.of(new StreamsGroupHeartbeatRequest.KeyValue("zone", "east")));
        assertTrue(hasStatus(StreamsGroupStatus.MISSING_CLIENT_TAGS, a.heartbeat()));
        assertFalse(hasStatus(StreamsGroupStatus.MISSING_CLIENT_TAGS, b.heartbeat()));
    }

    @Test
    void endpointsAreSentWhenTheyHaveChanged() {
        a.customizer = request -> request.userEndpoint(new StreamsGroupHeartbeatRequest.Endpoint("a", 80));
        settle(a, b);
        coordinator.failOver();
        assertNull(a.heartbeat().partitionsByUserEndpoint());
        b.leave(-1);
        assertEquals(
                List.of(new TopicPartition("t", List.of(0, 1)), new TopicPartition("words", List.of(0, 1))),
                Objects.requireNonNull(a.heartbeat().partitionsByUserEndpoint())
                        .getFirst()
                        .activePartitions());
    }

    @Test
    void anOlderEpochCommitsOnlyForTasksThatItHadThen() {
        settle(a);
        int first = a.epoch;
        settle(a, b);
        assertEquals(ErrorCode.NONE, commit(first, 0));
        b.leave(-1);
        settle(a);
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, commit(first, 1));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, commit(a.epoch + 1, 0));
        assertEquals(ErrorCode.NONE, commit(a.epoch, 1));
        a.epoch = first;
        assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, a.error());
    }

    @Test
    void onlyOffsetsOfTopicsThatItDoesNotReadCanBeDeleted() {
        settle(a);
        assertEquals(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC.code(), deleteOffset("t"));
        assertEquals(ErrorCode.NONE.code(), deleteOffset("other"));
    }

    @Test
    void anEmptyGroupChangesItsProtocolAndKeepsItsOffsets() {
        ConsumerClient consumer = new ConsumerClient(coordinator, "c", "t");
        settle(a);
        assertEquals(ErrorCode.NONE, commit(a.epoch, 0));
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, consumer.heartbeatError());
        assertEquals(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code(),
                new ClassicClient(coordinator).join().get().errorCode());
        a.leave(-1);
        var _ = consumer.heartbeat();
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, a.error());
        assertEquals(ErrorCode.NONE, consumer.leave(-1));
        settle(a);
        coordinator.failOver();
        assertEquals("Stable", state());
        a.leave(-1);
        var _ = new ClassicClient(coordinator).joinFully();
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, a.error());
        assertEquals(42, offsets.committed(0));
    }

    @Test
    void oneMemberIsAskedForTheDescriptionAndAgainAfterAFailover() {
        assertTrue(a.heartbeat().topologyDescriptionRequired());
        assertFalse(b.heartbeat().topologyDescriptionRequired());
        assertEquals(ErrorCode.NONE, describeAs("source"));
        assertNotNull(StreamsClient.describe(coordinator).topologyDescription());
        assertFalse(a.heartbeat().topologyDescriptionRequired());
        coordinator.failOver();
        assertTrue(a.heartbeat().topologyDescriptionRequired());
        assertEquals(
                ErrorCode.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED,
                describeAs(Collections.nCopies(2_000, "n".repeat(1_000)).toArray(String[]::new)));
        assertFalse(a.heartbeat().topologyDescriptionRequired());
    }

    @Test
    void aMemberWithTooManyClientTagsIsRefused() {
        var tags = IntStream.range(0, 1_000)
                .mapToObj(i -> new StreamsGroupHeartbeatRequest.KeyValue("tag" + i, "value"))
                .toList();
        a.customizer = request -> request.clientTags(tags);
        assertEquals(ErrorCode.INVALID_REQUEST, a.error());
        a.customizer = request -> request.clientTags(tags.subList(0, 100));
        assertEquals(ErrorCode.NONE, a.error());
    }

    private ErrorCode describeAs(String... nodes) {
        var request = StreamsSamples.description(ClassicClient.GROUP, a.id, nodes);
        return StreamsClient.runStep(
                coordinator,
                (protocol, to, _, out) -> out.reply(
                        to,
                        ErrorCode.forCode(protocol.updateDescription(request).errorCode())));
    }

    private short deleteOffset(String topic) {
        return offsets.delete(topic, 0)
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .errorCode();
    }

    private ErrorCode commit(int epoch, int partition) {
        return offsets.commit(
                9,
                offsets.request(OffsetClient.at(partition, 42))
                        .memberId(a.id)
                        .generationIdOrMemberEpoch(epoch)
                        .build());
    }

    private static void settle(StreamsClient... clients) {
        for (int round = 0; round < 6; round++) {
            Stream.of(clients).forEach(client -> assertEquals(ErrorCode.NONE, client.error()));
        }
    }

    private String state() {
        return StreamsClient.describe(coordinator).groupState();
    }

    private static boolean hasStatus(StreamsGroupStatus status, StreamsGroupHeartbeatResponse response) {
        return Objects.requireNonNull(response.status()).stream().anyMatch(status::is);
    }
}
