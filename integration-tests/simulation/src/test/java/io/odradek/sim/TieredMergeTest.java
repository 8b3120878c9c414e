package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.remote.ObjectEntry;
import io.odradek.testing.VirtualTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The merging of small objects. */
@VirtualTime
final class TieredMergeTest {
    private static final int RECORDS = 70;

    private final TieredScript script = new TieredScript(Map.of("remote.log.object.bytes", "100000"));

    /** Each record becomes an object. */
    private ScriptedPartition trickle(Map<String, String> configs) {
        ScriptedPartition events = script.createTopic("events", configs);
        for (int i = 0; i < RECORDS; i++) {
            events.fill(1);
            events.awaitUploaded();
        }
        script.run(2_000);
        return events;
    }

    @Test
    void smallObjectsAreMergedWithFewRequests() {
        int[] puts = {0};
        script.store.onPut((_, key, _) -> puts[0] += key.endsWith(".data") ? 1 : 0);
        ScriptedPartition events = trickle(Map.of("segment.ms", "1000000000000000", "local.retention.bytes", "0"));
        List<ObjectEntry> objects = events.objects();
        assertTrue(objects.size() < 16, objects.size() + " objects");
        assertTrue(puts[0] <= RECORDS + RECORDS / 7, puts[0] + " objects were written");
        assertEquals(ScriptedPartition.valuesAt(0, RECORDS), events.values(true));
        script.awaitNoOrphans();
    }

    @Test
    void noObjectSpansMoreThanSegmentMs() {
        ScriptedPartition events = trickle(Map.of("segment.ms", "4000"));
        List<ObjectEntry> objects = events.objects();
        assertTrue(objects.size() < RECORDS / 2, objects.size() + " objects");
        for (ObjectEntry object : objects) {
            long oldestMs = events.read(object.baseOffset(), false).getFirst().timestamp();
            assertTrue(object.summary().maxTimestamp() - oldestMs < 4000, object::toString);
        }
    }

    @Test
    void objectsThatNobodyReadsFromTheBucketAreNotMerged() {
        ScriptedPartition events = trickle(Map.of("segment.ms", "3600000", "local.retention.ms", "3600000"));
        assertEquals(RECORDS, events.objects().size());
    }
}
