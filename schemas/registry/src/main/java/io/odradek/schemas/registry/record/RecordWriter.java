package io.odradek.schemas.registry.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.common.schemas.LogRecord;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryConfig;
import io.odradek.schemas.registry.model.SubjectVersion;

/** Builds records as Confluent's registry writes them. Compaction compares bytes, so the order of a key's fields matters. */
public final class RecordWriter {
    static final String HIGHEST_ID_SUBJECT = "__odradek_highest_id";
    private static final String TENANT = "default";
    private static final ObjectMapper JSON = new ObjectMapper();

    private RecordWriter() {}

    public static LogRecord schema(RegisteredSchema schema) {
        ObjectNode value =
                valueOf(schema.subject()).put("version", schema.version()).put("id", schema.id());
        if (!schema.guid().equals(Guids.implied(schema.content()))) {
            value.put("md5", Guids.toBase64(schema.guid()));
        }
        ModelJson.writeContent(schema.content(), value).put("deleted", schema.deleted());
        if (schema.timestampMs() > 0) {
            value.put("ts", schema.timestampMs());
        }
        return record(new RecordKey.Schema(schema.subjectVersion()), value);
    }

    public static LogRecord config(QualifiedSubject scope, RegistryConfig config) {
        return record(new RecordKey.Config(scope), valueOf(scope).setAll(ModelJson.write(config)));
    }

    public static LogRecord mode(QualifiedSubject scope, Mode mode) {
        return record(new RecordKey.ScopeMode(scope), valueOf(scope).put("mode", mode.name()));
    }

    public static LogRecord deleteSubject(QualifiedSubject subject, int upToVersion) {
        return record(new RecordKey.DeleteSubject(subject), valueOf(subject).put("version", upToVersion));
    }

    public static LogRecord context(String context) {
        return record(
                new RecordKey.Context(context),
                JSON.createObjectNode().put("tenant", TENANT).put("context", context));
    }

    public static LogRecord highestId(String context, int id, int idEpoch) {
        ObjectNode value = JSON.createObjectNode().put("highestId", id);
        return record(new RecordKey.HighestId(context), idEpoch == 0 ? value : value.put("idEpoch", idEpoch));
    }

    /** The tombstone with this registry's spelling of the key. */
    public static LogRecord tombstone(RecordKey key) {
        return new LogRecord(bytes(json(key)), null);
    }

    private static LogRecord record(RecordKey key, JsonNode value) {
        return new LogRecord(bytes(json(key)), bytes(value));
    }

    private static ObjectNode json(RecordKey key) {
        return switch (key) {
            case RecordKey.Schema(SubjectVersion version) ->
                keyOf("SCHEMA", version.subject())
                        .put("version", version.version())
                        .put("magic", 1);
            case RecordKey.Config(QualifiedSubject scope) ->
                keyOf("CONFIG", scope).put("magic", 0);
            case RecordKey.ScopeMode(QualifiedSubject scope) ->
                keyOf("MODE", scope).put("magic", 0);
            case RecordKey.DeleteSubject(QualifiedSubject subject) ->
                keyOf("DELETE_SUBJECT", subject).put("magic", 0);
            case RecordKey.Context(String context) ->
                JSON.createObjectNode()
                        .put("keytype", "CONTEXT")
                        .put("tenant", TENANT)
                        .put("context", context)
                        .put("magic", 0);
            case RecordKey.HighestId(String context) ->
                keyOf("NOOP", new QualifiedSubject(context, HIGHEST_ID_SUBJECT)).put("magic", 0);
            case RecordKey.ClearSubject _, RecordKey.Ignored _, RecordKey.Unknown _ ->
                throw new IllegalArgumentException("This registry does not write " + key);
        };
    }

    private static ObjectNode keyOf(String type, QualifiedSubject subject) {
        ObjectNode key = JSON.createObjectNode().put("keytype", type);
        return subject.equals(QualifiedSubject.DEFAULT)
                ? key.putNull("subject")
                : key.put("subject", subject.toString());
    }

    private static ObjectNode valueOf(QualifiedSubject subject) {
        ObjectNode value = JSON.createObjectNode();
        return subject.equals(QualifiedSubject.DEFAULT) ? value : value.put("subject", subject.toString());
    }

    private static byte[] bytes(JsonNode json) {
        try {
            return JSON.writeValueAsBytes(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
