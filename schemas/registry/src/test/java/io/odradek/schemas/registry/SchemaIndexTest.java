package io.odradek.schemas.registry;

import static io.odradek.schemas.registry.RegistryFixture.assertRefused;
import static io.odradek.schemas.registry.RegistryFixture.schema;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.registry.model.CompatibilityLevel;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryLimits;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.SchemaReference;
import io.odradek.schemas.registry.model.SchemaRequest;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SchemaIndexTest {
    private static final QualifiedSubject S = QualifiedSubject.parse("s");

    private final RegistryFixture f = new RegistryFixture(
            new RegistrySettings(CompatibilityLevel.NONE, true, 10_000, 2000, RegistryLimits.DEFAULT));
    private final SchemaIndex index = f.registry.index();

    @AfterEach
    void close() {
        f.close();
    }

    @Test
    void findsAnIdOrGuidOnlyUnderItsSubjects() {
        RegisteredSchema stored = f.register("s", "a");
        f.register("t", "b");
        assertEquals(stored, index.find(S, 1));
        assertEquals(stored, index.find(S, stored.guid()));
        assertEquals(stored, index.findInAnySubject(stored.contextId()));
        assertEquals(stored, index.findInAnySubject(stored.guid()));
        assertNull(index.find(S, 2));
        assertNull(index.find(QualifiedSubject.parse(":.c:s"), 1));
        assertNull(index.find(QualifiedSubject.parse("t"), stored.guid()));
        f.registry.deleteSubject("s", false);
        assertEquals(stored.asDeleted(), index.find(S, 1));
        f.registry.deleteSubject("s", true);
        assertNull(index.find(S, 1));
        assertNull(index.findInAnySubject(stored.guid()));
    }

    @Test
    void theCacheIsBoundedAndKeepsWhatIsUsed() {
        RegisteredSchema hot = f.register("s", "hot");
        ParsedSchema parsedHot = index.parsed(hot);
        assertSame(parsedHot, index.parsed(f.register("t", "hot")));
        Map<RegisteredSchema, ParsedSchema> cold = new LinkedHashMap<>();
        for (int i = 0; i < 10; i++) {
            cold.computeIfAbsent(f.register("u" + i, "f" + i), index::parsed);
            assertSame(parsedHot, index.parsed(hot));
        }
        Set<ParsedSchema> instances = Collections.newSetFromMap(new IdentityHashMap<>());
        instances.addAll(cold.values());
        cold.keySet().forEach(schema -> instances.add(index.parsed(schema)));
        assertTrue(instances.size() >= 15, "most were evicted, and are parsed again");
    }

    @Test
    void aSchemaThatIsImportedAgainIsParsedWithItsNewReferences() {
        SchemaRequest referrer =
                new SchemaRequest(schema("@r", new SchemaReference("r", "r", 1)).content(), 50, 1);
        for (String text : List.of("a", "b")) {
            f.register("r", text);
            f.registry.setMode("s", Mode.IMPORT, false);
            RegisteredSchema imported = f.registry.register("s", referrer, false);
            int parses = f.format.parses.get();
            index.parsed(imported);
            assertEquals(parses + 1, f.format.parses.get());
            f.deleteForGood("s");
            f.deleteForGood("r");
        }
    }

    @Test
    void aFailureIsCachedUntilAMissingReferenceArrives() {
        f.append(
                "{'keytype':'SCHEMA','subject':'s','version':1,'magic':1}",
                "{'id':2,'schema':'@r','references':[{'name':'r','subject':'r','version':1}]}");
        f.append("{'keytype':'SCHEMA','subject':'s','version':2,'magic':1}", "{'id':3,'schema':'!'}");
        index.catchUp().join();
        RegisteredSchema referrer = requireNonNull(index.find(S, 2));
        for (int i = 0; i < 3; i++) {
            assertRefused(42201, () -> index.parsed(referrer));
            assertRefused(42201, () -> index.parsed(requireNonNull(index.find(S, 3))));
        }
        assertEquals(1, f.format.parses.get());
        f.register("r", "a");
        assertEquals("@r", index.parsed(referrer).text());
    }
}
