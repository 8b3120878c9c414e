package io.odradek.sim;

import static io.odradek.sim.ScriptedPartition.valuesAt;
import static io.odradek.sim.TieredUploadTest.problems;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.remote.TierCounters;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.replica.integrity.IntegrityIncidents;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Followers and leaders that continue from the end of the remote log. */
@VirtualTime
final class TieredRestartTest {
    static final Map<String, String> KEEP_LOCAL = Map.of("local.retention.ms", "3600000");
    private static final Map<String, String> ONE_IN_SYNC =
            Map.of("min.insync.replicas", "1", "auto.leader.rebalance.enable", "false");

    static List<IntegrityIncidents.Kind> incidents(TieredScript script, int broker) {
        return script.broker(broker).replicas().integrityStats().incidents().latest().stream()
                .map(IntegrityIncidents.Incident::kind)
                .toList();
    }

    private static ScriptedPartition createOn(TieredScript script, Map<String, String> configs, Integer... replicas) {
        return script.createTopic("events", List.of(List.of(replicas)), configs).getFirst();
    }

    private static void electUncleanly(TieredScript script, ScriptedPartition partition, int broker) {
        script.run(500);
        if (partition.state().leader() == PartitionImage.NO_LEADER) {
            partition.elect(true);
        }
        assertEquals(broker, partition.state().leader());
    }

    private static void moveToOtherDirectory(TieredScript script, ScriptedPartition partition, int broker) {
        Path from = partition.replica(broker).log().directory();
        Path to = script.host(broker).drives().logDirs().stream()
                .filter(directory -> !from.startsWith(directory))
                .findFirst()
                .orElseThrow();
        script.broker(broker)
                .replicas()
                .moveReplica(partition.at.topic(), 0, Optional.of(partition.topicId()), to.toString(), _ -> {});
        script.await(
                "the replica has moved",
                () -> partition
                        .findReplica(broker)
                        .filter(replica -> replica.log().directory().startsWith(to))
                        .isPresent());
    }

    @Test
    void aNewReplicaCopiesOnlyTheTailAndKeepsItsProducersThroughADirectoryMoveAndAPowerCut() {
        var script = new TieredScript(ONE_IN_SYNC, 4, 2);
        ScriptedPartition events = script.createTopic("events", KEEP_LOCAL);
        ScriptedProducer producer = script.producer();
        long offset = producer.send(events, "once");
        events.fill(30);
        events.awaitUploaded();
        events.configure(Map.of("remote.copy.max.age.ms", "3600000", "segment.ms", "3600000"));
        events.fill(3);

        events.reassign(List.of(4));
        script.cluster.awaitInSync();
        assertEquals(4, events.leader());
        assertTrue(events.localStart(4) >= 31, "start " + events.localStart(4));
        assertEquals(offset, producer.resend(events).baseOffset());

        moveToOtherDirectory(script, events, 4);
        assertEquals(offset, producer.resend(events).baseOffset());
        script.host(4).cutPower();
        script.run(1_000);
        script.start(4);
        script.cluster.awaitInSync();
        assertEquals(offset, producer.resend(events).baseOffset());
        assertEquals(valuesAt(1, 34), events.values(true).subList(1, 34));
        assertEquals(List.of(), incidents(script, 4));
    }

    @Test
    void withoutTheStoreAFollowerCopiesWhatTheLeaderHasAndWaitsForTheRest() {
        var script = new TieredScript(Map.of(), 4, 1);
        ScriptedPartition whole = script.createTopic("whole", KEEP_LOCAL);
        ScriptedPartition offloaded = script.createTopic("offloaded", Map.of());
        whole.fill(20);
        offloaded.fill(20);
        whole.awaitUploaded();
        offloaded.awaitOffloaded();

        script.store.faults().outage(Fault.STALL);
        whole.reassign(List.of(1, 2, 4));
        offloaded.reassign(List.of(1, 2, 4));
        script.run(5_000);
        assertEquals(List.of(1, 2, 4), whole.state().replicas());
        assertEquals(0, whole.localStart(4));
        assertFalse(offloaded.state().isr().contains(4));
        assertTrue(problems(script, 4).contains(TieringProblem.Kind.REPLICA_START_FAILED));

        script.store.heal();
        script.cluster.awaitInSync();
        script.run(1_000);
        assertEquals(20, offloaded.localStart(4));
        assertEquals(0, whole.localStart(4));
        assertEquals(List.of(), problems(script, 4));
    }

