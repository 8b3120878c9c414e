package io.odradek.schemas.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.schemas.registry.log.InMemorySchemaLog;
import io.odradek.schemas.registry.model.CompatibilityLevel;
import io.odradek.schemas.registry.model.ConfigUpdate;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryConfig;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SchemaReference;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.record.RecordReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** A registry on a log in memory. Closing it checks that a replay of the compacted log gives the same state. */
final class RegistryFixture implements AutoCloseable {
    static final Predicate<String> ANY = _ -> true;

    final InMemorySchemaLog log = new InMemorySchemaLog();
    final FieldListFormat format = new FieldListFormat();
    final SchemaRegistry registry;
    private final RegistrySettings settings;

    RegistryFixture() {
        this(RegistrySettings.DEFAULT);
    }

    RegistryFixture(RegistrySettings settings) {
        this.settings = settings;
        this.registry = SchemaRegistry.start(log, format, settings);
    }

    static SchemaRequest schema(String text, SchemaReference... references) {
        return SchemaRequest.of(SchemaContent.of("AVRO", text).withReferences(List.of(references)));
    }

    static ConfigUpdate level(CompatibilityLevel level) {
        return ConfigUpdate.of(RegistryConfig.of(level));
    }

    static RegistryException assertRefused(int code, Executable request) {
        RegistryException refusal = assertThrows(RegistryException.class, request);
        assertEquals(code, refusal.error().code(), refusal.getMessage());
        return refusal;
    }

    /** Parses JSON that is written with single quotes. */
    static JsonNode json(String text) {
        return RecordReader.parse(text.replace('\'', '"').getBytes(UTF_8), "the test's JSON")
                .object();
    }

    RegisteredSchema register(String subject, String text, SchemaReference... references) {
        return registry.register(subject, schema(text, references), false);
    }

    RegisteredSchema post(String subject, String body) {
        return registry.register(subject, ModelJson.readRequest(json(body)), false);
    }

    RegisteredSchema importSchema(String subject, String text, int id, int version) {
        return registry.register(subject, new SchemaRequest(SchemaContent.of("AVRO", text), id, version), false);
    }

    void configure(@Nullable String subject, String body) {
        registry.updateConfig(subject, ModelJson.readConfigUpdate(json(body)));
    }

    /** Catches up first, because a lookup of a live id does not wait for what {@link #append} has written. */
    String textOf(int id, @Nullable String subject) {
        registry.index().catchUp().join();
        return registry.schemaById(id, subject, ANY).content().text();
    }

    void deleteForGood(String subject) {
        registry.deleteSubject(subject, false);
        registry.deleteSubject(subject, true);
    }

    /** Appends a record as another registry would; single quotes stand for double ones. */
    void append(String key, @Nullable String value) {
        LogRecord record = LogRecord.of(key.replace('\'', '"'), value == null ? null : value.replace('\'', '"'));
        assertEquals(
                new SchemaLog.AppendResult.Committed(),
                log.append(log.end(), List.of(record)).join());
    }

    /** The log's records with single quotes and without timestamps. */
    List<String> records() {
        return log.entries().stream()
                .map(entry -> entry.record().toString().replace('"', '\'').replaceAll(",'ts':\\d+", ""))
                .toList();
    }

    /** Compacts the log, tombstones included, and starts another node on it. */
    SchemaRegistry replayCompacted() {
        registry.index().catchUp().join();
        log.compact(Long.MAX_VALUE);
        return SchemaRegistry.start(log, format, settings);
    }

    @Override
    public void close() {
        try (registry;
                SchemaRegistry replayed = replayCompacted()) {
            assertEquals(contents(registry), contents(replayed));
        }
    }

    private List<Object> contents(SchemaRegistry node) {
        List<Object> contents = new ArrayList<>(node.schemas(null, true, false));
        contents.add(node.stats().totalBytes());
        List<String> scopes = new ArrayList<>(registry.subjects(null, DeletedFilter.ALL));
        registry.contexts().forEach(context -> scopes.add(":" + context + ":"));
        for (String scope : scopes) {
            contents.add(List.of(node.config(scope, true), node.mode(scope, true), node.maxId(scope)));
        }
        contents.add(node.contexts());
        return contents;
    }
}
