package io.odradek.controller.state.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.state.AlterConfigs;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class BrokerRegistrationTest {
    private final ControllerHarness harness = new ControllerHarness(Map.of("min.insync.replicas", "2"));

    private static BrokerRegistration with(
            BrokerRegistration r, List<BrokerImage.Endpoint> endpoints, List<UUID> dirs, boolean unclean) {
        return new BrokerRegistration(
                r.clusterId(),
                r.brokerId(),
                r.incarnationId(),
                endpoints,
                r.rack(),
                dirs,
                r.sessionTimeouts(),
                r.previousBrokerEpoch(),
                unclean,
                r.stream());
    }

    @Test
    void aNewBrokerStaysFencedUntilItHasReplayedItsRegistration() {
        BrokerRegistration.Reply reply = harness.register(harness.registration(1, "r", new UUID(1, 1), -1));
        assertEquals(reply.brokerEpoch(), reply.unfenceAtOffset());
        assertTrue(harness.broker(1).fenced());
        BrokerHeartbeat behind = new BrokerHeartbeat(
                1, harness.stream(1), reply.brokerEpoch(), reply.unfenceAtOffset() - 1, false, false, List.of());
        assertTrue(harness.run(ControllerState.heartbeat(behind)).fenced());
        assertFalse(harness.heartbeat(1).fenced());
        assertFalse(harness.broker(1).fenced());
        assertEquals("r", harness.broker(1).rack());
    }

    @Test
    void aSecondProcessWithTheSameIdIsRefusedWhileTheFirstIsAttached() {
        harness.join(1, "");
        long epoch = harness.broker(1).epoch();
        BrokerRegistration.Reply reply = harness.register(harness.registration(1, "", new UUID(9, 9), -1));
        assertEquals(ErrorCode.DUPLICATE_BROKER_REGISTRATION, reply.error().code());
        assertTrue(harness.last.isEmpty());
        assertEquals(epoch, harness.broker(1).epoch());
    }

    @Test
    void aRestartedBrokerGetsAHigherEpochAndIsFencedAgain() {
        harness.join(1, "");
        long epoch = harness.broker(1).epoch();
        harness.die(1);
        harness.register(harness.registration(1, "", new UUID(9, 9), -1));
        assertTrue(harness.broker(1).epoch() > epoch);
        assertTrue(harness.broker(1).fenced());
    }

    @Test
    void theSameProcessReattachesToANewControllerWithItsEpochAndNoRecords() {
        harness.join(1, "");
        BrokerImage before = harness.broker(1);
        harness.takeover();
        BrokerRegistration.Reply reply = harness.reattach(1);
        assertEquals(before.epoch(), reply.brokerEpoch());
        assertTrue(harness.last.isEmpty());
        assertEquals(before, harness.broker(1));
        harness.nowMs += 8_000;
        harness.heartbeat(1);
        harness.nowMs += 8_000;
        assertFalse(harness.state.checkLiveness(harness.nowMs));
    }

    @Test
    void aProcessWhoseReplyWasLostRegistersAgainWithoutHarm() {
        BrokerRegistration first = harness.registration(1, "", new UUID(1, 1), -1);
        long epoch = harness.register(first).brokerEpoch();
        assertEquals(
                epoch,
                harness.register(harness.registration(1, "", new UUID(1, 1), -1))
                        .brokerEpoch());
    }

    @Test
    void aStreamThatEndsBeforeItsFirstHeartbeatAfterAFailoverDoesNotEndTheSession() {
        harness.join(1, "");
        harness.takeover();
        harness.reattach(1);
        harness.state.sessions().detach(1, harness.stream(1), false);
        assertFalse(harness.state.checkLiveness(harness.nowMs));

        harness.reattach(1);
        assertFalse(harness.heartbeat(1).fenced());
    }

    @Test
    void aNewIncarnationMayRegisterAfterAFailoverIfTheOldOneHasNoStream() {
        harness.join(1, "");
        harness.join(2, "");
        harness.create("t", 1, 2);
        harness.takeover();
        harness.reattach(2);
        harness.register(harness.registration(1, "", new UUID(9, 9), -1));
        assertTrue(harness.broker(1).fenced());
        PartitionImage partition = harness.partition("t");
        assertEquals(2, partition.leader());
        assertEquals(List.of(2), partition.isr());
        // The old incarnation's registration arrives late.
        BrokerRegistration old = harness.registration(1, "", new UUID(5, 5), 3);
        assertEquals(
                ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                harness.register(old).error().code());
    }

    @Test
    void changedListenersMakeANewEpoch() {
        harness.join(1, "");
        long epoch = harness.broker(1).epoch();
        BrokerRegistration same = harness.registration(1, "", harness.incarnation(1), epoch);
        BrokerRegistration moved = with(
                same,
                List.of(new BrokerImage.Endpoint("PLAINTEXT", "other", 9092, "PLAINTEXT")),
                same.logDirs(),
                false);
        assertTrue(harness.register(moved).brokerEpoch() > epoch);
        assertEquals("other", harness.broker(1).endpoints().getFirst().host());
    }

    @Test
    void aBrokerOfAnotherClusterIsRefused() {
        BrokerRegistration r = harness.registration(1, "", new UUID(1, 1), -1);
        BrokerRegistration foreign = new BrokerRegistration(
                "another",
                1,
                r.incarnationId(),
                r.endpoints(),
                "",
                r.logDirs(),
                new BrokerSessionTimeouts(0, 0),
                -1,
                false,
                7);
        BrokerRegistration.Reply reply = harness.register(foreign);
        assertEquals(ErrorCode.INCONSISTENT_CLUSTER_ID, reply.error().code());
        assertTrue(reply.error().message().contains("another"));
    }

    @Test
    void aBrokerWithoutOrWithDoubledListenersIsRefused() {
        BrokerRegistration r = harness.registration(1, "", new UUID(1, 1), -1);
        BrokerImage.Endpoint one = r.endpoints().getFirst();
        for (List<BrokerImage.Endpoint> bad : List.of(List.<BrokerImage.Endpoint>of(), List.of(one, one))) {
            assertEquals(
                    ErrorCode.INVALID_REGISTRATION,
                    harness.register(with(r, bad, r.logDirs(), false)).error().code());
        }
    }

    @Test
    void aBrokerThatMayHaveLostRecordsIsNoLongerEligible() {
        harness.join(1, "");
        harness.join(2, "");
        harness.create("t", 1, 2);
        harness.die(2);
        assertEquals(List.of(2), harness.partition("t").eligibleLeaderReplicas());
        BrokerRegistration r = harness.registration(2, "", new UUID(9, 9), -1);
        harness.register(with(r, r.endpoints(), r.logDirs(), true));
        assertEquals(List.of(), harness.partition("t").eligibleLeaderReplicas());
    }

    @Test
    void aBrokerWithANewDiskRecreatesReplicasThatOthersLead() {
        harness.join(1, "");
        harness.join(2, "");
        harness.create("t", 1, 2);
        harness.die(2);
        harness.join(2, List.of(new UUID(7, 7)));
        assertEquals(
                ErrorCode.INELIGIBLE_REPLICA,
                harness.alterIsr("t", 1, 2).error().code());
        assertFalse(harness.assign(2, "t", new UUID(7, 7)).isError());
        assertEquals(List.of(), harness.partition("t").eligibleLeaderReplicas());
        assertEquals(ErrorCode.NONE, harness.alterIsr("t", 1, 2).error().code());
    }

    @Test
    void aBrokerWithANewDiskDoesNotLeadWhatItsOldDiskHas() {
        harness.join(1, "");
        harness.join(2, "");
        harness.create("t", 1, 2);
        harness.die(2);
        harness.alterIsr("t", 1);
        harness.die(1);
        BrokerRegistration.Reply reply = harness.join(1, List.of(new UUID(7, 7)), Map.of());
        assertEquals(-1, harness.partition("t").leader());
        assertTrue(reply.warnings().getFirst().contains("without its log directory"));
        harness.die(1);
        harness.join(1, "");
        assertEquals(1, harness.partition("t").leader(), "the old disk is back");
    }

    @Test
    void theOriginalDiskMayReturnAfterAnOlderCopyReplacedIt() {
        UUID disk = new UUID(1, 1);
        harness.join(1, List.of(disk), Map.of(disk, 0L));
        harness.create("t", 1);
        long last = harness.broker(1).servedOffsets().getOrDefault(disk, -1L);
        harness.die(1);
        harness.join(1, List.of(disk), Map.of(disk, 1L));
        assertEquals(-1, harness.partition("t").leader());
        harness.create("u", 1);
        long copyServedOffset = harness.broker(1).servedOffsets().getOrDefault(disk, -1L);
        harness.die(1);
        harness.join(1, List.of(disk), Map.of(disk, last));
        assertEquals(1, harness.partition("t").leader());
        assertEquals(-1, harness.partition("u").leader(), "the copy has it");
        harness.die(1);
        harness.join(1, List.of(disk), Map.of(disk, copyServedOffset));
        assertEquals(1, harness.partition("u").leader());
    }

    @Test
    void aDiskMayComeBackBeforeTheCopyInItsPlaceHasServed() {
        UUID disk = new UUID(1, 1);
        harness.join(1, List.of(disk), Map.of(disk, 0L));
        harness.create("t", 1);
        long last = harness.broker(1).servedOffsets().getOrDefault(disk, -1L);
        harness.die(1);
        harness.registerFenced(1, List.of(disk), Map.of(disk, 1L));
        harness.die(1);
        assertEquals(-1, harness.partition("t").leader());
        harness.join(1, List.of(disk), Map.of(disk, last));
        assertEquals(1, harness.partition("t").leader());
    }

    @Test
    void aDiskRestoredFromAnOlderCopyIsNotEligible() {
        UUID disk = new UUID(1, 1);
        harness.join(1, List.of(disk), Map.of(disk, 0L));
        harness.join(2, "");
        harness.create("t", 1, 2);
        long backup = harness.broker(1).servedOffsets().getOrDefault(disk, -1L);
        harness.die(1);
        harness.join(1, List.of(disk), Map.of(disk, backup));
        assertEquals(2, harness.partition("t").leader());
        harness.alterIsr("t", 2, 1);
        harness.die(2);
        harness.die(1);
        assertEquals(List.of(2, 1), harness.partition("t").eligibleLeaderReplicas());
        BrokerRegistration.Reply reply = harness.join(1, List.of(disk), Map.of(disk, backup));
        assertTrue(reply.warnings().getFirst().contains("is older than what it had acknowledged"));
        assertEquals(-1, harness.partition("t").leader());
        harness.join(2, "");
        assertEquals(2, harness.partition("t").leader());
    }

    @Test
    void theOnlyReplicaOfAPartitionLeadsAgainEvenAfterAnUncleanShutdown() {
        harness.join(1, "");
        harness.create("t", 1);
        harness.die(1);
        BrokerRegistration r = harness.registration(1, "", new UUID(9, 9), -1);
        harness.register(with(r, r.endpoints(), r.logDirs(), true));
        assertEquals(-1, harness.partition("t").leader());
        assertEquals(List.of(1), harness.partition("t").lastKnownElr());
        harness.heartbeat(1);
        assertEquals(1, harness.partition("t").leader());
        assertTrue(harness.partition("t").recovering());
    }

    @Test
    void anUnregisteredBrokerIsForgottenAndItsReplicasStay() {
        harness.join(1, "");
        harness.join(2, "");
        harness.create("t", 1, 2);
        harness.die(1);
        assertEquals(
                ErrorCode.NONE,
                harness.run(ControllerState.unregisterBroker(new UnregisterBroker(1)))
                        .code());
        assertFalse(harness.image().brokers().containsKey(1));
        assertEquals(List.of(1, 2), harness.partition("t").replicas());
        assertEquals(
                ErrorCode.BROKER_ID_NOT_REGISTERED,
                harness.run(ControllerState.unregisterBroker(new UnregisterBroker(1)))
                        .code());
        harness.join(1, "");
        assertFalse(harness.broker(1).fenced());
    }

    @Test
    void theNextBrokerWithAnUnregisteredIdIsNotCordoned() {
        harness.join(1, "");
        ConfigResource broker = ConfigResource.broker(1);
        assertEquals(ApiError.NONE, harness.alterConfig(broker, "cordoned.log.dirs", AlterConfigs.Kind.SET, "*"));
        harness.alterConfig(broker, "max.connections", AlterConfigs.Kind.SET, "100");
        harness.die(1);
        harness.run(ControllerState.unregisterBroker(new UnregisterBroker(1)));
        assertEquals(Map.of("max.connections", "100"), harness.image().configsOf(broker));
    }
}
