package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.Change;
import io.odradek.tools.explain.facts.Settings;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

final class ChangeRulesTest {
    private final Sketch sketch = new Sketch();

    private static Change ofAllBrokers(String key, String value) {
        return new Change(
                new ConfigResource(ConfigResource.Type.BROKER, ""),
                Map.of(key, value),
                Map.of(key, new Change.Key("", false, key.endsWith("password"), "")),
                true,
                null);
    }

    private String minIsr(int value) {
        return Sketch.alarms(sketch.answers().config(ofAllBrokers("min.insync.replicas", "" + value)));
    }

    @Test
    void minIsrIsHeldAgainstTheIsrOfTopicsThatInheritIt() {
        sketch.partition("t", 2, List.of(1, 2, 3, 4), 1, 2, 3);
        assertEquals(
                List.of("less-durable", "", "no-redundancy", "would-block-writes!"),
                List.of(minIsr(1), minIsr(2), minIsr(3), minIsr(4)));
        sketch.topics.put("t", new Settings(Map.of("min.insync.replicas", "2"), Set.of("min.insync.replicas")));
        assertEquals("", minIsr(4));
    }

    @Test
    void retentionBitesOnlyWhereThePolicyDeletes() {
        Settings compacted = new Settings(Map.of("cleanup.policy", "compact", "retention.ms", "100"), Set.of());
        Settings deleting = compacted.with(Map.of("cleanup.policy", "delete"));
        assertEquals(OptionalLong.empty(), ofAllBrokers("log.retention.ms", "5").tighter(compacted, "retention.ms"));
        assertEquals(OptionalLong.of(5), ofAllBrokers("log.retention.ms", "5").tighter(deleting, "retention.ms"));
        assertEquals(
                OptionalLong.empty(), ofAllBrokers("log.retention.ms", "-1").tighter(deleting, "retention.ms"));
        assertEquals(
                OptionalLong.of(100),
                ofAllBrokers("log.cleanup.policy", "compact, Delete").tighter(compacted, "retention.ms"));
    }

    @Test
    void aSecretIsNotRepeated() {
        String said = sketch.answers()
                .config(ofAllBrokers("ssl.key.password", "swordfish"))
                .toString();
        assertTrue(said.contains("config-accepted") && !said.contains("swordfish"), said);
    }

    private String changing(String key, String from, String to) {
        sketch.topics.put("t", new Settings(Map.of(Change.TOPIC_KEYS.getOrDefault(key, key), from), Set.of()));
        return Sketch.alarms(sketch.answers().config(ofAllBrokers(key, to)));
    }

    @Test
    void onlyAllowingUncleanElectionsMayLoseRecords() {
        sketch.partition("t", 1, List.of(1, 2), 1, 2);
        assertEquals("may-lose-records", changing("unclean.leader.election.enable", "false", "TRUE"));
        assertEquals("", changing("unclean.leader.election.enable", "true", "true"));
        assertEquals("", changing("unclean.leader.election.enable", "true", "false"));
    }

    @Test
    void onlyALowerLimitMayRefuseBatches() {
        sketch.partition("t", 1, List.of(1), 1);
        assertEquals("may-refuse-batches", changing("message.max.bytes", "1000", "999"));
        assertEquals("", changing("message.max.bytes", "1000", "1000"));
    }

    @Test
    void aKeyWithoutEffectIsWorthNoRestart() {
        Function<String, String> readOnly = meaning -> Sketch.alarms(sketch.answers()
                .config(new Change(
                        new ConfigResource(ConfigResource.Type.BROKER, "1"),
                        Map.of("k", "2"),
                        Map.of("k", new Change.Key("1", true, false, meaning)),
                        false,
                        "it is read at the start")));
        assertEquals("no-effect config-refused!", readOnly.apply("No effect: there is no such queue."));
        assertEquals("needs-restart!", readOnly.apply("The length of a queue."));
    }
}
