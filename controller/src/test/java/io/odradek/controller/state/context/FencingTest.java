package io.odradek.controller.state.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.replica.BrokerHeartbeat;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class FencingTest {
    private final ControllerHarness harness = ControllerHarness.ofThree(2);

    @Test
    void theEndOfTheStreamFencesMovesLeadershipsAndShrinksIsrsInOneBatch() {
        harness.create("led", 1, 2, 3);
        harness.create("followed", 2, 1, 3);
        harness.create("foreign", 2, 3);
        long before = harness.offset;
        harness.die(1);
        assertEquals(before + 1, harness.offset);
        assertEquals(3, harness.last.size());
        assertTrue(harness.broker(1).fenced());
        PartitionImage led = harness.partition("led");
        assertEquals(2, led.leader());
        assertEquals(1, led.leaderEpoch());
        assertEquals(List.of(2, 3), led.isr());
        PartitionImage followed = harness.partition("followed");
        assertEquals(2, followed.leader());
        assertEquals(0, followed.leaderEpoch());
        assertEquals(List.of(2, 3), followed.isr());
        assertEquals(0, harness.partition("foreign").partitionEpoch());
    }

    @Test
    void aBrokerThatIsBehindKeepsTheTimeAtWhichItWasCaughtUp() {
        harness.heartbeat(1);
        long caughtUpMs = harness.nowMs;
        long reached = harness.offset;
        harness.create("later", 1, 2, 3);
        harness.nowMs += 10;
        harness.run(ControllerState.heartbeat(new BrokerHeartbeat(
                1, harness.stream(1), harness.broker(1).epoch(), reached, false, false, List.of())));

        var progress = harness.state.sessions().brokerProgress(harness.nowMs).getFirst();
        assertEquals(new BrokerSessionTracker.BrokerProgress(1, reached, 0, OptionalLong.of(caughtUpMs)), progress);
    }

    @Test
    void theEndOfAnOldStreamDoesNotFenceABrokerThatHasANewOne() {
        long old = harness.stream(1);
        harness.reattach(1);
        assertFalse(harness.killStream(1, old));
        assertFalse(harness.state.checkLiveness(harness.nowMs));
    }

    @Test
    void anAbandonedExtraStreamLeavesTheBrokerUnfencedAndMonitored() {
        long kept = harness.stream(1);
        harness.reattach(1);
        assertFalse(harness.killStream(1, harness.stream(1)));
        assertFalse(harness.state.checkLiveness(harness.nowMs));
        assertFalse(harness.heartbeatOn(1, kept).fenced());
        assertTrue(harness.killStream(1, kept));
        assertEquals(Set.of(1), harness.run(ControllerState.fenceExpired()));
    }

    @Test
    void aHeartbeatOnTheOldStreamLeavesTheBrokerFreeToChooseTheNewOne() {
        long old = harness.stream(1);
        harness.reattach(1);
        assertFalse(harness.heartbeatOn(1, old).fenced());
        assertFalse(harness.killStream(1, old));
        assertFalse(harness.heartbeatOn(1, harness.stream(1)).fenced());
    }

    @Test
    void anOldStreamWhoseEndNeverCameDoesNotHideADeath() {
        harness.reattach(1);
        harness.heartbeat(1);
        assertTrue(harness.killStream(1, harness.stream(1)));
    }

    @Test
    void aHeartbeatWithoutASessionUnfencesNobody() {
        long stream = harness.stream(1);
        harness.die(1);
        assertEquals(
                ErrorCode.REQUEST_TIMED_OUT,
                harness.heartbeatOn(1, stream).error().code());
        assertTrue(harness.broker(1).fenced());
        harness.reattach(1);
        assertFalse(harness.heartbeat(1).fenced());
    }

    @Test
    void theEndOfAStreamAloneFencesNobodyButAGoodbyeDoes() {
        assertTrue(harness.state.sessions().detach(1, harness.stream(1), false));
        assertFalse(harness.state.checkLiveness(harness.nowMs));
        harness.state.sessions().detach(2, harness.stream(2), true);
        assertEquals(Set.of(2), harness.run(ControllerState.fenceExpired()));
    }

    @Test
    void theTimeWithoutAnyResponsiveBrokerCountsAgainstNone() {
        advanceWithHeartbeats(60_000);
        assertFalse(harness.state.checkLiveness(harness.nowMs));
        harness.heartbeat(2);
        advanceWithHeartbeats(8_900, 2);
        assertFalse(harness.state.checkLiveness(harness.nowMs));
        advanceWithHeartbeats(100, 2);
        assertEquals(Set.of(1, 3), harness.run(ControllerState.fenceExpired()));
        assertFalse(harness.broker(2).fenced());
    }

    @Test
    void theSuspectTimeoutAppliesWhileMostOtherBrokersAreOnTime() {
        harness.create("t", 1, 2, 3);
        advanceWithHeartbeats(1_600, 2, 3);
        assertEquals(Set.of(1), harness.run(ControllerState.fenceExpired()));
        assertEquals(2, harness.partition("t").leader());
        assertEquals(List.of(2, 3), harness.partition("t").isr());
        assertFalse(harness.state.checkLiveness(harness.nowMs));
    }

    @Test
    void manyUnresponsiveBrokersGetTheFullSessionTimeout() {
        advanceWithHeartbeats(8_900, 2);
        assertFalse(harness.state.checkLiveness(harness.nowMs));
        advanceWithHeartbeats(100, 2);
        assertEquals(Set.of(1, 3), harness.run(ControllerState.fenceExpired()));
    }

    @Test
    void aPausedControllerSuspectsNoBroker() {
        advanceWithHeartbeats(1_000, 1, 2, 3);
        harness.nowMs += 5_000;
        harness.heartbeat(2);
        harness.heartbeat(3);
        assertFalse(harness.state.checkLiveness(harness.nowMs), "broker 1 may have sent a heartbeat during the pause");
        advanceWithHeartbeats(1_400, 2, 3);
        assertFalse(harness.state.checkLiveness(harness.nowMs));
        advanceWithHeartbeats(200, 2, 3);
        assertEquals(Set.of(1), harness.run(ControllerState.fenceExpired()));
    }

    @Test
    void aSlowBrokerIsUnfencedAndGetsALongerSuspectTimeout() {
        advanceWithHeartbeats(1_600, 2, 3);
        harness.run(ControllerState.fenceExpired());
        assertTrue(harness.broker(1).fenced());
        assertFalse(harness.heartbeat(1).fenced());
        advanceWithHeartbeats(2_900, 2, 3);
        assertFalse(harness.state.checkLiveness(harness.nowMs), "twice as long");
        advanceWithHeartbeats(200, 2, 3);
        assertEquals(Set.of(1), harness.run(ControllerState.fenceExpired()));
        assertFalse(harness.heartbeat(1).fenced());
        advanceWithHeartbeats(600_600, 1, 2, 3);
        advanceWithHeartbeats(1_600, 2, 3);
        assertEquals(Set.of(1), harness.run(ControllerState.fenceExpired()), "forgiven");
    }

    @Test
    void aLongFreezeDoesNotExtendTheSuspectTimeout() {
        advanceWithHeartbeats(1_600, 2, 3);
        harness.run(ControllerState.fenceExpired());
        advanceWithHeartbeats(5_000, 2, 3);
        assertFalse(harness.heartbeat(1).fenced());
        advanceWithHeartbeats(1_600, 2, 3);
        assertEquals(Set.of(1), harness.run(ControllerState.fenceExpired()));
    }

    @Test
    void theDeathOfAResumedBrokerIsDetected() {
        advanceWithHeartbeats(1_600, 2, 3);
        harness.run(ControllerState.fenceExpired());
        harness.heartbeat(1);
        assertTrue(harness.killStream(1, harness.stream(1)));
        assertEquals(Set.of(1), harness.run(ControllerState.fenceExpired()));
        assertTrue(harness.broker(1).fenced());
    }

    /** Advances the clock by {@code ms}, with heartbeats from these brokers and periodic expiry checks. */
    private void advanceWithHeartbeats(long ms, int... brokers) {
        for (long end = harness.nowMs + ms; harness.nowMs < end; ) {
            harness.nowMs += 50;
            if (harness.nowMs % 300 == 0) {
                for (int id : brokers) {
                    harness.heartbeat(id);
                }
            }
            if (harness.nowMs < end) {
                harness.state.checkLiveness(harness.nowMs);
            }
        }
    }

    @Test
    void brokersThatDieTogetherAreFencedInOneBatch() {
        harness.create("t", 1, 2, 3);
        harness.killStream(1, harness.stream(1));
        harness.killStream(2, harness.stream(2));
        harness.run(ControllerState.fenceExpired());
        assertEquals(3, harness.partition("t").leader());
        assertEquals(1, harness.partition("t").partitionEpoch());
        assertEquals(List.of(1, 2), harness.partition("t").eligibleLeaderReplicas());
    }

    @Test
    void aNewControllerGivesEveryBrokerOneSessionTimeoutToComeBack() {
        harness.create("t", 1, 2, 3);
        harness.takeover();
        harness.reattach(2);
        assertEquals(
                List.of(1, 3),
                harness.state.unattached().stream().map(b -> b.id()).sorted().toList());
        advanceWithHeartbeats(8_950, 2);
        assertFalse(harness.state.checkLiveness(harness.nowMs));
        advanceWithHeartbeats(50, 2);
        harness.run(ControllerState.fenceExpired());
        assertEquals(2, harness.partition("t").leader());
        assertEquals(List.of(2), harness.partition("t").isr());
    }

    @Test
    void aProcessKnownToBeGoneIsFencedAtOnceUnlessItHasReattached() {
        harness.takeover();
        harness.reattach(2);
        harness.state.markProcessDead(1, Cause.UNKNOWN);
        harness.state.markProcessDead(2, Cause.UNKNOWN);
        assertEquals(Set.of(1), harness.run(ControllerState.fenceExpired()));
    }

    @Test
    void aBrokerMayAskToBeFencedAndComesBackByItself() {
        harness.create("t", 1, 2);
        assertTrue(harness.heartbeat(1, true, false).fenced());
        assertTrue(harness.broker(1).fenced());
        assertEquals(2, harness.partition("t").leader());
        assertFalse(harness.heartbeat(1).fenced());
    }

    @Test
    void aBrokerWhoseDisksAllFailedIsFencedAndStaysSo() {
        List<UUID> disks = harness.broker(1).logDirs();
        for (int i = 0; i < 2; i++) {
            BrokerHeartbeat broken = new BrokerHeartbeat(
                    1, harness.stream(1), harness.broker(1).epoch(), harness.offset, false, false, disks);
            assertTrue(harness.run(ControllerState.heartbeat(broken)).fenced());
        }
    }

    @Test
    void aHeartbeatOfAPreviousIncarnationIsRejected() {
        BrokerHeartbeat stale = new BrokerHeartbeat(1, harness.stream(1), 0, harness.offset, false, false, List.of());
        assertEquals(
                ErrorCode.STALE_BROKER_EPOCH,
                harness.run(ControllerState.heartbeat(stale)).error().code());
        BrokerHeartbeat unknown = new BrokerHeartbeat(99, 0, 0, harness.offset, false, false, List.of());
        assertEquals(
                ErrorCode.BROKER_ID_NOT_REGISTERED,
                harness.run(ControllerState.heartbeat(unknown)).error().code());
    }

    @Test
    void controlledShutdownCompletesOnceLeadershipsMovedAndAllBrokersKnow() {
        harness.create("t", 1, 2, 3);
        assertFalse(harness.heartbeat(1, false, true).shouldShutDown());
        assertTrue(harness.broker(1).inControlledShutdown());
        assertFalse(harness.broker(1).fenced());
        assertEquals(2, harness.partition("t").leader());
        assertEquals(List.of(2, 3), harness.partition("t").isr());
        assertFalse(harness.heartbeat(1, false, true).shouldShutDown());
        harness.heartbeat(2);
        assertFalse(harness.heartbeat(1, false, true).shouldShutDown());
        harness.heartbeat(3);
        assertTrue(harness.heartbeat(1, false, true).shouldShutDown());
        harness.die(1);
        assertTrue(harness.broker(1).fenced());
    }

    @Test
    void aStoppingBrokerCannotEnterAnIsr() {
        harness.create("t", 2, 1);
        harness.heartbeat(1, false, true);
        assertEquals(
                ErrorCode.INELIGIBLE_REPLICA,
                harness.alterIsr("t", 2, 1).error().code());
    }

    @Test
    void aBrokerThatRestartsAfterAControlledShutdownIsActive() {
        harness.heartbeat(1, false, true);
        harness.die(1);
        harness.join(1, "");
        assertFalse(harness.broker(1).inControlledShutdown());
        assertFalse(harness.broker(1).fenced());
    }

    @Test
    void unfencingCancelsAControlledShutdown() {
        harness.create("t", 1);
        harness.heartbeat(1, false, true);
        harness.die(1);
        harness.reattach(1);
        assertFalse(harness.heartbeat(1).fenced());
        assertFalse(harness.broker(1).inControlledShutdown());
        assertEquals(1, harness.partition("t").leader());
    }

    @Test
    void aFencedBrokerMayStopAtOnce() {
        harness.heartbeat(1, true, false);
        assertTrue(harness.heartbeat(1, false, true).shouldShutDown());
    }
}
