package io.odradek.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.metadata.FakeTransport.OpenedStream;
import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.HeartbeatAck;
import io.odradek.wire.control.Refused;
import io.odradek.wire.control.Registered;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.SessionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class BrokerSessionTest {
    private static final long HEARTBEAT_MS = 2000;
    private static final long RETRY_MS = 20;
    private static final long REFUSED_RETRY_MS = 200;

    private final ManualShard shard = new ManualShard();
    private final FakeTransport transport = new FakeTransport();
    private final MetadataView view = new MetadataView();
    private final FakeServedOffsetStore servedOffsets = new FakeServedOffsetStore();
    private final BrokerSession session = new BrokerSession(
            shard,
            transport,
            view,
            servedOffsets,
            new ReplicaReportQueue(),
            new BrokerSessionSettings(
                    "cluster",
                    1,
                    new UUID(1, 2),
                    List.of(),
                    "",
                    List.of(new UUID(3, 4)),
                    Map.of(new UUID(3, 4), 17L),
                    false,
                    List.of(new UUID(3, 4)),
                    9000,
                    1500,
                    HEARTBEAT_MS,
                    60_000,
                    RETRY_MS,
                    false,
                    Map.of("min.insync.racks", "2"),
                    false),
            _ -> {});

    /** A store whose writes complete when the test says so. */
    private static final class FakeServedOffsetStore implements ServedOffsetStore {
        private final List<Long> offsets = new ArrayList<>();
        private Consumer<Boolean> done = _ -> {};
        private boolean slow;
        private boolean outdated;

        @Override
        public List<String> histories() {
            return List.of();
        }

        @Override
        public void setHistory(String history) {}

        @Override
        public void dropUnwritableDirectories() {}

        @Override
        public boolean hasNewRecords() {
            return outdated;
        }

        @Override
        public void persist(long metadataOffset, Consumer<Boolean> callback) {
            offsets.add(metadataOffset);
            done = callback;
            if (!slow) {
                callback.accept(true);
            }
        }
    }

    private OpenedStream<SessionRequest, SessionResponse> stream() {
        return transport.sessions.getLast();
    }

    private void respond(SessionResponse.Builder response) {
        stream().listener.onMessage(response.build());
        shard.run();
    }

    private void registered(long epoch, long unfenceAt) {
        respond(SessionResponse.newBuilder()
                .setRegistered(Registered.newBuilder().setBrokerEpoch(epoch).setUnfenceAtOffset(unfenceAt)));
    }

    private void ack(boolean fenced, boolean shutDown) {
        respond(SessionResponse.newBuilder()
                .setHeartbeatAck(HeartbeatAck.newBuilder().setFenced(fenced).setShouldShutDown(shutDown)));
    }

    private void reject(ErrorCode error) {
        respond(SessionResponse.newBuilder()
                .setRefused(Refused.newBuilder().setErrorCode(error.code()).setMessage("because of " + error)));
    }

    private void metadataReaches(long offset) {
        ClusterImage before = view.current();
        view.publish(ImageDelta.between(before, before.apply(offset, 1, List.of())));
        shard.run();
    }

    private void start() {
        session.start();
        shard.run();
    }

    @Test
    void staysFencedUntilItsDirectoriesPersistThisIncarnation() {
        servedOffsets.slow = true;
        start();
        assertEquals(17, stream().last().getRegister().getServed(0).getOffset());
        assertEquals(
                Map.of("min.insync.racks", "2"), stream().last().getRegister().getRackRulesMap());
        registered(42, 10);
        assertTrue(stream().last().getHeartbeat().getWantFence());
        assertEquals(0, stream().last().getHeartbeat().getServedOffset());
        ack(true, false);
        servedOffsets.done.accept(true);
        shard.run();
        assertFalse(stream().last().getHeartbeat().getWantFence());
        assertEquals(42, stream().last().getHeartbeat().getServedOffset());
    }

    /** Otherwise a copy of the disk from before this start would pass for the current one. */
    @Test
    void staysFencedAndRetriesWhileTheServedOffsetCannotBeWritten() {
        servedOffsets.slow = true;
        start();
        registered(42, 10);
        servedOffsets.done.accept(false);
        ack(true, false);
        shard.advanceMs(HEARTBEAT_MS);
        assertTrue(stream().last().getHeartbeat().getWantFence());
        assertEquals(List.of(42L, 42L), servedOffsets.offsets);
        servedOffsets.done.accept(true);
        ack(true, false);
        assertFalse(stream().last().getHeartbeat().getWantFence());
    }

    @Test
    void servedOffsetIsPersistedPeriodicallyWhileRecordsAreAppended() {
        start();
        registered(42, 10);
        metadataReaches(50);
        ack(false, false);
        for (long ms = 0; ms < 30_000; ms += HEARTBEAT_MS) {
            shard.advanceMs(HEARTBEAT_MS);
            ack(false, false);
        }
        assertEquals(List.of(42L), servedOffsets.offsets, "nothing was written");
        servedOffsets.outdated = true;
        shard.advanceMs(HEARTBEAT_MS);
        ack(false, false);
        shard.advanceMs(HEARTBEAT_MS);
        assertEquals(List.of(42L, 50L), servedOffsets.offsets);
        assertEquals(50, stream().last().getHeartbeat().getServedOffset());
    }

    @Test
    void heartbeatsImmediatelyWhenTheControllerAwaitsItsMetadataOffset() {
        start();
        registered(42, 10);
        metadataReaches(50);
        ack(false, false);
        int before = stream().sent.size();
        metadataReaches(51);
        assertEquals(before, stream().sent.size());
        metadataReaches(52);
        view.notifyAckRequested();
        assertEquals(52, stream().last().getHeartbeat().getMetadataOffset());
        metadataReaches(53);
        view.notifyAckRequested();
        assertEquals(before + 1, stream().sent.size(), "one at a time");
        ack(false, false);
        assertEquals(53, stream().last().getHeartbeat().getMetadataOffset());
        ack(false, false);
        assertEquals(before + 2, stream().sent.size());
    }

    @Test
    void registersAndIsUnfencedAsSoonAsItHasCaughtUp() {
        start();
        assertEquals(-1, stream().last().getRegister().getPreviousBrokerEpoch());
        assertTrue(stream().last().getRegister().getUncleanShutdown());
        registered(42, 10);
        assertEquals(42, session.brokerEpoch());
        assertEquals(42, stream().last().getHeartbeat().getBrokerEpoch());
        ack(true, false);
        int before = stream().sent.size();
        metadataReaches(9);
        assertEquals(before, stream().sent.size());
        metadataReaches(10);
        assertEquals(before + 1, stream().sent.size());
        assertEquals(10, stream().last().getHeartbeat().getMetadataOffset());
        assertFalse(session.unfenced().isDone());
        ack(false, false);
        assertTrue(session.unfenced().isDone());
    }

    private boolean inService() {
        return session.isInService(shard.nanoTime());
    }

    @Test
    void isInServiceWhileUnfencedAndHeartbeatsAreAcknowledged() {
        start();
        registered(42, 0);
        assertFalse(inService(), "not unfenced yet");
        ack(false, false);
        assertTrue(inService());
        shard.advanceMs(HEARTBEAT_MS);
        ack(true, false);
        assertFalse(inService(), "fenced again");
        shard.advanceMs(HEARTBEAT_MS);
        ack(false, false);
        assertTrue(inService());
        stream().listener.onEnded("its controller died");
        shard.run();
        assertTrue(inService(), "a new controller will accept it soon");
        shard.advanceMs(1500);
        assertFalse(inService(), "no controller accepted it");
    }

    @Test
    void isOutOfServiceAfterAPauseUntilAHeartbeatIsAcknowledged() {
        start();
        registered(42, 0);
        ack(false, false);
        assertFalse(session.isInService(shard.nanoTime() + 2_400_000_000L));
    }

    @Test
    void isOutOfServiceAsSoonAsShutdownBegins() {
        start();
        registered(42, 0);
        ack(false, false);
        var _ = session.shutDown(10_000);
        shard.run();
        ack(false, false);
        assertFalse(inService());
    }

    @Test
    void sendsOneHeartbeatAtATimeAtTheInterval() {
        start();
        registered(42, 0);
        ack(false, false);
        List<SessionRequest> sent = stream().sent;
        int before = sent.size();
        shard.advanceMs(HEARTBEAT_MS - 1);
        assertEquals(before, sent.size());
        shard.advanceMs(1);
        assertEquals(before + 1, sent.size());
        shard.advanceMs(10 * HEARTBEAT_MS);
        assertEquals(before + 1, sent.size(), "no second heartbeat before the response");
    }

    /** A session whose last heartbeat has had no response for three intervals. */
    private OpenedStream<SessionRequest, SessionResponse> silentController() {
        start();
        registered(42, 0);
        ack(false, false);
        OpenedStream<SessionRequest, SessionResponse> silent = stream();
        shard.advanceMs(HEARTBEAT_MS + 3 * HEARTBEAT_MS - 1);
        assertEquals(1, transport.sessions.size());
        shard.advanceMs(1);
        assertEquals(2, transport.sessions.size());
        return silent;
    }

    @Test
    void triesOtherControllersWhileItsControllerIsUnresponsive() {
        var silent = silentController();
        assertEquals(42, stream().last().getRegister().getPreviousBrokerEpoch());
        stream().listener.onEnded("not the active controller");
        shard.advanceMs(RETRY_MS);
        assertEquals(3, transport.sessions.size());
        assertFalse(silent.cancelled, "it may only be slow, and would fence this broker");
        registered(42, 0);
        assertTrue(silent.aborted);
        assertTrue(stream().last().hasHeartbeat());
        ack(false, false);
        stream().listener.onEnded("reset");
        shard.advanceMs(RETRY_MS);
        assertEquals(4, transport.sessions.size(), "the new session reconnects like the old one");
    }

    @Test
    void lateResponseEndsTheSearch() {
        var slow = silentController();
        var other = stream();
        slow.listener.onMessage(SessionResponse.newBuilder()
                .setHeartbeatAck(HeartbeatAck.getDefaultInstance())
                .build());
        assertTrue(other.cancelled);
        shard.advanceMs(HEARTBEAT_MS);
        assertFalse(slow.cancelled);
        assertEquals(2, transport.sessions.size());
    }

    @Test
    void reattachesWithItsEpochWhenTheControllerChanges() {
        start();
        registered(42, 0);
        ack(false, false);
        stream().listener.onEnded("reset");
        shard.advanceMs(RETRY_MS);
        assertEquals(2, transport.sessions.size());
        assertEquals(42, stream().last().getRegister().getPreviousBrokerEpoch());
        assertFalse(stream().last().getRegister().getUncleanShutdown());
        registered(42, 0);
        assertEquals(42, session.brokerEpoch());
    }

    @Test
    void leaseExpiresBeforeTheControllerCanFenceTheBroker() {
        assertFalse(session.hasLease(shard.nanoTime()));
        start();
        registered(42, 0);
        metadataReaches(42);
        assertFalse(session.hasLease(shard.nanoTime()));
        long sentNanos = shard.nanoTime();
        shard.advanceMs(100);
        ack(false, false);
        assertTrue(session.hasLease(sentNanos + 1_499_000_000L));
        assertFalse(session.hasLease(sentNanos + 1_500_000_000L), "the lease is measured from the request");
        stream().listener.onEnded("reset");
        assertFalse(session.hasLease(shard.nanoTime()));
        shard.advanceMs(RETRY_MS);
        registered(42, 0);
        assertFalse(session.hasLease(shard.nanoTime()), "it may have been fenced meanwhile");
        ack(false, false);
        assertTrue(session.hasLease(shard.nanoTime()));
        shard.advanceMs(HEARTBEAT_MS);
        ack(true, false);
        assertFalse(session.hasLease(shard.nanoTime()));
    }

    @Test
    void hasNoLeaseWhileItsMetadataIsBehind() {
        start();
        registered(42, 0);
        metadataReaches(42);
        respond(SessionResponse.newBuilder()
                .setHeartbeatAck(HeartbeatAck.newBuilder().setMetadataOffset(43)));
        assertFalse(session.hasLease(shard.nanoTime()), "leadership may have moved since");
        metadataReaches(43);
        assertTrue(session.hasLease(shard.nanoTime()));
    }

    @Test
    void registersAgainWhenItsEpochIsStale() {
        start();
        registered(42, 0);
        reject(ErrorCode.STALE_BROKER_EPOCH);
        shard.advanceMs(REFUSED_RETRY_MS);
        assertEquals(-1, stream().last().getRegister().getPreviousBrokerEpoch());
        registered(57, 0);
        assertEquals(57, session.brokerEpoch());
    }

    @Test
    void wrongClusterIdIsFatal() {
        start();
        reject(ErrorCode.INCONSISTENT_CLUSTER_ID);
        shard.advanceMs(100_000);
        assertEquals(1, transport.sessions.size());
        CompletionException failure =
                assertThrows(CompletionException.class, () -> session.unfenced().join());
        assertTrue(failure.getCause() instanceof RegistrationRefusedException, failure.toString());
    }

    @Test
    void duplicateIdIsFatalAfterTheSessionTimeout() {
        start();
        for (int i = 0; i < 2000 && !session.unfenced().isDone(); i++) {
            if (!stream().cancelled) {
                reject(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
            }
            shard.advanceMs(RETRY_MS);
        }
        CompletionException failure =
                assertThrows(CompletionException.class, () -> session.unfenced().join());
        assertEquals(
                "because of DUPLICATE_BROKER_REGISTRATION",
                java.util.Objects.requireNonNull(failure.getCause()).getMessage());
        assertTrue(transport.sessions.size() < 60, "attempts: " + transport.sessions.size());
        assertTrue(shard.wallClockMs() >= 9000, "gave up after " + shard.wallClockMs());
        assertTrue(shard.wallClockMs() <= 15_000, "gave up after " + shard.wallClockMs());
    }

    @Test
    void anOutageAfterARejectionIsNotTakenForADuplicateId() {
        start();
        reject(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
        shard.advanceMs(1000);
        while (shard.wallClockMs() < 30_000) {
            stream().listener.onEnded("UNAVAILABLE");
            shard.advanceMs(RETRY_MS);
        }
        registered(42, 0);
        ack(false, false);
        assertTrue(session.unfenced().isDone() && !session.unfenced().isCompletedExceptionally());
    }

    @Test
    void startupWithoutAControllerFailsAfterTheTimeout() {
        start();
        for (int i = 0; i < 10_000 && !session.unfenced().isDone(); i++) {
            stream().listener.onEnded("UNAVAILABLE");
            shard.advanceMs(RETRY_MS);
        }
        CompletionException failure =
                assertThrows(CompletionException.class, () -> session.unfenced().join());
        assertTrue(String.valueOf(failure.getMessage()).contains("UNAVAILABLE"));
        assertTrue(shard.wallClockMs() >= 60_000);
    }

    @Test
    void controlledShutdownClosesTheSessionOnceLeadershipHasMoved() {
        start();
        registered(42, 0);
        ack(false, false);
        var done = session.shutDown(5000);
        shard.run();
        assertTrue(stream().last().getHeartbeat().getWantShutdown());
        ack(false, false);
        shard.advanceMs(100);
        assertTrue(stream().last().getHeartbeat().getWantShutdown());
        assertFalse(done.isDone());
        ack(false, true);
        assertTrue(stream().last().hasGoodbye());
        assertTrue(stream().completed);
        assertTrue(done.isDone());
    }

    @Test
    void controlledShutdownWithoutAResponseTimesOut() {
        start();
        registered(42, 0);
        ack(false, false);
        var done = session.shutDown(5000);
        shard.advanceMs(4999);
        assertFalse(done.isDone());
        shard.advanceMs(1);
        assertTrue(done.isDone());
    }

    @Test
    void controlledShutdownWithoutControllersEndsEarly() {
        start();
        registered(42, 0);
        ack(false, false);
        var done = session.shutDown(60_000);
        shard.run();
        for (int i = 0; i < 200; i++) {
            if (!stream().cancelled) {
                stream().listener.onEnded("UNAVAILABLE");
            }
            shard.advanceMs(RETRY_MS);
        }
        assertTrue(done.isDone());
    }

    @Test
    void unregisteredBrokerShutsDownImmediately() {
        start();
        var done = session.shutDown(60_000);
        shard.run();
        assertTrue(done.isDone());
    }
}
