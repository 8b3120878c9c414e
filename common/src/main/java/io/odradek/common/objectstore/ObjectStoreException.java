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
        /** A timeout, a connection failure, throttling or a server error. */
        UNAVAILABLE,
        /** A wrong bucket, endpoint, region, credential or permission; the message names the config key to check. */
        MISCONFIGURED
    }

    private final Kind kind;
    private final String corruptKey;

    public ObjectStoreException(Kind kind, String message) {
        this(kind, message, null);
    }

    public ObjectStoreException(Kind kind, String message, @Nullable Throwable cause) {
        this(kind, message, cause, "");
    }

    private ObjectStoreException(Kind kind, String message, @Nullable Throwable cause, String corruptKey) {
        super(message, cause);
        this.kind = kind;
        this.corruptKey = corruptKey;
    }

    /** An object was read, but has the wrong content. */
    public static ObjectStoreException corrupt(String key, String problem) {
        return new ObjectStoreException(Kind.CORRUPT, key + " is corrupt: " + problem, null, key);
    }

    /** The key that was passed to {@link #corrupt}; otherwise empty. */
    public String corruptKey() {
        return corruptKey;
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
        return kind == Kind.NOT_FOUND || kind == Kind.CORRUPT;
    }

    public Kind kind() {
        return kind;
    }
}
