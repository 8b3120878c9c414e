package io.odradek.log.remote;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks, in offset order, that the bucket has a remote log's pages and objects. It reads each page, and lists the objects
 * unless it is to read them. It holds one page per level and one page of each listing. Only one call may be in flight;
 * after a failure it can be repeated.
 */
public final class RemoteLogCheck {
    /**
     * An object, or a page that hides the objects below it.
     *
     * @param damage null if it is intact
     */
    public record Result(ManifestNode node, @Nullable ObjectStoreException damage) {
        public long baseOffset() {
            return node.summary().baseOffset();
        }

        public long endOffset() {
            return node.summary().endOffset();
        }

        @Override
        public String toString() {
            return "offsets %d to %d: %s"
                    .formatted(baseOffset(), endOffset() - 1, damage == null ? "intact" : damage.getMessage());
        }
    }

    private final ConfirmedReads reads;
    private final Predicate<RangeSummary> wanted;
    private final Predicate<RangeSummary> read;
    private final Deque<ManifestNode> pending = new ArrayDeque<>();
    private final Map<String, KeyListing> listings = new HashMap<>();

    /**
     * @param wanted selects the pages and objects, among those that reach the log start offset
     * @param read selects the objects whose content is verified; of the others, only the size is
     */
    public RemoteLogCheck(
            ObjectStore store, RemoteLog log, Predicate<RangeSummary> wanted, Predicate<RangeSummary> read) {
        this.reads = new ConfirmedReads(store, log);
        this.wanted = wanted.and(range -> range.endOffset() > log.logStartOffset());
        this.read = read;
        if (!log.manifest().isEmpty()) {
            pending.push(log.manifest());
        }
    }

    /** Like {@link RemoteLog#producersAt}, but there is none if the object or a page above it is lost. */
    public static CompletableFuture<RemoteProducers> producersAt(ObjectStore store, RemoteLog log, long offset) {
        var check = new RemoteLogCheck(
                store, log, range -> range.baseOffset() < offset && range.endOffset() >= offset, _ -> false);
        return check.next()
                .thenCompose(found -> found.filter(one -> one.damage == null && one.endOffset() == offset)
                        .map(one -> check.reads.producersOf((ObjectEntry) one.node))
                        .orElse(completedFuture(RemoteProducers.NONE)));
    }

    /** Completes empty at the end. */
    public CompletableFuture<Optional<Result>> next() {
        return AsyncLoop.untilPresent(() -> {
            while (!pending.isEmpty() && !wanted.test(pending.element().summary())) {
                pending.pop();
            }
            @Nullable ManifestNode node = pending.peek();
            if (node == null) {
                return AsyncLoop.done(Optional.empty());
            }
            return childrenOf(node).handle((children, failure) -> {
                @Nullable ObjectStoreException cause = failure == null ? null : ObjectStoreException.of(failure);
                if (cause != null && !cause.isDamage()) {
                    throw cause;
                }
                pending.pop();
                if (cause != null || children.isEmpty()) {
                    return Optional.of(Optional.of(new Result(node, cause)));
                }
                children.reversed().forEach(pending::push);
                return Optional.empty();
            });
        });
    }

    private CompletableFuture<List<ManifestNode>> childrenOf(ManifestNode node) {
        return switch (node) {
            case ManifestRef page -> reads.page(page).thenApply(ManifestPage::nodes);
            case ObjectEntry object ->
                sizeOf(object).thenCompose(size -> {
                    if (size.isPresent() && size.getAsLong() != object.size()) {
                        throw Frame.corrupt(
                                object.key(), "it has " + size.getAsLong() + " bytes instead of " + object.size());
                    }
                    // A store's index can lack an object that a GET returns.
                    return size.isEmpty() || read.test(object.summary())
                            ? reads.object(object).thenApply(_ -> List.of())
                            : completedFuture(List.of());
                });
        };
    }

    private CompletableFuture<OptionalLong> sizeOf(ObjectEntry object) {
        return listings.computeIfAbsent(
                        RemoteKey.directoryOf(object.key()),
                        directory -> new KeyListing(reads.store(), directory, object.baseOffset()))
                .sizeOf(object.key());
    }
}
