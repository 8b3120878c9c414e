package io.odradek.sim;

import static io.odradek.sim.ScriptedPartition.valuesAt;
import static io.odradek.sim.TieredUploadTest.problems;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.remote.TieringProblem;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.sim.node.Drives;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Switching tiered storage off. */
@VirtualTime
final class TieredRecallTest {
    private static final Map<String, String> OFF = Map.of("remote.storage.enable", "false");
    private static final Map<String, String> ON = Map.of("remote.storage.enable", "true");
    private static final Map<String, String> SETTINGS =
            Map.of("min.insync.replicas", "1", "auto.leader.rebalance.enable", "false");

    private static void awaitUntiered(TieredScript script, ScriptedPartition partition) {
        script.await("the head is removed", () -> !partition.hasHead());
        script.cluster.awaitInSync();
    }

    private static List<Integer> epochs(ScriptedPartition partition, int broker, long from, long to) {
        return LongStream.range(from, to)
                .mapToObj(partition.replica(broker).log()::epochAt)
                .toList();
    }

    @Test
    void everyReplicaGetsItsRecordsTransactionsEpochsAndProducersBack() {
        var script = new TieredScript(SETTINGS, 4, 1);
        ScriptedPartition events = script.createTopic("events", TieredRestartTest.KEEP_LOCAL);
        ScriptedProducer idempotent = script.producer();
        ScriptedProducer writer = script.producer("writer");
        long deleted = idempotent.send(events, "deleted");
        writer.send(events, "deleted too", "aborted");
        events.fill(15);
        events.moveLeaderTo(2);
        writer.abort();
        writer.send(events, "committed");
        writer.commit();
        events.fill(15);
        events.deleteRecords(2);
        List<Integer> epochs = epochs(events, 2, 2, 36);
        events.configure(Map.of("local.retention.ms", ""));
        events.awaitOffloaded();

        script.configureBrokers(Map.of("remote.log.manager.fetch.max.bytes.per.second", "1500"));
        events.configure(OFF);
        writer.send(events, "open during the swap");
        events.fill(10);
        events.reassign(List.of(3, 2, 4));
        events.fill(10);
        assertTrue(events.hasHead(), "the quota slows the recall down");
        List<String> committed = events.values(true);
        awaitUntiered(script, events);
        writer.abort();
        script.awaitNoOrphans();

        List<String> all = events.values(true);
        assertEquals(committed, all.subList(0, committed.size()));
        assertEquals(51, all.size());
        for (int broker : List.of(4, 2, 3)) {
            script.host(broker).cutPower();
            script.run(500);
            script.start(broker);
            script.cluster.awaitInSync();
            events.moveLeaderTo(broker);
            assertEquals(2, events.localStart(broker));
            assertEquals(all, events.values(true));
            assertEquals(53, events.values(false).size());
            assertEquals(epochs, epochs(events, broker, 2, 36));
            assertFalse(events.replica(broker).log().isMarkedTiered());
            if (broker != 4) {
                assertEquals(deleted, idempotent.resend(events).baseOffset());
            }
        }
    }

    @Test
    void aCompactedTopicComesBackAsTheBucketHasItAndIsThenCompactedLocally() {
        var script = new TieredScript(SETTINGS, 4, 1);
        ScriptedPartition table = script.createTopic(
                        "table",
                        List.of(List.of(1, 2, 4)),
                        Map.of(
                                "cleanup.policy",
                                "compact",
                                "min.cleanable.dirty.ratio",
                                "0",
                                "delete.retention.ms",
                                "500"))
                .getFirst();
        table.produce("deleted", "old");
        table.produce("kept", "kept");
        // This replica keeps the old value, and never sees its tombstone in any leader's log.
        script.kill(4);
        table.produce("deleted", (String) null);
        for (int i = 0; i < 30; i++) {
            table.produce("counter", Integer.toString(i));
            script.run(100);
            if (i == 10) {
                table.moveLeaderTo(2);
            }
        }
        table.awaitUploaded();
        script.await(
                "it is compacted",
                () -> table.head().cleanedTo() == table.head().endOffset());
        table.configure(OFF);
        script.await(
                "the leader has recalled",
                () -> table.findReplica(2)
                        .filter(replica -> replica.log().logStartOffset() == 0)
                        .isPresent());
        script.start(4);
        awaitUntiered(script, table);

        table.moveLeaderTo(4);
        assertFalse(table.values(false).contains("old"));
        for (int i = 30; i < 50; i++) {
            table.produce("counter", "latest");
            script.run(200);
        }
        assertEquals(
                List.of("kept", "latest"),
                table.values(false).stream().distinct().toList());
    }

