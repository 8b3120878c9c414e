package io.odradek.http.proxy.produce;

import io.odradek.client.ClientLibrary;
import io.odradek.http.proxy.codec.EmbeddedData;
import io.odradek.http.proxy.codec.EmbeddedFormat;
import io.odradek.http.proxy.codec.SchemaResolver;
import io.odradek.http.proxy.codec.SchemaSelector;
import io.odradek.http.proxy.codec.WriterSchema;
import io.odradek.http.server.HttpError;
import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.framing.RecordPart;
import io.odradek.schemas.format.framing.SubjectNameStrategy;
import io.odradek.schemas.registry.model.RegisteredSchema;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** The {@code key} or {@code value} of a v3 record. Confined to its request. */
final class V3Part {
    /** What the response says about an encoded key or value. */
    record Summary(EmbeddedFormat type, @Nullable RegisteredSchema schema, int size) {}

    private enum IdLocation {
        PREFIX,
        HEADER
    }

    private final RecordPart part;
    private @Nullable EmbeddedFormat type;
    private @Nullable String subject;
    private @Nullable SubjectNameStrategy strategy;
    private @Nullable Integer schemaId;
    private @Nullable Integer schemaVersion;
    private @Nullable String schemaText;
    private @Nullable IdLocation idLocation;
    private @Nullable EmbeddedData data;
    private @Nullable Summary summary;

    V3Part(RecordPart part) {
        this.part = part;
    }

    V3Part read(BodyReader in) throws IOException {
        in.requireObject("The field " + name());
        for (String field = in.nextField(); field != null; field = in.nextField()) {
            switch (field) {
                case "type" -> type = constant(in, field, EmbeddedFormat.values());
                case "subject" -> subject = in.string(field);
                case "subject_name_strategy" -> strategy = constant(in, field, SubjectNameStrategy.values());
                case "schema_id" -> schemaId = in.integer(field);
                case "schema_version" -> schemaVersion = in.integer(field);
                case "schema" -> schemaText = in.string(field);
                case "schema_id_location" -> idLocation = constant(in, field, IdLocation.values());
                case "data" -> {
                    in.requireFirst(field, data);
                    data = in.data();
                }
                default ->
                    throw in.unknownField(
                            field,
                            "the " + name(),
                            "type, data, subject, subject_name_strategy, schema_id, schema_version, schema and"
                                    + " schema_id_location");
            }
        }
        return this;
    }

    long retainedBytes() {
        return OutgoingRecord.OVERHEAD_BYTES
                + 2L * ((subject == null ? 0 : subject.length()) + (schemaText == null ? 0 : schemaText.length()));
    }

    /** Returns the record's bytes, and adds a schema id header if the request asks for one. */
    byte @Nullable [] encode(SchemaResolver resolver, RequestMemory memory, List<Header> headers) {
        checkCombination();
        if (data == null) {
            return null;
        }
        try {
            if (type != null && !type.hasSchema()) {
                memory.need(data.encodingBytes(type, part));
                byte[] bytes = data.encode(type, part);
                summary = new Summary(type, null, bytes.length);
                return bytes;
            }
            if (headers.stream().anyMatch(header -> header.key().equals(part.headerName()))) {
                throw invalid("a record with a schema must not bring its own header " + part.headerName());
            }
            WriterSchema schema = resolver.resolve(new SchemaSelector(
                    part,
                    type == null ? null : type.schemaType().orElseThrow(),
                    subject,
                    Objects.requireNonNullElse(strategy, SubjectNameStrategy.TOPIC_NAME),
                    schemaId,
                    schemaVersion,
                    schemaText));
            memory.need(data.conversionBytes());
            byte[] bytes = idLocation == IdLocation.HEADER ? schema.encodeBare(data) : schema.encode(data);
            if (idLocation == IdLocation.HEADER) {
                headers.add(ClientLibrary.header(part.headerName(), schema.header()));
            }
            summary = new Summary(schema.format(), schema.registered(), bytes.length);
            return bytes;
        } catch (InvalidPayloadException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Null unless {@link #encode} has returned bytes. */
    @Nullable
    Summary summary() {
        return summary;
    }

    private void checkCombination() {
        if (type != null && !type.hasSchema()) {
            if (count(subject, strategy, schemaId, schemaVersion, schemaText, idLocation) > 0) {
                throw invalid("type " + type + " has no schema or subject");
            }
        } else if (count(schemaId, schemaVersion, schemaText) > 1) {
            throw invalid("give only one of schema_id, schema_version and schema");
        } else if (subject != null && strategy != null) {
            throw invalid("give only one of subject and subject_name_strategy");
        } else if (schemaText != null && type == null) {
            throw invalid("a schema needs the type AVRO, JSONSCHEMA or PROTOBUF");
        }
    }

    private HttpError invalid(String reason) {
        return new HttpError(400, "Invalid " + name() + ": " + reason + ".");
    }

    private String name() {
        return part.name().toLowerCase(Locale.ROOT);
    }

    private static int count(@Nullable Object... fields) {
        int count = 0;
        for (Object field : fields) {
            count += field == null ? 0 : 1;
        }
        return count;
    }

    private static <E extends Enum<E>> E constant(BodyReader in, String field, E[] constants) throws IOException {
        String text = in.string(field).strip();
        for (E constant : constants) {
            if (constant.name().equalsIgnoreCase(text)) {
                return constant;
            }
        }
        throw in.invalid("The field " + field + " must be one of " + Arrays.toString(constants) + ", not "
                + HttpError.quote(text) + ".");
    }
}
