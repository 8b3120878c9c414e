package io.odradek.common.http;

/** An operation on a resource. The name comes from the client: escape it before writing it to a log. */
public record Permission(Operation operation, ResourceType type, String name) {
    public static Permission onSubject(Operation operation, String subject) {
        return new Permission(operation, ResourceType.SUBJECT, subject);
    }

    public static Permission onRegistry(Operation operation) {
        return new Permission(operation, ResourceType.REGISTRY, "");
    }
}
