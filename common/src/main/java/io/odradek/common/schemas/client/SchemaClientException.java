package io.odradek.common.schemas.client;

/** A {@link SchemaClient} failed. The message is one line for the user. It has no stack trace, because records can cause many. */
public final class SchemaClientException extends RuntimeException {
    public enum Kind {
        /** The subject, version or id does not exist. */
        NOT_FOUND,
        /** A payload or a schema is invalid, or the registry refused the request for its content. */
        INVALID,
        UNAUTHENTICATED,
        DENIED,
        /** No URL gave a usable response. */
        UNAVAILABLE
    }

    private final Kind kind;

    public SchemaClientException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /** Whether the cause is the record or schema at hand, rather than the caller's access to the registry. */
    public boolean isCausedByData() {
        return kind == Kind.NOT_FOUND || kind == Kind.INVALID;
    }

    /** The same failure, with {@code context} and a colon before its message. */
    public SchemaClientException within(String context) {
        return new SchemaClientException(kind, context + ": " + getMessage());
    }
}
