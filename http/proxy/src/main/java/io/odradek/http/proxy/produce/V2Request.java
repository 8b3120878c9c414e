package io.odradek.http.proxy.produce;

import io.odradek.http.proxy.codec.EmbeddedData;
import io.odradek.http.proxy.codec.EmbeddedFormat;
import io.odradek.http.proxy.codec.SchemaResolver;
import io.odradek.http.proxy.codec.SchemaSelector;
import io.odradek.http.proxy.codec.WriterSchema;
import io.odradek.http.server.HttpError;
import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.framing.RecordPart;
import io.odradek.schemas.format.framing.SubjectNameStrategy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The body of a v2 produce request. Nothing is sent unless all its records can be encoded. Confined to its request. */
final class V2Request {
    static final int INVALID = 422;

    /** For a schema that is not registered, or incompatible. */
    private static final int UNUSABLE_SCHEMA = 42207;

    private static final int KEY_SCHEMA_MISSING = 42201;
    private static final int VALUE_SCHEMA_MISSING = 42202;

    private record Parsed(
            @Nullable Integer partition,
            @Nullable EmbeddedData key,
            @Nullable EmbeddedData value) {}

    /** The schema of the keys or of the values. */
    private final class Side {
        final RecordPart part;
        final String field;
        boolean used;

        @Nullable
        String text;

        @Nullable
        Integer id;

        @Nullable
        WriterSchema schema;

        Side(RecordPart part) {
            this.part = part;
            this.field = part.name().toLowerCase(Locale.ROOT);
        }

        void requireSchemaIfUsed() {
            if (used && text == null && id == null) {
                throw new HttpError(
                        part == RecordPart.KEY ? KEY_SCHEMA_MISSING : VALUE_SCHEMA_MISSING,
                        "The request has " + field + "s, but neither " + field + "_schema nor " + field
                                + "_schema_id.");
            }
        }

        void resolve(SchemaResolver resolver) {
            if (text == null && id == null) {
                return;
            }
            try {
                schema = resolver.resolve(new SchemaSelector(
                        part,
                        format.schemaType().orElseThrow(),
                        null,
                        SubjectNameStrategy.TOPIC_NAME,
                        id,
                        null,
                        id == null ? text : null));
            } catch (HttpError e) {
                throw e.code() == SchemaResolver.UNUSABLE_SCHEMA
                        ? new HttpError(UNUSABLE_SCHEMA, "Failed to use the " + field + " schema: " + e.getMessage())
                        : e;
            }
        }

        byte @Nullable [] encode(@Nullable EmbeddedData data, int index) {
            if (data == null) {
                return null;
            }
            try {
                if (schema == null) {
                    memory.need(data.encodingBytes(format, part));
                    return data.encode(format, part);
                }
                memory.need(data.conversionBytes());
                return schema.encode(data);
            } catch (InvalidPayloadException e) {
                throw new HttpError(400, "Invalid " + field + " in records[" + index + "]: " + e.getMessage() + ".");
            }
        }

        @Nullable
        Integer resolvedId() {
            return schema == null ? null : schema.registered().id();
        }
    }

    private final EmbeddedFormat format;
    private final @Nullable Integer defaultPartition;
    private final RequestMemory memory;
    private final Side keys = new Side(RecordPart.KEY);
    private final Side values = new Side(RecordPart.VALUE);

    /** The records that wait for their schemas, which may follow them in the body. */
    private final List<Parsed> parsed = new ArrayList<>();

    private final List<OutgoingRecord> records = new ArrayList<>();

    V2Request(EmbeddedFormat format, @Nullable Integer defaultPartition, RequestMemory memory) {
        this.format = format;
        this.defaultPartition = defaultPartition;
        this.memory = memory;
    }

    void read(BodyReader in) throws IOException {
        in.begin("The request body");
        for (String field = in.nextField(); field != null; field = in.nextField()) {
            switch (field) {
                case "records" -> readRecords(in);
                case "key_schema" -> keys.text = schemaText(in, field);
                case "value_schema" -> values.text = schemaText(in, field);
                case "key_schema_id" -> keys.id = in.integer(field);
                case "value_schema_id" -> values.id = in.integer(field);
                default ->
                    throw in.unknownField(
                            field,
                            "the request",
                            "records, key_schema, key_schema_id, value_schema and value_schema_id");
            }
        }
        in.end();
        if (parsed.isEmpty() && records.isEmpty()) {
            throw in.invalid("The field records must have at least one record.");
        }
    }

    /** Finds or registers the schemas, and returns the encoded records. */
    List<OutgoingRecord> encode(SchemaResolver resolver) {
        if (format.hasSchema()) {
            keys.requireSchemaIfUsed();
            values.requireSchemaIfUsed();
            keys.resolve(resolver);
            values.resolve(resolver);
            parsed.forEach(this::add);
        }
        return records;
    }

    @Nullable
    Integer keySchemaId() {
        return keys.resolvedId();
    }

    @Nullable
    Integer valueSchemaId() {
        return values.resolvedId();
    }

    private String schemaText(BodyReader in, String field) throws IOException {
        String text = in.string(field);
        memory.keep(2L * text.length());
        return text;
    }

    private void readRecords(BodyReader in) throws IOException {
        in.requireFirst("records", parsed.isEmpty() && records.isEmpty() ? null : records);
        in.requireArray("records");
        while (in.nextElement()) {
            Parsed record = readRecord(in);
            if (format.hasSchema()) {
                keys.used |= record.key() != null;
                values.used |= record.value() != null;
                memory.keep(OutgoingRecord.OVERHEAD_BYTES);
                parsed.add(record);
            } else {
                add(record);
            }
        }
    }

    private Parsed readRecord(BodyReader in) throws IOException {
        in.requireObject("Each record");
        Integer partition = defaultPartition;
        EmbeddedData key = null;
        EmbeddedData value = null;
        for (String field = in.nextField(); field != null; field = in.nextField()) {
            switch (field) {
                case "key" -> {
                    in.requireFirst(field, key);
                    key = in.data();
                }
                case "value" -> {
                    in.requireFirst(field, value);
                    value = in.data();
                }
                case "partition" -> partition = in.integer(field);
                default -> throw in.unknownField(field, "a record", "key, value and partition");
            }
        }
        return new Parsed(partition, key, value);
    }

    private void add(Parsed source) {
        int index = records.size();
        OutgoingRecord record = new OutgoingRecord(
                source.partition(),
                null,
                keys.encode(source.key(), index),
                values.encode(source.value(), index),
                List.of());
        memory.keep(record.heapBytes());
        records.add(record);
    }
}
