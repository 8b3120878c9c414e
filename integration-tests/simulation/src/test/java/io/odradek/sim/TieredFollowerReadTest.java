package io.odradek.sim;

import static io.odradek.sim.ScriptedPartition.valueAt;
import static io.odradek.sim.TieredRestartTest.KEEP_LOCAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.PartitionImage;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.sim.check.WatermarkNeverFalls;
import io.odradek.sim.mixed.model.FetchedRecords;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Consumers with {@code client.rack}, which read a tiered partition from a follower where they can. */
@VirtualTime
final class TieredFollowerReadTest {
    private final TieredScript script = new TieredScript(
            Map.of(
                    "broker.rack", "rack-{id}",
                    "replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector",
                    "min.insync.replicas", "1",
                    "auto.leader.rebalance.enable", "false"),
            5,
            1);

    private ScriptedPartition createOn(Map<String, String> configs, Integer... replicas) {
        return script.createTopic("events", List.of(List.of(replicas)), configs).getFirst();
    }

    @Test
    void theDebuggingReplicaIdGetsAFollowersOwnOffsets() {
        ScriptedPartition tiered = createOn(Map.of(), 5, 4);
        ScriptedPartition plain = script.createTopic(
                        "plain", List.of(List.of(5, 4)), Map.of("remote.storage.enable", "false"))
                .getFirst();
        tiered.fill(3);
        plain.fill(2);

        assertEquals(3, tiered.listOffsetsAt(4, -2, -1).offset());
        assertEquals(2, plain.listOffsetsAt(4, -2, -1).offset());
        assertEquals(0, plain.listOffsetsAt(4, -2, 0).offset());
        assertEquals(
                ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                tiered.listOffsetsAt(4, -2, 0).errorCode());
        assertEquals(
                ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                plain.listOffsetsAt(4, -1, -1).errorCode());
    }

