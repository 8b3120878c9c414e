package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.testing.VirtualTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One tiered partition through writes, transactions, a disk replacement, a move and a deletion. */
@VirtualTime
final class TieredScriptTest {
    @Test
    void aTieredPartitionKeepsItsRecordsThroughAReplacedDiskAndAMove() {
        var script = new TieredScript(Map.of(), 4, 2);
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(40);
        ScriptedProducer transactional = script.producer("writer");
        transactional.send(events, "aborted");
        transactional.abort();
        transactional.send(events, "committed");
        transactional.commit();
        ScriptedProducer idempotent = script.producer();
        long last = idempotent.send(events, "last");

        script.wipe(1);
        script.start(1);
        events.reassign(List.of(1, 2, 4));
        script.cluster.awaitInSync();
        events.moveLeaderTo(4);

        assertEquals(last, idempotent.resend(events).baseOffset());
        assertEquals(ScriptedPartition.valuesAt(0, 40), events.values(true).subList(0, 40));
        assertEquals(39, events.deleteRecords(39).lowWatermark());
        assertEquals(List.of(ScriptedPartition.valueAt(39), "committed", "last"), events.values(true));
        assertEquals(4, events.values(false).size());
        script.deleteTopic("events");
    }
}
