package io.odradek.log.remote;

import java.util.concurrent.CompletableFuture;

/**
 * Supplies the verified parts of remote logs: from the store ({@link DirectSource}), or from a cache in front of it.
 * The content under a key never changes, so a cached part is never stale. Thread-safe; no method blocks.
 */
public interface RemoteSource {

    /** See {@link ManifestPage#decode}. */
    CompletableFuture<ManifestPage> page(ManifestRef page);

    /** See {@link Footer#decode}. */
    CompletableFuture<Footer> footer(ObjectEntry object);

    /** See {@link Block#decode}. */
    CompletableFuture<Block> block(Footer footer, int index);

    /** See {@link RemoteProducers#decode}. Rarely needed, so not worth caching. */
    CompletableFuture<RemoteProducers> producers(Footer footer);

    /** Called for each slice that shares the memory of {@code block}. The result runs when the slice is closed. */
    default Runnable retain(Block block) {
        return () -> {};
    }
}