    /** One fetch of a consumer in the rack of broker 4. */
    private PartitionData fetch(ScriptedPartition events, int broker, long offset) {
        var request = FetchRequest.builder()
                .replicaId(-1)
                .maxWaitMs(500)
                .minBytes(1)
                .maxBytes(1 << 20)
                .sessionEpoch(-1)
                .topics(events.fetchRequest(offset, false, 1 << 20).topics())
                .rackId("rack-4")
                .build();
        return script.call(broker, request, 12, FetchResponse.class)
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private void assertServes(String value, ScriptedPartition events, int broker, long offset) {
        PartitionData data = fetch(events, broker, offset);
        assertEquals(ErrorCode.NONE.code(), data.errorCode());
        assertEquals(-1, data.preferredReadReplica());
        assertEquals(0, data.logStartOffset());
        var records = FetchedRecords.decode(data.records(), offset, null).records();
        assertEquals(value, ScriptedPartition.text(records.getFirst().value()));
    }

    private void assertSendsToLeader(ScriptedPartition events, int broker, long offset) {
        assertEquals(
                ErrorCode.NOT_LEADER_OR_FOLLOWER,
                ErrorCode.forCode(fetch(events, broker, offset).errorCode()));
    }

    @Test
    void theLeaderServesRemoteRecordsAndPrefersTheFollowerForLocalOnes() {
        ScriptedPartition events = createOn(Map.of(), 5, 4);
        events.fill(20);
        events.awaitOffloaded();
        events.configure(KEEP_LOCAL);
        events.fill(10);
        script.run(1_000);

        assertServes(valueAt(0), events, 5, 0);
        assertServes(valueAt(19), events, 5, 19);
        assertEquals(4, fetch(events, 5, 20).preferredReadReplica());
        assertServes(valueAt(20), events, 4, 20);
        // OFFSET_OUT_OF_RANGE would make a consumer that has fallen behind reset its offset.
        assertSendsToLeader(events, 4, 19);
    }

    @Test
    void aFollowerThatHasOnlyTheTailIsNotPreferredBelowIt() {
        ScriptedPartition events = createOn(KEEP_LOCAL, 5);
        events.fill(20);
        events.awaitUploaded();
        events.reassign(List.of(5, 4));
        script.cluster.awaitInSync();
        events.fill(5);
        script.run(1_000);
        assertEquals(List.of(0L, 20L), List.of(events.localStart(5), events.localStart(4)));

        assertServes(valueAt(19), events, 5, 19);
        assertEquals(4, fetch(events, 5, 20).preferredReadReplica());
        assertSendsToLeader(events, 4, 19);
    }

    @Test
    void aFollowerServesNothingUntilItHasDroppedWhatAnUncleanElectionGaveUp() {
        ScriptedPartition events = createOn(KEEP_LOCAL, 4, 5);
        events.fill(5);
        events.awaitUploaded();
        script.kill(5);
        events.configure(Map.of("remote.copy.max.age.ms", "3600000", "segment.ms", "3600000"));
        for (int i = 0; i < 5; i++) {
            events.produce(null, "other branch");
        }
        // After a clean shutdown, the high watermark covers those records.
        script.host(4).stop();
        script.await("broker 4 is down", () -> !script.host(4).isUp());
        assertEquals(5, events.head().endOffset());
        script.start(5);
        script.run(500);
        events.elect(true);
        events.configure(Map.of("remote.copy.max.age.ms", ""));
        events.fill(10);
        events.awaitUploaded();

        script.cluster.world.streams().cut(4, 5);
        script.start(4);
        script.await("broker 4 has opened its log", () -> events.findReplica(4).isPresent());
        assertEquals(10, events.replica(4).replica().highWatermark());
        assertSendsToLeader(events, 4, 7);

        script.cluster.world.streams().heal();
        script.cluster.awaitInSync();
        assertServes(valueAt(7), events, 4, 7);
    }

    /** The state in which {@link WatermarkNeverFalls} lets the high watermark of an emptied replica fall. */
    @Test
    void aFollowerThatIsEmptiedAfterAnUncleanElectionServesNothingAndIsNotElected() {
        ScriptedPartition events = createOn(KEEP_LOCAL, 5, 3, 4);
        events.fill(5);
        script.run(1_000);
        var checker = new WatermarkNeverFalls(_ -> false);
        checker.poll(List.of(script.host(4)));
        assertEquals(
                List.of(0L, 5L),
                List.of(events.localStart(4), events.replica(4).replica().highWatermark()));

        script.host(4).pause();
        script.await("broker 4 is out of sync", () -> !events.state().isr().contains(4));
        events.fill(15);
        events.configure(Map.of("local.retention.ms", "0"));
        script.await(
                "the leader has only remote records", () -> events.localStart(5) == 20 && events.localStart(3) == 20);
        events.configure(Map.of("remote.copy.max.age.ms", "3600000", "segment.ms", "3600000"));
        script.host(4).resume();
        stepUntil(() -> events.findReplica(4)
                .filter(follower -> follower.log().logStartOffset() == 20)
                .isPresent());
        script.host(4).pause();
        script.kill(3);
        events.produce(null, "other branch");
        script.kill(5);
        script.start(3);
        script.run(10_000);
        events.elect(true);
        script.cluster.world.streams().cut(4, 3);
        script.store.outage(4, Fault.STALL);
        script.host(4).resume();
        script.run(5_000);
        assertEquals(0, events.replica(4).replica().highWatermark());
        checker.poll(List.of(script.host(4)));

        for (long offset : new long[] {0, 4, 5, 20}) {
            PartitionData data = fetch(events, 4, offset);
            assertEquals(ErrorCode.NONE.code(), data.errorCode());
            assertEquals(3, data.preferredReadReplica());
        }
        assertServes(valueAt(4), events, 3, 4);
        script.kill(3);
        script.run(10_000);
        assertEquals(PartitionImage.NO_LEADER, events.state().leader());

        script.cluster.world.streams().heal();
        script.store.heal();
        script.start(3);
        script.run(5_000);
        for (int offset = 0; offset < 20; offset++) {
            assertServes(valueAt(offset), events, 3, offset);
        }
    }

    private void stepUntil(BooleanSupplier reached) {
        for (int ms = 0; !reached.getAsBoolean(); ms++) {
            assertTrue(ms < 10_000, "the follower has not passed through that state");
            script.run(1);
        }
    }
}
