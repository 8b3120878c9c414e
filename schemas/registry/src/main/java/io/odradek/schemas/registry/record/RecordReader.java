package io.odradek.schemas.registry.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.odradek.schemas.registry.model.JsonFields;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SubjectVersion;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Reads the records of Confluent's registry, Karapace, Redpanda and this one. Unknown fields are ignored. Anything else
 * that does not fit causes a {@link RegistryException}.
 */
public final class RecordReader {
    /** Jackson's table of canonical names would keep the property names of deleted versions, outside any limit. */
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build());

    private RecordReader() {}

    /** Parses a key or a value; {@code what} says which. */
    public static JsonFields parse(byte[] json, String what) {
        try {
            // Without that table, Jackson would replace malformed UTF-8 instead of reporting it.
            String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString();
            return JsonFields.of(
                    JSON.readTree(text.startsWith("\uFEFF") ? text.substring(1) : text),
                    what,
                    RegistryError.STORE_ERROR);
        } catch (IOException e) {
            // Jackson's message would quote the record.
            throw new RegistryException(RegistryError.STORE_ERROR, "Invalid JSON in " + what);
        }
    }

    public static RecordKey key(JsonFields key) {
        String type = key.requiredText("keytype");
        return switch (type) {
            case "SCHEMA" -> new RecordKey.Schema(new SubjectVersion(subject(key), atLeast(1, key, "version")));
            case "CONFIG" -> new RecordKey.Config(subject(key));
            case "MODE" -> new RecordKey.ScopeMode(subject(key));
            case "DELETE_SUBJECT" -> new RecordKey.DeleteSubject(subject(key));
            case "CLEAR_SUBJECT" -> new RecordKey.ClearSubject(subject(key));
            case "CONTEXT" -> new RecordKey.Context(key.requiredText("context"));
            case "NOOP" ->
                subject(key).name().equals(RecordWriter.HIGHEST_ID_SUBJECT)
                        ? new RecordKey.HighestId(subject(key).context())
                        : new RecordKey.Ignored();
            case "ASSOC" -> new RecordKey.Ignored();
            default -> new RecordKey.Unknown(type);
        };
    }

    /** The text is taken as it is, because records may name the schema by the hash of that text. */
    public static RegisteredSchema schema(SubjectVersion version, JsonFields value) {
        SchemaContent content = ModelJson.readContent(value).withText(value.requiredText("schema"));
        return new RegisteredSchema(
                version.subject(),
                version.version(),
                atLeast(0, value, "id"),
                Guids.fromBase64(value.object().path("md5").asText()).orElseGet(() -> Guids.implied(content)),
                content,
                value.flag("deleted").orElse(false),
                Math.max(0, value.object().path("ts").asLong()));
    }

    /** The highest version that a DELETE_SUBJECT record deletes. Without one, it deletes all. */
    public static int deletedUpTo(JsonFields value) {
        return value.integer("version", Integer.MAX_VALUE);
    }

    public static int highestId(JsonFields value) {
        return atLeast(0, value, "highestId");
    }

    public static int idEpoch(JsonFields value) {
        return value.integer("idEpoch", 0);
    }

    private static QualifiedSubject subject(JsonFields key) {
        return QualifiedSubject.parse(key.text("subject"));
    }

    private static int atLeast(int min, JsonFields fields, String field) {
        int number = fields.requiredInteger(field);
        if (number < min) {
            throw new RegistryException(RegistryError.STORE_ERROR, "The field '" + field + "' is below " + min);
        }
        return number;
    }
}
