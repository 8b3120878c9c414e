package io.odradek.log.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStore.Entry;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The contract of {@link ObjectStore}, which every implementation must pass. */
@Timeout(120)
public abstract class ObjectStoreConformance {
    /** Opens an empty store. */
    protected abstract ObjectStore open();

    public static List<ByteBuffer> text(String text) {
        return List.of(ByteBuffer.wrap(text.getBytes(UTF_8)));
    }

    /** Returns the failure of {@code request}, which must be of this kind. */
    public static ObjectStoreException assertFails(Kind kind, CompletableFuture<?> request) {
        var failure = ObjectStoreException.of(assertThrows(CompletionException.class, request::join));
        assertEquals(kind, failure.kind(), failure::getMessage);
        return failure;
    }

    private static List<String> keys(ObjectStore store, String prefix, String startAfter) {
        List<String> keys = new ArrayList<>();
        while (true) {
            ObjectStore.Page page = store.list(prefix, keys.isEmpty() ? startAfter : keys.getLast())
                    .join();
            assertTrue(page.entries().size() <= ObjectStore.MAX_KEYS);
            page.entries().forEach(entry -> keys.add(entry.key()));
            if (!page.truncated()) {
                return keys;
            }
            assertFalse(page.entries().isEmpty());
        }
    }

    private static void putAll(ObjectStore store, List<String> keys) {
        keys.stream().map(key -> store.put(key, text(key))).toList().forEach(CompletableFuture::join);
    }

    @Test
    protected void readsBackTheConcatenationOfAnyBuffers() {
        byte[] bytes = new byte[3_000_001];
        new SplittableRandom(1).nextBytes(bytes);
        List<ByteBuffer> content = List.of(
                ByteBuffer.wrap(bytes, 0, 10),
                ByteBuffer.allocate(0),
                ByteBuffer.allocateDirect(990).put(bytes, 10, 990).flip(),
                ByteBuffer.wrap(bytes, 1000, bytes.length - 1000).asReadOnlyBuffer());
        try (ObjectStore store = open()) {
            store.put("a/b/c.log", content).join();
            store.put("a/b/c.log", content).join();

            assertEquals(1000, content.getLast().position());
            assertEquals(
                    ByteBuffer.wrap(bytes),
                    store.getAll("a/b/c.log", bytes.length).join());
            for (int[] range : new int[][] {{0, 1}, {5, 2_000_000}, {3_000_000, 1}, {0, bytes.length}, {7, 0}}) {
                ByteBuffer read = store.get("a/b/c.log", range[0], range[1]).join();
                assertEquals(ByteBuffer.wrap(bytes, range[0], range[1]), read);
                assertTrue(read.hasArray() && read.position() == 0);
                byte[] target = new byte[range[1] + 3];
                assertEquals(
                        read,
                        store.getInto("a/b/c.log", range[0], range[1], target).join());
                assertEquals(read, ByteBuffer.wrap(target, 0, range[1]));
            }
            assertEquals(
                    List.of(new Entry("a/b/c.log", bytes.length)),
                    store.list("", "").join().entries());
        }
    }

    @Test
    protected void distinguishesMissingObjectsFromWrongSizes() {
        try (ObjectStore store = open()) {
            store.put("a/five", text("12345")).join();
            store.put("a/empty", List.of()).join();

            assertEquals(0, store.getAll("a/empty", 0).join().remaining());
            assertFails(Kind.NOT_FOUND, store.get("a/none", 0, 1));
            assertFails(Kind.NOT_FOUND, store.getAll("b/c/none", 10));
            assertFails(Kind.CORRUPT, store.getAll("a/five", 4));
            assertFails(Kind.CORRUPT, store.get("a/five", 3, 3));
            assertFails(Kind.CORRUPT, store.get("a/five", 5, 1));
            assertFails(Kind.CORRUPT, store.get("a/five", 1L << 40, 1));
            assertFails(Kind.CORRUPT, store.get("a/empty", 0, 1));
        }
    }

    @Test
    protected void listsInTheOrderOfKeysFromAnyPosition() {
        List<String> all =
                List.of("A", "a-b", "a.c/x", "a/b-1/y", "a/b/z", "a/c", "a0", "a_/x", "b/" + "k".repeat(200));
        try (ObjectStore store = open()) {
            putAll(store, all);

            for (String prefix : List.of("", "a", "a/", "a/b", "a/b/", "a/c", "c/d/")) {
                for (String after : List.of("", "A", "a", "a.c/x", "a/", "a/b-1/y", "a/b/a", "a/c", "z")) {
                    List<String> expected = all.stream()
                            .filter(key -> key.startsWith(prefix) && key.compareTo(after) > 0)
                            .toList();
                    assertEquals(expected, keys(store, prefix, after), "'" + prefix + "' after '" + after + "'");
                }
            }
            assertEquals(
                    List.of("a", "a.c", "a_", "b"), store.listDirectories("").join());
            assertEquals(List.of("b", "b-1"), store.listDirectories("a/").join());
            assertEquals(List.of(), store.listDirectories("none/").join());
        }
    }

    @Test
    protected void listsAndDeletesMoreThanOnePage() {
        List<String> all = IntStream.range(0, ObjectStore.MAX_KEYS + 3)
                .mapToObj(i -> "p/%d/%04d".formatted(i / 400, i))
                .toList();
        try (ObjectStore store = open()) {
            for (int from = 0; from < all.size(); from += 50) {
                putAll(store, all.subList(from, Math.min(all.size(), from + 50)));
            }
            assertEquals(all, keys(store, "p/", ""));

            store.delete(all.subList(0, ObjectStore.MAX_KEYS)).join();
            assertEquals(all.subList(ObjectStore.MAX_KEYS, all.size()), keys(store, "", ""));
        }
    }

    @Test
    protected void deletionIsIdempotentAndLeavesNoDirectories() {
        try (ObjectStore store = open()) {
            putAll(store, List.of("a/b/1", "a/b/2", "a/c/3"));

            store.delete(List.of()).join();
            store.delete(List.of("x/none")).join();
            store.delete(List.of("a/b/1", "a/b/none", "a/b/2")).join();
            assertFails(Kind.NOT_FOUND, store.getAll("a/b/1", 100));
            assertEquals(List.of("c"), store.listDirectories("a/").join());

            store.delete(List.of("a/c/3")).join();
            assertEquals(List.of(), store.listDirectories("").join());
            assertFails(Kind.NOT_FOUND, store.getAll("a/c/3", 100));
        }
    }

    @Test
    protected void aClosedStoreIsUnavailable() {
        ObjectStore store = open();
        store.close();
        assertFails(Kind.UNAVAILABLE, store.put("a", text("a")));
    }
}
