package io.odradek.broker.coordinator.group;

import static io.odradek.broker.coordinator.group.OffsetClient.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.common.GroupMemory;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class GroupLimitsTest {
    private static final long LIMIT = 100_000;
    private static final long RETENTION_MS = 1_000_000;
    private final HeapBudget state = new HeapBudget("state", LIMIT);
    private final HeapBudget members = new HeapBudget("members", LIMIT);
    private final TestCoordinator coordinator = new TestCoordinator(
            new GroupSettings(
                    new GroupSettings.Classic(6_000, 1_800_000, 0, 1_000),
                    GroupSettings.Consumer.DEFAULTS,
                    new GroupSettings.Offsets(RETENTION_MS, RETENTION_MS, 4_096)),
            () -> new GroupMemory(
                    new CoordinatorBudget(state, "").newAccount(), new CoordinatorBudget(members, "").newAccount()));

    GroupLimitsTest() {
        coordinator.metadata(StreamsClient.topics(4, "streams.num.standby.replicas", "0"));
    }

    private ErrorCode commit(String group, int partition, String metadata) {
        var client = new OffsetClient(coordinator, group);
        return client.commit(
                8,
                client.request(at(partition, 1).toBuilder()
                                .committedMetadata(metadata)
                                .build())
                        .build());
    }

    private ErrorCode join(GroupType type, String id) {
        return switch (type) {
            case CLASSIC -> {
                var response = ClassicClient.staticMember(coordinator, id).joinFully();
                yield response.isDone() ? ErrorCode.forCode(response.get().errorCode()) : ErrorCode.NONE;
            }
            case CONSUMER -> new ConsumerClient(coordinator, id, "t").heartbeatError();
            case STREAMS ->
                ErrorCode.forCode(new StreamsClient(coordinator, id).heartbeat().errorCode());
            case SHARE -> {
                var request = ShareGroupHeartbeatRequest.builder()
                        .groupId(ClassicClient.GROUP)
                        .memberId(id)
                        .subscribedTopicNames(List.of("t"))
                        .build();
                yield ErrorCode.forCode(
                        coordinator.shareHeartbeat(request).get().errorCode());
            }
        };
    }

    private static void fill(ErrorCode refusal, IntFunction<ErrorCode> request) {
        int count = 0;
        ErrorCode error;
        do {
            error = request.apply(count++);
        } while (error == ErrorCode.NONE && count < 150);
        assertEquals(refusal, error);
        assertTrue(count > 20, "refused after " + count);
    }

    private void fillWithGroups() {
        fill(ErrorCode.INVALID_COMMIT_OFFSET_SIZE, i -> commit("job-" + i, 0, ""));
    }

    @Test
    void existingGroupsHaveAReserveAndCanAlwaysOverwriteTheirOffsets() {
        fillWithGroups();
        fill(ErrorCode.INVALID_COMMIT_OFFSET_SIZE, i -> commit("job-0", i, ""));
        assertEquals(ErrorCode.INVALID_COMMIT_OFFSET_SIZE, commit("job-1", 0, "x".repeat(4_000)));
        state.charge(10 * LIMIT);
        assertEquals(ErrorCode.NONE, commit("job-1", 0, "short"));
    }

    @Test
    void aCommitWhoseRecordsWouldNotFitOneAppendIsRefusedEvenIfItOnlyOverwrites() {
        String group = "g".repeat(4_000);
        assertEquals(ErrorCode.NONE, commit(group, 0, ""));
        var client = new OffsetClient(coordinator, group);
        var repeated = Collections.nCopies(20_000, at(0, 2)).toArray(OffsetCommitRequestPartition[]::new);

        assertEquals(
                ErrorCode.INVALID_COMMIT_OFFSET_SIZE,
                client.commit(8, client.request(repeated).build()));
    }

    @Test
    void theChargeSurvivesAFailoverAndEndsWithExpiry() {
        fillWithGroups();
        long used = state.usedBytes();
        coordinator.failOver();
        assertEquals(used, state.usedBytes());
        coordinator.advanceMs(2 * RETENTION_MS);
        assertEquals(0, state.usedBytes());
    }

    @ParameterizedTest
    @EnumSource(GroupType.class)
    void aNewGroupIsRefusedAndLeavesNothingBehind(GroupType type) {
        state.charge(LIMIT);
        assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED, join(type, "a1"));
        assertEquals(List.of(), coordinator.log());
        assertEquals(LIMIT, state.usedBytes() + members.usedBytes());
    }

    @ParameterizedTest
    @EnumSource(GroupType.class)
    void abandonedGroupsDoNotKeepMembersOutOfAnExistingGroup(GroupType type) {
        assertEquals(ErrorCode.NONE, join(type, "a1"));
        state.charge(10 * LIMIT);
        assertEquals(ErrorCode.NONE, join(type, "a2"));
    }

    @ParameterizedTest
    @EnumSource(GroupType.class)
    void membersAreLimitedAndAllMemoryIsReleased(GroupType type) {
        fill(ErrorCode.GROUP_MAX_SIZE_REACHED, i -> join(type, "a" + i));
        assertEquals(ErrorCode.NONE, join(type, "a0"));
        coordinator.advanceMs(RETENTION_MS - 1);
        assertEquals(0, members.usedBytes());
        CapturedResponse<ErrorCode> deleted = coordinator.submit(
                2, (to, from, reply, now, out) -> to.deleteGroup(from, ClassicClient.GROUP, reply, now, out));
        assertEquals(ErrorCode.NONE, deleted.get());
        assertEquals(0, state.usedBytes());
        coordinator.failOver();
        assertEquals(0, state.usedBytes() + members.usedBytes());
    }

    @Test
    void classicAssignmentsAndPendingMembersCount() {
        var leader = new ClassicClient(coordinator);
        leader.joined(leader.joinFully());
        assertEquals(
                ErrorCode.GROUP_MAX_SIZE_REACHED.code(),
                leader.sync(Map.of(leader.memberId, "x".repeat(200_000))).get().errorCode());
        long joined = members.usedBytes();
        leader.sync(Map.of(leader.memberId, "x".repeat(5_000)));
        assertEquals(joined + 5_000, members.usedBytes());
        new ClassicClient(coordinator).join();
        assertTrue(members.usedBytes() > joined + 5_000);
        coordinator.advanceMs(RETENTION_MS);
        assertEquals(0, members.usedBytes());
    }
}
