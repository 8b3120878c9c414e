package io.odradek.common.http;

/** The operations of Kafka's ACLs that routes need. Which operation implies another is up to the {@link AccessControl}. */
public enum Operation {
    READ,
    WRITE,
    CREATE,
    DELETE,
    DESCRIBE,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS
}
