package io.odradek.schemas.client;

import io.odradek.common.schemas.client.PayloadEncoder;
import io.odradek.common.schemas.client.SchemaClientException;
import io.odradek.common.schemas.client.SchemaClientException.Kind;
import io.odradek.common.schemas.client.SchemaVersion;
import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.MessagePath;
import io.odradek.schemas.format.MessageText;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.framing.RecordFrame;
import io.odradek.schemas.format.framing.SchemaId;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Encodes JSON as one type of a registered schema, and frames it as Confluent's serializers do. Immutable. */
record FramingEncoder(SchemaVersion schema, ParsedSchema parsed, MessagePath path) implements PayloadEncoder {
    static FramingEncoder of(SchemaVersion schema, ParsedSchema parsed, @Nullable String recordName) {
        if (recordName == null) {
            return new FramingEncoder(schema, parsed, MessagePath.FIRST);
        }
        MessagePath path = parsed.messagePath(recordName)
                .orElseThrow(() -> invalid(MessageText.oneLine(
                        "the schema has no type %s; it has %s".formatted(recordName, parsed.recordNames()), 500)));
        return new FramingEncoder(schema, parsed, path);
    }

    @Override
    public byte[] prefixed(String json) {
        return RecordFrame.prefixed(new SchemaId.Numeric(schema.id()), parsed.type(), path, bare(json));
    }

    /** Skips a byte order mark, which a saved file or pasted text may start with. */
    @Override
    public byte[] bare(String json) {
        try {
            return parsed.fromJson(path, json.startsWith("\uFEFF") ? json.substring(1) : json);
        } catch (InvalidPayloadException e) {
            throw invalid(e.error().message());
        }
    }

    @Override
    public byte[] guidHeader() {
        if (schema.guid() == null) {
            throw invalid("the schema registry reports no GUID for schema " + schema.id());
        }
        return RecordFrame.header(new SchemaId.Guid(UUID.fromString(schema.guid())), parsed.type(), path);
    }

    private static SchemaClientException invalid(String message) {
        return new SchemaClientException(Kind.INVALID, message);
    }
}
