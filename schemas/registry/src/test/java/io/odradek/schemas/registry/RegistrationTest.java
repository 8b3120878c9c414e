package io.odradek.schemas.registry;

import static io.odradek.schemas.registry.RegistryFixture.assertRefused;
import static io.odradek.schemas.registry.RegistryFixture.schema;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.Versions;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RegistrationTest {
    private final RegistryFixture f = new RegistryFixture();
    private final SchemaRegistry registry = f.registry;

    @AfterEach
    void close() {
        f.close();
    }

    @Test
    void idsCountAcrossSubjectsAndVersionsWithinOne() {
        assertEquals(1, f.register("s", "a").id());
        assertEquals(2, f.register("t", "b").id());
        RegisteredSchema third = f.register("s", "a,b?");
        assertEquals(List.of(3, 2), List.of(third.id(), third.version()));
        assertEquals(third, registry.version("s", Versions.LATEST, false));
        assertEquals(third, registry.schemaById(3, null, RegistryFixture.ANY));
        assertEquals(third, registry.schemaByGuid(third.guid().toString(), RegistryFixture.ANY));
        assertEquals(List.of(1, 2), registry.versions("s", DeletedFilter.LIVE));
        assertEquals(3, registry.maxId(null));
    }

    @Test
    void equalSchemasShareAnIdInAllSubjects() {
        RegisteredSchema first = f.register("s", "a, b");
        assertEquals("a,b", first.content().text());
        assertEquals(first.id(), f.register("t", " a ,b").id());
        assertEquals(
                List.of("s", "t"),
                registry.versionsById(1, null, false).stream()
                        .map(v -> v.subject().toString())
                        .toList());
        assertEquals(
                List.of(new ContextId(".", 1)), registry.idsByGuid(first.guid().toString(), RegistryFixture.ANY));
    }

    @Test
    void contentsWithTheSameGuidStillGetTheirOwnIds() {
        RegisteredSchema avro = f.register("s", "a");
        RegisteredSchema json = f.post("t", "{'schema':'a','schemaType':'JSON'}");
        assertEquals(avro.guid(), json.guid());
        assertNotEquals(avro.id(), json.id());
        assertEquals(json, registry.index().find(QualifiedSubject.parse("t"), json.guid()));
        assertEquals("JSON", registry.index().parsed(json).type().name());
        assertEquals("AVRO", registry.index().parsed(avro).type().name());
    }

    @Test
    void registeringWhatTheSubjectHasPrecedesEveryCheck() {
        RegisteredSchema first = f.register("s", "a,b");
        f.register("s", "a");
        registry.setMode("s", Mode.READONLY, false);
        long end = f.log.end();
        assertEquals(first, f.register("s", "a,b"));
        assertEquals(end, f.log.end());
    }

    @Test
    void normalizationComesFromTheRequestOrTheConfig() {
        assertEquals("b,a", f.register("s", "b,a").content().text());
        assertRefused(40403, () -> registry.lookUp("s", schema("a,b"), false, false));
        assertEquals(1, registry.lookUp("s", schema("a,b"), true, false).version());
        assertEquals(1, registry.register("s", schema("a,b"), true).version());
        assertEquals(
                "c,d", registry.register("t", schema("d,c"), true).content().text());
        f.configure(null, "{'normalize':true}");
        assertEquals("e,f", f.register("u", "f,e").content().text());
    }

    @Test
    void invalidSchemasAreRefusedAndStoreNothing() {
        assertRefused(42201, () -> f.register("s", "a!"));
        assertRefused(42201, () -> f.register("s", " "));
        assertRefused(42201, () -> f.register("s", "A"));
        assertRefused(42201, () -> f.post("s", "{'schema':'a','schemaType':'XML'}"));
        assertRefused(42201, () -> f.post("s", "{'schema':{'type':'string'}}"));
        assertRefused(42201, () -> f.post("s", "{'schema':'a','references':[{'name':'r'}]}"));
        assertRefused(42209, () -> f.register("s", "a".repeat((1 << 20) + 1)));
        assertEquals(0, f.log.end());
    }

    @Test
    void strictChecksCanBeTurnedOffAndNeverHideAStoredSchema() {
        f.configure("s", "{'validateNewSchemas':false}");
        RegisteredSchema lenient = f.register("s", "A");
        registry.deleteConfig("s");
        assertEquals(lenient, f.register("s", "A"));
        assertEquals(lenient, registry.lookUp("s", schema("A"), false, false));
    }

    @Test
    void unknownAndNullFieldsOfARequestAreIgnored() {
        assertEquals(
                1,
                f.post("s", "{'schema':'a','schemaType':' avro','references':null,'id':-1,'new':[1]}")
                        .id());
    }

    @Test
    void invalidSubjectsAreRefused() {
        for (String subject : List.of(
                "", "a\nb", "\ud800", "__GLOBAL", ":.__GLOBAL:s", ":*:s", ":.c::.d:s", ":.a\tb:s", "s".repeat(1001))) {
            assertRefused(42208, () -> f.register(subject, "a"));
        }
        assertEquals(
                "a/b \"ü\":😀.proto",
                f.register("a/b \"ü\":😀.proto", "a").subject().toString());
    }

    @Test
    void unknownThingsHaveTheirOwnErrors() {
        f.register("s", "a");
        assertRefused(40401, () -> registry.versions("t", DeletedFilter.LIVE));
        assertRefused(40401, () -> registry.version("t", 1, false));
        assertRefused(40401, () -> registry.lookUp("t", schema("a"), false, false));
        assertRefused(40402, () -> registry.version("s", 2, false));
        assertRefused(40403, () -> registry.lookUp("s", schema("b"), false, false));
        assertRefused(40403, () -> f.textOf(2, null));
        assertRefused(40403, () -> registry.versionsById(2, null, true));
        assertRefused(40403, () -> registry.schemaByGuid("1-2", RegistryFixture.ANY));
        assertRefused(40403, () -> registry.idsByGuid(new UUID(1, 2).toString(), RegistryFixture.ANY));
        assertRefused(42202, () -> registry.version("s", 0, false));
        assertRefused(42202, () -> Versions.parse("2147483648"));
        assertEquals(
                List.of(-1, -1, 7),
                Stream.of("-1", " Latest", "7 ").map(Versions::parse).toList());
    }

    @Test
    void anIdIsReadableThroughAnySubjectThatHasIt() {
        String guid = f.register("s", "a").guid().toString();
        f.register("t", "a");
        assertEquals("t", registry.schemaById(1, "s", "t"::equals).subject().toString());
        assertEquals(
                "t", registry.schemaById(1, "t", RegistryFixture.ANY).subject().toString());
        assertEquals("t", registry.schemaByGuid(guid, "t"::equals).subject().toString());
        assertRefused(40403, () -> registry.schemaById(1, "u", "u"::equals));
        assertRefused(40403, () -> registry.schemaByGuid(guid, "u"::equals));
        assertRefused(40403, () -> registry.idsByGuid(guid, "u"::equals));
    }

    @Test
    void anUnknownFormatGivesTheStoredText() {
        RegisteredSchema stored = f.register("s", "a,b");
        assertEquals("a b", registry.text(stored, "Spaced"));
        assertEquals("a,b", registry.text(stored, "other"));
        assertEquals("a,b", registry.text(stored, null));
    }

    @Test
    void eachContextCountsItsOwnIds() {
        f.register("s", "a");
        f.register("s", "a,b?");
        assertEquals(1, f.register(":.c:t", "a,b?").id());
        assertEquals(1, f.register(":.:s", "a").version());
        assertEquals("a", f.textOf(1, null));
        assertEquals("a,b?", f.textOf(1, ":.c:"));
        assertRefused(40403, () -> f.textOf(2, ":.c:t"));
        assertEquals(List.of(".", ".c"), registry.contexts());
        assertEquals(
                List.of(new ContextId(".", 2), new ContextId(".c", 1)),
                registry.idsByGuid(registry.version("s", 2, false).guid().toString(), RegistryFixture.ANY));
    }

    @Test
    void aPlainSubjectFindsItsIdInAnotherContext() {
        f.register("s", "a");
        f.register(":.c:t", "b");
        assertEquals("b", f.textOf(1, "t"));
        assertEquals("a", f.textOf(1, "unrelated"));
    }

    @Test
    void prefixesSelectSubjectsAndContexts() {
        List.of("ab", "b", ":.c:aa", ":.c:b", ":.cc:a").forEach(subject -> f.register(subject, "a"));
        f.register("ab", "a,b?");
        assertEquals(List.of("ab", "b", ":.c:aa", ":.c:b", ":.cc:a"), registry.subjects(null, DeletedFilter.LIVE));
        assertEquals(List.of("ab", "b"), registry.subjects("", DeletedFilter.LIVE));
        assertEquals(List.of("ab"), registry.subjects(":.:a", DeletedFilter.LIVE));
        assertEquals(List.of(":.c:aa", ":.c:b"), registry.subjects(":.c:", DeletedFilter.LIVE));
        assertEquals(List.of("ab", ":.c:aa", ":.cc:a"), registry.subjects(":*:a", DeletedFilter.LIVE));
        assertEquals(
                List.of(1, 2),
                registry.schemas("a", false, false).stream()
                        .map(RegisteredSchema::version)
                        .toList());
        assertEquals(
                List.of(2, 1),
                registry.schemas("", false, true).stream()
                        .map(RegisteredSchema::version)
                        .toList());
    }

    @Test
    void eachContextSkipsTheIdsThatAFailoverMayHaveLostOnce() {
        try (var standby = new RegistryFixture()) {
            standby.register("orders", "a");
            standby.log.failOver();

            // These rewrite or repeat the highest id, and assign none.
            assertEquals(1, standby.register("copy", "a").id());
            standby.deleteForGood("orders");

            assertEquals(1_002, standby.register("payments", "b").id());
            assertEquals(1_003, standby.register("refunds", "c").id());
            assertEquals(1_001, standby.register(":.lost:orders", "a").id());
        }
    }

    @Test
    void eachContextContinuesInANewRangeOnceAfterALoss() {
        try (var node = new RegistryFixture()) {
            node.register("orders", "a");
            node.log.setIdEpoch(1);
            assertEquals(1, node.register("copy", "a").id());
            assertEquals(10_100_001, node.register("payments", "b").id());
            assertEquals(10_100_002, node.register("refunds", "c").id());
            // The deletion rewrites the record that has the epoch.
            node.deleteForGood("refunds");
            assertEquals(10_100_003, node.register("refunds", "d").id());
            assertEquals(10_100_001, node.register(":.lost:orders", "a").id());

            // The log may have lost everything of epoch 2.
            node.log.setIdEpoch(3);
            assertEquals(10_300_001, node.register("later", "e").id());

            // A mirror has copied the log to a cluster that has lost nothing yet.
            node.log.setIdEpoch(0);
            assertEquals(10_300_002, node.register("moved", "f").id());
            node.log.setIdEpoch(3);
            assertEquals(10_600_001, node.register("last", "g").id());
        }
    }
}