    @Test
    void aFormerLeaderWhoseTailDivergesBelowTheNewLeadersLocalStartForgetsIt() throws IOException {
        var script = new TieredScript(ONE_IN_SYNC, 5, 1);
        ScriptedPartition events = createOn(script, Map.of(), 4, 5);
        events.fill(5);
        events.awaitOffloaded();

        // Broker 4 appends records that broker 5 never receives.
        var ghost = new BatchBuilder().producer(777, (short) 0, 0);
        for (int i = 0; i < 30; i++) {
            ghost.add(script.nowMs(), null, ScriptedPartition.bytes("ghost"));
        }
        var _ = events.replica(4)
                .log()
                .appendAsLeader(ghost.build(), events.state().leaderEpoch(), script.nowMs());
        script.host(4).kill();
        script.await("broker 5 leads", () -> events.state().leader() == 5);
        events.fill(10);
        events.awaitOffloaded();
        events.configure(KEEP_LOCAL);
        events.fill(10);

        script.start(4);
        script.cluster.awaitInSync();
        assertNull(events.replica(4).log().producer(777));
        events.moveLeaderTo(4);
        assertEquals(valuesAt(0, 25), events.values(false));
        assertEquals(List.of(), incidents(script, 4));
    }

    @Test
    void aSingleReplicaThatLostItsDiskWaitsForTheStoreAndEndsTheUploadedTransactions() {
        var script = new TieredScript(ONE_IN_SYNC, 4, 1);
        ScriptedPartition events = createOn(script, Map.of(), 4);
        ScriptedProducer aborting = script.producer("aborting");
        ScriptedProducer committing = script.producer("committing");
        ScriptedProducer blocking = script.producer("blocking");
        ScriptedProducer idempotent = script.producer();
        long offset = idempotent.send(events, "once");
        aborting.send(events, "aborted");
        committing.send(events, "committed");
        // The open transaction keeps the other two markers out of the bucket.
        long floor = blocking.send(events, "lost");
        aborting.abort();
        committing.commit();
        script.await("the stable records are uploaded", () -> events.head().endOffset() == floor);

        script.store.faults().outage(Fault.STALL);
        script.wipe(4);
        script.start(4);
        electUncleanly(script, events, 4);
        script.run(3_000);
        assertEquals(
                ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                events.fetch(4, 0, false).errorCode());
        assertTrue(problems(script, 4).contains(TieringProblem.Kind.REPLICA_START_FAILED));

        script.store.heal();
        assertEquals(offset, idempotent.resend(events).baseOffset());
        assertEquals(floor + 2, events.offset(ScriptedPartition.LATEST));
        aborting.send(events, "next");
        aborting.commit();
        assertEquals(List.of("once", "committed", "next"), events.values(true));
        events.awaitOffloaded();
        assertEquals(List.of("once", "committed", "next"), events.values(true));
    }

    @Test
    void anUncleanLeaderOnAnotherBranchQuarantinesItAndServesTheBuckets() {
        var script = new TieredScript(ONE_IN_SYNC, 5, 1);
        ScriptedPartition events = createOn(script, KEEP_LOCAL, 4, 5);
        events.fill(5);
        events.awaitUploaded();
        script.kill(5);
        script.store.outage(4, Fault.STALL);
        for (int i = 0; i < 20; i++) {
            events.produce(null, "other branch");
        }
        script.kill(4);
        script.run(3_000);
        script.store.heal();
        script.start(5);
        electUncleanly(script, events, 5);
        events.fill(10);
        events.awaitUploaded();
        script.kill(5);

        script.start(4);
        electUncleanly(script, events, 4);
        assertEquals(15, events.offset(ScriptedPartition.LATEST));
        events.fill(10);
        assertEquals(valuesAt(0, 25), events.values(false));
        assertEquals(List.of(IntegrityIncidents.Kind.QUARANTINED), incidents(script, 4));
        assertEquals(
                20,
                script.broker(4)
                        .replicas()
                        .integrityStats()
                        .quarantinedOffsets()
                        .sum());
        script.start(5);
        script.cluster.awaitInSync();
        assertEquals(List.of(), incidents(script, 5));
    }

