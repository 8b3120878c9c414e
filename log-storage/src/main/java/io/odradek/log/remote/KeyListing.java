package io.odradek.log.remote;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.common.objectstore.ObjectStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** A directory's keys from an offset on, with one page in memory. One call may be in flight. */
final class KeyListing {
    private final ObjectStore store;
    private final String directory;
    private final Deque<ObjectStore.Entry> page = new ArrayDeque<>();
    private String listedTo;
    private boolean truncated = true;

    KeyListing(ObjectStore store, String directory, long from) {
        this.store = store;
        this.directory = directory;
        this.listedTo = RemoteKey.before(directory, from);
    }

    CompletableFuture<Optional<ObjectStore.Entry>> next() {
        return fill().thenApply(_ -> Optional.ofNullable(page.poll()));
    }

    /** Skips to the key, and returns its size if it exists. A manifest's objects are in the order of their keys. */
    CompletableFuture<OptionalLong> sizeOf(String key) {
        return AsyncLoop.untilPresent(() -> fill().thenApply(_ -> {
            while (!page.isEmpty() && page.element().key().compareTo(key) < 0) {
                page.remove();
            }
            if (page.isEmpty()) {
                return truncated ? Optional.empty() : Optional.of(OptionalLong.empty());
            }
            ObjectStore.Entry first = page.element();
            return Optional.of(first.key().equals(key) ? OptionalLong.of(first.size()) : OptionalLong.empty());
        }));
    }

    private CompletableFuture<Boolean> fill() {
        if (!page.isEmpty() || !truncated) {
            return completedFuture(true);
        }
        return store.list(directory, listedTo).thenApply(listed -> {
            page.addAll(listed.entries());
            truncated = listed.truncated();
            listedTo = page.isEmpty() ? listedTo : page.getLast().key();
            return true;
        });
    }
}
