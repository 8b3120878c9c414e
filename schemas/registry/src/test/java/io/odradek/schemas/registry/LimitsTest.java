package io.odradek.schemas.registry;

import static io.odradek.schemas.registry.RegistryFixture.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.RegistryLimits;
import io.odradek.schemas.registry.model.RegistrySettings;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LimitsTest {
    private final RegistryFixture f =
            new RegistryFixture(RegistrySettings.DEFAULT.withLimits(new RegistryLimits(4, 20_000, 2, 1000, 20, 2, 2)));
    private final SchemaRegistry registry = f.registry;

    @AfterEach
    void close() {
        f.close();
    }

    @Test
    void versionsAreLimitedUntilSomeAreDeletedPermanently() {
        f.register("s", "a");
        f.register("s", "a,b?");
        assertRefused(42205, () -> f.register("s", "a,c?"));
        f.register("t", "a");
        f.register("u", "a");
        registry.deleteSubject("u", false);
        assertRefused(42205, () -> f.register("v", "a"));
        assertEquals(1, f.register("s", "a").version());
        registry.deleteSubject("u", true);
        assertEquals(1, f.register("v", "a").version());
    }

    @Test
    void bytesAreLimitedPerRecordAndInTotal() {
        assertRefused(42209, () -> f.register("s", "a".repeat(1000)));
        assertRefused(42209, () -> f.configure("s", "{'compatibilityGroup':'" + "a".repeat(1000) + "'}"));
        try (var small = withHeap(5000, 10_000)) {
            small.register("s", "a".repeat(840));
            small.register("t", "b".repeat(840));
            assertRefused(42205, () -> small.register("u", "c"));
            assertRefused(42205, () -> small.configure("s", "{'compatibilityGroup':'" + "a".repeat(500) + "'}"));
            small.registry.setMode(null, Mode.READONLY, false);
            small.registry.deleteMode(null);
            small.deleteForGood("s");
            assertEquals(3, small.register("u", "c").id());
        }
    }

    @Test
    void aLogThatWouldExhaustTheHeapIsNotReadToItsEnd() {
        String large = "a".repeat(100_000);
        List<IntFunction<List<String>>> floods = List.of(
                n -> List.of(schemaKey("s", n), "{'id':" + n + ",'schema':'" + large + n + "'}"),
                n -> List.of(schemaKey(large, n), "unreadable"),
                n -> List.of("{'keytype':'CONTEXT','tenant':'default','context':'." + large + n + "','magic':0}", "{}"),
                n -> List.of(
                        "{'keytype':'MODE','subject':'s','padding':'" + large + n + "','magic':0}",
                        "{'mode':'READWRITE'}"));
        for (IntFunction<List<String>> flood : floods) {
            RegistryFixture small = withHeap(5000, 200);
            // Closing the fixture would replay the log.
            try (var _ = small.registry) {
                for (int n = 1; n <= 30; n++) {
                    small.append(flood.apply(n).get(0), flood.apply(n).get(1));
                }
                assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
                    do {
                        assertRefused(50002, () -> small.register("other", "a"));
                    } while (!small.registry.problem().orElse("").contains("schema.registry.state.max.bytes"));
                });
                assertTrue(small.registry.stats().nextOffset() < 15);
            }
        }
    }

    private static String schemaKey(String subject, int version) {
        return "{'keytype':'SCHEMA','subject':'" + subject + "','version':" + version + ",'magic':1}";
    }

    private static RegistryFixture withHeap(long bytes, long timeoutMs) {
        return new RegistryFixture(RegistrySettings.DEFAULT
                .withTimeoutMs(timeoutMs)
                .withLimits(new RegistryLimits(4, bytes, 2, 1000, 20, 2, 2)));
    }

    @Test
    void contextsAndSettingsAreLimited() {
        f.register(":.a:s", "a");
        f.register(":.b:s", "a");
        assertRefused(42205, () -> f.register(":.c:s", "a"));
        assertEquals(1, f.register("s", "a").id());
        f.configure("s", "{'normalize':true}");
        registry.setMode("s", Mode.READWRITE, false);
        assertRefused(42205, () -> f.configure("t", "{'normalize':true}"));
        f.configure("s", "{'normalize':false}");
    }

    @Test
    void anImportedLogMayExceedTheLimits() {
        for (int version = 1; version <= 5; version++) {
            f.append(
                    "{'keytype':'SCHEMA','subject':'s','version':" + version + ",'magic':1}",
                    "{'id':" + version + ",'schema':'" + "a".repeat(2000) + version + "'}");
        }
        assertEquals(5, registry.versions("s", DeletedFilter.LIVE).size());
        assertEquals(5, registry.deleteVersion("s", 5, false));
    }
}
