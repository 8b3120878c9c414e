package io.odradek.log.remote;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Visits the blocks of a remote log in offset order until one yields a result. Used once. */
final class BlockSearch<T> {
    private final RemoteLog log;
    private final ManifestCursor objects;
    private final long from;
    private final Predicate<BlockInfo> filter;
    private final Function<Block, CompletableFuture<Optional<T>>> visitor;
    private @Nullable Footer footer;
    private int index;

    /** Objects and blocks that a filter rejects are not read. */
    BlockSearch(
            RemoteLog log,
            long from,
            Predicate<RangeSummary> rangeFilter,
            Predicate<BlockInfo> blockFilter,
            Function<Block, CompletableFuture<Optional<T>>> visitor) {
        this.log = log;
        this.objects = log.objects(from, range -> range.bytes() > 0 && rangeFilter.test(range));
        this.from = from;
        this.filter = blockFilter;
        this.visitor = visitor;
    }

    CompletableFuture<Optional<T>> run() {
        return AsyncLoop.untilPresent(this::step);
    }

    private CompletableFuture<Optional<Optional<T>>> step() {
        while (footer != null && index < footer.blocks().size()) {
            if (filter.test(footer.blocks().get(index++))) {
                return log.source()
                        .block(footer, index - 1)
                        .thenCompose(visitor)
                        .thenCompose(found -> found.isPresent() ? AsyncLoop.done(found) : AsyncLoop.again());
            }
        }
        return objects.next()
                .thenCompose(object -> object.isEmpty()
                        ? AsyncLoop.done(Optional.<T>empty())
                        : log.footer(object.get()).thenCompose(this::enter));
    }

    private CompletableFuture<Optional<Optional<T>>> enter(Footer next) {
        footer = next;
        index = next.blockIndex(from);
        return AsyncLoop.again();
    }
}
