package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ProducerTracker;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A shortage of space or file descriptors interrupts a change to a log, on a broker that is not restarted. */
@VirtualTime
final class InterruptedLogTest {
    private final TieredScript script = new TieredScript(Map.of("log.roll.ms", "3600000"), 5, 1);
    private final SimHost host = script.host(4);

    private ScriptedPartition createOn(Integer... replicas) {
        var configs = Map.of("remote.storage.enable", "false", "min.insync.replicas", "1");
        ScriptedPartition events = script.createTopic("events", List.of(List.of(replicas)), configs)
                .getFirst();
        events.fill(3);
        return events;
    }

    @Test
    void aDeposedLeaderWhoseTruncationFailsDoesNotAcknowledgeTheRemovedRecord() throws LogException {
        ScriptedPartition events = createOn(4, 5);
        List<String> expected = new ArrayList<>(events.values(false));
        long producer = script.producer().id();
        for (int n = 0; n < 8; n++) {
            PartitionLog log = events.replica(4).log();
            var _ = log.appendAsLeader(batch(producer, n), events.state().leaderEpoch(), script.nowMs());
            host.pause();
            script.await("broker 5 leads", () -> events.state().leader() == 5);
            events.produce(null, "other " + n);
            host.brokerDisk().fail(Errno.EMFILE, n, 1);
            host.resume();
            script.cluster.awaitInSync();
            host.brokerDisk().heal();
            events.moveLeaderTo(4);

            expected.addAll(List.of("other " + n, "retried " + n));
            assertEquals(expected.size() - 1, events.produce(null, batch(producer, n)));
            assertEquals(expected, events.values(false));
            assertEquals(n + 1, host.brokerDisk().failures());
        }
    }

    /** The earlier batch may have reached the broker while the log was closed. */
    @Test
    void aSequenceGapIsRetriableJustAfterTheLeaderHasTakenOver() {
        ScriptedPartition events = createOn(4);
        long producer = script.producer().id();
        events.produce(null, batch(producer, 0));
        interrupt(events);
        host.brokerDisk().heal();
        events.leader();

        assertEquals(
                ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                events.tryProduce(null, batch(producer, 2)).errorCode());
        script.run(2_000);
        assertEquals(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER.code(),
                events.tryProduce(null, batch(producer, 2)).errorCode());
    }

    private ByteBuffer batch(long producer, int sequence) {
        return new BatchBuilder()
                .producer(producer, (short) 0, sequence)
                .add(script.nowMs(), null, ScriptedPartition.bytes("retried " + sequence))
                .build();
    }

    @ParameterizedTest
    @EnumSource(names = {"EMFILE", "EACCES"})
    void anAcknowledgedDeletionSurvivesAPowerCutWhicheverWriteHasFailed(Errno errno) {
        ScriptedPartition events = createOn(4);
        int refused = 0;
        for (int n = 0; n < 12; n++) {
            long start = events.produce(null, "kept");
            boolean once = n >= 6;
            host.brokerDisk().fail(errno, n % 6, once ? 1 : Integer.MAX_VALUE);
            boolean acknowledged = deletes(events, start);
            refused += acknowledged ? 0 : 1;
            // A retry finds the start already advanced in memory.
            acknowledged |= once && !acknowledged && host.isUp() && deletes(events, start);
            host.cutPower();
            host.brokerDisk().heal();
            script.start(4);
            script.cluster.awaitInSync();
            if (acknowledged) {
                assertEquals(start, events.localStart(4));
            }
        }
        assertTrue(refused > 0 && refused < 12, refused + " of 12 were refused");
    }

    /** The error may hit a periodic write instead, which takes the node's only directory offline, and the node down. */
    private boolean deletes(ScriptedPartition events, long before) {
        try {
            return events.deleteRecords(before).errorCode() == 0;
        } catch (CompletionException e) {
            if (host.isUp()) {
                throw e;
            }
            return false;
        }
    }

    @Test
    void theOnlyReplicaLeadsAgainOnceItsLogIsRecovered() {
        ScriptedPartition events = createOn(4);
        int epoch = events.state().leaderEpoch();
        interrupt(events);
        script.run(3_000);
        assertTrue(events.findReplica(4).isEmpty());

        host.brokerDisk().heal();
        assertEquals(ScriptedPartition.valuesAt(0, 3), events.values(false));
        assertEquals(3, events.produce(null, "next"));
        assertEquals(epoch, events.state().leaderEpoch());
    }

    @Test
    void theOnlyReplicaKeepsTheRecordsThatWereStillInItsTail() throws LogException {
        ScriptedPartition events = createOn(4);
        long producer = script.producer().id();
        PartitionLog log = events.replica(4).log();
        log.reconfigure(LogConfig.DEFAULT.withSegmentBytes(100));
        var _ = log.appendAsLeader(batch(producer, 0), events.state().leaderEpoch(), script.nowMs());

        host.brokerDisk().fail(Errno.EMFILE, 0, Long.MAX_VALUE);
        log.advanceLogStart(0, script.nowMs()).interrupted(assertThrows(IOException.class, log.writes()::drain));
        script.run(3_000);
        host.brokerDisk().heal();

        assertEquals(4, events.produce(null, "next"));
    }

    @Test
    void anotherReplicaTakesOverWhileTheShortageLasts() {
        ScriptedPartition events = createOn(4, 5);
        interrupt(events);
        script.run(400);
        assertEquals(List.of(5), events.state().isr());
        assertEquals(3, events.produce(null, "next"));

        host.brokerDisk().heal();
        script.cluster.awaitInSync();
        assertEquals(4, events.replica(4).log().logEndOffset());
    }

    @Test
    void aLeaderWhoseRecoveryLosesRecordsDoesNotReuseTheirOffsets() throws IOException {
        ScriptedPartition events = createOn(4);
        var segment = events.replica(4).log().directory().resolve("00000000000000000000.log");
        interrupt(events);
        host.disk().delete(segment);
        host.brokerDisk().heal();
        script.run(3_000);
        assertTrue(events.findReplica(4).isEmpty());
    }

    @Test
    void aShutdownBeforeTheRecoveryIsNotClean() throws IOException {
        interrupt(createOn(4));
        host.brokerDisk().heal();
        host.stop();
        script.await("the broker has stopped", () -> !host.isUp());
        assertFalse(
                CleanShutdownMarker.take(host.disk(), host.drives().logDirs().getFirst()));
    }

    /** Leaves the broker without file descriptors, from the middle of a change that removes no record. */
    private void interrupt(ScriptedPartition events) {
        PartitionLog log = events.replica(4).log();
        host.brokerDisk().fail(Errno.EMFILE, 0, Long.MAX_VALUE);
        var failure = assertThrows(LogException.class, () -> log.adoptProducers(new ProducerTracker(), script.nowMs()));
        assertEquals(LogException.Category.CLOSED, failure.category());
        script.run(10);
    }
}
