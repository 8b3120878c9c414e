package io.odradek.sim;

import static io.odradek.sim.ScriptedPartition.valuesAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.integrity.IntegrityIncidents;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.controller.image.PartitionImage;
import io.odradek.sim.node.Drives;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Disks that have missed the end of a remote log. */
@VirtualTime
final class TieredOldDiskTest {
    private static final Map<String, String> OFF = Map.of("remote.storage.enable", "false");
    private static final Map<String, String> ON_WITHOUT_UPLOADS =
            Map.of("remote.storage.enable", "true", "remote.log.copy.disable", "true", "local.retention.ms", "-2");

    private final TieredScript script = new TieredScript(Map.of("auto.leader.rebalance.enable", "false"), 5, 1);

    /** A partition whose 20 records are only in the bucket. */
    private ScriptedPartition offloaded(int minInSync, Integer... replicas) {
        ScriptedPartition events = script.createTopic(
                        "events", List.of(List.of(replicas)), Map.of("min.insync.replicas", String.valueOf(minInSync)))
                .getFirst();
        events.fill(20);
        events.awaitOffloaded();
        script.run(1_000);
        return events;
    }

    private void switchOff(ScriptedPartition events) {
        events.configure(OFF);
        script.await("the head is removed", () -> !events.hasHead());
        script.cluster.awaitInSync();
    }

    private Drives copyDisk(int broker) {
        return script.host(broker).drives().copy(script.cluster.random.split(), false);
    }

    private void putBack(int broker, Drives old) {
        script.host(broker).drives().takeOut(old.logDirs());
        script.host(broker).drives().putBack(old.takeOut(old.logDirs()));
    }

    private long detected(int broker) {
        return script.broker(broker).replicas().integrityStats().detected().sum();
    }

    private List<IntegrityIncidents.Kind> incidents(int broker) {
        return TieredRestartTest.incidents(script, broker);
    }

    private void assertWholeOn(int broker, ScriptedPartition events) {
        script.cluster.awaitInSync();
        events.moveLeaderTo(broker);
        assertEquals(valuesAt(0, 20), events.values(false));
    }

    private void assertWaitsForBroker4(ScriptedPartition events) {
        script.run(10_000);
        assertEquals(PartitionImage.NO_LEADER, events.state().leader());
        assertEquals(1, detected(5));
        script.start(4);
        assertWholeOn(5, events);
        assertEquals(List.of(IntegrityIncidents.Kind.REBUILT), incidents(5));
    }

    @Test
    void aCopyThatTheControllerCannotRecognizeIsNotElected() {
        ScriptedPartition events = offloaded(2, 5, 4);
        Drives old = copyDisk(5);
        switchOff(events);
        script.kill(4);
        script.kill(5);
        putBack(5, old);
        script.start(5);
        assertWaitsForBroker4(events);
    }

    @Test
    void anOldCopyIsNotElectedAsTheOnlyEligibleReplica() {
        ScriptedPartition events = offloaded(1, 5, 4);
        Drives old = copyDisk(5);
        switchOff(events);
        script.kill(4);
        script.kill(5);
        assertEquals(List.of(5), events.state().eligibleLeaderReplicas());
        putBack(5, old);
        script.start(5);
        assertWaitsForBroker4(events);
    }

    @Test
    void anOldCopyIsNotElectedUnderANewRemoteLog() {
        ScriptedPartition events = offloaded(2, 5, 4);
        Drives old = copyDisk(5);
        switchOff(events);
        events.configure(ON_WITHOUT_UPLOADS);
        script.await("it has a new head", events::hasHead);
        script.kill(4);
        script.kill(5);
        putBack(5, old);
        script.start(5);
        assertWaitsForBroker4(events);
    }

