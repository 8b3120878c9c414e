package io.odradek.schemas.registry.model;

import java.util.UUID;

/**
 * One version of a subject.
 *
 * @param deleted whether it is soft-deleted
 * @param timestampMs when it was registered, the {@code ts} of the REST API; 0 if its record does not say
 */
public record RegisteredSchema(
        QualifiedSubject subject,
        int version,
        int id,
        UUID guid,
        SchemaContent content,
        boolean deleted,
        long timestampMs) {
    public SubjectVersion subjectVersion() {
        return new SubjectVersion(subject, version);
    }

    public ContextId contextId() {
        return new ContextId(subject.context(), id);
    }

    public RegisteredSchema asDeleted() {
        return new RegisteredSchema(subject, version, id, guid, content, true, timestampMs);
    }

    public RegisteredSchema withContent(SchemaContent other) {
        return new RegisteredSchema(subject, version, id, guid, other, deleted, timestampMs);
    }
}
