package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A replica that was down during a deletion must never serve the deleted records. */
@VirtualTime
final class MissedDeletionTest {
    private static final int ABSENT = 4;

    private final TieredScript script = new TieredScript(Map.of("auto.leader.rebalance.enable", "false"), 6, 1);

    private ScriptedPartition create(List<Integer> replicas, Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(Map.of("remote.storage.enable", "false", "min.insync.replicas", "1"));
        all.putAll(configs);
        ScriptedPartition events =
                script.createTopic("events", List.of(replicas), all).getFirst();
        events.fill(5);
        script.run(200);
        events.fill(5);
        return events;
    }

    /** The followers die first, and return without the leader, which has one more record. */
    private ScriptedPartition afterAPowerCutThatTheLeaderOutlives() {
        ScriptedPartition events = create(List.of(ABSENT, 5, 6), Map.of("min.insync.replicas", "2"));
        script.run(100);
        List.of(5, 6).forEach(id -> script.host(ABSENT).blockKafkaPort(script.host(id)));
        events.produceUncommitted("last");
        script.run(50);
        script.cluster.hosts.forEach(SimHost::cutPower);
        script.cluster.world.streams().heal();
        script.cluster.hosts.stream().filter(host -> host.id() != ABSENT).forEach(SimHost::start);
        script.await(
                "the followers lead without it",
                () -> events.findReplica(5)
                        .filter(one ->
                                one.replica().isLeader() && one.replica().isr().size() == 2)
                        .isPresent());
        return events;
    }

    private void cutPowerAndStartAll(ScriptedPartition events) {
        script.cluster.hosts.forEach(SimHost::cutPower);
        script.cluster.hosts.forEach(SimHost::start);
        script.await(
                "the old leader is back",
                () -> events.findReplica(ABSENT)
                        .filter(one -> one.replica().isLeader())
                        .isPresent());
        assertEquals(0, events.state().uncleanLeaderEpoch());
    }

    private static void assertStartsAt(long offset, ScriptedPartition events) {
        assertEquals(
                ErrorCode.OFFSET_OUT_OF_RANGE.code(),
                events.fetch(offset - 1, false).errorCode());
        assertEquals(offset, events.offset(ScriptedPartition.EARLIEST));
    }

    private void electUncleanly(ScriptedPartition events, int winner) {
        script.kill(events.leader());
        script.start(winner);
        script.run(1_000);
        events.elect(true);
        assertEquals(winner, events.leader());
    }

    @Test
    void anOldLeaderThatWinsACleanElectionStartsAfterTheDeletedRecords() {
        ScriptedPartition events = afterAPowerCutThatTheLeaderOutlives();
        assertEquals(6, events.deleteRecords(6).lowWatermark());
        cutPowerAndStartAll(events);
        assertStartsAt(6, events);
        script.cluster.awaitInSync();
        assertEquals(5, events.values(false).size());
    }

    /** The metadata knows nothing of this deletion. */
    @Test
    void theWinnerAlsoDeletesWhatRetentionHasDeletedOnTheOthers() {
        ScriptedPartition events = afterAPowerCutThatTheLeaderOutlives();
        events.configure(Map.of("retention.bytes", "1"));
        events.awaitLocalStart(1);
        events.configure(Map.of("retention.bytes", "-1"));
        script.run(1_000);
        long start = events.offset(ScriptedPartition.EARLIEST);
        cutPowerAndStartAll(events);
        assertStartsAt(start, events);
    }

    @Test
    void theWinnerOfAnUncleanElectionStartsAfterTheDeletedRecords() {
        ScriptedPartition events = create(List.of(5, ABSENT), Map.of());
        script.kill(ABSENT);
        assertEquals(6, events.deleteRecords(6).lowWatermark());
        electUncleanly(events, ABSENT);
        assertStartsAt(6, events);
        assertEquals(ScriptedPartition.valuesAt(6, 10), events.values(false));
    }

    @Test
    void newRecordsAtDeletedOffsetsAreKept() {
        ScriptedPartition events = create(List.of(5, ABSENT), Map.of());
        script.kill(ABSENT);
        events.fill(10);
        assertEquals(18, events.deleteRecords(18).lowWatermark());
        electUncleanly(events, ABSENT);
        assertStartsAt(10, events);

        events.fill(3);
        script.start(5);
        script.cluster.awaitInSync();
        events.moveLeaderTo(5);
        assertEquals(ScriptedPartition.valuesAt(10, 13), events.values(false));
        events.moveLeaderTo(ABSENT);
        assertEquals(ScriptedPartition.valuesAt(10, 13), events.values(false));
    }

    @Test
    void aFollowerThatCannotReachItsLeaderServesOnlyWhatIsNotDeleted() {
        ScriptedPartition events = create(List.of(5, ABSENT), Map.of());
        script.run(6_000);
        script.host(ABSENT).stop();
        script.await("the follower has stopped", () -> !script.host(ABSENT).isUp());
        assertEquals(6, events.deleteRecords(6).lowWatermark());
        script.host(5).blockKafkaPort(script.host(ABSENT));
        script.host(ABSENT).blockKafkaPort(script.host(5));
        script.start(ABSENT);
        script.await("its log is open", () -> events.findReplica(ABSENT).isPresent());

        assertEquals(0, events.localStart(ABSENT));
        assertEquals(
                ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                events.fetch(ABSENT, 5, false).errorCode());
        assertEquals(ErrorCode.NONE.code(), events.fetch(ABSENT, 6, false).errorCode());
    }

    @Test
    void aDeletionInATieredTopicOutlastsItsRemoteLog() {
        ScriptedPartition events =
                create(List.of(5, ABSENT), Map.of("remote.storage.enable", "true", "local.retention.ms", "3600000"));
        events.awaitUploaded();
        script.kill(ABSENT);
        assertEquals(6, events.deleteRecords(6).lowWatermark());
        events.configure(Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));
        script.await("the remote log is removed", () -> !events.hasHead());
        electUncleanly(events, ABSENT);
        assertStartsAt(6, events);
    }

    @Test
    void aDeletionIsNotConfirmedUntilAControllerHasRecordedIt() {
        ScriptedPartition events = create(List.of(5, ABSENT), Map.of());
        List<SimHost> controllers = script.cluster.hosts.stream()
                .filter(host -> host.plan().controller())
                .toList();
        controllers.forEach(host -> host.stallMetadataDisk(12_000_000_000L));
        assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), events.deleteRecords(6).errorCode());
        script.run(15_000);
        assertEquals(6, events.deleteRecords(6).lowWatermark());
    }
}