    @Test
    void theOnlyReplicaLeadsAndReportsTheLossOnce() {
        ScriptedPartition events = offloaded(1, 5);
        Drives old = copyDisk(5);
        switchOff(events);
        script.kill(5);
        putBack(5, old);
        script.start(5);
        assertEquals(20, events.offset(ScriptedPartition.EARLIEST));
        assertEquals(List.of(IntegrityIncidents.Kind.LOST), incidents(5));

        events.fill(1);
        script.run(1_000);
        script.kill(5);
        script.start(5);
        assertEquals(valuesAt(20, 21), events.values(false));
        assertEquals(0, detected(5));
    }

    @Test
    void aReplicaThatWasDownWhileTheRemoteRecordsWereDeletedIsIntact() {
        ScriptedPartition events = offloaded(2, 4, 5);
        script.kill(5);
        events.configure(Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));
        script.await("the head is removed", () -> !events.hasHead());
        events.configure(Map.of("remote.log.delete.on.disable", ""));
        script.kill(4);

        script.start(5);
        assertEquals(5, events.leader());
        assertEquals(0, detected(5));
        assertEquals(0, events.state().uncleanLeaderEpoch());
        assertFalse(events.replica(5).log().isMarkedTiered());
    }

    @Test
    void aReplicaThatHadNothingToRecallIsIntactAfterADeletionAndAPowerCut() {
        ScriptedPartition events = offloaded(1, 5);
        events.deleteRecords(20);
        events.configure(TieredRestartTest.KEEP_LOCAL);
        events.fill(10);
        switchOff(events);
        events.deleteRecords(25);
        script.host(5).cutPower();
        script.run(100);
        script.start(5);
        assertEquals(valuesAt(25, 30), events.values(false));
        assertEquals(0, detected(5));
    }

    @Test
    void aTopicThatIsTieredAgainIsIntactAfterAPowerCutAndAnUndelete() {
        script.configureBrokers(Map.of("deleted.topic.retention.ms", "600000"));
        ScriptedPartition events = offloaded(2, 5, 4);
        switchOff(events);
        events.configure(Map.of("remote.storage.enable", "true"));
        script.await("it has a new head", events::hasHead);
        events.awaitOffloaded();
        script.host(5).cutPower();
        script.run(100);
        script.start(5);
        script.cluster.awaitInSync();
        assertEquals(0, detected(5));

        var address = new DeletedTopicAddress("events", events.topicId());
        script.deleteTopic("events");
        script.run(1_000);
        assertWholeOn(5, script.undelete(address, "restored"));
        assertEquals(List.of(0L, 0L), List.of(detected(4), detected(5)));
    }

    @Test
    void aReplicaThatHasLostItsStateIsCopiedAgainAndMarkedAsTiered() throws IOException {
        ScriptedPartition events = offloaded(2, 5, 4);
        restartWithoutState(events, 5, copyDisk(5));
        assertWholeOn(5, events);
        assertTrue(events.replica(5).log().isMarkedTiered());
        assertEquals(1, detected(5));
    }

    @Test
    void anOldCopyWithoutItsStateIsCopiedAgainUnderANewRemoteLog() throws IOException {
        ScriptedPartition events = offloaded(1, 4, 5);
        Drives old = copyDisk(5);
        switchOff(events);
        events.configure(ON_WITHOUT_UPLOADS);
        script.await("it has a new head", events::hasHead);
        restartWithoutState(events, 5, old);
        assertWholeOn(5, events);
    }

    @Test
    void anOldCopyWithoutItsStateDoesNotShortenAnUntieredPartition() throws IOException {
        ScriptedPartition events = offloaded(1, 4, 5);
        Drives old = copyDisk(5);
        switchOff(events);
        restartWithoutState(events, 5, old);
        assertWholeOn(5, events);
    }

    private void restartWithoutState(ScriptedPartition events, int broker, Drives old) throws IOException {
        Path state = events.replica(broker).log().directory().resolve("replica.state");
        script.kill(broker);
        putBack(broker, old);
        script.host(broker).disk().delete(state);
        script.start(broker);
    }
}
