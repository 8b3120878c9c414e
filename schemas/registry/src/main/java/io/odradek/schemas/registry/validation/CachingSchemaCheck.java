package io.odradek.schemas.registry.validation;

import io.odradek.common.schemas.validation.SchemaCheck;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.PayloadError;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.registry.validation.FramingResolver.Framing;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks the keys or values of one batch. They share a few framings, so it remembers the last ones by their bytes: for
 * most records, checking the id is one comparison and allocates nothing. Not thread-safe.
 */
final class CachingSchemaCheck implements SchemaCheck {
    private static final int CACHED_MAX = 16;

    /** The tree of a JSON document takes up to 35 times its size, and every validation thread may hold one. */
    static final int JSON_BYTES_MAX = 4 << 20;

    /** No framing is a prefix of another, so data that starts with {@code bytes} has this one. */
    private static final class Cached {
        final byte[] bytes;
        final Framing framing;

        /** The 4 bytes after the magic byte, which usually are the whole id. */
        final int id;

        Cached(byte[] bytes, Framing framing) {
            this.bytes = bytes;
            this.framing = framing;
            this.id = ByteBuffer.wrap(bytes).getInt(1);
        }

        boolean isPrefixOf(ByteBuffer records, int at, int length) {
            if (length < bytes.length || records.getInt(at + 1) != id || records.get(at) != bytes[0]) {
                return false;
            }
            for (int i = 1 + Integer.BYTES; i < bytes.length; i++) {
                if (records.get(at + i) != bytes[i]) {
                    return false;
                }
            }
            return true;
        }
    }

    private final FramingResolver resolver;
    private final @Nullable Cached[] cache = new Cached[CACHED_MAX];
    private int nextSlot;

    CachingSchemaCheck(FramingResolver resolver) {
        this.resolver = resolver;
    }

    @Override
    public @Nullable Violation check(ByteBuffer records, int at, int length, int headerAt, int headerLength) {
        boolean inHeader = headerLength >= 0;
        Framing framing =
                inHeader ? framing(records, headerAt, headerLength, true) : framing(records, at, length, false);
        @Nullable ParsedSchema schema = framing.schema();
        if (schema == null) {
            return framing.violation();
        }
        int prefix = inHeader ? 0 : framing.length();
        return checkPayload(schema, framing, records.slice(at + prefix, length - prefix));
    }

    private Framing framing(ByteBuffer records, int at, int length, boolean isHeader) {
        for (@Nullable Cached cached : cache) {
            if (cached == null) {
                break;
            }
            if (cached.isPrefixOf(records, at, length)) {
                return cached.framing;
            }
        }
        Framing framing = resolver.resolve(records.slice(at, length), isHeader);
        if (framing.length() > 0) {
            byte[] bytes = new byte[framing.length()];
            records.get(at, bytes);
            cache[nextSlot] = new Cached(bytes, framing);
            nextSlot = (nextSlot + 1) % CACHED_MAX;
        }
        return framing;
    }

    private static @Nullable Violation checkPayload(ParsedSchema schema, Framing framing, ByteBuffer payload) {
        if (payload.remaining() > JSON_BYTES_MAX && schema.type() == SchemaType.JSON) {
            return new Violation(
                    Violation.Reason.INVALID_PAYLOAD,
                    "the JSON is longer than the limit of " + JSON_BYTES_MAX + " bytes");
        }
        String problem;
        try {
            Optional<PayloadError> error = schema.validate(framing.path(), payload);
            if (error.isEmpty()) {
                return null;
            }
            problem = error.get().message();
        } catch (StackOverflowError e) {
            // The limits on nesting should prevent this. The payload is the cause, so a retry would not help.
            problem = "it is nested too deeply";
        }
        return new Violation(
                Violation.Reason.INVALID_PAYLOAD, "it does not match schema " + framing.schemaId() + ": " + problem);
    }
}
