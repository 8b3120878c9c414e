package io.odradek.schemas.registry.validation;

import io.odradek.common.schemas.validation.RegistryBusyException;
import io.odradek.common.schemas.validation.SchemaRule;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.common.schemas.validation.Violation.Reason;
import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.MessagePath;
import io.odradek.schemas.format.MessageText;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.framing.Payload;
import io.odradek.schemas.format.framing.RecordFrame;
import io.odradek.schemas.format.framing.RecordPart;
import io.odradek.schemas.format.framing.SchemaId;
import io.odradek.schemas.format.framing.SubjectNameStrategy;
import io.odradek.schemas.registry.SchemaIndex;
import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a schema id is acceptable for a topic's keys or values: it must be that of a live version of their
 * subject. A schema is parsed, and Protobuf's message path is read, only if the rule needs them. Stateless.
 */
final class FramingResolver {
    private static final int TEXT_CHARS_MAX = 400;
    private static final int ID_BYTES = 5;
    private static final int GUID_BYTES = 17;

    private final SchemaIndex index;
    private final String topic;
    private final SchemaRule rule;
    private final SubjectNameStrategy strategy;

    FramingResolver(SchemaIndex index, String topic, SchemaRule rule) {
        this.index = index;
        this.topic = topic;
        this.rule = rule;
        this.strategy = switch (rule.strategy()) {
            case TOPIC_NAME -> SubjectNameStrategy.TOPIC_NAME;
            case RECORD_NAME -> SubjectNameStrategy.RECORD_NAME;
            case TOPIC_RECORD_NAME -> SubjectNameStrategy.TOPIC_RECORD_NAME;
        };
    }

    /** @param bytes the schema id header if there is one, and otherwise the key or value */
    Framing resolve(ByteBuffer bytes, boolean isHeader) {
        try {
            // A header has the layout of a prefix, but its own error messages.
            if (isHeader) {
                var _ = RecordFrame.read(bytes, bytes);
            }
            return resolve(RecordFrame.read(bytes, null), bytes.remaining());
        } catch (InvalidPayloadException e) {
            return Framing.refused(0, Reason.NO_SCHEMA_ID, e.error().message());
        }
    }

    private Framing resolve(RecordFrame frame, int available) throws InvalidPayloadException {
        SchemaId id = frame.id();
        int idLength = id instanceof SchemaId.Numeric ? ID_BYTES : GUID_BYTES;
        try {
            if (!strategy.needsRecordName()) {
                return inSubject(frame, available, idLength, null);
            }
            @Nullable RegisteredSchema any = findInAnySubject(id);
            if (any == null) {
                return unknown(id, idLength);
            }
            ParsedSchema parsed = index.parsed(any);
            Payload payload = frame.payload(parsed.type());
            int length = available - payload.bytes().remaining();
            Optional<String> recordName = parsed.recordName(payload.path());
            return recordName.isPresent()
                    ? inSubject(frame, available, length, recordName.get())
                    : Framing.refused(
                            length,
                            Reason.UNUSABLE_SCHEMA,
                            "schema " + id
                                    + " has no record name for this record, which the subject name strategy needs");
        } catch (RegistryException e) {
            if (e.error().httpStatus() >= 500) {
                throw new RegistryBusyException(e);
            }
            return Framing.refused(
                    idLength,
                    Reason.UNUSABLE_SCHEMA,
                    "schema " + id + " does not parse, or one of its references is missing");
        }
    }

    /** @param length the bytes that have been read so far */
    private Framing inSubject(RecordFrame frame, int available, int length, @Nullable String recordName)
            throws InvalidPayloadException {
        SchemaId id = frame.id();
        RecordPart part = rule.isKey() ? RecordPart.KEY : RecordPart.VALUE;
        QualifiedSubject subject = index.resolveAlias(new QualifiedSubject(
                rule.context(), strategy.subject(topic, part, recordName).orElseThrow()));
        @Nullable RegisteredSchema found = find(subject, id);
        if (found == null) {
            return findInAnySubject(id) == null
                    ? unknown(id, length)
                    : Framing.refused(
                            length,
                            Reason.WRONG_SUBJECT,
                            "schema " + id + " is not registered under subject " + shown(subject));
        }
        if (found.deleted()) {
            return Framing.refused(
                    length, Reason.DELETED_SCHEMA, "schema " + id + " was deleted from subject " + shown(subject));
        }
        if (!rule.checksPayload()) {
            return new Framing(length, null, null, MessagePath.FIRST, found.id());
        }
        ParsedSchema parsed = index.parsed(found);
        Payload payload = frame.payload(parsed.type());
        return new Framing(available - payload.bytes().remaining(), null, parsed, payload.path(), found.id());
    }

    private Framing unknown(SchemaId id, int length) {
        String where = rule.context().equals(QualifiedSubject.DEFAULT_CONTEXT) ? "" : " in context " + rule.context();
        return Framing.refused(length, Reason.UNKNOWN_SCHEMA, "schema " + id + " is not registered" + where);
    }

    private @Nullable RegisteredSchema find(QualifiedSubject subject, SchemaId id) {
        return switch (id) {
            case SchemaId.Numeric(int number) -> index.find(subject, number);
            case SchemaId.Guid(UUID guid) -> index.find(subject, guid);
        };
    }

    private @Nullable RegisteredSchema findInAnySubject(SchemaId id) {
        return switch (id) {
            case SchemaId.Numeric(int number) -> index.findInAnySubject(new ContextId(rule.context(), number));
            case SchemaId.Guid(UUID guid) -> index.findInAnySubject(guid);
        };
    }

    private static String shown(QualifiedSubject subject) {
        return MessageText.oneLine(subject.toString(), TEXT_CHARS_MAX);
    }

    /**
     * What the leading bytes of a key, value or schema id header mean for one topic.
     *
     * @param length how many bytes decided this; 0 if they are malformed
     * @param violation null if they name an acceptable schema
     * @param schema what the payload must match; null if it is not checked
     */
    record Framing(
            int length,
            @Nullable Violation violation,
            @Nullable ParsedSchema schema,
            MessagePath path,
            int schemaId) {
        static Framing refused(int length, Violation.Reason reason, String message) {
            return new Framing(length, new Violation(reason, message), null, MessagePath.FIRST, 0);
        }
    }
}
