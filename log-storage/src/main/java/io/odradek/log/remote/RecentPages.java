package io.odradek.log.remote;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers the last manifest page of each height, so that one job's walk in offset order reads each page once. */
public final class RecentPages implements RemoteSource {
    private record Loaded(ManifestRef ref, ManifestPage page) {}

    private final RemoteSource source;
    private final Map<Integer, Loaded> byHeight = new ConcurrentHashMap<>();

    public RecentPages(RemoteSource source) {
        this.source = source;
    }

    @Override
    public CompletableFuture<ManifestPage> page(ManifestRef ref) {
        Loaded last = byHeight.get(ref.height());
        if (last != null && last.ref.equals(ref)) {
            return CompletableFuture.completedFuture(last.page);
        }
        return source.page(ref).thenApply(page -> {
            byHeight.put(ref.height(), new Loaded(ref, page));
            return page;
        });
    }

    @Override
    public CompletableFuture<Footer> footer(ObjectEntry object) {
        return source.footer(object);
    }

    @Override
    public CompletableFuture<Block> block(Footer footer, int index) {
        return source.block(footer, index);
    }

    @Override
    public CompletableFuture<RemoteProducers> producers(Footer footer) {
        return source.producers(footer);
    }

    @Override
    public Runnable retain(Block block) {
        return source.retain(block);
    }
}
