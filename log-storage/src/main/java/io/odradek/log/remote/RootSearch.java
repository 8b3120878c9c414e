package io.odradek.log.remote;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the manifests that were written after a head, newest first, for when the metadata has been rolled back. Nobody
 * may delete from the directory meanwhile. It needs 1 LIST per 1,000 keys, and 1 GET per manifest page.
 *
 * <p>The newest root may never have been committed, but then it is the result of a valid change to one that was.
 */
public final class RootSearch {
    private static final int ROOTS_MAX = 16;
    private static final Comparator<RemoteKey> BY_AGE =
            RemoteKey.BY_COMMIT.thenComparingLong(RemoteKey::offset).thenComparingLong(RemoteKey::random);

    private final ObjectStore store;
    private final RemoteLog log;
    private final String directory;
    private final long generation;
    private final boolean skipCorrupt;
    private final NavigableSet<RemoteKey> roots = new TreeSet<>(BY_AGE);
    private @Nullable KeyListing unlisted;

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
        this.unlisted = new KeyListing(store, directory, log.endOffset());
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
        var listing = new KeyListing(store, directory, manifest.baseOffset());
        return unlessLost(
                false,
                () -> AsyncLoop.untilPresent(() -> objects.next().thenCompose(object -> {
                    if (object.isEmpty()) {
                        return AsyncLoop.done(true);
                    }
                    return !object.get().key().startsWith(directory)
                            ? AsyncLoop.again()
                            : listing.sizeOf(object.get().key())
                                    .thenApply(size -> size.equals(
                                                    OptionalLong.of(object.get().size()))
                                            ? Optional.empty()
                                            : Optional.of(false));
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
}
