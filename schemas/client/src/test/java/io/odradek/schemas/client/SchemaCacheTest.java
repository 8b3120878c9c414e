package io.odradek.schemas.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.common.schemas.client.SchemaClientException;
import io.odradek.common.schemas.client.SchemaClientException.Kind;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SchemaCacheTest {
    private long nowMs;
    private final SchemaCache<Integer, String> cache = new SchemaCache<>(10, String::length, () -> nowMs);

    private static Supplier<String> failing(Kind kind) {
        return () -> {
            throw new SchemaClientException(kind, "failed");
        };
    }

    private Kind failure(int key, @Nullable Supplier<String> loader) {
        return assertThrows(SchemaClientException.class, () -> cache.get(key, loader))
                .kind();
    }

    @Test
    void aValueOutlastsAnOutageButNotARevokedPermission() {
        assertEquals("a", cache.get(1, () -> "a"));
        assertEquals("a", cache.get(1, failing(Kind.DENIED)));
        nowMs += SchemaCache.VALUE_TTL_MS;
        assertEquals("a", cache.get(1, failing(Kind.UNAVAILABLE)));
        nowMs += SchemaCache.VALUE_TTL_MS;
        assertEquals(Kind.DENIED, failure(1, failing(Kind.DENIED)));
        assertEquals(Kind.DENIED, failure(1, null));
    }

    @Test
    void aMissExpires() {
        assertEquals(Kind.NOT_FOUND, failure(1, failing(Kind.NOT_FOUND)));
        assertEquals(Kind.NOT_FOUND, failure(1, () -> "a"));
        nowMs += SchemaCache.FAILURE_TTL_MS;
        assertEquals("a", cache.get(1, () -> "a"));
    }

    @Test
    void missesCanBeForgottenWithoutTheValues() {
        assertEquals("a", cache.get(1, () -> "a"));
        assertEquals(Kind.NOT_FOUND, failure(2, failing(Kind.NOT_FOUND)));
        cache.forgetFailures();
        assertEquals("a", cache.get(1, null));
        assertEquals("b", cache.get(2, () -> "b"));
    }

    @Test
    void missesAreBoundedAndEvictNoValue() {
        assertEquals("a", cache.get(-1, () -> "a"));
        for (int key = 0; key <= SchemaCache.ENTRIES_MAX; key++) {
            assertEquals(Kind.NOT_FOUND, failure(key, failing(Kind.NOT_FOUND)));
        }
        assertEquals("a", cache.get(-1, null));
        assertEquals(
                SchemaCache.ENTRIES_MAX,
                IntStream.rangeClosed(0, SchemaCache.ENTRIES_MAX)
                        .filter(key -> failure(key, null) == Kind.NOT_FOUND)
                        .count());
    }

    @Test
    void twoValuesFitWhateverTheyWeighButNotThree() {
        String heavy = "4".repeat(20);
        IntStream.of(1, 2).forEach(key -> cache.get(key, () -> heavy));
        assertEquals(2, cached());
        cache.get(3, () -> heavy);
        assertEquals(2, cached());
    }

    private long cached() {
        return IntStream.of(1, 2, 3)
                .filter(key -> {
                    try {
                        return !cache.get(key, null).isEmpty();
                    } catch (SchemaClientException _) {
                        return false;
                    }
                })
                .count();
    }
}
