package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Offset commits from members that have not yet received their latest epoch (KIP-1251). */
final class AssignmentEpochTest {
    private final TestCoordinator coordinator = new TestCoordinator();
    private final ConsumerClient a = new ConsumerClient(coordinator, "A", "t");
    private final ConsumerClient b = new ConsumerClient(coordinator, "B", "t");

    /** In epoch 2 A has all four; in epoch 3 it keeps t-0 and t-1, and B gets the others. */
    @BeforeEach
    void sharePartitions() {
        coordinator.metadata(Topics.image(Map.of("t", 4)));
        a.heartbeat();
        b.heartbeat();
        a.heartbeat();
        assertEquals(3, a.heartbeat().memberEpoch());
        b.heartbeat();
        assertEquals("t-0 t-1", a.owned());
        assertEquals("t-2 t-3", b.owned());
    }

    private ErrorCode commit(String memberId, int epoch, int partition) {
        OffsetClient offsets = new OffsetClient(coordinator, ConsumerClient.GROUP);
        return offsets.commit(
                9,
                offsets.request(Topics.id("t"), OffsetClient.at(partition, 42))
                        .memberId(memberId)
                        .generationIdOrMemberEpoch(epoch)
                        .build());
    }

    private void check() {
        assertEquals(ErrorCode.NONE, commit("A", 2, 0), "owned in that epoch and still owned");
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, commit("A", 2, 2), "owned in that epoch, but revoked since");
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, commit("B", 2, 2), "not owned in that epoch");
        assertEquals(ErrorCode.NONE, commit("B", 3, 2));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, commit("A", 4, 0), "no such epoch yet");
    }

    @Test
    void retainedPartitionAcceptsTheEpochOfItsAssignment() {
        check();
    }

    @Test
    void assignmentEpochsSurviveAFailover() {
        coordinator.failOver();
        check();
    }

    @Test
    void partitionsPendingRevocationCanStillBeCommitted() {
        new ConsumerClient(coordinator, "C", "t").heartbeat();
        a.heartbeat();
        assertEquals(ErrorCode.NONE, commit("A", 2, 0));
        assertEquals(ErrorCode.NONE, commit("A", 2, 1));
    }

    @Test
    void aPartitionThatWasRevokedAndRegainedRefusesCommitsFromBefore() {
        b.leave(-1);
        int before = a.heartbeat().memberEpoch();
        ConsumerClient c = new ConsumerClient(coordinator, "C", "t");
        c.heartbeat();
        a.heartbeat();
        assertEquals("t-0 t-1", a.owned());
        c.leave(-1);
        a.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", a.owned());
        assertEquals(ErrorCode.NONE, commit("A", before, 0));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, commit("A", before, 3));
    }
}
