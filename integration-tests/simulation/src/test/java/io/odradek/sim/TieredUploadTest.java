package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.remote.TierCounters;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.tiering.upload.PartitionUploader;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** When a leader uploads, within which budgets, and what keeps it from uploading. */
@VirtualTime
final class TieredUploadTest {
    private static final String HOUR = "3600000";

    /** Nothing but an object's size makes records due. */
    private static final Map<String, String> PATIENT =
            Map.of("remote.copy.max.age.ms", HOUR, "segment.ms", HOUR, "local.retention.ms", "-2");

    static TierServices tier(TieredScript script, int broker) {
        return Objects.requireNonNull(script.broker(broker).tier());
    }

    static List<TieringProblem.Kind> problems(TieredScript script, int broker) {
        return tier(script, broker).problems().current().stream()
                .map(TieringProblem::kind)
                .toList();
    }

    @Test
    void recordsAreDueBySizeByAgeBySealedSegmentAndOnDemand() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic("events", PATIENT);
        events.fill(30);
        script.run(2_000);
        // A batch has 170 bytes, so 11 fill an object.
        assertEquals(
                List.of(11L, 22L),
                events.objects().stream().map(ObjectEntry::endOffset).toList());

        events.configure(Map.of("remote.copy.max.age.ms", "10000"));
        script.run(5_000);
        assertEquals(22, events.head().endOffset());
        script.run(4_000);
        assertEquals(30, events.head().endOffset());

        events.configure(Map.of("remote.copy.max.age.ms", HOUR, "segment.ms", "1000"));
        events.fill(3);
        script.run(500);
        assertEquals(30, events.head().endOffset());
        script.run(1_000);
        events.fill(1);
        script.run(500);
        assertEquals(33, events.head().endOffset());

        var uploader = Objects.requireNonNull(events.replica(1).tier()).part(PartitionUploader.class);
        Objects.requireNonNull(uploader).uploadTo(34);
        script.run(500);
        assertEquals(34, events.head().endOffset());
        assertEquals(
                events.head().manifest().bytes(),
                tier(script, 1).counters().total().get(TierCounters.Counter.COPY_BYTES));

