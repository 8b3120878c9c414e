package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.GroupMetadataKey;
import io.odradek.wire.message.DescribeGroupsResponse;
import io.odradek.wire.message.DescribeGroupsResponse.DescribedGroup;
import io.odradek.wire.message.DescribeGroupsResponse.DescribedGroupMember;
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListGroupsResponse.ListedGroup;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Listing, describing and deleting groups. */
class GroupAdministrationTest {
    private final TestCoordinator coordinator = new TestCoordinator(ClassicJoinTest.settings(0, Integer.MAX_VALUE));
    private final OffsetClient offsets = new OffsetClient(coordinator, ClassicClient.GROUP);

    static List<ListedGroup> list(TestCoordinator coordinator, List<String> states, List<String> types) {
        ListGroupsRequest request = ListGroupsRequest.builder()
                .statesFilter(states)
                .typesFilter(types)
                .build();
        return coordinator
                .<List<ListedGroup>>submit(
                        5, (to, from, reply, now, out) -> to.listGroups(from, request, reply, now, out))
                .get();
    }

    private DescribedGroup describe(int version) {
        DescribedGroup group = coordinator
                .<DescribedGroup>submit(
                        version,
                        (to, from, reply, now, out) -> to.describeGroup(from, ClassicClient.GROUP, reply, now, out))
                .get();
        new CapturedResponse<DescribeGroupsResponse>(version)
                .send(DescribeGroupsResponse.builder().groups(List.of(group)).build());
        return group;
    }

    private ErrorCode delete() {
        return coordinator
                .<ErrorCode>submit(
                        2, (to, from, reply, now, out) -> to.deleteGroup(from, ClassicClient.GROUP, reply, now, out))
                .get();
    }

    private ClassicClient joining() {
        ClassicClient member = ClassicClient.staticMember(coordinator, "i");
        member.joined(member.join());
        return member;
    }

    private ClassicClient member() {
        ClassicClient member = joining();
        member.sync(Map.of(member.memberId, "all"));
        return member;
    }

    @Test
    void stableGroupIsDescribedWithItsAssignments() {
        ClassicClient member = member();
        for (int version = 0; version <= 6; version++) {
            DescribedGroup group = describe(version);
            assertEquals("Stable", group.groupState());
            assertEquals("consumer", group.protocolType());
            assertEquals("range", group.protocolData());
            DescribedGroupMember described = group.members().getFirst();
            assertEquals(member.memberId, described.memberId());
            assertEquals("i", described.groupInstanceId());
            assertEquals("client", described.clientId());
            assertEquals("/10.0.0.1", described.clientHost());
            assertEquals(ClassicClient.subscription("t"), described.memberMetadata());
            assertEquals("all", ClassicClient.text(described.memberAssignment()));
        }
    }

    @Test
    void membersOfAGroupThatIsNotStableAreShownWithoutMetadata() {
        joining();
        DescribedGroup group = describe(5);
        assertEquals("CompletingRebalance", group.groupState());
        assertEquals("", group.protocolData());
        assertEquals(0, group.members().getFirst().memberMetadata().remaining());
    }

    @Test
    void missingGroupIsDeadAndSinceVersion6AnError() {
        assertEquals("Dead", describe(5).groupState());
        assertEquals(0, describe(5).errorCode());
        assertEquals("Dead", describe(6).groupState());
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND.code(), describe(6).errorCode());
        assertNotNull(describe(6).errorMessage());
    }

    @Test
    void listIsFilteredByStateAndTypeIgnoringCase() {
        member();
        assertEquals(1, list(coordinator, List.of(), List.of()).size());
        assertEquals(1, list(coordinator, List.of("stable"), List.of("CLASSIC")).size());
        assertEquals(0, list(coordinator, List.of("Empty"), List.of()).size());
        assertEquals(0, list(coordinator, List.of(), List.of("consumer")).size());
        ListedGroup group = list(coordinator, List.of("Stable"), List.of()).getFirst();
        assertEquals("classic", group.groupType());
        assertEquals("consumer", group.protocolType());
    }

    @Test
    void groupWithMembersIsNotDeleted() {
        member();
        assertEquals(ErrorCode.NON_EMPTY_GROUP, delete());
    }

    @Test
    void deletedGroupIsGoneFromTheLogWithItsOffsets() {
        ClassicClient member = member();
        offsets.commit(member, 5);
        member.leave();
        assertEquals(ErrorCode.NONE, delete());
        assertNull(Objects.requireNonNull(coordinator.last(new GroupMetadataKey(ClassicClient.GROUP)))
                .value());
        for (int n = 0; n < 2; n++) {
            assertEquals(-1, offsets.committed(0));
            assertEquals(List.of(), list(coordinator, List.of(), List.of()));
            coordinator.failOver();
        }
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, delete());
    }
}
