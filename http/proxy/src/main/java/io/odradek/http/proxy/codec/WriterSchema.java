package io.odradek.http.proxy.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.MessagePath;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.framing.RecordFrame;
import io.odradek.schemas.format.framing.RecordPart;
import io.odradek.schemas.format.framing.SchemaId;
import io.odradek.schemas.registry.model.RegisteredSchema;

/** A schema with which the caller may write. A Protobuf payload is the file's first message. Immutable. */
public final class WriterSchema {
    private final Codecs codecs;
    private final RegisteredSchema registered;
    private final ParsedSchema parsed;
    private final RecordPart part;

    WriterSchema(Codecs codecs, RegisteredSchema registered, ParsedSchema parsed, RecordPart part) {
        this.part = part;
        this.codecs = codecs;
        this.registered = registered;
        this.parsed = parsed;
    }

    public RegisteredSchema registered() {
        return registered;
    }

    public EmbeddedFormat format() {
        return EmbeddedFormat.of(parsed.type());
    }

    /** The payload after a prefix with the schema's id. */
    public byte[] encode(EmbeddedData data) throws InvalidPayloadException {
        return RecordFrame.prefixed(
                new SchemaId.Numeric(registered.id()), parsed.type(), MessagePath.FIRST, encodeBare(data));
    }

    /** The payload alone, for a record that has the {@link #header}. */
    public byte[] encodeBare(EmbeddedData data) throws InvalidPayloadException {
        if (!JsonKeys.applyTo(format(), part)) {
            return codecs.convert(() -> fromJson(data.json()));
        }
        // A key is rewritten before its validation, and again because the format prints it in its own way.
        return data.canonicalKey(codecs.convert(() -> fromJson(data.canonicalKey(data.json()))));
    }

    private byte[] fromJson(byte[] json) throws InvalidPayloadException {
        return parsed.fromJson(MessagePath.FIRST, new String(json, UTF_8));
    }

    /** The value of a schema id header, which holds the GUID. */
    public byte[] header() {
        return RecordFrame.header(new SchemaId.Guid(registered.guid()), parsed.type(), MessagePath.FIRST);
    }
}
