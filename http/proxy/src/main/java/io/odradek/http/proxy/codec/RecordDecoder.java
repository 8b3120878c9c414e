package io.odradek.http.proxy.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.Utf8Check;
import io.odradek.schemas.format.framing.Payload;
import io.odradek.schemas.format.framing.RecordFrame;
import io.odradek.schemas.format.framing.RecordPart;
import io.odradek.schemas.format.framing.SchemaId;
import io.odradek.schemas.format.framing.SubjectNameStrategy;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Converts keys and values to JSON, with the schemas that the caller may read. Confined to its request. */
public final class RecordDecoder {
    private static final int MAX_REMEMBERED_SCHEMAS = 64;

    private record Lookup(String topic, RecordPart part, SchemaId id) {}

    private final Map<Lookup, Optional<RegisteredSchema>> schemas = new HashMap<>();
    private final JsonCompactor compactor = new JsonCompactor();
    private final Codecs codecs;
    private final Exchange exchange;

    RecordDecoder(Codecs codecs, Exchange exchange) {
        this.codecs = codecs;
        this.exchange = exchange;
    }

    /**
     * Returns one line of JSON in UTF-8. The schema formats are interchangeable, because a record names its own schema.
     *
     * @param maxBytes the limit of the result
     * @throws InvalidPayloadException if the data is not in this format, its schema is unknown, or the result is too long
     * @throws HttpError 40301 if the caller may not read the schema; 50003 if the registry is unavailable
     */
    public byte[] toJson(
            EmbeddedFormat format, String topic, RecordPart part, byte @Nullable [] data, Headers headers, int maxBytes)
            throws InvalidPayloadException {
        if (data == null) {
            return "null".getBytes(UTF_8);
        }
        if (!format.hasSchema() && data.length > maxBytes) {
            throw tooLong(maxBytes);
        }
        byte[] json = switch (format) {
            case BINARY -> base64(data);
            case STRING -> codecs.convert(() -> JsonCompactor.quote(new String(requireUtf8(data), UTF_8)));
            case JSON -> compact(requireUtf8(data));
            case AVRO, JSONSCHEMA, PROTOBUF -> withSchema(topic, part, data, headers.lastHeader(part.headerName()));
        };
        if (json.length > maxBytes) {
            throw tooLong(maxBytes);
        }
        return json;
    }

    private static InvalidPayloadException tooLong(int maxBytes) {
        return new InvalidPayloadException("", "its JSON form exceeds the limit of " + maxBytes + " bytes");
    }

    private static byte[] base64(byte[] data) {
        byte[] encoded = Base64.getEncoder().encode(data);
        byte[] quoted = new byte[encoded.length + 2];
        System.arraycopy(encoded, 0, quoted, 1, encoded.length);
        quoted[0] = '"';
        quoted[quoted.length - 1] = '"';
        return quoted;
    }

    private static byte[] requireUtf8(byte[] data) throws InvalidPayloadException {
        if (!Utf8Check.isValid(ByteBuffer.wrap(data), 0, data.length)) {
            throw new InvalidPayloadException("", "the data is not valid UTF-8");
        }
        return data;
    }

    private byte[] compact(byte[] data) throws InvalidPayloadException {
        try (JsonParser parser = compactor.parser(data, 0, data.length)) {
            if (parser.nextToken() != null) {
                byte[] json = compactor.copyValue(parser);
                if (parser.nextToken() == null) {
                    return json;
                }
            }
        } catch (IOException e) {
            throw new InvalidPayloadException("", "the data is not JSON" + JsonCompactor.explain(e));
        }
        throw new InvalidPayloadException("", "the data is not exactly one JSON value");
    }

    private byte[] withSchema(String topic, RecordPart part, byte[] data, @Nullable Header header)
            throws InvalidPayloadException {
        RecordFrame frame = RecordFrame.read(
                ByteBuffer.wrap(data),
                header == null || header.value() == null ? null : ByteBuffer.wrap(header.value()));
        if (schemas.size() >= MAX_REMEMBERED_SCHEMAS) {
            schemas.clear();
        }
        RegisteredSchema registered = schemas.computeIfAbsent(new Lookup(topic, part, frame.id()), this::find)
                .orElseThrow(() -> new InvalidPayloadException("", "schema " + frame.id() + " is not in the registry"));
        ParsedSchema schema;
        try {
            schema = codecs.registry().index().parsed(registered);
        } catch (RegistryException e) {
            throwIfRetriable(e);
            throw new InvalidPayloadException("", "schema " + frame.id() + " cannot be used: " + e.getMessage());
        }
        Payload payload = frame.payload(schema.type());
        return codecs.convert(
                () -> schema.toJson(payload.path(), payload.bytes()).getBytes(UTF_8));
    }

    private static void throwIfRetriable(RegistryException e) {
        if (e.error().httpStatus() >= 500) {
            throw new HttpError(KafkaErrors.RETRIABLE, "Failed to read the schema registry: " + e.getMessage());
        }
    }

    /** As in the registry's API, READ on any subject that has the schema is enough. */
    private Optional<RegisteredSchema> find(Lookup lookup) {
        AtomicReference<@Nullable String> hidden = new AtomicReference<>();
        Predicate<String> readable = subject -> {
            boolean visible = exchange.isVisible(Permission.onSubject(Operation.READ, subject));
            if (!visible) {
                hidden.compareAndSet(null, subject);
            }
            return visible;
        };
        String topicSubject = SubjectNameStrategy.TOPIC_NAME
                .subject(lookup.topic(), lookup.part(), null)
                .orElseThrow();
        try {
            RegisteredSchema schema = switch (lookup.id()) {
                case SchemaId.Numeric id -> codecs.registry().schemaById(id.value(), topicSubject, readable);
                case SchemaId.Guid guid -> codecs.registry().schemaByGuid(guid.toString(), readable);
            };
            exchange.require(
                    Permission.onSubject(Operation.READ, schema.subject().toString()));
            return Optional.of(schema);
        } catch (RegistryException e) {
            throwIfRetriable(e);
            String subject = hidden.get();
            if (subject != null && !exchange.authorize(Permission.onSubject(Operation.READ, subject))) {
                throw new HttpError(
                        HttpError.FORBIDDEN,
                        exchange.caller().principal() + " is not authorized for READ on any subject that has schema "
                                + lookup.id() + ".");
            }
            return Optional.empty();
        }
    }
}
