package io.odradek.iceberg.store;

import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileInfo;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.SupportsPrefixOperations;
import org.jspecify.annotations.Nullable;

/** Iceberg's access to the files in an {@link ObjectStore}. Thread-safe, and not serializable despite its interface. */
@SuppressWarnings("serial")
public final class StoreFileIO implements SupportsPrefixOperations {
    private static final int ATTEMPTS = 3;

    private final ObjectStore store;
    private final String uri;

    /** @param uri that of the store, which precedes a key in a file's location */
    public StoreFileIO(ObjectStore store, String uri) {
        this.store = store;
        this.uri = uri;
    }

    public String locationOf(String key) {
        return uri + key;
    }

    public String keyOf(String location) {
        if (!location.startsWith(uri) || !ObjectKeys.isPrefix(location.substring(uri.length()))) {
            throw new IllegalArgumentException(
                    "The table has the file %s, which is not in the object store %s. A table cannot follow a bucket that was moved: delete it, and it is written again."
                            .formatted(location, uri));
        }
        return location.substring(uri.length());
    }

    @Override
    public InputFile newInputFile(String location) {
        return newInputFile(location, StoreInputFile.UNKNOWN_LENGTH);
    }

    @Override
    public InputFile newInputFile(String location, long length) {
        return new StoreInputFile(store, location, keyOf(location), length);
    }

    @Override
    public OutputFile newOutputFile(String location) {
        return new StoreOutputFile(this, location);
    }

    /** The buffers must never change. */
    public void put(String location, List<ByteBuffer> content) {
        String key = keyOf(location);
        var _ = await(() -> store.put(key, content));
    }

    @Override
    public void deleteFile(String location) {
        var _ = await(() -> store.delete(List.of(keyOf(location))));
    }

    /** The store does not know when a file was written. */
    @Override
    public Iterable<FileInfo> listPrefix(String prefix) {
        return () -> pages(keyOf(prefix))
                .flatMap(List::stream)
                .map(entry -> new FileInfo(locationOf(entry.key()), entry.size(), Long.MAX_VALUE))
                .iterator();
    }

    @Override
    public void deletePrefix(String prefix) {
        pages(keyOf(prefix)).filter(page -> !page.isEmpty()).forEach(page -> {
            var _ = await(
                    () -> store.delete(page.stream().map(ObjectStore.Entry::key).toList()));
        });
    }

    private Stream<List<ObjectStore.Entry>> pages(String prefix) {
        return Stream.iterate(
                        await(() -> store.list(prefix, "")),
                        page -> !page.entries().isEmpty(),
                        page -> page.truncated()
                                ? await(() -> store.list(
                                        prefix, page.entries().getLast().key()))
                                : new ObjectStore.Page(List.of(), false))
                .map(ObjectStore.Page::entries);
    }

    static <T extends @Nullable Object> T await(Supplier<CompletableFuture<T>> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.get().join();
            } catch (CompletionException e) {
                ObjectStoreException failure = ObjectStoreException.of(e);
                if (failure.kind() == ObjectStoreException.Kind.NOT_FOUND) {
                    throw new NotFoundException(failure, "%s", failure.getMessage());
                } else if (failure.kind() != ObjectStoreException.Kind.UNAVAILABLE || attempt == ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    @Override
    public Map<String, String> properties() {
        return Map.of();
    }
}
