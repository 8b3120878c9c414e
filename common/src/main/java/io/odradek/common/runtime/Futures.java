package io.odradek.common.runtime;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Combines futures without waiting for them. */
public final class Futures {
    private Futures() {}

    /** The results in the order of the parts, once all have ended. Fails if any part does. */
    public static <T> CompletableFuture<List<T>> all(List<? extends CompletableFuture<? extends T>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> parts.stream().<T>map(CompletableFuture::join).toList());
    }
}
