package io.odradek.tools.restore;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.WrappedStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** A store that notes the objects that exist but could not be read, and so may still be intact. Thread-safe. */
final class UnreadableObjects extends WrappedStore {
    private static final int NAMED_MAX = 20;

    private final Map<String, String> causesByKey = new ConcurrentSkipListMap<>();

    UnreadableObjects(ObjectStore store) {
        super(store);
    }

    @Override
    protected <T> CompletableFuture<T> send(long bytes, Supplier<CompletableFuture<T>> request) {
        return request.get().whenComplete((_, thrown) -> {
            if (thrown != null && causesByKey.size() < NAMED_MAX) {
                ObjectStoreException failure = ObjectStoreException.of(thrown);
                if (failure.kind() == ObjectStoreException.Kind.UNREADABLE) {
                    causesByKey.put(failure.key(), String.valueOf(failure.getMessage()));
                }
            }
        });
    }

    /** One line for each of the first such objects. */
    List<String> causes() {
        return List.copyOf(causesByKey.values());
    }
}
