package io.odradek.schemas.format;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * An error in a payload or its JSON. It collects the field's path while it propagates, so valid payloads pay nothing for
 * paths. It has no stack trace, because clients can cause many.
 */
public final class FieldException extends Exception {
    private final Deque<String> path = new ArrayDeque<>();

    public FieldException(String reason) {
        super(reason, null, false, false);
    }

    public static FieldException tooDeep(int depthMax) {
        return new FieldException("messages are nested more deeply than the limit of " + depthMax);
    }

    public FieldException inField(String name) {
        path.addFirst("." + name);
        return this;
    }

    public FieldException inItem(long index) {
        path.addFirst("[" + index + "]");
        return this;
    }

    public PayloadError toError() {
        String field = String.join("", path);
        return new PayloadError(field.startsWith(".") ? field.substring(1) : field, String.valueOf(getMessage()));
    }
}
