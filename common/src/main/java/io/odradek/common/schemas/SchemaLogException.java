package io.odradek.common.schemas;

/** A failed call of a {@link SchemaLog}. The message reaches the registry's clients, after the topic's name. */
public final class SchemaLogException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean retriable;

    private SchemaLogException(String message, boolean retriable) {
        super(message, null, false, false);
        this.retriable = retriable;
    }

    /** A failure that usually ends by itself, such as during a failover. */
    public static SchemaLogException retriable(String message) {
        return new SchemaLogException(message, true);
    }

    /** A failure that requests should not wait out, such as a misconfigured topic. */
    public static SchemaLogException lasting(String message) {
        return new SchemaLogException(message, false);
    }

    public boolean isRetriable() {
        return retriable;
    }
}
