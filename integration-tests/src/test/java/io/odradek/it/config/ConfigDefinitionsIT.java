package io.odradek.it.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.config.BrokerKeys;
import io.odradek.config.ClientMetricsKeys;
import io.odradek.config.LogKeys;
import io.odradek.config.PerGroupKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.node.IgnoredKeys;
import io.odradek.config.node.RefusedKeys;
import io.odradek.config.security.SaslKeys;
import io.odradek.it.SideBySide;
import io.odradek.wire.offline.OfflineController;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Checks that every Apache Kafka configuration key is declared with the same definition, or that
 * {@code docs/reference/configuration.md} explains the difference. Starts no node.
 */
@SideBySide
final class ConfigDefinitionsIT {
    @AutoClose
    private final ApacheDefinitions apache;

    /** Details, by "key: aspect". */
    private final Map<String, String> differences = new TreeMap<>();

    ConfigDefinitionsIT() throws IOException {
        apache = new ApacheDefinitions(Path.of(System.getProperty("it.kafkaTools")));
    }

    @Test
    void anExportKnowsEveryKeyThatApacheKafkaLacks() throws Exception {
        OfflineController controller =
                ServiceLoader.load(OfflineController.class).findFirst().orElseThrow();
        Set<String> unmarked =
                new TreeSet<>(without(BrokerKeys.all().keySet(), apache.node().keySet()));
        unmarked.addAll(without(TopicKeys.all().keySet(), apache.topic().keySet()));
        unmarked.addAll(without(PerGroupKeys.all().keySet(), apache.group().keySet()));
        unmarked.removeIf(controller::isOwnSetting);
        // Apache Kafka's authorizer reads the first two, and its earlier releases had the third.
        unmarked.removeAll(
                Set.of("super.users", "allow.everyone.if.no.acl.found", "leader.imbalance.per.broker.percentage"));
        assertEquals(Set.of(), unmarked, "begin their descriptions with \"Odradek's own.\"");
    }

    @Test
    void everyNodeKeyIsDeclaredRejectedOrIgnoredWithAReason() throws Exception {
        Set<String> undeclared = new TreeSet<>(apache.node().keySet());
        undeclared.removeAll(BrokerKeys.all().keySet());
        assertEquals(Set.of(), without(RefusedKeys.all().keySet(), undeclared), "remove these from RefusedKeys");
        undeclared.removeAll(RefusedKeys.all().keySet());
        undeclared.remove(SaslKeys.JAAS); // It is read only with a listener and a mechanism prefix.
        Set<String> ignored = IgnoredKeys.reasons().keySet();
        assertEquals(Set.of(), without(undeclared, ignored), "declare these, or add them to ignored-keys.txt");
        assertEquals(Set.of(), without(ignored, undeclared), "remove these from ignored-keys.txt");
        IgnoredKeys.reasons().forEach((key, reason) -> assertFalse(reason.isBlank(), key));
    }

    @Test
    void theDifferencesAreExactlyTheDocumentedOnes() throws Exception {
        Map<String, String> modes = apache.updateModes();
        apache.node().forEach((name, theirs) -> {
            @Nullable ConfigKey<?> ours = BrokerKeys.all().get(name);
            if (ours != null) {
                compare(ours, theirs);
                compare(
                        name + ": update mode",
                        ours.readOnly() ? "read-only" : ours.equals(LogKeys.CORDONED) ? "per-broker" : "cluster-wide",
                        modes.getOrDefault(name, "read-only"));
            }
        });
        compareResource(TopicKeys.all(), apache.topic());
        compareResource(PerGroupKeys.all(), apache.group());
        compareResource(ClientMetricsKeys.all(), apache.clientMetrics());

        Set<String> documented = documented();
        Set<String> outdated = without(documented, differences.keySet());
        differences.keySet().removeAll(documented);
        assertEquals(Map.of(), differences, "unexplained differences");
        assertEquals(Set.of(), outdated, "documented differences that do not exist");
    }

    private void compareResource(Map<String, ResourceKey<?>> declared, Map<String, ConfigDef.ConfigKey> definitions)
            throws ReflectiveOperationException {
        assertEquals(Set.of(), without(definitions.keySet(), declared.keySet()), "undeclared keys");
        Map<String, String> synonyms = apache.synonyms();
        definitions.forEach((name, theirs) -> {
            ResourceKey<?> ours = Objects.requireNonNull(declared.get(name));
            compare(ours.key(), theirs);
            compare(
                    name + ": broker key",
                    ours.synonyms().isEmpty()
                            ? "none"
                            : ours.synonyms().getFirst().key().name(),
                    synonyms.getOrDefault(name, "none"));
        });
    }

    private void compare(ConfigKey<?> ours, ConfigDef.ConfigKey theirs) {
        new KeyComparison(ours, theirs)
                .differences()
                .forEach((aspect, details) -> differences.put(ours.name() + ": " + aspect, details));
    }

    private void compare(String what, String ours, String theirs) {
        if (!ours.equals(theirs)) {
            differences.put(what, ours + ", Apache " + theirs);
        }
    }

    private static Set<String> documented() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/configuration.md"));
        Matcher row = Pattern.compile("(?m)^\\| (.+?) \\| `(.+?)` \\| \\S")
                .matcher(page.substring(page.indexOf("## Differences from Apache Kafka")));
        Set<String> documented = new TreeSet<>();
        while (row.find()) {
            for (String aspect : row.group(1).split(", ", -1)) {
                for (String key : row.group(2).split("`, `", -1)) {
                    documented.add(key + ": " + aspect);
                }
            }
        }
        return documented;
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(some);
        return rest;
    }
}
