package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.testing.VirtualTime;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A deleted tiered topic keeps its objects for as long as it can be restored. */
@VirtualTime
final class TieredUndeleteTest {
    private final TieredScript script = new TieredScript(Map.of("deleted.topic.retention.ms", "20000"));

    @Test
    void aRestoredTopicHasItsRemoteRecordsAndAnExpiredOneLeavesNone() {
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(60);
        events.awaitOffloaded();
        assertEquals(5, events.deleteRecords(5).lowWatermark());
        UUID id = events.topicId();
        script.deleteTopic("events");
        script.createTopic("events", Map.of()).fill(3);
        script.run(10_000);

        ScriptedPartition restored = script.undelete(new DeletedTopicAddress("events", id), "restored");
        restored.fill(20);
        restored.awaitOffloaded();
        script.run(20_000);
        script.awaitNoOrphans();
        assertEquals(ScriptedPartition.valuesAt(5, 80), restored.values(true));

        String directory = restored.head().directory();
        script.deleteTopic("restored");
        script.run(25_000);
        script.await(
                "the objects are purged", () -> script.bucket.keys(directory).isEmpty());
        assertEquals(ScriptedPartition.valuesAt(0, 3), events.values(true));
    }
}