    @Test
    void aRepairUsesTheObjectsOfAnEarlierLeaderUpToAnUncleanElection() {
        var script = new TieredScript(ONE_IN_SYNC, 5, 1);
        ScriptedPartition events = createOn(script, Map.of(), 4, 5);
        events.fill(5);
        events.awaitOffloaded();
        script.kill(5);
        script.kill(4);
        script.wipe(5);
        script.start(5);
        electUncleanly(script, events, 5);
        events.fill(5);
        events.awaitOffloaded();
        script.awaitNoOrphans();

        // One missing entry then stands for the objects of both leaders.
        Map<String, ByteBuffer> objects = new HashMap<>();
        events.objects()
                .forEach(object -> objects.put(
                        object.key(), script.bucket.read(object.key()).orElseThrow()));
        objects.keySet().forEach(script.bucket::remove);
        script.bucket.remove(events.head().manifest().key());
        events.fill(1);
        events.awaitUploaded();
        objects.forEach(script.bucket::write);
        events.configure(Map.of("remote.log.accept.loss", "true"));
        script.run(10_000);
        assertEquals(valuesAt(0, 11), events.values(false));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void aRepairRefusesWhatAnEarlierLeaderUploadedAboveAnUncleanElection(int committed) {
        // An identical cluster provides the upload that broker 4 could not commit.
        var twin = new TieredScript(ONE_IN_SYNC, 5, 1);
        ScriptedPartition givenUp = createOn(twin, Map.of(), 4, 5);
        givenUp.fill(committed);
        givenUp.awaitOffloaded();
        givenUp.produce(null, "other branch");
        givenUp.awaitUploaded();
        String orphan = givenUp.objects().getLast().key();

        var script = new TieredScript(ONE_IN_SYNC, 5, 1);
        ScriptedPartition events = createOn(script, Map.of(), 4, 5);
        events.fill(committed);
        events.awaitOffloaded();
        script.kill(5);
        script.kill(4);
        script.wipe(5);
        script.start(5);
        electUncleanly(script, events, 5);
        events.fill(1);
        events.awaitOffloaded();
        script.awaitNoOrphans();
        assertTrue(orphan.startsWith(events.head().directory()));

        script.bucket.remove(events.objects().getLast().key());
        script.bucket.remove(events.head().manifest().key());
        script.bucket.write(orphan, twin.bucket.read(orphan).orElseThrow());
        events.fill(1);
        events.configure(Map.of("remote.log.accept.loss", "true"));
        script.run(10_000);
        var expected = new ArrayList<>(valuesAt(0, committed + 2));
        expected.remove(committed);
        assertEquals(expected, events.values(false));
    }

    @Test
    void aCleanElectionNeedsNoRequest() {
        var script = new TieredScript();
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(20);
        events.awaitOffloaded();
        script.store.faults().outage(Fault.STALL);
        script.kill(1);
        events.fill(5);
        script.start(1);
        script.cluster.awaitInSync();
        assertEquals(25, events.offset(ScriptedPartition.LATEST));
    }

    @Test
    void replicasBeyondTheConcurrentRestartsWaitForASlot() {
        var script = new TieredScript(ONE_IN_SYNC, 4, 1);
        List<ScriptedPartition> partitions =
                script.createTopic("events", Collections.nCopies(20, List.of(1, 4)), Map.of());
        script.wipe(4);
        partitions.forEach(partition -> partition.fill(1));
        partitions.forEach(ScriptedPartition::awaitOffloaded);

        script.store.faults().outage(Fault.STALL);
        script.start(4);
        script.await("a read times out", () -> count(script, 4, TierCounters.Counter.BUILD_STATE_ERRORS) > 0);
        assertEquals(
                16,
                count(script, 4, TierCounters.Counter.BUILD_STATE_REQUESTS)
                        - count(script, 4, TierCounters.Counter.BUILD_STATE_ERRORS),
                "reads in flight");

        script.store.heal();
        script.cluster.awaitInSync();
        partitions.forEach(partition -> assertEquals(1, partition.localStart(4)));
    }

    @Test
    void aFollowerStopsWaitingForALostObjectThatNobodyRepairs() {
        var script = new TieredScript(ONE_IN_SYNC, 4, 1);
        ScriptedPartition events = createOn(script, Map.of(), 1, 4);
        events.fill(3);
        events.awaitOffloaded();
        script.bucket.remove(events.objects().getLast().key());

        script.wipe(4);
        script.start(4);
        script.await("the follower starts", () -> events.findReplica(4).isPresent() && events.localStart(4) == 3);
        script.cluster.awaitInSync();
        assertEquals(12, count(script, 4, TierCounters.Counter.BUILD_STATE_ERRORS));
    }

    private static long count(TieredScript script, int broker, TierCounters.Counter counter) {
        return Objects.requireNonNull(script.broker(broker).tier())
                .counters()
                .total()
                .get(counter);
    }
}
