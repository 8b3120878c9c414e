package io.odradek.iceberg;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

/** An object store in memory, with short pages. */
public final class MemoryStore implements ObjectStore {
    private static final int PAGE = 7;

    public final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

    @Override
    public CompletableFuture<Void> put(String key, List<ByteBuffer> content) {
        assertTrue(ObjectKeys.isKey(key), key);
        var bytes = ByteBuffer.allocate(
                content.stream().mapToInt(ByteBuffer::remaining).sum());
        content.forEach(part -> bytes.put(part.duplicate()));
        objects.put(key, bytes.array());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
        return getAll(key, 0).thenApply(all -> all.slice((int) position, length));
    }

    @Override
    public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
        byte[] bytes = objects.get(key);
        return bytes == null
                ? CompletableFuture.failedFuture(
                        new ObjectStoreException(ObjectStoreException.Kind.NOT_FOUND, key + " is missing"))
                : CompletableFuture.completedFuture(ByteBuffer.wrap(bytes));
    }

    @Override
    public CompletableFuture<Page> list(String prefix, String startAfter) {
        List<Entry> entries = objects.tailMap(startAfter, false).entrySet().stream()
                .filter(object -> object.getKey().startsWith(prefix))
                .limit(PAGE)
                .map(object -> new Entry(object.getKey(), object.getValue().length))
                .toList();
        return CompletableFuture.completedFuture(new Page(entries, entries.size() == PAGE));
    }

    @Override
    public CompletableFuture<List<String>> listDirectories(String directory) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        keys.forEach(objects::remove);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public String location() {
        return "s3://memory";
    }

    @Override
    public void close() {}
}
