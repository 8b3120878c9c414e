package io.odradek.log.remote;

import io.odradek.common.objectstore.ObjectStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Reads each part with one GET, and verifies it on {@code executor}. */
public record DirectSource(ObjectStore store, Executor executor) implements RemoteSource {

    @Override
    public CompletableFuture<ManifestPage> page(ManifestRef page) {
        return store.get(page.key(), 0, page.size())
                .thenApplyAsync(bytes -> ManifestPage.decode(page, bytes), executor);
    }

    @Override
    public CompletableFuture<Footer> footer(ObjectEntry object) {
        return store.get(object.key(), object.footerPosition(), object.footerSize())
                .thenApplyAsync(bytes -> Footer.decode(object, bytes), executor);
    }

    @Override
    public CompletableFuture<Block> block(Footer footer, int index) {
        BlockInfo block = footer.blocks().get(index);
        return store.get(footer.object().key(), block.position(), block.size())
                .thenApplyAsync(bytes -> Block.decode(footer, index, bytes), executor);
    }

    @Override
    public CompletableFuture<RemoteProducers> producers(Footer footer) {
        ObjectEntry object = footer.object();
        return store.get(object.key(), object.producersPosition(), object.producersSize())
                .thenApplyAsync(bytes -> RemoteProducers.decode(footer, bytes), executor);
    }
}