        script.awaitNoOrphans();
        script.run(10_000);
        long puts = script.store.requests(Operation.PUT);
        long lists = script.store.requests(Operation.LIST);
        long gets = script.store.requests(Operation.GET);
        script.run(29_000);
        assertEquals(puts, script.store.requests(Operation.PUT));
        assertEquals(lists, script.store.requests(Operation.LIST));
        assertTrue(script.store.requests(Operation.GET) <= gets + 3, "each broker reads only the marker");
    }

    @Test
    void localRetentionDoesNotWaitForTheMaximumAge() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic(
                "events", Map.of("remote.copy.max.age.ms", HOUR, "segment.ms", HOUR, "local.retention.ms", "2000"));
        events.fill(3);
        script.run(1_500);
        assertEquals(0, events.head().endOffset());
        script.run(1_500);
        List.of(1, 2, 3).forEach(broker -> assertEquals(3, events.localStart(broker)));
        assertEquals(ScriptedPartition.valuesAt(0, 3), events.values(false));
    }

    @Test
    void theCopyLagAndCopyDisableHoldSegmentsBack() {
        var script = new TieredScript(Map.of("log.local.retention.ms", "-2"));
        ScriptedPartition byAge = script.createTopic("by-age", Map.of("remote.copy.lag.ms", "8000"));
        ScriptedPartition bySize =
                script.createTopic("by-size", Map.of("remote.copy.lag.ms", HOUR, "remote.copy.lag.bytes", "3400"));
        ScriptedPartition disabled = script.createTopic("disabled", Map.of("remote.log.copy.disable", "true"));
        byAge.fill(20);
        bySize.fill(50);
        disabled.fill(20);
        script.run(2_000);

        assertEquals(0, byAge.head().endOffset());
        long uploaded = bySize.head().endOffset();
        assertTrue(uploaded <= 30 && bySize.replica(1).log().segmentEnd(uploaded) > 30, "uploaded " + uploaded);
        script.run(7_000);
        assertEquals(20, byAge.head().endOffset());
        assertEquals(0, disabled.head().endOffset());

        disabled.configure(Map.of("remote.log.copy.disable", "false"));
        disabled.awaitUploaded();
    }

    @Test
    void aBacklogIsUploadedInParallelAndSharesTheQuotaFairly() {
        var script = new TieredScript(Map.of("log.local.retention.ms", "-2", "remote.log.upload.concurrency", "3"));
        Map<String, String> held = Map.of("remote.log.copy.disable", "true");
        ScriptedPartition alone = script.createTopic("alone", held);
        alone.fill(110);
        script.store.faults().latency(100, 100);
        alone.configure(Map.of("remote.log.copy.disable", "false"));
        int[] parallel = {0};
        script.await("the backlog is committed", () -> {
            parallel[0] = Math.max(parallel[0], script.store.pendingRequests(1));
            return alone.head().endOffset() > 0;
        });
        assertEquals(3, parallel[0]);
        assertTrue(
                alone.objects().size() >= 9 && alone.head().generation() == 1,
                alone.head().toString());
        alone.awaitUploaded();

        List<ScriptedPartition> shared = script.createTopic("shared", List.of(List.of(1, 2), List.of(1, 3)), held);
        shared.forEach(partition -> partition.fill(100));
        script.configureBrokers(Map.of("remote.log.manager.copy.max.bytes.per.second", "1000"));
        TierCounters.Counts counts = tier(script, 1).counters().total();
        long before = counts.get(TierCounters.Counter.COPY_BYTES);
        shared.getFirst().configure(Map.of("remote.log.copy.disable", "false"));
        script.run(12_000);
        long copied = counts.get(TierCounters.Counter.COPY_BYTES) - before;
        assertTrue(copied >= 9_000 && copied <= 13_000, "copied " + copied);
        shared.forEach(partition ->
                assertTrue(partition.head().endOffset() >= 15, partition.head().toString()));

        script.configureBrokers(Map.of("remote.log.manager.copy.max.bytes.per.second", ""));
        script.run(4_000);
        shared.forEach(partition -> assertEquals(100, partition.head().endOffset()));
    }

    @Test
    void anOpenTransactionHoldsUploadsBackAndIsReported() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(5);
        ScriptedProducer producer = script.producer("writer");
        producer.send(events, "open");
        events.fill(20);
        script.run(62_000);
        assertEquals(5, events.head().endOffset());
        assertTrue(events.localStart(1) <= 5);
        assertEquals(List.of(TieringProblem.Kind.UPLOAD_BLOCKED), problems(script, 1));

        producer.abort();
        events.awaitOffloaded();
        assertEquals(List.of(), problems(script, 1));
    }

    @Test
    void aCorruptBatchIsRepairedBeforeItIsUploaded() throws IOException {
        var script = new TieredScript(Map.of("log.local.retention.ms", "-2"));
        ScriptedPartition events = script.createTopic("events", Map.of("remote.log.copy.disable", "true"));
        events.fill(20);
        script.run(1_000); // Until then they are read from memory.
        var disk = script.host(1).disk();
        disk.flipBit(events.replica(1).log().directory().resolve("0".repeat(20) + ".log"), 100 * Byte.SIZE);

        events.configure(Map.of("remote.log.copy.disable", "false", "local.retention.ms", "0"));
        events.awaitOffloaded();

        assertTrue(tier(script, 1).counters().total().get(TierCounters.Counter.COPY_ERRORS) > 0);
        assertEquals(20 * 170, events.head().manifest().bytes());
        assertEquals(List.of(), problems(script, 1));
    }

    @Test
    void uploadsGoOnIfTheLastObjectOrTheManifestIsLost() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(5);
        events.awaitOffloaded();
        script.bucket.remove(events.objects().getLast().key());
        events.fill(5);
        script.run(1_000);
        assertEquals(5, events.head().endOffset());
        assertTrue(problems(script, 1).contains(TieringProblem.Kind.UPLOAD_FAILED));
        events.awaitUploaded();

        script.bucket.remove(events.head().manifest().key());
        events.fill(5);
        events.awaitOffloaded();
        assertEquals(
                ScriptedPartition.valuesAt(5, 15).size(), events.read(5, false).size());
        events.deleteRecords(5);
        script.await("it is pruned", () -> events.head().manifest().baseOffset() == 5);
        script.awaitNoOrphans();
    }

    @Test
    void aWrongBucketOrCredentialGivesOneErrorAndNothingLocalIsDeleted() {
        var script = new TieredScript();
        script.store.faults().outage(Fault.DENIED);
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(10);
        script.run(3_000);
        assertFalse(events.hasHead());
        assertEquals(List.of(TieringProblem.Kind.STORE_MISCONFIGURED), problems(script, 1));
        assertEquals(0, events.localStart(1));
        script.store.heal();
        events.awaitOffloaded();

        script.kill(3);
        script.store.misdirect(3, true);
        script.start(3);
        script.cluster.awaitInSync();
        events.fill(10);
        events.awaitUploaded();
        script.run(2_000);
        assertEquals(List.of(TieringProblem.Kind.STORE_UNVERIFIED), problems(script, 3));
        assertEquals(List.of(TieringProblem.Kind.REPLICA_UNVERIFIED), problems(script, 1));
        List.of(1, 2, 3).forEach(broker -> assertEquals(10, events.localStart(broker)));

        events.moveLeaderTo(3);
        long puts = script.store.requests(Operation.PUT);
        events.fill(10);
        script.run(2_000);
        assertEquals(puts, script.store.requests(Operation.PUT));
        assertEquals(10, events.localStart(3));

        script.kill(3);
        script.store.misdirect(3, false);
        script.start(3);
        script.cluster.awaitInSync();
        events.awaitOffloaded();
        List.of(1, 2, 3).forEach(broker -> assertEquals(List.of(), problems(script, broker)));
        assertEquals(
                1,
                script.bucket.keys("").stream()
                        .filter(key -> key.endsWith("cluster.json"))
                        .count());
    }
}
