package io.odradek.log.remote;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the manifests that were written after a head, newest first, for when the metadata has been rolled back. Nobody
 * may delete from the directory meanwhile. It needs 1 LIST per 1,000 keys, and 1 GET per manifest page.
 *
 * <p>Roots are ordered by leader epoch and then generation, because a leader builds on every commit of the earlier
 * epochs. The newest may never have been committed, but then it is the result of a valid change to one that was.
 */
public final class RootSearch {
    private static final int ROOTS_MAX = 16;
    private static final Comparator<RemoteKey> BY_AGE = Comparator.comparingInt(RemoteKey::leaderEpoch)
            .thenComparingLong(RemoteKey::generation)
            .thenComparingLong(RemoteKey::offset)
            .thenComparingLong(RemoteKey::random);

    private final ObjectStore store;
    private final RemoteLog log;
    private final String directory;
    private final long generation;
    private final boolean skipCorrupt;
    private final NavigableSet<RemoteKey> roots = new TreeSet<>(BY_AGE);
    private @Nullable Listing unlisted;

    /**
     * @param log as of the head, which has {@code directory} and {@code generation}
     * @param skipCorrupt false to fail on a corrupt root or page, which may have been damaged only in transit
     */
    public RootSearch(ObjectStore store, RemoteLog log, String directory, long generation, boolean skipCorrupt) {
        this.store = store;
        this.log = log;
        this.directory = directory;
        this.generation = generation;
        this.skipCorrupt = skipCorrupt;
        this.unlisted = new Listing(log.endOffset());
    }

    /** The next older manifest that {@link #isComplete}; empty if there is none. One call may be in flight. */
    public CompletableFuture<Optional<ManifestRef>> next() {
        return AsyncLoop.untilPresent(() -> {
            if (unlisted != null) {
                return unlisted.next().thenApply(entry -> {
                    entry.flatMap(one -> RemoteKey.parse(one.key())).ifPresent(this::offer);
                    unlisted = entry.isEmpty() ? null : unlisted;
                    return Optional.empty();
                });
            }
            @Nullable RemoteKey root = roots.pollLast();
            return root == null
                    ? AsyncLoop.done(Optional.empty())
                    : load(root.toString())
                            .thenCompose(found -> found.isPresent() ? AsyncLoop.done(found) : AsyncLoop.again());
        });
    }

    private void offer(RemoteKey key) {
        if (key.kind() == RemoteKey.Kind.ROOT && key.directory().equals(directory) && isLater(key)) {
            roots.add(key);
            if (roots.size() > ROOTS_MAX) {
                roots.pollFirst();
            }
        }
    }

    /** An earlier recovery lowered the generation, so the head's own root says more than the head. */
    private boolean isLater(RemoteKey key) {
        return RemoteKey.parse(log.manifest().key())
                .filter(own -> own.directory().equals(directory))
                .map(own -> key.leaderEpoch() == own.leaderEpoch()
                        ? key.generation() > own.generation()
                        : key.leaderEpoch() > own.leaderEpoch())
                .orElse(key.generation() > generation || key.offset() > log.endOffset());
    }

    private CompletableFuture<Optional<ManifestRef>> load(String key) {
        return unlessLost(
                Optional.empty(),
                () -> store.getAll(key, ManifestRef.MAX_BYTES)
                        .thenApplyAsync(bytes -> ManifestPage.describe(key, bytes), log.executor())
                        .thenCompose(manifest -> isComplete(manifest)
                                .thenApply(complete -> complete ? Optional.of(manifest) : Optional.empty())));
    }

    /** Whether the bucket has all its pages, and all its objects in this directory, from the log start offset on. */
    public CompletableFuture<Boolean> isComplete(ManifestRef manifest) {
        var objects = new ManifestCursor(log.source(), manifest, log.logStartOffset(), _ -> true);
        var listing = new Listing(manifest.baseOffset());
        return unlessLost(
                false,
                () -> AsyncLoop.untilPresent(() -> objects.next().thenCompose(object -> {
                    if (object.isEmpty()) {
                        return AsyncLoop.done(true);
                    }
                    return !object.get().key().startsWith(directory)
                            ? AsyncLoop.again()
                            : listing.skipTo(object.get())
                                    .thenApply(found -> found ? Optional.empty() : Optional.of(false));
                })));
    }

    private <T> CompletableFuture<T> unlessLost(T ifLost, Supplier<CompletableFuture<T>> read) {
        return read.get().exceptionallyCompose(failure -> {
            ObjectStoreException.Kind kind = ObjectStoreException.of(failure).kind();
            return kind == ObjectStoreException.Kind.NOT_FOUND
                            || (skipCorrupt && kind == ObjectStoreException.Kind.CORRUPT)
                    ? completedFuture(ifLost)
                    : CompletableFuture.failedFuture(failure);
        });
    }

    /** The directory's keys from an offset on, with one page in memory. */
    private final class Listing {
        private final Deque<ObjectStore.Entry> page = new ArrayDeque<>();
        private String listedTo;
        private boolean truncated = true;

        Listing(long from) {
            listedTo = RemoteKey.before(directory, from);
        }

        CompletableFuture<Optional<ObjectStore.Entry>> next() {
            if (!page.isEmpty() || !truncated) {
                return completedFuture(Optional.ofNullable(page.poll()));
            }
            return store.list(directory, listedTo).thenApply(listed -> {
                page.addAll(listed.entries());
                truncated = listed.truncated();
                listedTo = page.isEmpty() ? listedTo : page.getLast().key();
                return Optional.ofNullable(page.poll());
            });
        }

        /** Whether the rest of the listing has the object. A manifest's objects are in the order of their keys. */
        CompletableFuture<Boolean> skipTo(ObjectEntry object) {
            var wanted = new ObjectStore.Entry(object.key(), object.size());
            return AsyncLoop.untilPresent(() -> next().thenApply(
                            entry -> entry.isPresent() && entry.get().key().compareTo(object.key()) < 0
                                    ? Optional.empty()
                                    : Optional.of(entry.equals(Optional.of(wanted)))));
        }
    }
}
