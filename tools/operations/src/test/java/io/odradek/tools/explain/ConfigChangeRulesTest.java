package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.ProposedConfigChange;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.state.ConfigView;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

final class ConfigChangeRulesTest {
    private final FactsFixture fixture = new FactsFixture();

    private static ProposedConfigChange ofAllBrokers(String key, String value) {
        return new ProposedConfigChange(
                new ConfigResource(ConfigResource.Type.BROKER, ""),
                Map.of(key, value),
                Map.of(key, new ProposedConfigChange.KeyInfo("", false, key.endsWith("password"), "")),
                true,
                null);
    }

    private String minIsr(int value) {
        return FactsFixture.alarms(fixture.rules().config(ofAllBrokers("min.insync.replicas", "" + value)));
    }

    @Test
    void minIsrIsCheckedAgainstTheIsrOfTopicsThatInheritIt() {
        fixture.partition("t", 2, List.of(1, 2, 3, 4), 1, 2, 3);
        assertEquals(
                List.of("less-durable", "", "no-redundancy", "would-block-writes!"),
                List.of(minIsr(1), minIsr(2), minIsr(3), minIsr(4)));
        fixture.topics.put("t", new ConfigView(Map.of("min.insync.replicas", "2"), Set.of("min.insync.replicas")));
        assertEquals("", minIsr(4));
    }

    @Test
    void minRacksIsCheckedAgainstTheRacksOfTheIsr() {
        Map.of(1, "a", 2, "a", 3, "b")
                .forEach((id, rack) -> fixture.broker(id, false, Reachability.ANSWERS, Map.of("broker.rack", rack)));
        ProposedConfigChange change = ofAllBrokers("min.insync.racks", "2");
        fixture.partition("spread", 2, List.of(1, 2, 3), 1, 3);
        assertEquals("", FactsFixture.alarms(fixture.rules().config(change)));
        fixture.partition("local", 2, List.of(1, 2, 3), 1, 2);
        assertEquals("would-block-writes!", FactsFixture.alarms(fixture.rules().config(change)));
    }

    @Test
    void theFallbackExcusesARackThatIsDown() {
        Map.of(1, "a", 2, "a", 3, "b")
                .forEach((id, rack) -> fixture.broker(id, id == 3, Reachability.ANSWERS, Map.of("broker.rack", rack)));
        fixture.partition("t", 2, List.of(1, 2, 3), 1, 2);
        fixture.topics.put("t", new ConfigView(Map.of("min.insync.racks.fallback", "true"), Set.of()));
        assertEquals("", FactsFixture.alarms(fixture.rules().config(ofAllBrokers("min.insync.racks", "2"))));

        fixture.topics.put(
                "t", new ConfigView(Map.of("min.insync.racks.fallback", "true", "min.insync.racks", "2"), Set.of()));
        assertEquals(
                "would-block-writes!",
                FactsFixture.alarms(fixture.rules().config(ofAllBrokers("min.insync.racks.fallback", "false"))));
    }

    @Test
    void retentionAppliesOnlyWithTheDeletePolicy() {
        ConfigView compacted = new ConfigView(Map.of("cleanup.policy", "compact", "retention.ms", "100"), Set.of());
        ConfigView deleting = compacted.with(Map.of("cleanup.policy", "delete"));
        assertEquals(
                OptionalLong.empty(), ofAllBrokers("log.retention.ms", "5").reducedLimit(compacted, "retention.ms"));
        assertEquals(OptionalLong.of(5), ofAllBrokers("log.retention.ms", "5").reducedLimit(deleting, "retention.ms"));
        assertEquals(
                OptionalLong.empty(), ofAllBrokers("log.retention.ms", "-1").reducedLimit(deleting, "retention.ms"));
        assertEquals(
                OptionalLong.of(100),
                ofAllBrokers("log.cleanup.policy", "compact, Delete").reducedLimit(compacted, "retention.ms"));
    }

    @Test
    void secretIsNotEchoed() {
        String output = fixture.rules()
                .config(ofAllBrokers("ssl.key.password", "swordfish"))
                .toString();
        assertTrue(output.contains("config-accepted") && !output.contains("swordfish"), output);
    }

    private String changing(String key, String from, String to) {
        fixture.topics.put(
                "t", new ConfigView(Map.of(ProposedConfigChange.TOPIC_KEYS.getOrDefault(key, key), from), Set.of()));
        return FactsFixture.alarms(fixture.rules().config(ofAllBrokers(key, to)));
    }

    @Test
    void onlyAllowingUncleanElectionsMayLoseRecords() {
        fixture.partition("t", 1, List.of(1, 2), 1, 2);
        assertEquals("may-lose-records", changing("unclean.leader.election.enable", "false", "TRUE"));
        assertEquals("", changing("unclean.leader.election.enable", "true", "true"));
        assertEquals("", changing("unclean.leader.election.enable", "true", "false"));
    }

    @Test
    void onlyALowerLimitMayRefuseBatches() {
        fixture.partition("t", 1, List.of(1), 1);
        assertEquals("may-refuse-batches", changing("message.max.bytes", "1000", "999"));
        assertEquals("", changing("message.max.bytes", "1000", "1000"));
    }

    @Test
    void keyWithoutEffectNeedsNoRestart() {
        Function<String, String> readOnly = meaning -> FactsFixture.alarms(fixture.rules()
                .config(new ProposedConfigChange(
                        new ConfigResource(ConfigResource.Type.BROKER, "1"),
                        Map.of("k", "2"),
                        Map.of("k", new ProposedConfigChange.KeyInfo("1", true, false, meaning)),
                        false,
                        "it is read at the start")));
        assertEquals("no-effect config-refused!", readOnly.apply("No effect: there is no such queue."));
        assertEquals("needs-restart!", readOnly.apply("The length of a queue."));
    }
}
