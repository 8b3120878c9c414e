package io.odradek.sim;

import static io.odradek.sim.TieredUploadTest.problems;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.remote.TieringProblem;
import io.odradek.controller.image.BucketLayout;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import io.odradek.log.remote.RemoteKey;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Retention and DeleteRecords across both tiers, and the deletion of objects that they leave. */
@VirtualTime
final class TieredRetentionTest {
    private static final int BATCH_BYTES = 170;
    private static final String HOUR = "3600000";

    @Test
    void theSizeLimitDeletesOnlyWhatADelayHasLetConsumersRead() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic("events", Map.of("delivery.delay.ms", "5000"));
        events.fill(20);
        events.awaitUploaded();
        script.run(70_000);
        events.fill(20);
        events.awaitUploaded();
        events.configure(Map.of("retention.bytes", "0"));
        script.run(30_000);
        assertEquals(20, events.offset(ScriptedPartition.EARLIEST));
        script.run(40_000);
        assertTrue(events.offset(ScriptedPartition.EARLIEST) > 20);
    }

    @Test
    void manySegmentsThatAreDeletedAtOnceAreClosedWhileClientsGoOn() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic("events", Map.of("local.retention.ms", HOUR));
        events.fill(200);
        events.awaitUploaded();
        SimDisk disk = script.host(events.leader()).disk();
        Set<Path> openBefore = disk.openFilesByName().keySet();

        events.configure(Map.of("local.retention.ms", "1"));
        events.awaitLocalStart(190);
        events.fill(1);
        script.run(500);

        List<Path> deleted =
                openBefore.stream().filter(file -> !disk.files().contains(file)).toList();
        assertTrue(deleted.size() > 20, deleted::toString);
        assertEquals(
                List.of(),
                deleted.stream().filter(disk.openFilesByName()::containsKey).toList());
        assertEquals(ScriptedPartition.valuesAt(0, 201), events.values(false));
    }

    @Test
    void bytesInBothTiersCountOnceAndTheStartSurvivesLeaderChangesAndRestarts() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic(
                "events",
                Map.of(
                        "retention.bytes", Integer.toString(60 * BATCH_BYTES),
                        "local.retention.bytes", Integer.toString(40 * BATCH_BYTES),
                        "local.retention.ms", HOUR));
        events.fill(60);
        events.awaitUploaded();
        events.awaitLocalStart(1);
        events.moveLeaderTo(2);
        script.kill(2);
        script.start(2);
        script.cluster.awaitInSync();
        events.moveLeaderTo(2);
        script.run(1_000);
        assertEquals(0, events.replica(2).logStartOffset());
        assertTrue(events.localStart(2) <= 20);

        events.fill(40);
        events.awaitUploaded();
        script.run(1_000);
        long start = events.head().startOffset();
        assertTrue(start <= 40 && events.objects().getFirst().endOffset() > 40, "start " + start);
        assertEquals(start, events.head().manifest().baseOffset());
        script.awaitNoOrphans();
    }

    @Test
    void retentionAndDeleteRecordsGoOnWhileTheStoreIsDown() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(30);
        events.awaitOffloaded();
        script.store.faults().outage(Fault.STALL);
        events.fill(30);
        script.run(2_000);
        assertEquals(30, events.localStart(1));

        assertEquals(7, events.deleteRecords(7).lowWatermark());
        assertEquals(7, events.deleteRecords(3).lowWatermark());
        assertEquals(33, events.deleteRecords(33).lowWatermark());
        assertEquals(33, events.head().startOffset());
        List.of(1, 2, 3).forEach(broker -> assertEquals(33, events.localStart(broker)));

        events.configure(Map.of("retention.ms", "1000"));
        events.awaitLocalStart(60);
        assertEquals(60, events.head().startOffset());
        assertEquals(30, events.head().endOffset());

        events.configure(Map.of("retention.ms", HOUR));
        events.fill(5);
        script.store.heal();
        events.awaitOffloaded();
        assertEquals(60, events.head().manifest().baseOffset());
        script.awaitNoOrphans();
        assertEquals(List.of(), problems(script, 1));
    }

    @Test
    void anExistingTopicIsTieredFromItsStartAndNoReplicaDeletesUnflushedRecords() {
        var script = new TieredScript(Map.of("log.flush.policy", "page-cache"));
        ScriptedPartition events = script.createTopic("events", Map.of("remote.storage.enable", "false"));
        script.producer().send(events, "a", "b", "c");
        events.fill(30);
        events.deleteRecords(1);

        events.configure(Map.of("remote.storage.enable", "true"));
        script.await("all replicas have deleted their records", () -> {
            var logs = List.of(1, 2, 3).stream()
                    .map(broker -> events.replica(broker).log())
                    .toList();
            logs.forEach(log -> assertTrue(log.logStartOffset() <= Math.max(1, log.flushedOffset()), log.toString()));
            return logs.stream().allMatch(log -> log.logStartOffset() == 33);
        });

        assertEquals(1, events.offset(ScriptedPartition.EARLIEST));
        assertEquals(List.of("b", "c"), events.values(false).subList(0, 2));
        assertEquals(32, events.values(false).size());
    }

    @Test
    void aGapIsClosedOnlyIfItsRecordsWereDeletedBeforeTieringBegan() throws IOException {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic("events", Map.of("remote.storage.enable", "false"));
        events.fill(10);
        events.configure(
                Map.of("remote.storage.enable", "true", "remote.log.copy.disable", "true", "local.retention.ms", "-2"));
        script.await("the remote log is active", events::hasHead);
        events.fill(10);

        events.replica(1).log().advanceLogStart(5, script.nowMs()).run();
        script.run(1_000);
        assertEquals(5, events.head().startOffset());

        events.replica(1).log().advanceLogStart(15, script.nowMs()).run();
        events.configure(Map.of("remote.log.copy.disable", "false"));
        script.run(5_000);
        assertEquals(5, events.head().nextUploadOffset());
        assertEquals(5, events.localStart(2));
        assertEquals(List.of(TieringProblem.Kind.GAP), problems(script, 1));

        events.deleteRecords(15);
        events.awaitUploaded();
        assertEquals(List.of(), problems(script, 1));
    }

    @Test
    void futureTimestampsAndDelaysKeepRecordsButNotOnTheLocalDisk() {
        var script = new TieredScript();
        Map<String, String> brief = Map.of("retention.ms", "3000", "local.retention.ms", "1000");
        ScriptedPartition future = script.createTopic("future", brief);
        ScriptedPartition delayed = script.createTopic("delayed", brief);
        ScriptedPartition plain = script.createTopic("plain", brief);
        ScriptedPartition compacted =
                script.createTopic("compacted", Map.of("cleanup.policy", "compact", "retention.ms", "1000"));
        ScriptedPartition both =
                script.createTopic("both", Map.of("cleanup.policy", "compact,delete", "retention.ms", "1000"));
        delayed.configure(Map.of("delivery.delay.ms", "600000"));
        future.produce(new BatchBuilder().add(script.nowMs() + 600_000, null, ScriptedPartition.bytes("later")));
        List.of(delayed, plain, compacted, both).forEach(partition -> partition.produce("key", "value"));

        script.run(8_000);

        List.of(future, delayed, plain, compacted, both).forEach(partition -> assertEquals(1, partition.localStart(2)));
        assertEquals(
                List.of(0L, 0L, 1L, 0L, 1L),
                List.of(future, delayed, plain, compacted, both).stream()
                        .map(partition -> partition.head().startOffset())
                        .toList());
    }

    @Test
    void failedUploadsLeaveNoOrphanEvenIfNothingIsEverUploadedAgain() {
        var script = new TieredScript(Map.of("log.local.retention.ms", "-2"));
        ScriptedPartition idle = script.createTopic("idle", Map.of());
        ScriptedPartition moved =
                script.createTopic("moved", List.of(List.of(2, 3)), Map.of()).getFirst();
        script.await("both are active", () -> idle.hasHead() && moved.hasHead());
        script.run(5_000);
        script.store.faults().outage(Fault.LATE);
        idle.fill(10);
        moved.fill(10);
        script.run(3_000);
        idle.configure(Map.of("remote.log.copy.disable", "true"));
        moved.configure(Map.of("remote.log.copy.disable", "true"));
        script.kill(2);
        assertFalse(script.bucket.keys(idle.head().directory()).isEmpty());
        assertFalse(script.bucket.keys(moved.head().directory()).isEmpty());
        script.store.heal();
        script.store.faults().pageSize(2).failNext(Operation.DELETE, Fault.PARTIAL_DELETE);

        script.awaitNoOrphans();

        assertEquals(List.of(), script.bucket.keys(idle.head().directory()));
    }

    @Test
    void prunedObjectsOutliveTheGraceTimeAndLargeLogsAreSweptInParts() {
        var script = new TieredScript(Map.of("remote.log.object.bytes", "1"));
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(540);
        events.awaitOffloaded();
        script.awaitNoOrphans();
        script.run(7_000);
        String first = events.objects().getFirst().key();
        script.store.faults().pageSize(20);
        long lists = script.store.requests(Operation.LIST);

        events.deleteRecords(10);
        script.run(2_500);
        assertEquals(10, events.head().manifest().baseOffset());
        assertTrue(script.bucket.contains(first));
        events.fill(2);
        events.awaitUploaded();
        script.awaitNoOrphans();

        assertFalse(script.bucket.contains(first));
        // Each replica also lists the new objects before it deletes their records.
        assertTrue(script.store.requests(Operation.LIST) - lists <= 5 + 3);
    }

    @Test
    void aDeletedTopicIsPurgedByTheNextHousekeeperIncludingLatePuts() {
        var script = new TieredScript(Map.of("deleted.topic.retention.ms", "0"));
        ScriptedPartition events = script.createTopic("events", Map.of());
        ScriptedPartition kept = script.createTopic("kept", Map.of());
        events.fill(30);
        kept.fill(3);
        events.awaitOffloaded();
        kept.awaitOffloaded();
        String directory = BucketLayout.of(script.image()).topic(events.topicId());
        String late = new RemoteKey(events.head().directory(), 30, 99, 0, 1, RemoteKey.Kind.DATA).toString();
        script.store.faults().pageSize(3);

        script.deleteTopic("events");
        script.await("the topic is emptied", () -> script.bucket.keys(directory).isEmpty());
        assertEquals(1, script.image().tiering().purgeTasks().size());
        script.kill(1);
        script.run(1_000);
        script.bucket.write(late, ScriptedPartition.bytes("late"));

        script.awaitNoOrphans();
        assertEquals(List.of(), script.bucket.keys(directory));
        kept.objects().forEach(object -> assertTrue(script.bucket.contains(object.key())));
    }

    @Test
    void nothingIsDeletedFromTheBucketWhileTheLastBackupNeedsIt() {
        var script = new TieredScript(Map.of("deleted.topic.retention.ms", "0", "remote.log.backup.interval.ms", HOUR));
        ScriptedPartition events = script.createTopic("events", Map.of());
        ScriptedPartition deleted = script.createTopic("deleted", Map.of());
        events.fill(20);
        deleted.fill(3);
        events.awaitOffloaded();
        script.run(5_000);
        List<String> keys = List.of(
                events.objects().getFirst().key(), deleted.objects().getFirst().key());

        events.deleteRecords(20);
        script.deleteTopic("deleted");
        script.run(10_000);
        keys.forEach(key -> assertTrue(script.bucket.contains(key), key));

        script.configureBrokers(Map.of("remote.log.backup.interval.ms", "-1"));
        script.awaitNoOrphans();
        keys.forEach(key -> assertFalse(script.bucket.contains(key), key));
    }
}
