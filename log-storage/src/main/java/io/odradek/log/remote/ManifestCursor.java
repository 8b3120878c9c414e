package io.odradek.log.remote;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Iterates over a manifest's objects in offset order, holding one page per level. Only one {@link #next} may be in
 * flight; after a failure it can be called again.
 */
public final class ManifestCursor {
    private final RemoteSource source;
    private final long from;
    private final Predicate<RangeSummary> filter;
    private final Deque<ManifestNode> pending = new ArrayDeque<>();

    /**
     * @param from objects that end at or below this offset are skipped
     * @param filter is asked in offset order about each page and object; a page that it rejects is not read
     */
    public ManifestCursor(RemoteSource source, ManifestRef manifest, long from, Predicate<RangeSummary> filter) {
        this.source = source;
        this.from = from;
        this.filter = filter;
        if (!manifest.isEmpty()) {
            pending.push(manifest);
        }
    }

    /** Completes empty after the last object. */
    public CompletableFuture<Optional<ObjectEntry>> next() {
        return AsyncLoop.untilPresent(this::step);
    }

    private CompletableFuture<Optional<Optional<ObjectEntry>>> step() {
        while (!pending.isEmpty() && !isWanted(pending.element().summary())) {
            pending.pop();
        }
        return switch (pending.peek()) {
            case null -> AsyncLoop.done(Optional.empty());
            case ObjectEntry object -> {
                pending.pop();
                yield AsyncLoop.done(Optional.of(object));
            }
            case ManifestRef ref ->
                source.page(ref).thenApply(page -> {
                    pending.pop();
                    page.nodes()
                            .subList(page.indexOf(from), page.nodes().size())
                            .reversed()
                            .forEach(pending::push);
                    return Optional.empty();
                });
        };
    }

    private boolean isWanted(RangeSummary range) {
        return range.endOffset() > from && filter.test(range);
    }
}
