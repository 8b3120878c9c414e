package io.odradek.broker.schemas.store;

/** A failed access to {@code _schemas}. The message reaches the registry's clients, after the topic's name. */
final class SchemaLogException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean retriable;

    private SchemaLogException(String message, boolean retriable) {
        super(message, null, false, false);
        this.retriable = retriable;
    }

    /** A failure that usually ends by itself, such as during a failover. */
    static SchemaLogException retriable(String message) {
        return new SchemaLogException(message, true);
    }

    /** A failure that needs an operator. */
    static SchemaLogException lasting(String message) {
        return new SchemaLogException(message, false);
    }

    boolean isRetriable() {
        return retriable;
    }
}
