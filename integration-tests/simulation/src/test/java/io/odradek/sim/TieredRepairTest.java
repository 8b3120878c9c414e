package io.odradek.sim;

import static io.odradek.sim.ScriptedPartition.valuesAt;
import static io.odradek.sim.TieredRestartTest.KEEP_LOCAL;
import static io.odradek.sim.TieredRestartTest.incidents;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.integrity.IntegrityIncidents.Kind;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import io.odradek.sim.DamageCase.Target;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The bucket stands in for the damaged local records of a partition with a single replica. */
@VirtualTime
final class TieredRepairTest {
    private static final int BROKER = 4;

    /** Within the value of a segment's third batch. */
    private static final long BIT = (2 * 170 + 120) * Byte.SIZE;

    /** Without a journal, from which recovery would repair recent batches. */
    private final TieredScript script = new TieredScript(
            Map.of("min.insync.replicas", "1", "log.scrub.interval.ms", "2000", "log.journal.bytes", "0"), 4, 1);

    private final ScriptedPartition events =
            script.createTopic("events", List.of(List.of(BROKER)), KEEP_LOCAL).getFirst();

    private Path fillAndFind(Target target) {
        events.fill(40);
        events.awaitUploaded();
        return target.find(script.host(BROKER).disk(), events.at).orElseThrow();
    }

    @Test
    void aCorruptBatchIsReadFromTheBucketUntilItIsRepairedFromIt() throws IOException {
        script.host(BROKER).disk().flipBit(fillAndFind(Target.MIDDLE_SEGMENT), BIT);
        script.store.faults().outage(Fault.STALL);
        script.await("the corruption is found", () -> events.replica(BROKER).localReadableStart() > 0);
        script.run(2_000);
        script.store.heal();
        assertEquals(valuesAt(0, 40), events.values(false));
        assertEquals(List.of(), incidents(script, BROKER));

        script.await("it is repaired", () -> events.replica(BROKER).localReadableStart() == 0);
        assertEquals(List.of(Kind.REPAIRED), incidents(script, BROKER));
        long gets = script.store.requests(Operation.GET);
        assertEquals(valuesAt(0, 40), events.values(false));
        assertEquals(gets, script.store.requests(Operation.GET));
    }

    @Test
    void aLogThatFailsItsRecoveryIsRepairedAndOpened() throws IOException {
        Path segment = fillAndFind(Target.MIDDLE_SEGMENT);
        events.configure(Map.of("remote.copy.max.age.ms", "3600000", "segment.ms", "3600000"));
        events.fill(3);
        script.kill(BROKER);
        script.host(BROKER).disk().flipBit(segment, BIT);
        script.start(BROKER);
        script.cluster.awaitInSync();
        assertEquals(valuesAt(0, 43), events.values(false));
        assertEquals(0, events.localStart(BROKER));
        assertEquals(List.of(Kind.REPAIRED), incidents(script, BROKER));
    }

    @Test
    void aMissingSegmentThatWasUploadedIsNoLoss() throws IOException {
        Path segment = fillAndFind(Target.MIDDLE_SEGMENT);
        script.host(BROKER).stop();
        script.await("it has stopped", () -> !script.host(BROKER).isUp());
        script.host(BROKER).disk().delete(segment);
        script.start(BROKER);
        assertEquals(valuesAt(0, 40), events.values(false));
        script.await("the hole is cut off", () -> events.localStart(BROKER) > 0);
        assertTrue(events.localStart(BROKER) < 40);
        assertEquals(List.of(), incidents(script, BROKER));
    }
}
