package io.odradek.broker.sasl.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.config.BrokerKeys;
import io.odradek.config.LogKeys;
import io.odradek.config.NodeKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.wire.plugin.Plugins;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class BrokerConfigTest {

    private static String errorFor(String key, String value) {
        return String.valueOf(assertThrows(ConfigException.class, () -> BrokerConfig.of(Map.of(key, value)))
                .getMessage());
    }

    @Test
    void everyDefaultParses() {
        BrokerConfig empty = BrokerConfig.of(Map.of());
        for (ConfigKey<?> key : BrokerKeys.all().values()) {
            assertEquals(key.defaultText() == null, empty.find(key).isEmpty(), key.name());
            assertFalse(key.doc().isBlank(), key.name());
        }
    }

    @Test
    void valuesAreParsedAndBlanksAroundThemIgnored() {
        BrokerConfig config = BrokerConfig.of(Map.of("num.partitions", " 7 ", "log.dirs", "/a , /b,"));
        assertEquals(7, config.get(ReplicationKeys.NUM_PARTITIONS));
        assertEquals(List.of("/a", "/b"), config.get(LogKeys.LOG_DIRS));
        assertTrue(config.isSet(ReplicationKeys.NUM_PARTITIONS));
        assertFalse(config.isSet(ReplicationKeys.MIN_INSYNC));
    }

    @Test
    void invalidValueIsRejectedWithKeyValueAndRule() {
        assertEquals(
                "min.insync.replicas is '0': it must be a whole number, 1 or more.",
                errorFor("min.insync.replicas", "0"));
        assertEquals(
                "listeners is ':9092': ':9092' must have the form NAME://host:port.", errorFor("listeners", ":9092"));
        assertEquals(
                "listeners is 'A://h:99999': the port of 'h:99999' must be from 0 to 65535.",
                errorFor("listeners", "A://h:99999"));
        assertEquals(
                "controller.quorum.voters is 'one@h:1': 'one@h:1' must have the form id@host:port.",
                errorFor("controller.quorum.voters", "one@h:1"));
    }

    @Test
    void anyNegativeRetentionIsUnlimited() {
        for (String key : List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours")) {
            TopicConfigs configs =
                    TopicConfigs.ofBroker(BrokerConfig.of(Map.of(key, "-2")).given(), 1);
            assertEquals(-1, configs.effective(ClusterImage.EMPTY, "t", TopicKeys.RETENTION_MS), key);
        }
    }

    /** Configuration files written for other distributions and older releases must also start a node. */
    @Test
    void oneWarningListsIgnoredKeysWithSuggestions() {
        assertEquals(
                List.of("These keys have no effect here: cluster.id, log.cleaner.io.buffer.size (the"
                        + " cleaner reads and writes 1 MiB at a time), log.message.format.version (every"
                        + " record format is accepted: remove it), log.retention.huors (did you mean"
                        + " log.retention.hours?), metric.reporters (reporter classes are not loaded; use"
                        + " metrics.listener or JMX)."),
                BrokerConfig.of(Map.of(
                                "cluster.id", "spool",
                                "log.cleaner.io.buffer.size", "4096",
                                "log.message.format.version", "3.0",
                                "log.retention.huors", "24",
                                "metric.reporters", "x"))
                        .warnings());
    }

    @Test
    void aPluginThatIsNamedIsNeverSkipped() {
        String key = "listener.name.client.principal.builder.class";
        String builtIn = "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder";
        assertEquals(Plugins.NONE, BrokerConfig.of(Map.of(key, builtIn)).plugins());
        assertThrows(ConfigException.class, BrokerConfig.of(Map.of(key, "com.example.Builder"))::plugins);
    }

    @Test
    void zooKeeperConfigurationIsRejectedWithTheKraftKeys() {
        String message = String.valueOf(assertThrows(
                        ConfigException.class,
                        () -> NodeTopology.of(BrokerConfig.of(Map.of("zookeeper.connect", "localhost:2181"))))
                .getMessage());
        assertTrue(message.contains("controller.quorum.voters"), message);
    }

    @Test
    void missingRequiredKeyIsNamed() {
        String message = String.valueOf(assertThrows(
                        ConfigException.class, () -> BrokerConfig.of(Map.of()).get(NodeKeys.ROLES))
                .getMessage());
        assertTrue(message.startsWith("process.roles is not set"), message);
    }

    @Test
    void pathIsUsedLiterallyWithAWarning() {
        assertEquals(
                List.of(
                        "The log directory \"/data\" is used literally: the quotes become part of the"
                                + " name; remove them.",
                        "The log directory ~/kafka is used literally: ~ is not expanded to a home"
                                + " directory; use the full path.",
                        "The log directory C:\\kafka is used literally: a backslash is not a path"
                                + " separator here; use /."),
                BrokerConfig.of(Map.of("log.dirs", "\"/data\", ~/kafka,C:\\kafka,/it's/~one"))
                        .warnings());
    }
}
