package io.odradek.controller.state.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Brokers with several log directories (KIP-112, KIP-858). */
final class LogDirectoriesTest {
    private static final UUID A = new UUID(1, 100);
    private static final UUID B = new UUID(1, 200);

    private final ControllerHarness harness = new ControllerHarness(Map.of("min.insync.replicas", "1"));

    @BeforeEach
    void start() {
        harness.join(1, List.of(A, B));
        harness.join(2, "");
        harness.create("t", 1, 2);
        harness.create("u", 1, 2);
    }

    @Test
    void aNewReplicaIsPlacedInTheDirectoryWithTheFewestReplicas() {
        assertEquals(List.of(A, new UUID(2, 1)), harness.partition("t").directories());
        assertEquals(List.of(B, new UUID(2, 1)), harness.partition("u").directories());
        harness.heartbeat(1, List.of(A));
        harness.create("w", 1, 2);
        assertEquals(B, harness.partition("w").directory(1), "the other one failed");
    }

    @Test
    void aCordonedDirectoryGetsNoReplicasUnlessAllAreCordoned() {
        harness.cordon(1, B);
        harness.create("w", 1, 2);
        harness.create("x", 1, 2);
        assertEquals(A, harness.partition("w").directory(1));
        assertEquals(A, harness.partition("x").directory(1));
        harness.cordon(1, A, B);
        harness.create("y", 1, 2);
        assertEquals(B, harness.partition("y").directory(1), "the assignment names this broker explicitly");
        harness.cordon(1);
        harness.create("z", 1, 2);
        assertEquals(B, harness.partition("z").directory(1));
    }

    @Test
    void aReplicaThatIsAddedHasADirectoryToo() {
        UUID c = new UUID(3, 100);
        harness.join(3, List.of(c, new UUID(3, 200)));
        assertEquals(ErrorCode.NONE, harness.reassign("t", 1, 3));
        assertEquals(c, harness.partition("t").directory(3));
    }

    @Test
    void aBrokersReportedDirectoryOverridesTheAssignment() {
        assertFalse(harness.assign(1, "t", B).isError());
        assertEquals(B, harness.partition("t").directory(1));
        assertFalse(harness.assign(1, "t", B).isError());
        assertTrue(harness.last.isEmpty(), "a repeated report writes no record");
    }

    @Test
    void aLeaderThatMovesToAnotherDirectoryBeginsANewEpoch() {
        harness.assign(1, "t", A);
        int epoch = harness.partition("t").leaderEpoch();
        harness.assign(1, "t", B);
        assertEquals(epoch + 1, harness.partition("t").leaderEpoch());
        assertEquals(1, harness.partition("t").leader());
        assertEquals(List.of(1, 2), harness.partition("t").isr());
        harness.assign(2, "t", new UUID(2, 1));
        assertEquals(epoch + 1, harness.partition("t").leaderEpoch());
    }

    @Test
    void aFailedDirectoryTakesItsReplicasOutAndLeavesTheOthers() {
        harness.assign(1, "t", A);
        harness.assign(1, "u", B);
        assertFalse(harness.heartbeat(1, List.of(A)).fenced());
        assertEquals(2, harness.partition("t").leader());
        assertEquals(List.of(2), harness.partition("t").isr());
        assertEquals(1, harness.partition("u").leader());
        assertEquals(List.of(1, 2), harness.partition("u").isr());
        assertEquals(List.of(B), harness.broker(1).logDirs());
        assertFalse(harness.heartbeat(1, List.of(A)).fenced());
        assertTrue(harness.last.isEmpty(), "a repeated report writes no record");
        assertEquals(
                ErrorCode.INELIGIBLE_REPLICA,
                harness.alterIsr("t", 2, 1).error().code());
    }

    @Test
    void aReplicaReportedInAFailedDirectoryGoesOffline() {
        harness.assign(1, "t", B);
        harness.heartbeat(1, List.of(A));
        assertEquals(1, harness.partition("t").leader());
        harness.assign(1, "t", A);
        assertEquals(2, harness.partition("t").leader());
        harness.assign(1, "u", PartitionImage.LOST);
        assertEquals(2, harness.partition("u").leader());
    }

    @Test
    void aBrokerIsFencedWhenAllItsDirectoriesFail() {
        harness.heartbeat(1, List.of(A));
        assertTrue(harness.heartbeat(1, List.of(A, B)).fenced());
        assertEquals(2, harness.partition("u").leader());
    }

    @Test
    void aReplicaInAMissingDirectoryStaysEligibleAndIsAwaited() {
        harness.assign(1, "t", A);
        harness.die(2);
        harness.die(1);
        assertEquals(List.of(1), harness.partition("t").eligibleLeaderReplicas());
        harness.join(1, List.of(B));
        assertEquals(-1, harness.partition("t").leader());
        assertEquals(List.of(1), harness.partition("t").eligibleLeaderReplicas());
        harness.die(1);
        harness.join(1, List.of(A, B));
        assertEquals(1, harness.partition("t").leader(), "the disk is back");

        harness.die(1);
        harness.join(1, List.of(B));
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, harness.assign(1, "t", B).code());
        assertEquals(List.of(1), harness.partition("t").eligibleLeaderReplicas());
    }

    @Test
    void aBlankReplicaTakesNoEligibleOnesPlaceAfterTheLastDirectoryHasFailed() {
        harness.create("v", 1);
        harness.assign(1, "v", A);
        harness.die(1);
        harness.registerFenced(1, List.of(), Map.of(B, 0L));
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, harness.assign(1, "v", B).code());
        assertEquals(A, harness.partition("v").directory(1));
    }

    @Test
    void anUncleanElectionMayAbandonAMissingDirectory() {
        harness.create("v", 1);
        harness.assign(1, "v", A);
        harness.die(1);
        harness.join(1, List.of(B));
        assertEquals(-1, harness.partition("v").leader());
        harness.run(ControllerState.electLeaders(new ElectLeaders(true, true, List.of())));
        assertEquals(1, harness.partition("v").leader());
        assertEquals(B, harness.partition("v").directory(1));
        assertTrue(harness.partition("v").recovering());
    }

    @Test
    void anAssignmentWithoutAReplicaOrWithAStaleEpochIsRejected() {
        harness.create("v", 2);
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, harness.assign(1, "v", A).code());
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_ID,
                harness.assign(1, List.of(new AssignReplicasToDirs.Item(new UUID(9, 9), 0, A)))
                        .getFirst()
                        .code());
        assertEquals(
                ErrorCode.STALE_BROKER_EPOCH,
                harness.run(ControllerState.assignReplicas(new AssignReplicasToDirs(1, 0, List.of())))
                        .error()
                        .code());
    }
}
