package io.odradek.schemas.registry;

import static io.odradek.schemas.registry.RegistryFixture.ANY;
import static io.odradek.schemas.registry.RegistryFixture.assertRefused;
import static io.odradek.schemas.registry.RegistryFixture.schema;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.schemas.registry.log.InMemorySchemaLog;
import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.SubjectVersion;
import io.odradek.schemas.registry.rules.RegistryRules;
import io.odradek.schemas.registry.state.RecordApplier;
import io.odradek.schemas.registry.state.RegistryState;
import io.odradek.schemas.registry.state.StoredVersion;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import jdk.jfr.consumer.RecordingStream;
import org.junit.jupiter.api.Test;

/** Subjects with many versions, and ids with many subjects. Costs are counted calls, not time. */
class LargeRegistryTest {
    /** A scan would cost over 100 times as much. */
    private static final int RATIO_MAX = 10;

    @Test
    void aLookupDoesNotScanTheSubjectsOfAnId() {
        try (RegistryFixture fixture = new RegistryFixture()) {
            append(fixture, "alone", 1, 1, "a", false);
            for (int i = 0; i < 5000; i++) {
                append(fixture, "gone-" + i, 1, 2, "b", true);
            }
            append(fixture, "last", 1, 2, "b", false);
            SchemaRegistry registry = fixture.registry;
            registry.index().catchUp().join();
            assertEquals("last", registry.schemaById(2, null, ANY).subject().name());
            assertEquals(
                    "gone-7", registry.schemaById(2, "gone-7", ANY).subject().name());
            IntConsumer lookUp = id -> {
                assertEquals(id, registry.schemaById(id, null, ANY).id());
                assertNotNull(registry.index().findInAnySubject(new ContextId(".", id)));
            };
            assertSimilarCost(() -> lookUp.accept(1), () -> lookUp.accept(2));
        }
    }

    @Test
    void aPopularIdIsFoundInExactlyTheSubjectsThatHaveIt() {
        try (RegistryFixture fixture = new RegistryFixture()) {
            for (int i = 0; i < 40; i++) {
                append(fixture, "user-" + i, 1, 1, "a", false);
                append(fixture, "large", i + 1, i + 1, i == 0 ? "a" : "f" + i, false);
            }
            append(fixture, "user-7", 2, 2, "f1", false);
            append(fixture, "other", 1, 2, "f1", false);
            SchemaRegistry registry = fixture.registry;
            registry.index().catchUp().join();
            for (String subject : List.of("user-7", "large")) {
                assertEquals(
                        new SubjectVersion(QualifiedSubject.parse(subject), 1),
                        registry.schemaById(1, subject, ANY).subjectVersion());
            }
            assertNull(registry.index().find(QualifiedSubject.parse("other"), 1));
            assertEquals(
                    "large",
                    registry.schemaById(1, "user-7", "large"::equals).subject().name());
        }
    }

    @Test
    void aRegistrationDoesNotScanTheVersionsOfItsSubject() {
        RegistryState state = new RegistryState();
        RecordApplier applier = new RecordApplier(state);
        RegistryRules rules =
                new RegistryRules(state, new FieldListFormat(), RegistrySettings.DEFAULT, new InMemorySchemaLog());
        for (int version = 1; version <= 5000; version++) {
            rules.register(QualifiedSubject.parse(version <= 2 ? "small" : "large"), schema("f" + version + "?"), false)
                    .decide(1)
                    .records()
                    .forEach(record -> applier.apply(state.nextOffset(), record));
        }
        assertSimilarCost(
                () -> assertEquals(3, nextVersion(rules, "small")),
                () -> assertEquals(4999, nextVersion(rules, "large")));
    }

    @Test
    void aLargeSubjectFindsOtherSpellingsAlsoAfterItsVersionsWereRewritten() {
        try (RegistryFixture fixture = new RegistryFixture()) {
            for (int version = 2; version <= 50; version++) {
                append(fixture, "s", version, version, " f" + version + "? ", false);
            }
            assertEquals(7, fixture.register("s", "f7?").version());
            append(fixture, "s", 51, 51, " appended? ", false);
            assertEquals(51, fixture.register("s", "appended?").version());

            append(fixture, "s", 1, 1, " earlier? ", false);
            assertEquals(1, fixture.register("s", "earlier?").version());

            fixture.registry.deleteVersion("s", 51, false);
            fixture.registry.deleteVersion("s", 51, true);
            assertRefused(40403, () -> fixture.registry.lookUp("s", schema("appended?"), false, true));
            fixture.registry.setMode("s", Mode.IMPORT, true);
            fixture.importSchema("s", " imported? ", 99, 51);
            assertEquals(
                    99,
                    fixture.registry
                            .lookUp("s", schema("imported?"), false, false)
                            .id());
        }
    }

    private static int nextVersion(RegistryRules rules, String subject) {
        return rules.register(QualifiedSubject.parse(subject), schema("new?"), false)
                .decide(1)
                .result()
                .version();
    }

    private static void append(
            RegistryFixture fixture, String subject, int version, int id, String text, boolean deleted) {
        String address = "'subject':'" + subject + "','version':" + version;
        fixture.append(
                "{'keytype':'SCHEMA'," + address + ",'magic':1}",
                "{" + address + ",'id':" + id + ",'schema':'" + text + "','deleted':" + deleted + "}");
    }

    private static void assertSimilarCost(Runnable small, Runnable large) {
        // The first request builds the index.
        small.run();
        large.run();
        long smallCalls = countCalls(small);
        long largeCalls = countCalls(large);
        assertTrue(smallCalls > 0 && largeCalls <= RATIO_MAX * smallCalls, largeCalls + " calls against " + smallCalls);
    }

    /** Flight Recorder counts every call of a method of a version, or of its key in the sorted indexes. */
    private static long countCalls(Runnable request) {
        var calls = new AtomicLong();
        try (var recording = new RecordingStream()) {
            recording
                    .enable("jdk.MethodTiming")
                    .with("filter", StoredVersion.class.getName() + ";" + SubjectVersion.class.getName())
                    .with("period", "endChunk");
            recording.onEvent(event -> calls.addAndGet(event.getLong("invocations")));
            recording.startAsync();
            request.run();
            recording.stop();
        }
        return calls.get();
    }
}