    @Test
    void theHeadStaysWhileAReplicaIsDownOrFullAndSwitchingOnCancels() {
        var script = new TieredScript(SETTINGS, 5, 1);
        ScriptedPartition events =
                script.createTopic("events", List.of(List.of(4, 5)), Map.of()).getFirst();
        events.fill(40);
        events.awaitOffloaded();

        script.store.faults().outage(Fault.STALL);
        events.configure(OFF);
        script.run(2_500);
        assertTrue(problems(script, 4).contains(TieringProblem.Kind.RECALL_FAILED));
        events.configure(ON);
        script.store.heal();
        events.fill(5);
        events.awaitOffloaded();
        script.run(2_000);
        assertEquals(List.of(), problems(script, 4));
        assertTrue(script.host(4).disk().files().stream()
                .noneMatch(file -> file.toString().contains("-future")));

        script.kill(5);
        SimDisk disk = script.host(4).disk();
        disk.capacity(disk.usedBytes() + 6_000);
        events.configure(OFF);
        script.run(2_000);
        assertEquals(45, events.localStart(4));
        assertTrue(problems(script, 4).contains(TieringProblem.Kind.RECALL_FAILED));
        events.fill(1);

        disk.capacity(1L << 40);
        script.run(3_000);
        assertEquals(0, events.localStart(4));
        assertTrue(events.hasHead());
        script.start(5);
        awaitUntiered(script, events);
        events.moveLeaderTo(5);
        assertEquals(valuesAt(0, 46), events.values(false));
    }

    @Test
    void aPowerCutAtAnyStepLosesNothing() {
        var script = new TieredScript(SETTINGS, 4, 1);
        ScriptedPartition events = script.createTopic("events", List.of(List.of(4)), Map.of("segment.ms", "3600000"))
                .getFirst();
        SimDisk disk = script.host(4).disk();
        events.fill(12);
        events.awaitOffloaded();
        int cuts = 0;
        for (int operation = 1; ; operation += 4, cuts++) {
            events.configure(ON);
            script.await("it is tiered", events::hasHead);
            events.fill(1);
            events.awaitOffloaded();
            long end = events.offset(ScriptedPartition.LATEST);
            disk.crashAtOperation(disk.operations() + operation);
            events.configure(OFF);
            script.await("it crashes or is done", () -> !script.host(4).isUp() || !events.hasHead());
            boolean done = !events.hasHead();
            script.host(4).cutPower();
            script.run(100);
            script.start(4);
            assertEquals(valuesAt(0, end), events.values(false), "operation " + operation);
            awaitUntiered(script, events);
            assertEquals(0, events.localStart(4), "operation " + operation);
            assertEquals(valuesAt(0, end), events.values(false), "operation " + operation);
            if (done) {
                break;
            }
        }
        assertTrue(cuts > 10, cuts + " cuts");
    }

