package io.odradek.common.objectstore;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** A failed request to an {@link ObjectStore}. It is not an {@code IOException}, because that means a failed disk. */
public final class ObjectStoreException extends RuntimeException {
    /** Why the request failed. */
    public enum Kind {
        /** The bucket exists, but the object does not. */
        NOT_FOUND,
        /** The object's size or content is not what its reader expected. */
        CORRUPT,
        /** The store responds, but does not return this object: it is archived or forbidden, or its storage is damaged. */
        UNREADABLE,
        /** A timeout, a connection failure, throttling or a server error. */
        UNAVAILABLE,
        /** A wrong bucket, endpoint, region, credential or permission; the message names the config key to check. */
        MISCONFIGURED
    }

    private final Kind kind;
    private final String key;
    private final boolean timeout;

    public ObjectStoreException(Kind kind, String message) {
        this(kind, message, null);
    }

    public ObjectStoreException(Kind kind, String message, @Nullable Throwable cause) {
        this(kind, message, cause, "", false);
    }

    private ObjectStoreException(Kind kind, String message, @Nullable Throwable cause, String key, boolean timeout) {
        super(message, cause);
        this.kind = kind;
        this.key = key;
        this.timeout = timeout;
    }

    /** An object was read, but has the wrong content. */
    public static ObjectStoreException corrupt(String key, String problem) {
        return new ObjectStoreException(Kind.CORRUPT, key + " is corrupt: " + problem, null, key, false);
    }

    /** The request's time ran out, which a slow link explains as well as a fault does. */
    public static ObjectStoreException timeout(String message) {
        return new ObjectStoreException(Kind.UNAVAILABLE, message, null, "", true);
    }

    /** This failure, as that of a read of {@code readKey}. */
    public ObjectStoreException inReadOf(String readKey) {
        var keyed = new ObjectStoreException(kind, String.valueOf(getMessage()), getCause(), readKey, timeout);
        keyed.setStackTrace(getStackTrace());
        return keyed;
    }

    /** The object whose read failed; empty if that is unknown, or the request was not a read. */
    public String key() {
        return key;
    }

    /** Whether it was made by {@link #timeout}. */
    public boolean isTimeout() {
        return timeout;
    }

    /** Unwraps the failure of a future. Any other exception counts as {@link Kind#UNAVAILABLE}. */
    public static ObjectStoreException of(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause != null && (failure instanceof CompletionException || failure instanceof ExecutionException)) {
            return of(cause);
        }
        return failure instanceof ObjectStoreException known
                ? known
                : new ObjectStoreException(Kind.UNAVAILABLE, failure.toString(), failure);
    }

    /** Whether it concerns one object, and not the store. */
    public boolean isDamage() {
        return kind == Kind.NOT_FOUND || kind == Kind.CORRUPT || kind == Kind.UNREADABLE;
    }

    public Kind kind() {
        return kind;
    }
}
