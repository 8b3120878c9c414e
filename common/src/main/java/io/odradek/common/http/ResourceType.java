package io.odradek.common.http;

/** What a {@link Permission} applies to. */
public enum ResourceType {
    /** A subject, named {@code :.CONTEXT:SUBJECT} outside the default context. {@code :.CONTEXT:} is the context itself. */
    SUBJECT,
    /** A subject that a schema readable by the caller refers to. It may be read unless an ACL denies that. */
    REFERENCED_SUBJECT,
    /** The schema registry as a whole. Its name is empty. */
    REGISTRY,
    TOPIC,
    GROUP,
    /** The Kafka cluster. Its name is empty. */
    CLUSTER
}