    @Test
    void aRecallThatFindsACorruptLocalBatchHasItRepaired() throws IOException {
        var script = new TieredScript(SETTINGS, 5, 1);
        ScriptedPartition events =
                script.createTopic("events", List.of(List.of(4, 5)), Map.of()).getFirst();
        events.fill(20);
        events.awaitOffloaded();
        events.configure(Map.of("remote.log.copy.disable", "true", "local.retention.ms", "-2"));
        events.fill(8);
        script.run(2_000); // Until then the batches are read from memory.
        script.host(5)
                .disk()
                .flipBit(SegmentFiles.of(events.replica(5).log().directory(), 20, SegmentFiles.LOG), 70 * Byte.SIZE);

        events.configure(OFF);
        awaitUntiered(script, events);

        events.moveLeaderTo(5);
        assertEquals(valuesAt(0, 28), events.values(false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void deletedRecordsStayDeletedIfAFollowerHasNotStoredItsStart(String deleteOnDisable) {
        var script = new TieredScript(SETTINGS, 5, 1);
        ScriptedPartition events = script.createTopic("events", List.of(List.of(4, 5)), TieredRestartTest.KEEP_LOCAL)
                .getFirst();
        events.fill(10);
        events.awaitUploaded();
        script.run(1_000);

        script.host(5).delayIo(5_000_000_000L);
        assertEquals(6, events.deleteRecords(6).lowWatermark());
        events.configure(Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", deleteOnDisable));
        script.run(700);
        script.kill(4);
        script.run(500);
        script.host(5).cutPower();
        script.host(5).delayIo(0);
        script.run(100);
        script.start(5);
        script.run(10_000);

        assertEquals(6, events.offset(ScriptedPartition.EARLIEST));
        script.start(4);
        awaitUntiered(script, events);
    }

    @Test
    void anOldDiskFromTheTieredTimeIsCopiedAgain() {
        var script = new TieredScript(SETTINGS, 5, 1);
        ScriptedPartition events =
                script.createTopic("events", List.of(List.of(4, 5)), Map.of()).getFirst();
        events.fill(20);
        events.awaitOffloaded();
        Drives old = script.host(5).drives().copy(script.cluster.random.split(), false);
        events.configure(OFF);
        awaitUntiered(script, events);

        script.kill(5);
        script.host(5).drives().takeOut(old.logDirs());
        script.host(5).drives().putBack(old.takeOut(old.logDirs()));
        script.start(5);
        script.cluster.awaitInSync();
        events.moveLeaderTo(5);
        assertEquals(valuesAt(0, 20), events.values(false));
    }

    @Test
    void anOldDiskIsCopiedAgainAlthoughItsBrokerIsStillEligible() {
        var script = new TieredScript(SETTINGS, 5, 1);
        ScriptedPartition events = script.createTopic(
                        "events", List.of(List.of(4, 5)), Map.of("min.insync.replicas", "2"))
                .getFirst();
        events.fill(20);
        events.awaitOffloaded();
        Drives old = script.host(5).drives().copy(script.cluster.random.split(), false);
        // The controller recognizes a copy from before the broker's last start.
        script.kill(5);
        script.start(5);
        script.run(3_000);
        script.cluster.awaitInSync();
        events.configure(OFF);
        awaitUntiered(script, events);

        script.kill(4);
        script.kill(5);
        script.host(5).drives().takeOut(old.logDirs());
        script.host(5).drives().putBack(old.takeOut(old.logDirs()));
        script.start(5);
        script.run(3_000);
        script.start(4);
        script.cluster.awaitInSync();
        events.moveLeaderTo(5);
        assertEquals(valuesAt(0, 20), events.values(false));
    }

    @Test
    void anOldDiskFromAnEarlierRemoteLogIsCopiedAgain() {
        var script = new TieredScript(SETTINGS, 5, 1);
        ScriptedPartition events =
                script.createTopic("events", List.of(List.of(4, 5)), Map.of()).getFirst();
        events.fill(20);
        events.awaitOffloaded();
        Drives old = script.host(5).drives().copy(script.cluster.random.split(), false);
        events.configure(OFF);
        awaitUntiered(script, events);
        events.configure(
                Map.of("remote.storage.enable", "true", "remote.log.copy.disable", "true", "local.retention.ms", "-2"));
        script.run(2_000);
        assertEquals(0, events.head().endOffset());

        script.kill(5);
        script.host(5).drives().takeOut(old.logDirs());
        script.host(5).drives().putBack(old.takeOut(old.logDirs()));
        script.start(5);
        script.cluster.awaitInSync();
        events.moveLeaderTo(5);
        assertEquals(valuesAt(0, 20), events.values(false));
    }

    @Test
    void deleteOnDisableKeepsOnlyTheLocalRecords() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(20);
        events.awaitOffloaded();
        events.configure(TieredRestartTest.KEEP_LOCAL);
        events.fill(10);
        events.configure(Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));
        awaitUntiered(script, events);
        script.awaitNoOrphans();
        assertEquals(valuesAt(20, 30), events.values(false));
    }

    @Test
    void aLostObjectDoesNotHoldUpTheRecallOfOtherPartitions() {
        var script = new TieredScript(SETTINGS);
        ScriptedPartition damaged = script.createTopic("damaged", Map.of());
        ScriptedPartition intact = script.createTopic("intact", Map.of());
        for (ScriptedPartition partition : List.of(damaged, intact)) {
            partition.fill(3);
            partition.awaitOffloaded();
        }
        script.bucket.remove(damaged.objects().getFirst().key());
        damaged.configure(OFF);
        script.await("its recall fails", () -> problems(script, 1).contains(TieringProblem.Kind.RECALL_FAILED));

        intact.configure(OFF);
        awaitUntiered(script, intact);
        assertEquals(valuesAt(0, 3), intact.values(false));
        assertTrue(damaged.hasHead());
    }
}
