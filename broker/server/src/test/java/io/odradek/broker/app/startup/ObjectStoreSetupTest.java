package io.odradek.broker.app.startup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.config.BrokerKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ObjectStoreSetupTest {
    private static BrokerConfig config(boolean enabled, Map<String, String> more) {
        Map<String, String> properties = new HashMap<>(Map.of(
                "process.roles", "broker",
                "node.id", "1",
                "controller.quorum.voters", "2@127.0.0.1:9093",
                "controller.listener.names", "CONTROLLER",
                "listeners", "PLAINTEXT://127.0.0.1:9092",
                "log.dirs", "/data/a,/data/b",
                "remote.log.storage.system.enable", enabled ? " TRUE" : "false"));
        properties.putAll(more);
        return BrokerConfig.of(properties);
    }

    private static @Nullable ObjectStore open(BrokerConfig config) throws StartupException {
        return ObjectStoreSetup.open(config, NodeTopology.of(config));
    }

    @Test
    void anUnsupportedSettingStopsOnlyABrokerWithTieredStorage() throws StartupException {
        for (var setting : Map.of(
                        "rsm.config.encryption.enabled", "true",
                        "remote.log.storage.manager.class.name", "com.example.Manager",
                        "remote.log.storage.url", "/data/b/")
                .entrySet()) {
            assertNull(open(config(false, Map.ofEntries(setting))));
            var refusal = assertThrows(StartupException.class, () -> open(config(true, Map.ofEntries(setting))));
            assertTrue(refusal.toString().contains(setting.getKey()), refusal::toString);
        }
    }

    @Test
    void theDefaultStoreIsHiddenInTheFirstLogDirectory() throws StartupException {
        try (ObjectStore store = Objects.requireNonNull(open(config(true, Map.of())))) {
            assertEquals("/data/a/.tiered-storage", store.location());
        }
    }

    @Test
    void everySettingIsDeclaredAndSecretsAreNeitherDescribedNorLogged() {
        for (StoreSetting setting : StoreSetting.values()) {
            assertEquals(
                    setting.key().matches(".*((access|account)\\.key|token|connection\\.string).*"),
                    Objects.requireNonNull(BrokerKeys.find(setting.key())).sensitive(),
                    setting.key());
        }
        BrokerConfig config = config(
                true, Map.of("rsm.config.storage.aws.secret.access.key", "hunter2", "rsm.config.chunk.size", "1"));
        String warnings = config.warnings().toString();
        assertFalse((config.given() + warnings).contains("hunter2"));
        assertTrue(warnings.contains("chunk.size") && !warnings.contains("secret.access.key"), warnings);
    }
}
